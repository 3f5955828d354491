import { DialError } from '../../../kernel/network/connection.ts'
import { dialBytes } from '../../network/byte-stream.ts'
import { endlessMessage, loadEngine } from '../../languages/javascript/engine.ts'
import { fileCalls } from '../../languages/javascript/file-calls.ts'
import { processCalls } from '../../languages/javascript/process-calls.ts'
import { lookUp } from '../../network/name-lookup.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { scramProof } from '../scram.ts'
import { endOfInput, lineCancelled, LineEditor } from '../../shell/interactive/line-editor.ts'
import { LineInput } from '../../lib/line-input.ts'
import { Binary, isDocument, type Document } from './bson.ts'
import { fromExtendedJson, toExtendedJson } from './extended-json.ts'
import { ShellSession, type Question } from './shell-session.ts'
import { MongoConnection } from './wire.ts'
import { refusal } from '../../lib/option-scan.ts'
import { readOptions } from '../../lib/options.ts'
import { askPassword } from '../../lib/ask-password.ts'
import { mongoshOptions } from './options.ts'
import { missingCommand } from '../missing-command.ts'
import { missingHelpers } from './real-names.ts'

const shellVersion = '2.5.10'
const startMs = 380

interface Target {
  readonly hosts: readonly { readonly name: string; readonly port: number }[]
  readonly database: string
  readonly user: string | undefined
  readonly password: string
  readonly authSource: string
  /** Whether to discover the replica set's primary through the hosts instead of connecting directly. */
  readonly seeks: boolean
}

interface Settings {
  /** True for the legacy `mongo` shell, which prints values as JSON. */
  readonly old?: boolean
  readonly version?: string
}

/**
 * mongosh and the legacy `mongo` shell. They run statements from the command line, files, a pipe or a prompt, in the
 * same engine as simulated Node.js. Not modelled: `await`, TLS and `mongodb+srv`.
 */
export const mongosh: Program = async (context) => {
  const { old: isOld = false, version = '4.4.29' } = (context.settings ?? {}) as Settings
  const words = await readWords(context)
  if (words.flags.has('version')) {
    await context.stdout.write(isOld ? `MongoDB shell version v${version}\n` : `${shellVersion}\n`)
    return 0
  }
  context.useMemory((isOld ? 18 : 110) * 1_048_576)
  const engine = await loadEngine(context, startMs)
  const target = targetOf(words)
  const shownUri = `mongodb://${target.hosts.map(({ name, port }) => `${name}:${port}`).join(',')}/${target.database === 'test' ? '' : target.database}`
  const connection = await connect(context, target)
  if (typeof connection === 'string') {
    await context.stderr.write(`${connection}\n`)
    return 1
  }
  let exitCode: number | undefined
  let end: (code: number) => void = () => {}
  const ended = new Promise<number>((resolve) => (end = resolve))
  const objects = {
    process: Math.floor(context.random.float() * 2 ** 40)
      .toString(16)
      .padStart(10, '0'),
    count: Math.floor(context.random.float() * 2 ** 24),
  }
  const session: ShellSession = new ShellSession({
    engine,
    calls: {
      ...processCalls(context, {
        version: '20.19.6',
        argv: [context.argv[0]!, ...words.files],
        exit: (code) => {
          exitCode = code
          session.stop()
          end(code)
        },
      }),
      ...fileCalls(context),
      database: () => target.database,
      isOld: () => isOld,
      moved: () => '',
      missingHelpers: () => missingHelpers,
      refuse: (name: string) => void missingCommand(context, `mongosh's ${name}`),
      objectId: () =>
        `${Math.floor(context.clock.now() / 1000)
          .toString(16)
          .padStart(8, '0')}${objects.process}${(++objects.count % 2 ** 24).toString(16).padStart(6, '0')}`,
    },
    slow: ['command', 'login', 'sleep'],
    answer: (question) => answerTo(context, connection, question),
    print: (descriptor, text) => void context.write(descriptor, text).catch(() => {}),
    work: (cpuMs) => context.work(cpuMs),
  })
  context.scope.onClose(() => session.dispose())
  /** Runs a statement and prints its result or error. Returns whether it succeeded. */
  const run = async (source: string): Promise<boolean> => {
    const turn = await session.run(source)
    if (exitCode !== undefined) return true
    if (turn.type === 'endless') await context.stderr.write(`Error: ${endlessMessage}\n`)
    else if (turn.type === 'thrown') await context.stderr.write(`${errorText(turn.text)}\n`)
    else if (turn.type === 'done' && typeof turn.value === 'string' && turn.value !== '')
      await context.stdout.write(`${turn.value}\n`)
    return turn.type === 'done'
  }
  const work = async (): Promise<number> => {
    const scripts = [
      ...words.evaluate,
      ...words.files.map((path) =>
        context.files.exists(context.path(path))
          ? context.files.readText(context.path(path))
          : `throw Object.assign(new Error("ENOENT: no such file or directory, open '${path}'"), { name: 'Error' })`,
      ),
    ]
    if (isOld && !words.flags.has('quiet'))
      await context.stdout.write(
        `MongoDB shell version v${version}\nconnecting to: ${shownUri}?compressors=disabled&gssapiServiceName=mongodb\nMongoDB server version: ${version}\n`,
      )
    for (const script of scripts) if (!(await run(script))) return 1
    if (scripts.length > 0 && !words.flags.has('shell')) return 0
    if (!isOld && !words.flags.has('quiet')) {
      const server = await connection.ask({ buildInfo: 1, $db: 'admin' })
      await context.stdout.write(
        `Current Mongosh Log ID:\t${context.random.uuid().replaceAll('-', '').slice(0, 24)}\nConnecting to:\t\t${shownUri}?directConnection=true&serverSelectionTimeoutMS=2000&appName=mongosh+${shellVersion}\nUsing MongoDB:\t\t${String(server?.version as string)}\nUsing Mongosh:\t\t${shellVersion}\n\nFor mongosh info see: https://www.mongodb.com/docs/mongodb-shell/\n\n`,
      )
    }
    await prompt(
      context,
      async () => `${isOld ? '' : await roleOf(connection)}${isOld ? '> ' : `${session.databaseName}> `}`,
      run,
      () => exitCode !== undefined,
    )
    return 0
  }
  const code = await Promise.race([ended, work()])
  connection.close()
  return exitCode ?? code
}

