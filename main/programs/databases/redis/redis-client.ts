import { DialError } from '../../../kernel/network/connection.ts'
import { dialBytes, type ByteStream } from '../../network/byte-stream.ts'
import { lookUp } from '../../network/name-lookup.ts'
import { reportUrl } from '../../network/report-url.ts'
import { readOptions } from '../../lib/options.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { linesOf } from '../../lib/text-input.ts'
import { endOfInput, lineCancelled, LineEditor } from '../../shell/interactive/line-editor.ts'
import { encodeCommand, pairsOf, RespParser, splitWords, type Reply } from './resp.ts'
import { refusal } from '../../lib/option-scan.ts'
import { productOf } from './product.ts'
import { redisCliOptions } from './options.ts'

/** redis-cli: runs a command from its arguments, or reads commands from a pipe or an interactive prompt. */
export const redisCli: Program = async (context) => {
  const options = await readOptions(context, redisCliOptions, { stop: true })
  const product = productOf(context)
  const uri = options.values.get('u')
  if (uri?.startsWith('rediss:')) throw refusal(context, 'with TLS')
  const parts = /^(?:redis|valkey):\/\/(?:(?:([^:@]*):)?([^@]*)@)?([^:/]*)(?::(\d+))?(?:\/(\d*))?$/.exec(uri ?? '')
  if (uri !== undefined)
    reportUrl(context, { program: 'redis-cli', text: uri, schemes: ['redis', 'valkey'], isReadable: !!parts })
  if (uri !== undefined && !parts) {
    await context.stderr.write('Invalid URI scheme\n')
    return 1
  }
  const host = parts?.[3] || (options.values.get('h') ?? '127.0.0.1')
  // The real one reads the leading digits, so a port without any is 0.
  const port = parseInt(parts?.[4] ?? options.values.get('p') ?? '6379', 10) || 0
  if (port < 0 || port > 65_535) {
    await context.stderr.write('Invalid server port.\n')
    return 1
  }
  if (options.flags.has('v')) {
    await context.stdout.write(`${product.name}-cli ${product.version}\n`)
    return 0
  }
  const stream = await open(context, host, port)
  if (typeof stream === 'string') {
    await context.stderr.write(`Could not connect to ${product.title} at ${host}:${port}: ${stream}\n`)
    return 1
  }
  const parser = new RespParser()
  let database = 0
  const ask = async (words: readonly string[]): Promise<Reply | undefined> => {
    stream.write(encodeCommand(words))
    const reply = await answer(stream, parser)
    if (/^select$/i.test(words[0]!) && !isError(reply)) database = Number(words[1])
    return reply
  }
  const user = parts?.[1] || options.values.get('user')
  const password =
    (parts?.[2] && percentDecoded(parts[2])) ?? options.values.get('a') ?? context.env.get('REDISCLI_AUTH')
  if (password !== undefined) {
    if ((options.values.has('a') || parts?.[2]) && !options.flags.has('no-auth-warning'))
      await context.stderr.write(
        "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.\n",
      )
    const reply = await ask(['AUTH', ...(user ? [user] : []), password])
    if (isError(reply)) await context.stderr.write(`AUTH failed: ${reply.text}\n`)
  }
  const wanted = parseInt(parts?.[5] || (options.values.get('n') ?? '0'), 10) || 0
  if (wanted !== 0) {
    const reply = await ask(['SELECT', String(wanted)])
    if (isError(reply)) await context.stderr.write(`SELECT ${wanted} failed: ${reply.text}\n`)
  }
  if (options.flags.has('3')) {
    const reply = await ask(['HELLO', '3'])
    if (isError(reply)) await context.stderr.write(`HELLO 3 failed: ${reply.text}\n`)
  }
  const pretty =
    options.flags.has('no-raw') || (context.descriptors[1]?.terminal !== undefined && !options.flags.has('raw'))
  // Errors go to standard output, but notes never do.
  const show = (reply: Reply, isPretty: boolean): Promise<void> =>
    isError(reply) && reply.text.startsWith('ERR orrery: ')
      ? context.stderr.write(`${reply.text.slice('ERR '.length)}\n`)
      : context.stdout.write(render(reply, isPretty))
  if (options.operands.length > 0) {
    const times = Number(options.values.get('r') ?? 1)
    for (let time = 0; time < times; time++) {
      const reply = await ask(options.operands)
      if (reply === undefined) {
        await context.stderr.write('Error: Server closed the connection\n')
        return 1
      }
      // Without -e, an error is an answer like any other.
      if (isError(reply) && options.flags.has('e')) {
        await context.stderr.write(`${reply.text}\n`)
        return 1
      }
      await show(reply, pretty)
      if (!isError(reply) && /^subscribe$/i.test(options.operands[0]!))
        for (let next = await answer(stream, parser); next !== undefined; next = await answer(stream, parser))
          await context.stdout.write(render(next, pretty))
      if (times > 1) await context.sleep(Number(options.values.get('i') ?? 0) * 1000)
      if (isError(reply) && reply.text.startsWith('ERR orrery: ')) return 1
    }
    return 0
  }
  const { terminal } = context
  if (terminal && context.descriptors[0]?.terminal) {
    const editor = new LineEditor(context, terminal)
    for (;;) {
      const line = await editor.readLine(`${host}:${port}${database === 0 ? '' : `[${database}]`}> `)
      if (line === lineCancelled || line === endOfInput) return 0
      const words = splitWords(line)
      if (words.length === 0) continue
      editor.remember(line)
      if (/^(quit|exit)$/i.test(words[0]!)) return 0
      const reply = await ask(words)
      if (reply === undefined) {
        await context.stderr.write(`Error: Server closed the connection\n`)
        return 1
      }
      await show(reply, true)
    }
  }
  for await (const line of linesOf(context.stdin)) {
    const words = splitWords(line.text)
    if (words.length === 0) continue
    const reply = await ask(words)
    if (reply === undefined) return 1
    await show(reply, pretty)
  }
  return 0
}

