import { encodeBase64 } from '../../api/machinery/codec/base64.ts'
import { certificatesOf } from '../../api/machinery/x509/certificate.ts'
import { isKeyPair, parsePrivateKey } from '../../api/machinery/x509/keys.ts'
import { encodeBytes } from '../../kernel/byte-text.ts'
import { contentCodings, refusalLine } from '../../kernel/downloads.ts'
import { FileError } from '../../node/file-error.ts'
import { openPath } from '../../node/runtime/processes/open-path.ts'
import { httpDate } from './http-text.ts'
import { canonicalHeader, statusText } from '../../kernel/http1.ts'
import { urlOf } from './internet.ts'
import { isAddress } from './name-lookup.ts'
import { readOptions } from '../lib/options.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { readAll } from '../lib/text-input.ts'
import { dataLetters, readData } from './curl-data.ts'
import { connectionLines, handshakeLines, requestLines } from './curl-verbose.ts'
import { curlTlsError } from './tls/error-texts.ts'
import type { TlsChoice } from './tls/peers.ts'
import {
  defaultPort,
  fetchWithin,
  missingBytes,
  parseWebAddress,
  redirectTarget,
  type WebAddress,
  type WebFailure,
} from './http-client.ts'

const version = '8.17.0'
const cutText = 'transfer closed with outstanding read data remaining'
const long: Readonly<Record<string, string>> = {
  silent: 's',
  'show-error': 'S',
  output: 'o',
  'remote-name': 'O',
  'remote-name-all': 'O',
  verbose: 'v',
  include: 'i',
  head: 'I',
  request: 'X',
  data: 'd',
  'data-raw': dataLetters.raw,
  'data-binary': dataLetters.binary,
  'data-urlencode': dataLetters.urlencode,
  'dump-header': 'D',
  header: 'H',
  insecure: 'k',
  location: 'L',
  'max-time': 'm',
  'connect-timeout': '1',
  'write-out': 'w',
  fail: 'f',
  user: 'u',
  'user-agent': 'A',
  retry: '2',
  'retry-delay': '3',
  ipv4: '4',
  ipv6: '6',
  cacert: '5',
  cert: 'E',
  key: 'P',
  json: dataLetters.json,
  'no-progress-meter': '8',
  'fail-with-body': 'Φ',
  resolve: '9',
  get: 'G',
  'retry-connrefused': 'Z',
  'retry-all-errors': 'Z',
  compressed: 'Δ',
  referer: 'e',
  cookie: 'b',
  http1_1: 'Y',
  'progress-bar': '#',
  globoff: 'g',
  version: 'V',
  'unix-socket': 'W',
  'no-buffer': 'N',
  proxy: 'x',
  'http1.1': 'Y',
  http2: 'Y',
  'upload-file': 'T',
  form: 'F',
  url: 'U',
  disable: 'q',
  interface: 'B',
  'max-redirs': 'Λ',
  noproxy: '0',
  'connect-to': 'J',
  range: 'r',
  'http1.0': 'Y',
  'tlsv1.2': 'Y',
  'tlsv1.3': 'Y',
  'path-as-is': 'Y',
  'keepalive-time': '0',
  'fail-early': 'Y',
  parallel: 'Y',
  'tcp-nodelay': 'Y',
}

/** Options that are not simulated. They are rejected, because ignoring them would send a different request. */
const unsimulated: readonly string[] = ['form', 'proxy', 'unix-socket']