interface Words {
  readonly flags: ReadonlyMap<string, string>
  readonly evaluate: readonly string[]
  readonly uri: string | undefined
  readonly files: readonly string[]
}

async function readWords(context: ProcessContext): Promise<Words> {
  // The legacy shell also takes a long option with one dash.
  const words = context.argv.slice(1).map((word) => word.replace(/^-(?=(?:eval|quiet|host|port|version)$)/, '--'))
  const bare = words.findIndex((word, at) => /^(?:-p|--password)$/.test(word) && /^--|^$/.test(words[at + 1] ?? ''))
  if (bare >= 0 && words[bare + 1] !== '') words.splice(bare + 1, 0, await askPassword(context, 'Enter password: '))
  const { flags, values, all, operands } = await readOptions(context, mongoshOptions, { words })
  const isScript = (word: string): boolean => /\.m?js$/.test(word)
  const uri = operands.find((word) => !isScript(word))
  const mechanism = values.get('authenticationMechanism') ?? 'SCRAM-SHA-256'
  if (!mechanism.startsWith('SCRAM-')) throw refusal(context, `--authenticationMechanism ${mechanism}`)
  if (/^mongodb\+srv:|[?&](?:tls|ssl)=true/.test(uri ?? '')) throw refusal(context, 'with TLS or mongodb+srv')
  return {
    flags: new Map([...flags].map((name) => [name, values.get(name) ?? ''])),
    evaluate: all.get('eval') ?? [],
    uri,
    files: [...(all.get('file') ?? []), ...operands.filter(isScript)],
  }
}

function targetOf({ flags, uri }: Words): Target {
  const match = /^mongodb:\/\/(?:([^:@/]*)(?::([^@/]*))?@)?([^/?]*)(?:\/([^?]*))?(?:\?(.*))?$/.exec(uri ?? '')
  const options = new Map(
    (match?.[5] ?? '').split('&').map((pair) => [pair.split('=')[0]!, pair.split('=')[1] ?? ''] as const),
  )
  // An address without a URI scheme is either `host:port/database` or only a database name.
  const plain = match || uri === undefined ? undefined : /^(?:([^/]+)\/)?([^/]*)$/.exec(uri)
  const place = match?.[3] ?? plain?.[1] ?? flags.get('host') ?? '127.0.0.1'
  const [set, list] = place.includes('/') ? place.split('/') : [undefined, place]
  const hosts = list!.split(',').map((each) => {
    const [name = '', port = flags.get('port') ?? '27017'] = each.split(':')
    return { name: name === 'localhost' ? '127.0.0.1' : name, port: Number(port) }
  })
  const database = (match?.[4] || plain?.[2]) ?? ''
  const user = match?.[1] === undefined ? flags.get('username') : decodeURIComponent(match[1])
  return {
    hosts,
    database: database === '' ? 'test' : database,
    user,
    password: match?.[2] === undefined ? (flags.get('password') ?? '') : decodeURIComponent(match[2]),
    authSource:
      options.get('authSource') ?? flags.get('authenticationDatabase') ?? (database === '' ? 'admin' : database),
    seeks: set !== undefined || options.has('replicaSet') || hosts.length > 1,
  }
}

