import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { matchGlob } from '../../shell/expansion/glob.ts'
import { admitDirective, classOf, entriesOf } from '../directive-table.ts'
import { isListed, missingCommand } from '../missing-command.ts'
import { problemOf, setDirective, type Configuration } from './configuration.ts'
import { redisDirectives } from './directives.ts'
import { aggregate, error, status, type Reply } from './resp.ts'

const onlyInFiles = 'include rename-command loadmodule user sentinel'
const immutable = 'daemonize databases logfile pidfile unixsocket aclfile cluster-enabled io-threads replicaof slaveof'

/** Runs CONFIG, given the words after it. */
export function configCommand(context: ProcessContext, configuration: Configuration, words: readonly string[]): Reply {
  const [action = '', ...rest] = words
  const name = action.toLowerCase()
  if (isListed('rewrite resetstat help', name))
    return error(`ERR ${missingCommand(context, `the Redis command CONFIG ${name.toUpperCase()}`)}`)
  if (name !== 'get' && name !== 'set') return error(`ERR unknown subcommand '${action}'. Try CONFIG HELP.`)
  if (rest.length === 0 || (name === 'set' && rest.length % 2 === 1))
    return error(`ERR wrong number of arguments for 'config|${name}' command`)
  return name === 'get' ? get(configuration, rest) : set(context, configuration, rest)
}

function get(configuration: Configuration, patterns: readonly string[]): Reply {
  const all = new Map<string, string>(['requirepass', 'masterauth', 'replicaof', 'slaveof'].map((name) => [name, '']))
  for (const [name, { values }] of entriesOf(redisDirectives)) if (values[0] !== undefined) all.set(name, values[0])
  const found = [...new Map([...all, ...configuration])].filter(
    ([name]) => !isListed(onlyInFiles, name) && patterns.some((each) => matchGlob(each.toLowerCase(), name)),
  )
  return aggregate('map', found.flat())
}

function set(context: ProcessContext, configuration: Configuration, words: readonly string[]): Reply {
  const pairs = words.flatMap((word, at) => (at % 2 === 0 ? [[word.toLowerCase(), words[at + 1]!] as const] : []))
  for (const [name, value] of pairs) {
    const kind = classOf(redisDirectives, name, value)
    if (!kind || isListed(onlyInFiles, name))
      return error(`ERR Unknown option or number of arguments for CONFIG SET - '${name}'`)
    const problem = isListed(immutable, name)
      ? "can't set immutable config"
      : isListed('dir dbfilename', name)
        ? "can't set protected config"
        : problemOf(context, name, value)
    if (problem) return error(`ERR CONFIG SET failed (possibly related to argument '${name}') - ${problem}`)
    if (kind === 'notSimulated' || name === 'port' || name === 'bind')
      return error(`ERR ${missingCommand(context, `the Redis command CONFIG SET ${name}`)}`)
  }
  for (const [name, value] of pairs) {
    admitDirective(context, redisDirectives, name, value)
    setDirective(configuration, name, value)
  }
  return status('OK')
}
