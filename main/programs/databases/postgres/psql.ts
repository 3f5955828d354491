import { dialServer, type DialFailure } from '../dial-server.ts'
import { ByteStream } from '../../network/byte-stream.ts'
import { LineInput } from '../../lib/line-input.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { catalogueQuery, columnsOf, describedRelations, footersOf } from './catalogue-commands.ts'
import { isReady, PostgresClient, type Result, type QueryEvent } from './client.ts'
import type { Report } from './messages.ts'
import { readOptions, type PsqlOptions } from './psql-options.ts'
import { statementsOf } from './statements.ts'
import { tableText } from './table-text.ts'
import { askPassword } from '../../lib/ask-password.ts'
import { serversManual } from '../directive-table.ts'
import { isListed } from '../missing-command.ts'
import { metaCommands } from './options.ts'

function failureText(failure: DialFailure, port: number): string {
  if (failure.kind === 'unresolved')
    return `could not translate host name "${failure.host}" to address: Name or service not known`
  if (failure.host === '')
    return `connection to server on socket "/var/run/postgresql/.s.PGSQL.${port}" failed: No such file or directory\n\tIs the server running locally and accepting connections on that socket?`
  return `connection to server at "${failure.host}" (${failure.address}), port ${port} failed: Connection ${failure.kind === 'timeout' ? 'timed out' : 'refused'}\n\tIs the server running on that host and accepting TCP/IP connections?`
}

/** psql: runs statements from -c, -f, standard input or a prompt, and supports the common backslash commands. */
export const psql: Program = async (context) => {
  const version = (context.settings as { readonly version?: string } | undefined)?.version ?? '18.1'
  if (context.argv.includes('--version') || context.argv.includes('-V')) {
    await context.stdout.write(`psql (PostgreSQL) ${version}\n`)
    return 0
  }
  const options = await readOptions(context)
  if (typeof options === 'string') {
    await context.stderr.write(`${options}\n`)
    return 1
  }
  if (options.askPassword) options.password = await askPassword(context, 'Password: ')
  const client = await connect(context, options, options.database)
  if (typeof client === 'string') {
    await context.stderr.write(`psql: error: ${client}\n`)
    return 2
  }
  const shell = new Shell(context, options, client)
  const code =
    options.actions.length > 0 || !context.descriptors[0]?.terminal ? await shell.runAll() : await shell.prompt(version)
  shell.client.close()
  return code
}

async function connect(
  context: ProcessContext,
  options: PsqlOptions,
  database: string,
): Promise<PostgresClient | string> {
  const stream = await dialServer(context, options.host, options.port)
  if (!(stream instanceof ByteStream)) return failureText(stream, options.port)
  const client = new PostgresClient(stream)
  const refused = await client.logIn(context, {
    user: options.user,
    database,
    password: options.password,
    application: 'psql',
  })
  if (refused === undefined) return client
  return `connection to server ${options.host === '' ? `on socket "/var/run/postgresql/.s.PGSQL.${options.port}"` : `at "${options.host}" (${stream.remote.address}), port ${options.port}`} failed: ${refused}`
}

function linesOf(text: string): () => Promise<string | undefined> {
  const lines = text.replace(/\n$/, '').split('\n')
  return () => Promise.resolve(lines.shift())
}

class Shell {
  readonly #context: ProcessContext
  readonly #options: PsqlOptions
  client: PostgresClient
  #timing = false
  /** The exit code, set once psql must stop: after `\q`, a lost connection or an error that ends the script. */
  #over: number | undefined

  constructor(context: ProcessContext, options: PsqlOptions, client: PostgresClient) {
    this.#context = context
    this.#options = options
    this.client = client
  }