/** curl for HTTP and HTTPS, with the options commonly used in pods. */
export const curl: Program = async (context) => {
  const options = await readOptions(
    context,
    `sSo:OviIX:H:kLm:1:w:fu:A:2:3:4E:5:689:J:P:GZYe:b:#gVW:Nx:T:F:U:jqB:C:D:r:0:Λ:ΦΔ${Object.values(dataLetters).join(':')}:`,
    long,
  )
  if (!options) {
    await context.stderr.write("curl: try 'curl --help' or 'curl --manual' for more information\n")
    return 2
  }
  const { flags, values } = options
  if (flags.has('V')) {
    await context.stdout.write(`curl ${version} (x86_64-pc-linux-gnu) libcurl/${version}\nProtocols: http https\n`)
    return 0
  }
  const urls = [...options.operands, ...(options.all.get('U') ?? [])]
  if (urls.length === 0) {
    await context.stderr.write(
      "curl: (2) no URL specified\ncurl: try 'curl --help' or 'curl --manual' for more information\n",
    )
    return 2
  }
  const refused = unsimulated.find((name) => values.get(long[name]!))
  if (refused) {
    await context.stderr.write(`curl: (4) --${refused} is not simulated\n`)
    return 4
  }
  if (!/^(?:-1|\d+)$/.test(values.get('Λ') ?? '0')) {
    await context.stderr.write(
      "curl: option --max-redirs: expected a proper numerical parameter\ncurl: try 'curl --help' or 'curl --manual' for more information\n",
    )
    return 2
  }
  const trust = readTrust(context, options)
  if ('code' in trust) {
    if (!flags.has('s') || flags.has('S')) await context.stderr.write(`curl: (${trust.code}) ${trust.text}\n`)
    return trust.code
  }
  let code = 0
  for (const [index, url] of urls.entries()) {
    const retries = Number(values.get('2') ?? 0)
    for (let attempt = 0; ; attempt++) {
      code = await transfer(context, url, options, trust, options.all.get('o')?.[index])
      const again = code === 28 || (code === 7 && flags.has('Z')) || (flags.has('Z') && code !== 0)
      if (!again || attempt >= retries) break
      const delay = values.has('3') ? Number(values.get('3')) : 2 ** attempt
      if (!flags.has('s'))
        await context.stderr.write(
          `Warning: Problem: timeout. Will retry in ${delay} seconds. ${retries - attempt} retries left.\n`,
        )
      await context.sleep(delay * 1000)
    }
  }
  return code
}

type Options = NonNullable<Awaited<ReturnType<typeof readOptions>>>

