import { encodeBytes } from '../../kernel/byte-text.ts'
import { FileError } from '../../node/file-error.ts'
import { openPath } from '../../node/runtime/processes/open-path.ts'
import { directoryName } from '../../node/runtime/files/path.ts'
import type { CurlError } from './curl-failure.ts'
import type { TransferReport } from './curl-write-out.ts'
import { httpDate } from './http-text.ts'
import type { HttpResponse } from '../../kernel/http.ts'
import { canonicalHeader, headerFields, statusText } from '../../kernel/http1.ts'
import type { ParsedOptions } from '../lib/options.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import type { WebAddress, WebResponse } from './http-client.ts'

/** A response of a transfer. */
interface Received {
  readonly result: WebResponse
  /** Why the response is incomplete. */
  readonly error: CurlError | undefined
  /** How many bytes of the body are already on standard output. */
  readonly relayedBytes: number
  readonly address: WebAddress
  readonly protocol: string | undefined
  readonly report: TransferReport
  /** The file that -o names. */
  readonly output: string | undefined
  /** The file that -O would write. */
  readonly remoteName: string
}

/** Prints an error unless curl is silent, and returns its code. */
export async function printError(
  context: ProcessContext,
  { flags }: ParsedOptions,
  code: number,
  text: string,
): Promise<number> {
  if (!flags.has('s') || flags.has('S')) await context.stderr.write(`curl: (${code}) ${text}\n`)
  return code
}

/** Whether the body of this response can go to standard output as it arrives, before `deliver`. */
export function isRelayable(
  context: ProcessContext,
  { flags }: ParsedOptions,
  output: string | undefined,
  { status }: HttpResponse,
): boolean {
  if ((flags.has('f') && status >= 400) || (flags.has('L') && status >= 300 && status < 400)) return false
  const isPlain = (output ?? '-') === '-' && !['i', 'I', 'v', 'D', 'O', 'remote-name-all'].some((key) => flags.has(key))
  if (!isPlain && flags.has('N'))
    context.notSimulated('curl -N with headers or an output file', 'the output appears when the response ends')
  return isPlain
}

/** Prints or saves a response's head for -v, -D, -i and -I, and returns the exit code. */
export async function deliverHead(
  context: ProcessContext,
  options: ParsedOptions,
  received: Received,
): Promise<number> {
  const { flags, values } = options
  const { result, protocol, report } = received
  const head = responseHead(context, result.response, bodyOf(result), protocol)
  const mode = report.redirects > 0 ? 'append' : 'write'
  if (flags.has('v'))
    await context.stderr.write(
      head
        .replace(/\r/g, '')
        .split('\n')
        .slice(0, -1)
        .map((line) => `< ${line}\n`)
        .join(''),
    )
  const dump = values.get('D')
  if (dump === '-') await context.stdout.write(head)
  else if (dump !== undefined) {
    try {
      await openPath(context, dump, mode).write(encodeBytes(head))
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      return printError(context, options, 23, `Failed to open ${dump}`)
    }
  }
  return showsHead(options) ? writeOutput(context, options, received, new TextEncoder().encode(head), mode) : 0
}

const showsHead = ({ flags }: ParsedOptions): boolean => flags.has('i') || flags.has('I')

function bodyOf({ response, body }: WebResponse): Uint8Array {
  const isObject = response.body !== undefined && !(response.body instanceof Uint8Array)
  return isObject ? new TextEncoder().encode(`${JSON.stringify(response.body, null, 2)}\n`) : body
}

/** Writes to the output file or standard output, and returns the exit code. */
async function writeOutput(
  context: ProcessContext,
  options: ParsedOptions,
  received: Received,
  bytes: Uint8Array,
  mode: 'write' | 'append',
): Promise<number> {
  const { flags } = options
  const { target, suggested } = outputFile(options, received)
  if (target === undefined || target === '-') {
    await context.stdout.write(bytes)
    return 0
  }
  try {
    if (flags.has('create-dirs')) context.files.makeDirectory(directoryName(context.path(target)), { parents: true })
    // A name that the server chose never replaces a file.
    if (mode === 'write' && received.output === undefined && suggested && context.files.exists(context.path(target)))
      throw new FileError('EEXIST', target)
    await openPath(context, target, mode).write(bytes)
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    if (!flags.has('s') && error.reason === undefined)
      await context.stderr.write(`Warning: Failed to open the file ${target}: ${error.message}\n`)
    await printError(context, options, 23, 'client returned ERROR on write, 0 bytes')
    if (error.reason !== undefined) await context.stderr.write(`orrery: ${target}: ${error.message}\n`)
    return 23
  }
  return 0
}