/**
 * Runs one command on a Redis server. Returns the reply as a string, null for a nil reply, or undefined if the server
 * is unreachable or replies with an error.
 */
export async function redisCommand(
  context: ProcessContext,
  host: string,
  words: readonly string[],
): Promise<string | null | undefined> {
  const stream = await open(context, host, 6379)
  if (typeof stream === 'string') return undefined
  stream.write(encodeCommand(words))
  const reply = await answer(stream, new RespParser())
  stream.close()
  if (reply === undefined || isError(reply)) return undefined
  return reply === null ? null : typeof reply === 'object' && 'text' in reply ? reply.text : String(reply)
}

async function open(context: ProcessContext, host: string, port: number): Promise<ByteStream | string> {
  const found = await lookUp(context, host)
  if (!found.found) return 'Name or service not known'
  try {
    return await dialBytes(context, { address: found.addresses[0]!, port })
  } catch (error) {
    if (!(error instanceof DialError)) throw error
    return { refused: 'Connection refused', timeout: 'Connection timed out', unreachable: 'No route to host' }[
      error.code
    ]
  }
}

const percentDecoded = (text: string): string =>
  text.replace(/%([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)))

const early = new WeakMap<RespParser, Reply[]>()

async function answer(stream: ByteStream, parser: RespParser): Promise<Reply | undefined> {
  let waiting = early.get(parser)
  if (!waiting) early.set(parser, (waiting = []))
  while (waiting.length === 0) {
    const bytes = await stream.read()
    if (!bytes) return undefined
    waiting.push(...parser.push(bytes))
  }
  return waiting.shift()
}

function isError(reply: Reply | undefined): reply is { readonly type: 'error'; readonly text: string } {
  return typeof reply === 'object' && reply !== null && 'type' in reply && reply.type === 'error'
}

function render(reply: Reply, pretty: boolean, indent = ''): string {
  if (reply === null) return pretty ? '(nil)\n' : '\n'
  if (typeof reply === 'number') return pretty ? `(integer) ${reply}\n` : `${reply}\n`
  if (typeof reply === 'string') return pretty ? `${JSON.stringify(reply)}\n` : `${reply}\n`
  if (!('type' in reply)) return renderItems('array', reply, pretty, indent)
  if ('items' in reply) return renderItems(reply.type, reply.items, pretty, indent)
  if (reply.type === 'error') return pretty ? `(error) ${reply.text}\n` : `${reply.text}\n\n`
  return `${pretty && reply.type === 'double' ? '(double) ' : ''}${reply.text}\n`
}

function renderItems(type: string, items: readonly Reply[], pretty: boolean, indent: string): string {
  if (items.length === 0) return pretty ? `(empty ${type === 'map' ? 'hash' : type})\n` : '\n'
  const rows = type === 'map' ? pairsOf(items) : items.map((item) => [item])
  const width = String(rows.length).length
  const mark = type === 'map' ? '#' : type === 'set' ? '~' : ')'
  return rows
    .map((row, index) => {
      const cells = row.map((each) => render(each, pretty, indent + ' '.repeat(width + 2)).slice(0, -1))
      const label = `${index === 0 ? '' : indent}${String(index + 1).padStart(width)}${mark} `
      return pretty ? `${label}${cells.join(' => ')}\n` : `${cells.join(' ')}\n`
    })
    .join('')
}