async function transfer(
  context: ProcessContext,
  url: string,
  options: Options,
  trust: TlsChoice,
  output: string | undefined,
): Promise<number> {
  const { flags, values, all } = options
  const reportError = async (code: number, text: string): Promise<number> => {
    if (!flags.has('s') || flags.has('S')) await context.stderr.write(`curl: (${code}) ${text}\n`)
    return code
  }
  let address = parseWebAddress(url)
  if (!address || (/^[a-z]+:\/\//i.test(url) && !/^https?:/i.test(url))) {
    const protocol = /^([a-z]+):\/\//i.exec(url)?.[1]
    return reportError(
      protocol ? 1 : 3,
      protocol ? `Protocol "${protocol}" not supported` : 'URL rejected: Malformed input to a URL function',
    )
  }
  const remoteName =
    address.path
      .split('?')[0]!
      .split('/')
      .findLast((part) => !/^\.{0,2}$/.test(part)) ?? 'curl_response'
  const redirectsMax = Number(values.get('Λ') ?? 50)
  const headers: Record<string, string> = { 'user-agent': values.get('A') ?? `curl/${version}`, accept: '*/*' }
  for (const header of all.get('H') ?? []) {
    const colon = header.indexOf(':')
    if (colon > 0) headers[header.slice(0, colon).toLowerCase()] = header.slice(colon + 1).trim()
  }
  const user = values.get('u')
  if (user !== undefined) headers.authorization = `Basic ${encodeBase64(encodeBytes(user))}`
  if (values.has('e')) headers.referer = values.get('e')!
  if (values.has('r')) headers.range = `bytes=${values.get('r')}`
  if (values.has('b')) headers.cookie = values.get('b')!
  let body: Uint8Array | undefined
  const parts = await readData(context, options)
  if (parts.length > 0) {
    if (flags.has('G'))
      address = { ...address, path: `${address.path}${address.path.includes('?') ? '&' : '?'}${parts.join('&')}` }
    else {
      body = encodeBytes(parts.join('&'))
      headers['content-type'] ??= all.has(dataLetters.json) ? 'application/json' : 'application/x-www-form-urlencoded'
      headers['content-length'] = String(body.length)
    }
  }
  const upload = values.get('T')
  if (upload !== undefined)
    body = upload === '-' ? await readAll(context.stdin) : context.files.read(context.path(upload)).slice()
  let method = values.get('X') ?? (flags.has('I') ? 'HEAD' : upload !== undefined ? 'PUT' : body ? 'POST' : 'GET')
  const from = values.get('B')
  if (from !== undefined && isAddress(from) && !from.startsWith('127.') && !context.stack.addresses.includes(from))
    return reportError(45, 'bind failed with errno 99: Address not available')
  const startedAt = context.clock.now()
  const limitMs = values.has('m') ? Number(values.get('m')) * 1000 : undefined
  const connectMs = values.has('1') ? Number(values.get('1')) * 1000 : limitMs
  const decode = flags.has('Δ') ? contentCodings : undefined
  let referrer: string | undefined
  for (let redirects = 0; ; redirects++) {
    const connectTo = pinnedAddress(address, all)
    let protocol: string | undefined
    const asking = requestLines(address, method, headers)
    if (flags.has('v'))
      await context.stderr.write(
        `${connectionLines(address)}${address.scheme === 'http' ? `* Connected to ${address.host} port ${address.port}\n${asking}` : ''}`,
      )
    const tls: TlsChoice = {
      ...trust,
      onPeer: (chain, problems, chosen) => {
        protocol = chosen
        if (flags.has('v'))
          void context.stderr.write(
            handshakeLines(chain, problems, {
              host: address!.host,
              protocol: chosen,
              authorities: values.get('5'),
              insecure: flags.has('k'),
              asking,
            }),
          )
      },
    }
    const outcome = await fetchWithin(
      context,
      address,
      { method, headers, body },
      { timeoutMs: limitMs ?? 600_000, downloadTimeoutMs: limitMs, tls, connectTo, referrer, decode },
      limitMs ?? connectMs,
    )
    const elapsed = Math.round(context.clock.now() - startedAt)
    if (outcome === 'timeout') {
      if (values.has('w')) await context.stdout.write(writeOut(values.get('w')!, 0, 0, elapsed, address, '', ''))
      return reportError(
        28,
        connectMs !== undefined && connectMs !== limitMs
          ? `Failed to connect to ${address.host} port ${address.port} after ${elapsed} ms: Timeout was reached`
          : `Connection timed out after ${elapsed} milliseconds`,
      )
    }
    const result = outcome.ok ? outcome : (outcome.partial ?? outcome)
    if (!result.ok) {
      const failure =
        result.refusal?.reason === 'truncated'
          ? { code: 18, text: cutText }
          : describe(result.failure, elapsed, address)
      if (values.has('w')) await context.stdout.write(writeOut(values.get('w')!, 0, 0, elapsed, address, '', ''))
      await reportError(failure.code, failure.text)
      // Printed even with -s, so that the user can tell why the output is empty.
      if (result.refusal) await context.stderr.write(refusalLine(result.refusal))
      return failure.code
    }
    const { response } = result
    const location = response.headers.location
    const isRedirect = location !== undefined && response.status >= 300 && response.status < 400
    const next: WebAddress | undefined = isRedirect ? redirectTarget(address, location) : undefined
    if (flags.has('L') && isRedirect) {
      const scheme = /^(?!https?:)([a-z][\w+.-]*):/i.exec(location)?.[1]
      if (redirects === redirectsMax || !next) {
        if (values.has('w')) {
          const ip = result.address.address
          await context.stdout.write(
            writeOut(values.get('w')!, response.status, 0, elapsed, address, ip, '', { count: redirects, next }),
          )
        }
        if (redirects === redirectsMax) return reportError(47, `Maximum (${redirectsMax}) redirects followed`)
        return scheme
          ? reportError(1, `Protocol "${scheme}" not supported`)
          : reportError(3, 'The redirect target URL could not be parsed')
      }
      if (response.status === 303 || (response.status < 303 && method === 'POST')) {
        method = 'GET'
        body = undefined
      }
      referrer = result.downloaded && urlOf(address)
      address = next
      continue
    }
    const isObject = response.body !== undefined && !(response.body instanceof Uint8Array)
    const bytes = isObject ? new TextEncoder().encode(`${JSON.stringify(response.body, null, 2)}\n`) : result.body
    // Simulated servers that return response objects omit the Date and Content-Length headers, so add them.
    const said = {
      date: httpDate(context.clock.now()),
      ...response.headers,
      ...(response.headers['transfer-encoding']
        ? {}
        : { 'content-length': response.headers['content-length'] ?? String(bytes.length) }),
    }
    const isHttp2 = protocol === 'h2'
    const head = `${isHttp2 ? `HTTP/2 ${response.status} ` : `HTTP/1.1 ${response.status} ${statusText(response.status)}`}\r\n${Object.entries(
      said,
    )
      .map(([name, value]) => `${isHttp2 ? name : canonicalHeader(name)}: ${value}\r\n`)
      .join('')}\r\n`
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
        await openPath(context, dump, 'write').write(encodeBytes(head))
      } catch (error) {
        if (!(error instanceof FileError)) throw error
        return reportError(23, `Failed to open ${dump}`)
      }
    }
    if (response.status >= 400 && flags.has('f')) {
      if (values.has('w'))
        await context.stdout.write(
          writeOut(
            values.get('w')!,
            response.status,
            0,
            elapsed,
            address,
            result.address.address,
            response.headers['content-type'] ?? '',
            { count: redirects },
          ),
        )
      return reportError(22, `The requested URL returned error: ${response.status}`)
    }
    const shown =
      flags.has('i') || flags.has('I') ? [new TextEncoder().encode(head), ...(flags.has('I') ? [] : [bytes])] : [bytes]
    const target = output ?? (flags.has('O') ? remoteName : undefined)
    if (!flags.has('s') && !flags.has('8') && (target !== undefined || !context.descriptors[1]?.terminal))
      await progress(context, bytes.length, elapsed)
    // A transfer that is cut before its first byte never opens the file.
    if (target !== undefined && target !== '-' && (outcome.ok || shown.some((part) => part.length > 0))) {
      try {
        const file = openPath(context, target, 'write')
        for (const part of shown) await file.write(part)
      } catch (error) {
        if (!(error instanceof FileError)) throw error
        if (!flags.has('s') && error.reason === undefined)
          await context.stderr.write(`Warning: Failed to open the file ${target}: ${error.message}\n`)
        await reportError(23, 'client returned ERROR on write, 0 bytes')
        if (error.reason !== undefined) await context.stderr.write(`orrery: ${target}: ${error.message}\n`)
        return 23
      }
    } else for (const part of shown) await context.stdout.write(part)
    if (flags.has('v')) await context.stderr.write(`* Connection #0 to host ${address.host} left intact\n`)
    if (values.has('w'))
      await context.stdout.write(
        writeOut(
          values.get('w')!,
          response.status,
          bytes.length,
          elapsed,
          address,
          result.address.address,
          response.headers['content-type'] ?? '',
          { count: redirects, next },
        ),
      )
    if (!outcome.ok) {
      const missing = missingBytes(result)
      return reportError(18, missing > 0 ? `end of response with ${missing} bytes missing` : cutText)
    }
    if (response.status >= 400 && flags.has('Φ'))
      return reportError(22, `The requested URL returned error: ${response.status}`)
    return 0
  }
}