  async runAll(): Promise<number> {
    const { actions, singleTransaction } = this.#options
    let code = 0
    if (singleTransaction) await this.client.run('BEGIN')
    for (const { text, file } of actions.length > 0 ? actions : [{ text: '', file: '-' }]) {
      if (file === undefined) {
        // Send the whole -c string as one Query message, so that it runs in a single transaction.
        const done = text.trimStart().startsWith('\\') ? await this.#command(text.trim()) : await this.#run(text)
        if (!done) code = 1
      } else {
        const input = new LineInput(this.#context)
        await (file === '-' ? this.#script(() => input.next(), '<stdin>') : this.#script(linesOf(text), file))
      }
      if (this.#over !== undefined) return this.#over
    }
    if (singleTransaction) await this.client.run('COMMIT')
    return code
  }

  /** Reads a script line by line and runs each statement as soon as it is complete. */
  async #script(next: () => Promise<string | undefined>, file: string): Promise<void> {
    let pending = ''
    let number = 0
    const read = (): Promise<string | undefined> => {
      number++
      return next()
    }
    for (let line = await read(); line !== undefined && this.#over === undefined; line = await read()) {
      if (pending.trim() === '' && line.trimStart().startsWith('\\')) {
        await this.#command(line.trim())
        continue
      }
      const { statements, rest } = statementsOf(`${pending}${line}\n`)
      pending = rest
      for (const statement of statements) {
        const where = `psql:${file}:${number}: `
        let data: string | undefined
        if (/\bcopy\b[^;]*\bfrom\s+stdin\b/i.test(statement)) {
          data = ''
          for (let row = await read(); row !== undefined && row !== '\\.'; row = await read()) data += `${row}\n`
        }
        const done = await this.#run(statement, where, data)
        if (
          !done &&
          this.#over === undefined &&
          /^(?:1|on|true)$/i.test(this.#options.variables.get('ON_ERROR_STOP') ?? '')
        )
          this.#over = 3
        if (this.#over !== undefined) return
      }
    }
    if (pending.trim() !== '') await this.#run(pending, `psql:${file}:${number}: `)
  }

  async prompt(version: string): Promise<number> {
    const server = this.client.parameters.get('server_version') ?? version
    await this.#context.stdout.write(
      `psql (${version}${server.split('.')[0] === version.split('.')[0] ? '' : `, server ${server}`})\nType "help" for help.\n\n`,
    )
    const input = new LineInput(this.#context)
    let pending = ''
    let opened = ''
    while (this.#over === undefined) {
      const mark = { T: '*', E: '!' }[this.client.state] ?? ''
      await this.#context.stdout.write(
        `${this.#options.database}${opened || (pending.trim() === '' ? '=' : '-')}${mark}${this.client.parameters.get('is_superuser') === 'off' ? '>' : '#'} `,
      )
      const line = await input.next()
      if (line === undefined || (pending.trim() === '' && /^\s*(?:\\q|exit|quit)\s*;?\s*$/.test(line))) return 0
      if (pending.trim() === '' && line.trimStart().startsWith('\\')) {
        await this.#command(line.trim())
        continue
      }
      const found = statementsOf(`${pending}${line.replace(/\\g\s*$/, ';')}\n`)
      pending = found.rest
      opened = found.opened
      for (const statement of found.statements) await this.#run(statement)
    }
    return this.#over
  }

  async #run(statements: string, where = '', data?: string): Promise<boolean> {
    const text = statements.replace(
      /(?<![:\w]):(?:'(\w+)'|"(\w+)"|([a-zA-Z_]\w*))/g,
      (whole, quoted?: string, named?: string, plain?: string) => {
        const value = this.#options.variables.get((quoted ?? named ?? plain)!)
        return value === undefined
          ? whole
          : quoted
            ? `'${value.replace(/'/g, "''")}'`
            : named
              ? `"${value.replace(/"/g, '""')}"`
              : value
      },
    )
    const started = this.#context.clock.now()
    const events = await this.client.run(text, data === undefined ? undefined : new TextEncoder().encode(data))
    if (!events) {
      await this.#context.stderr.write(
        'server closed the connection unexpectedly\n\tThis probably means the server terminated abnormally\n\tbefore or while processing the request.\nThe connection to the server was lost. Attempting reset: Failed.\n',
      )
      this.#over = 2
      return false
    }
    const good = await this.#show(events, text, where)
    if (this.#timing) await this.#context.stdout.write(`Time: ${(this.#context.clock.now() - started).toFixed(3)} ms\n`)
    return good
  }

  async #show(events: readonly QueryEvent[], text: string, where: string): Promise<boolean> {
    const { stdout, stderr } = this.#context
    let good = true
    for (const each of events) {
      if ('error' in each) {
        good = false
        await stderr.write(`${where}${reportText(each.error, text)}`)
      } else if ('notice' in each) await stderr.write(`${where}${reportText(each.notice, text)}`)
      else if ('copied' in each) await stdout.write(each.copied)
      else if (each.fields)
        await stdout.write(
          `${tableText(each.fields, each.rows, this.#options)}${!this.#options.quiet && /^(?:INSERT|UPDATE|DELETE|MERGE)/.test(each.tag) ? `${each.tag}\n` : ''}`,
        )
      else if (!this.#options.quiet && each.tag !== '') await stdout.write(`${each.tag}\n`)
    }
    return good
  }

  async #command(line: string): Promise<boolean> {
    const { stdout, stderr } = this.#context
    const [, name = '', rest = ''] = /^\\(\S+)\s*(.*?)\s*;?$/s.exec(line) ?? []
    const options = this.#options
    const toggle = async (key: 'expanded' | 'tuplesOnly' | 'unaligned', on: string, off: string): Promise<boolean> => {
      options[key] = rest === '' ? !options[key] : rest === 'on'
      if (!options.quiet) await stdout.write(`${options[key] ? on : off}\n`)
      return true
    }
    // `\restrict` guards pg_dump's output against a hostile server.
    if (name === 'restrict' || name === 'unrestrict' || (name === 'pset' && /^pager\b/.test(rest))) return true
    if (name === 'pset') return this.#missing(`pset ${rest}`.trim())
    if (name === 'q' || name === 'quit') this.#over = 0
    else if (name === 'x') return toggle('expanded', 'Expanded display is on.', 'Expanded display is off.')
    else if (name === 't') return toggle('tuplesOnly', 'Tuples only is on.', 'Tuples only is off.')
    else if (name === 'a' || name === 'set') {
      if (name === 'a') return toggle('unaligned', 'Output format is unaligned.', 'Output format is aligned.')
      const [key = '', ...value] = rest.split(/\s+/)
      options.variables.set(key, value.join(' ').replace(/^'(.*)'$/, '$1'))
    } else if (name === 'timing') {
      this.#timing = !this.#timing
      await stdout.write(`Timing is ${this.#timing ? 'on' : 'off'}.\n`)
    } else if (name === 'echo') await stdout.write(`${rest.replace(/^'(.*)'$/, '$1')}\n`)
    else if (name === 'i' || name === 'include') {
      const path = this.#context.path(rest)
      if (this.#context.files.exists(path)) await this.#script(linesOf(this.#context.files.readText(path)), rest)
      else {
        await stderr.write(`${rest}: No such file or directory\n`)
        return false
      }
    } else if (name === 'conninfo')
      await stdout.write(
        `You are connected to database "${options.database}" as user "${options.user}" ${options.host === '' ? 'via socket in "/var/run/postgresql"' : `on host "${options.host}"`} at port "${options.port}".\n`,
      )
    else if (name === 'c' || name === 'connect') return this.#reconnect(rest)
    else if (/^d[+S]*$/.test(name) && rest !== '') return this.#describe(rest)
    else return this.#catalogue(name, rest)
    return true
  }

  #missing(command: string): false {
    this.#context.notSimulated(`psql's \\${command}`, 'the command fails', { ...serversManual, fatal: true })
    return false
  }

  async #reconnect(words: string): Promise<boolean> {
    const options = this.#options
    const [database = options.database, user = options.user] = words
      .split(/\s+/)
      .filter((word) => word !== '')
      .map((word) => (word === '-' ? undefined : word.replace(/^"(.*)"$/, '$1')))
    const next = await connect(this.#context, { ...options, user }, database)
    if (typeof next === 'string') {
      await this.#context.stderr.write(`${next}\nPrevious connection kept\n`)
      return false
    }
    this.client.close()
    this.client = next
    Object.assign(options, { database, user })
    if (!options.quiet)
      await this.#context.stdout.write(`You are now connected to database "${database}" as user "${user}".\n`)
    return true
  }

  async #catalogue(name: string, pattern: string): Promise<boolean> {
    const asked = catalogueQuery(name, pattern)
    if (!asked) {
      if ([name, name.replace(/[Sx+]+$/, '')].some((each) => isListed(metaCommands, each))) return this.#missing(name)
      await this.#context.stderr.write(`invalid command \\${name}\nTry \\? for help.\n`)
      return false
    }
    const result = await this.#ask(asked.query)
    if (!result) return false
    if (result.rows.length === 0 && name.startsWith('d') && name !== 'dx' && name !== 'df') {
      await this.#context.stderr.write(
        pattern === '' ? 'Did not find any relations.\n' : `Did not find any relation named "${pattern}".\n`,
      )
      return true
    }
    await this.#context.stdout.write(
      tableText(result.fields!, result.rows, this.#options, asked.title, name.startsWith('du') ? '' : undefined),
    )
    return true
  }

  /** Runs one query and returns its result. On failure, prints the error and returns undefined. */
  async #ask(query: string): Promise<Result | undefined> {
    const events = (await this.client.run(query)) ?? []
    const [first] = events
    if (first && 'rows' in first) return first
    await this.#show(events, query, '')
    return undefined
  }

  async #describe(pattern: string): Promise<boolean> {
    const found = await this.#ask(describedRelations(pattern))
    if (!found) return false
    if (found.rows.length === 0) {
      await this.#context.stderr.write(`Did not find any relation named "${pattern}".\n`)
      return false
    }
    for (const [relation, schema, name, kind] of found.rows) {
      const title = `${{ v: 'View', m: 'Materialized view', i: 'Index', S: 'Sequence', p: 'Partitioned table' }[kind!] ?? 'Table'} "${schema}.${name}"`
      const columns = await this.#ask(columnsOf(relation!))
      const footers = await this.#ask(footersOf(relation!))
      if (!columns || !footers) return false
      const headings = [...new Set(footers.rows.map(([heading]) => heading!))]
      const below = headings
        .map(
          (heading) =>
            `${heading}\n${footers.rows
              .filter((row) => row[0] === heading)
              .map(([, line]) => `${line}\n`)
              .join('')}`,
        )
        .join('')
      await this.#context.stdout.write(tableText(columns.fields!, columns.rows, this.#options, title, below))
    }
    return true
  }
}