/** Connects and authenticates. Returns an error message on failure. */
async function connect(context: ProcessContext, target: Target): Promise<MongoConnection | string> {
  let problem = ''
  const waiting = [...target.hosts]
  for (let host = waiting.shift(); host; host = waiting.shift()) {
    const { name, port } = host
    const found = await lookUp(context, name)
    if (!found.found) {
      problem = `MongoNetworkError: getaddrinfo ENOTFOUND ${name}`
      continue
    }
    let connection: MongoConnection
    try {
      connection = new MongoConnection(await dialBytes(context, { address: found.addresses[0]!, port }))
    } catch (error) {
      if (!(error instanceof DialError)) throw error
      problem =
        error.code === 'timeout'
          ? 'MongoServerSelectionError: Server selection timed out after 2000 ms'
          : `MongoNetworkError: connect ECONNREFUSED ${found.addresses[0]}:${port}`
      continue
    }
    const hello = await connection.ask({ hello: 1, $db: 'admin' })
    if (target.seeks && hello?.isWritablePrimary !== true) {
      connection.close()
      const [leader = '', leaderPort = '27017'] = typeof hello?.primary === 'string' ? hello.primary.split(':') : []
      problem = 'MongoServerSelectionError: Server selection timed out after 30000 ms'
      if (leader !== '' && (leader !== name || Number(leaderPort) !== port))
        waiting.unshift({ name: leader, port: Number(leaderPort) })
      continue
    }
    if (target.user === undefined) return connection
    const answer = await logIn(context, connection, target.authSource, target.user, target.password)
    return answer.ok === 1 ? connection : `MongoServerError: ${String(answer.errmsg as string)}`
  }
  return problem
}

async function logIn(
  context: ProcessContext,
  connection: MongoConnection,
  database: string,
  user: string,
  password: string,
): Promise<Document> {
  const first = `n,,n=${user.replaceAll('=', '=3D').replaceAll(',', '=2C')},r=${context.random.uuid().replaceAll('-', '')}`
  const payload = (text: string): Binary => new Binary(new TextEncoder().encode(text))
  const begun = await connection.ask({
    saslStart: 1,
    mechanism: 'SCRAM-SHA-256',
    payload: payload(first),
    $db: database,
  })
  if (begun?.ok !== 1) return begun ?? { ok: 0, errmsg: 'connection closed' }
  const challenge = new TextDecoder().decode((begun.payload as Binary).bytes)
  return (
    (await connection.ask({
      saslContinue: 1,
      conversationId: 1,
      payload: payload(scramProof(first, challenge, password)),
      $db: database,
    })) ?? { ok: 0, errmsg: 'connection closed' }
  )
}

async function answerTo(
  context: ProcessContext,
  connection: MongoConnection,
  { name, values }: Question,
): Promise<unknown> {
  if (name === 'sleep') return context.sleep(Number(values[0])).then(() => null)
  if (name === 'login')
    return toExtendedJson(await logIn(context, connection, String(values[0]), String(values[1]), String(values[2])))
  const command = fromExtendedJson(values[1])
  const answer = await connection.ask({
    ...(isDocument(command) ? command : {}),
    $db: String(values[0]),
    $readPreference: { mode: 'primaryPreferred' },
  })
  return toExtendedJson(answer ?? { ok: 0, errmsg: 'connection closed', code: 6, codeName: 'HostUnreachable' })
}

/** Returns the replica set name and member state for the shell prompt, or '' for a standalone server. */
async function roleOf(connection: MongoConnection): Promise<string> {
  const hello = await connection.ask({ hello: 1, $db: 'admin' })
  if (typeof hello?.setName !== 'string') return ''
  return `${hello.setName} [direct: ${hello.isWritablePrimary === true ? 'primary' : hello.secondary === true ? 'secondary' : 'other'}] `
}

/**
 * Formats an error as `MongoServerError[Code]: message`, without the stack trace and properties that Node.js prints.
 */
function errorText(text: string): string {
  const code = /\n\s+codeName: '(\w+)'/.exec(text)?.[1]
  const [first = ''] = text.split('\n')
  return code && code !== 'undefined'
    ? first.replace(/^MongoServerError:/, `MongoServerError[${code}]:`)
    : first.replace(/ \{$/, '')
}

async function prompt(
  context: ProcessContext,
  ask: () => Promise<string>,
  run: (source: string) => Promise<boolean>,
  isOver: () => boolean,
): Promise<void> {
  const { terminal } = context
  const editor = terminal && context.descriptors[0]?.terminal ? new LineEditor(context, terminal) : undefined
  const input = new LineInput(context)
  let pending = ''
  while (!isOver()) {
    const shown = pending === '' ? await ask() : '... '
    if (!editor) await context.stdout.write(shown)
    const line = editor ? await editor.readLine(shown) : await input.next()
    if (line === undefined || line === endOfInput) break
    if (line === lineCancelled) {
      pending = ''
      continue
    }
    pending += `${line}\n`
    if (!isWhole(pending)) continue
    if (pending.trim() !== '') {
      editor?.remember(line)
      await run(pending)
    }
    pending = ''
  }
  if (!editor) await context.stdout.write('\n')
}

/** Whether every bracket and quote of a statement is closed. */
function isWhole(source: string): boolean {
  let depth = 0
  const bare = source.replace(/"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`(?:\\.|[^`\\])*`|\/\/.*|\/\*[\s\S]*?\*\//g, '')
  for (const letter of bare) depth += '([{'.includes(letter) ? 1 : ')]}'.includes(letter) ? -1 : 0
  return depth <= 0 && !bare.includes('`')
}