/** Reads the files of --cacert, --cert and --key. Returns an error if they cannot be used. */
function readTrust(
  context: ProcessContext,
  { flags, values }: Options,
): TlsChoice | { readonly code: number; readonly text: string } {
  const read = (path: string): string | undefined => {
    try {
      return context.files.readText(context.path(path))
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      return undefined
    }
  }
  const [authorityPath, certificatePath, keyPath] = [
    values.get('5'),
    values.get('E')?.replace(/(?<=.):[^:/]*$/, ''),
    values.get('P'),
  ]
  const authorities = authorityPath === undefined ? undefined : read(authorityPath)
  if (authorityPath !== undefined && (authorities === undefined || certificatesOf(authorities).length === 0))
    return { code: 77, text: `error adding trust anchors from file: ${authorityPath}` }
  const common: TlsChoice = {
    insecure: flags.has('k'),
    takesCommonName: true,
    ...(authorities === undefined ? {} : { authorities }),
  }
  if (certificatePath === undefined) return common
  const chain = read(certificatePath)
  const [own] = chain === undefined ? [] : certificatesOf(chain)
  if (chain === undefined || !own)
    return {
      code: 58,
      text: `could not load PEM client certificate from ${certificatePath}, OpenSSL error error:80000002:system library::No such file or directory, (no key found, wrong pass phrase, or wrong file format?)`,
    }
  const key = parsePrivateKey((keyPath === undefined ? chain : read(keyPath)) ?? '')
  if (!key || !isKeyPair(key, own.publicKey))
    return { code: 58, text: `unable to set private key file: '${keyPath ?? certificatePath}' type PEM` }
  return { ...common, chain }
}

