import { productOf } from './product.ts'
import { FileError } from '../../../node/file-error.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { admitDirective, admitVariables, classOf } from '../directive-table.ts'
import { isListed } from '../missing-command.ts'
import { bitnamiVariables, redisCommands, redisDirectives } from './directives.ts'
import { absolutePath } from '../../../node/runtime/files/path.ts'

export type Configuration = Map<string, string>

/** The new name of each renamed command, in upper case. An empty name disables the command. */
export type RenamedCommands = ReadonlyMap<string, string>

/** A configuration error that stops redis-server from starting, with Redis's message. */
export class ConfigurationError extends Error {}

const includesMax = 16

/** Reads the configuration file, then the command-line options, which override it. Throws ConfigurationError. */
export function readConfiguration(
  context: ProcessContext,
  words: readonly string[],
): { readonly configuration: Configuration; readonly renamed: RenamedCommands } {
  if (context.env.has('BITNAMI_APP_NAME')) admitVariables(context, bitnamiVariables)
  const product = productOf(context)
  const renamed = new Map<string, string>()
  const configuration: Configuration = new Map([
    ['bind', '* -::*'],
    ['port', '6379'],
    ['dir', context.cwd],
    ['databases', '16'],
    ['dbfilename', 'dump.rdb'],
    ['appendonly', 'no'],
    ['maxmemory', '0'],
    ['maxmemory-policy', 'noeviction'],
    // The official images are built with protected mode off.
    ['protected-mode', 'no'],
    ['save', '3600 1 300 100 60 10000'],
    ['stop-writes-on-bgsave-error', 'yes'],
  ])
  let includes = 0
  let savePoints = ''
  const linesOf = (path: string): string[] => {
    try {
      return context.files.readText(context.path(path)).split('\n')
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      throw new ConfigurationError(`Fatal error, can't open config file '${path}': ${error.message}`)
    }
  }
  const store = (name: string, value: string): void => {
    admitDirective(context, redisDirectives, name, value)
    const [command = '', newName = ''] = value.toUpperCase().split(' ')
    if (name === 'rename-command') renamed.set(command, newName)
    else if (name === 'save') {
      // Each line adds to the earlier ones, and an empty one removes them.
      savePoints = value === '' ? '' : `${savePoints} ${value}`.trim()
      configuration.set(name, savePoints)
    } else setDirective(configuration, name, name === 'dir' ? absolutePath(context.cwd, value) : value)
  }
  const load = (lines: readonly string[]): void => {
    for (const [index, line] of lines.entries()) {
      const [first, ...rest] = line.trim().match(/"[^"]*"|'[^']*'|\S+/g) ?? []
      if (first === undefined || first.startsWith('#')) continue
      const name = first.toLowerCase()
      const value = rest.map((word) => word.replace(/^(["'])(.*)\1$/, '$2')).join(' ')
      const problem =
        name === 'include' && ++includes > includesMax ? 'Too many includes' : problemOf(context, name, value)
      if (problem)
        throw new ConfigurationError(
          `\n*** FATAL CONFIG FILE ERROR (${product.name === 'valkey' ? 'Version' : 'Redis'} ${product.version}) ***\n` +
            `Reading the configuration file, at line ${index + 1}\n>>> '${line.trim()}'\n${problem}`,
        )
      if (name === 'include') load(linesOf(value))
      else store(name, value)
    }
  }
  const hasFile = words[0] !== undefined && !words[0].startsWith('-')
  load(hasFile ? linesOf(words[0]!) : [])
  for (const [index, { name, value }] of optionsOf(words).entries()) {
    const problem = problemOf(context, name, value)
    if (problem || name === 'include') load([...Array<string>(index + 1).fill(''), `${name} "${value}"`])
    else store(name, value)
  }
  return { configuration, renamed }
}

/** Parses options such as `--port 6380`. Also accepts `"--port 6380"` as one argument, which is common in manifests. */
function optionsOf(words: readonly string[]): { name: string; value: string }[] {
  const options: { name: string; values: string[] }[] = []
  for (const word of words) {
    const match = /^--(\S+)(?:\s+(.*))?$/s.exec(word)
    if (match) options.push({ name: match[1]!.toLowerCase(), values: match[2] === undefined ? [] : [match[2]] })
    else options.at(-1)?.values.push(word)
  }
  return options.map(({ name, values }) => ({ name, value: values.join(' ') }))
}

const switches: ReadonlySet<string> = new Set(['appendonly', 'protected-mode', 'stop-writes-on-bgsave-error'])
const policies =
  'volatile-lru, volatile-lfu, volatile-random, volatile-ttl, volatile-lrm, allkeys-lru, allkeys-lfu, allkeys-random, allkeys-lrm, noeviction'

/** Redis's message for a directive that it rejects. */
export function problemOf(context: ProcessContext, name: string, value: string): string | undefined {
  if (!classOf(redisDirectives, name, value)) return 'Bad directive or wrong number of arguments'
  if (switches.has(name) && !/^(?:yes|no)$/i.test(value)) return "argument must be 'yes' or 'no'"
  if (name === 'maxmemory' && !/^\d+[kmg]?b?$/i.test(value)) return 'argument must be a memory value'
  if (name === 'maxmemory-policy' && !policies.split(', ').includes(value.toLowerCase()))
    return `argument(s) must be one of the following: ${policies}`
  if (name === 'rename-command' && !isListed(redisCommands, value.toUpperCase().split(' ')[0]!))
    return 'No such command in rename-command'
  if ((name === 'port' || name === 'databases') && !/^-?\d+$/.test(value))
    return "argument couldn't be parsed into an integer"
  if (name === 'port' && (Number(value) < 0 || Number(value) > 65_535))
    return 'argument must be between 0 and 65535 inclusive'
  if (name === 'databases' && (Number(value) < 1 || Number(value) >= 2 ** 31))
    return 'argument must be between 1 and 2147483647 inclusive'
  if (name !== 'dir') return undefined
  const kind = context.files.findNeeded(absolutePath(context.cwd, value))?.kind
  return kind === 'directory' ? undefined : kind ? 'Not a directory' : 'No such file or directory'
}

export function setDirective(configuration: Configuration, name: string, value: string): void {
  if (name === 'requirepass' && value === '') configuration.delete(name)
  else configuration.set(name === 'primaryauth' ? 'masterauth' : name, canonical(name, value))
}

/** Normalizes a `maxmemory` value to bytes: `2mb` is 2097152 and `2m` is 2000000. Other settings are unchanged. */
function canonical(name: string, value: string): string {
  if (switches.has(name)) return value.toLowerCase()
  const match = name === 'maxmemory' ? /^(\d+)([kmg])(b?)$/i.exec(value) : null
  if (!match) return value
  return String(Number(match[1]) * (match[3] === '' ? 1000 : 1024) ** ' kmg'.indexOf(match[2]!.toLowerCase()))
}