/** Formats an error as libpq does, with the offending line and a caret under the error position. */
function reportText(report: Report, statements: string): string {
  let text = `${report.S}:  ${report.M}\n`
  const position = Number(report.P)
  if (position > 0) {
    const before = [...statements].slice(0, position - 1).join('')
    const start = before.lastIndexOf('\n') + 1
    const head = `LINE ${before.split('\n').length}: `
    text += `${head}${statements.slice(start).split('\n')[0]}\n${''.padStart(head.length + before.length - start)}^\n`
  }
  if (report.D !== undefined) text += `DETAIL:  ${report.D}\n`
  if (report.H !== undefined) text += `HINT:  ${report.H}\n`
  return text
}

/** pg_isready: checks whether a server accepts connections. Commonly used in readiness probes. */
export const pgIsReady: Program = async (context) => {
  const options = await readOptions(context, true)
  if (typeof options === 'string') return 3
  const stream = await dialServer(context, options.host, options.port)
  const ready = stream instanceof ByteStream && (await isReady(stream, options.user, options.database))
  if (!options.quiet)
    await context.stdout.write(
      `${options.host === '' ? '/var/run/postgresql' : options.host}:${options.port} - ${ready ? 'accepting connections' : 'no response'}\n`,
    )
  return ready ? 0 : 2
}