/** The address that --resolve or --connect-to substitutes for a host and port. */
function pinnedAddress(
  { host, port }: WebAddress,
  all: Options['all'],
): { readonly address: string; readonly port: number } | undefined {
  for (const entry of all.get('9') ?? []) {
    const [, name, at, address] = /^[+-]?([^:]+):(\d+):\[?([^\],]+)\]?/.exec(entry) ?? []
    if ((name === host || name === '*') && Number(at) === port && address !== undefined) return { address, port }
  }
  for (const entry of all.get('J') ?? []) {
    const [name, at, address, toPort] = entry.split(':')
    if ((name === '' || name === host) && (at === '' || Number(at) === port) && address && isAddress(address))
      return { address, port: toPort ? Number(toPort) : port }
  }
  return undefined
}

function describe(
  failure: WebFailure,
  elapsedMs: number,
  address: WebAddress,
): { readonly code: number; readonly text: string } {
  if (failure.kind === 'unresolved') return { code: 6, text: `Could not resolve host: ${failure.host}` }
  if (failure.kind === 'tls') return curlTlsError(failure.error)
  if (failure.kind === 'lost') return { code: 52, text: 'Empty reply from server' }
  if (failure.kind === 'timeout')
    return {
      code: 28,
      text: `Failed to connect to ${address.host} port ${address.port} after ${elapsedMs} ms: Could not connect to server`,
    }
  return {
    code: 7,
    text: `Failed to connect to ${address.host} port ${address.port} after ${elapsedMs} ms: Could not connect to server`,
  }
}

function writeOut(
  format: string,
  status: number,
  size: number,
  elapsedMs: number,
  address: WebAddress,
  remote: string,
  type: string,
  redirects: { readonly count: number; readonly next?: WebAddress } = { count: 0 },
): string {
  const seconds = (elapsedMs / 1000).toFixed(6)
  const values: Readonly<Record<string, string>> = {
    http_code: String(status).padStart(3, '0'),
    response_code: String(status).padStart(3, '0'),
    size_download: String(size),
    time_total: seconds,
    time_connect: seconds,
    time_namelookup: '0.000000',
    time_starttransfer: seconds,
    time_pretransfer: seconds,
    url_effective: `${address.scheme}://${address.host}${address.port === defaultPort[address.scheme] ? '' : `:${address.port}`}${address.path}`,
    remote_ip: remote,
    remote_port: String(address.port),
    content_type: type,
    num_redirects: String(redirects.count),
    redirect_url: redirects.next ? urlOf(redirects.next) : '',
    exitcode: status === 0 ? '7' : '0',
  }
  return format
    .replace(/%\{(\w+)\}/g, (_, name: string) => values[name] ?? '')
    .replaceAll('\\n', '\n')
    .replaceAll('\\t', '\t')
    .replaceAll('%%', '%')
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
