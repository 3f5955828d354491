import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { refusal, scanArguments } from '../../lib/option-scan.ts'
import { serversManual } from '../directive-table.ts'
import { pgIsReadyOptions, psqlOptions } from './options.ts'

export interface PsqlOptions {
  host: string
  port: number
  user: string
  password: string | undefined
  database: string
  /** The commands (-c) and scripts (-f) to run, in order. `file` is a script's file name. */
  readonly actions: { readonly text: string; readonly file?: string }[]
  readonly variables: Map<string, string>
  tuplesOnly: boolean
  unaligned: boolean
  expanded: boolean
  csv: boolean
  quiet: boolean
  askPassword: boolean
  singleTransaction: boolean
  separator: string
}

const needsTls = /^(?:require|verify-ca|verify-full)$/
const tlsRefusal = (): NotSimulatedError =>
  new NotSimulatedError('a PostgreSQL connection with TLS', 'the command fails', { ...serversManual, exitCode: 2 })

/** Parses a connection string into `options`: `postgresql://user:password@host:port/database` or `host=… dbname=…`. */
function readConnection(text: string, options: PsqlOptions): boolean {
  if (needsTls.test(/\bsslmode\s*=\s*'?([\w-]+)/.exec(text)?.[1] ?? '')) throw tlsRefusal()
  if (/^postgres(?:ql)?:\/\//.test(text)) {
    const [, user, password, host, port, database] =
      /^\w+:\/\/(?:([^:@/]*)(?::([^@/]*))?@)?([^:/?]*)(?::(\d+))?(?:\/([^?]*))?/.exec(text) ?? []
    if (user) options.user = decodeURIComponent(user)
    if (password) options.password = decodeURIComponent(password)
    if (host) options.host = host
    if (port) options.port = Number(port)
    options.database = decodeURIComponent(database ?? '')
    return true
  }
  const pairs = [...text.matchAll(/(\w+)\s*=\s*(?:'((?:[^'\\]|\\.)*)'|(\S*))/g)]
  for (const [, key, quoted, plain] of pairs) {
    const value = quoted ?? plain ?? ''
    if (key === 'host' || key === 'user' || key === 'password') options[key] = value
    else if (key === 'port') options.port = Number(value)
    else if (key === 'dbname') options.database = value
  }
  return pairs.length > 0
}

/**
 * Parses the options of psql, or of pg_isready if `ready` is set; `-t` differs between them. Returns an error message
 * if a file is missing.
 */
export async function readOptions(context: ProcessContext, ready = false): Promise<PsqlOptions | string> {
  const { env } = context
  if (needsTls.test(env.get('PGSSLMODE') ?? '')) throw tlsRefusal()
  const options: PsqlOptions = {
    host: env.get('PGHOST') ?? '',
    port: Number(env.get('PGPORT') ?? 5432),
    user: env.get('PGUSER') ?? (context.userId === 0 && !ready ? 'root' : 'postgres'),
    password: env.get('PGPASSWORD'),
    database: env.get('PGDATABASE') ?? '',
    actions: [],
    variables: new Map(),
    tuplesOnly: false,
    unaligned: false,
    expanded: false,
    csv: false,
    quiet: false,
    askPassword: false,
    singleTransaction: false,
    separator: '|',
  }
  const operands: string[] = []
  const set = (key: string, value: string): string | undefined => {
    if (key === 'h') options.host = value
    else if (key === 'p') options.port = Number(value)
    else if (key === 'U') options.user = value
    else if (key === 'd') {
      if (!readConnection(value, options)) options.database = value
    } else if (key === 'c') options.actions.push({ text: value })
    else if (key === 'f') {
      const path = context.path(value)
      if (value !== '-' && !context.files.exists(path)) return `psql: error: ${value}: No such file or directory`
      options.actions.push(
        value === '-' ? { text: '', file: '-' } : { text: context.files.readText(path), file: value },
      )
    } else if (key === 'F') options.separator = value
    else if (key === 'P' && !/^pager\b/.test(value)) throw refusal(context, `--pset ${value}`)
    else if (key === 'v') options.variables.set(value.split('=')[0]!, value.slice(value.indexOf('=') + 1))
    return undefined
  }
  for (const argument of await scanArguments(context, ready ? pgIsReadyOptions : psqlOptions)) {
    if (typeof argument === 'string') operands.push(argument)
    else if (argument.values[0] === undefined) setFlag(argument.option.key, options)
    else {
      const failed = set(argument.option.key, argument.values[0])
      if (failed !== undefined) return failed
    }
  }
  if (operands[0] !== undefined && !readConnection(operands[0], options)) options.database = operands[0]
  options.user = operands[1] ?? options.user
  options.database ||= options.user
  return options
}

function setFlag(flag: string, options: PsqlOptions): void {
  if (flag === 't') options.tuplesOnly = true
  else if (flag === 'csv') options.csv = true
  else if (flag === 'W') options.askPassword = true
  else if (flag === 'A') options.unaligned = true
  else if (flag === 'x') options.expanded = true
  else if (flag === 'q') options.quiet = true
  else if (flag === '1') options.singleTransaction = true
  else if (flag === 'l') options.actions.push({ text: '\\l' })
}