/** Prints or saves the last response, and returns the exit code. */
export async function deliver(context: ProcessContext, options: ParsedOptions, received: Received): Promise<number> {
  const { flags } = options
  const { result, error: incomplete, address, report } = received
  const { response } = result
  const bytes = bodyOf(result)
  const headCode = await deliverHead(context, options, received)
  if (headCode !== 0) return headCode
  if (response.status >= 400 && flags.has('f'))
    return printError(context, options, 22, `The requested URL returned error: ${response.status}`)
  report.size = bytes.length
  const { target } = outputFile(options, received)
  if (!flags.has('s') && !flags.has('no-progress-meter') && (target !== undefined || !context.descriptors[1]?.terminal))
    await (flags.has('#')
      ? context.stderr.write(`${'#'.repeat(72)} 100.0%\n`)
      : progress(context, bytes.length, report.totalMs))
  // A transfer that is cut before its first byte never opens the file.
  if (!flags.has('I') && (!incomplete || bytes.length > 0)) {
    const mode = showsHead(options) ? 'append' : 'write'
    const code = await writeOutput(context, options, received, bytes.subarray(received.relayedBytes), mode)
    if (code !== 0) return code
  }
  if (flags.has('v') && !incomplete) await context.stderr.write(`* Connection #0 to host ${address.host} left intact\n`)
  if (incomplete) return printError(context, options, incomplete.code, incomplete.text)
  if (response.status >= 400 && flags.has('fail-with-body'))
    return printError(context, options, 22, `The requested URL returned error: ${response.status}`)
  return 0
}

function responseHead(
  context: ProcessContext,
  response: WebResponse['response'],
  bytes: Uint8Array,
  protocol: string | undefined,
): string {
  // Simulated servers that return response objects omit the Date and Content-Length headers, so add them.
  const said = {
    date: httpDate(context.clock.now()),
    ...response.headers,
    ...(response.headers['transfer-encoding']
      ? {}
      : { 'content-length': response.headers['content-length'] ?? String(bytes.length) }),
  }
  const isHttp2 = protocol === 'h2'
  return `${isHttp2 ? `HTTP/2 ${response.status} ` : `HTTP/1.1 ${response.status} ${statusText(response.status)}`}\r\n${headerFields(
    said,
  )
    .map(([name, value]) => `${isHttp2 ? name : canonicalHeader(name)}: ${value}\r\n`)
    .join('')}\r\n`
}

/** The file for the body, and the name that the server suggested for it. */
function outputFile(
  { flags, values }: ParsedOptions,
  { result, output, remoteName }: Received,
): { target?: string; suggested?: string } {
  const suggested = flags.has('J')
    ? /filename="?(?:[^";]*[/\\])?([^";/\\]+)/.exec(result.response.headers['content-disposition'] ?? '')?.[1]
    : undefined
  const name = output ?? (flags.has('O') || flags.has('remote-name-all') ? (suggested ?? remoteName) : undefined)
  const target =
    name !== undefined && name !== '-' && values.has('output-dir') ? `${values.get('output-dir')}/${name}` : name
  return { target, suggested }
}

async function progress(context: ProcessContext, size: number, elapsedMs: number): Promise<void> {
  const shown = (bytes: number): string =>
    (bytes < 100_000
      ? String(bytes)
      : bytes < 10_240_000
        ? `${Math.floor(bytes / 1024)}k`
        : `${Math.floor(bytes / 1_048_576)}M`
    ).padStart(5)
  const speed = shown(Math.round(size / Math.max(0.001, elapsedMs / 1000)))
  await context.stderr.write(
    `  % Total    % Received % Xferd  Average Speed   Time    Time     Time  Current\n                                 Dload  Upload   Total   Spent    Left  Speed\n\r  0     0    0     0    0     0      0      0 --:--:-- --:--:-- --:--:--     0\r100 ${shown(size)}  100 ${shown(size)}    0     0 ${speed.padStart(6)}      0 --:--:-- --:--:-- --:--:-- ${speed}\n`,
  )
}
