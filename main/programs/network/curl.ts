import { encodeBase64 } from '../../api/machinery/codec/base64.ts'
import { certificatesOf } from '../../api/machinery/x509/certificate.ts'
import { isKeyPair, parsePrivateKey } from '../../api/machinery/x509/keys.ts'
import { encodeBytes } from '../../kernel/byte-text.ts'
import { contentCodings } from '../../kernel/downloads.ts'
import { FileError } from '../../node/file-error.ts'
import { openPath } from '../../node/runtime/processes/open-path.ts'
import { directoryName } from '../../node/runtime/files/path.ts'
import { unsimulatedVariable, writeOut } from './curl-write-out.ts'
import { httpDate } from './http-text.ts'
import { canonicalHeader, statusText } from '../../kernel/http1.ts'
import { urlOf, reportRefusal } from './internet.ts'
import { isAddress } from './name-lookup.ts'
import { readOptions, type ParsedOptions } from '../lib/options.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { readAll } from '../lib/text-input.ts'
import { readData } from './curl-data.ts'
import { connectionLines, handshakeLines, requestLines } from './curl-verbose.ts'
import { curlTlsError } from './tls/error-texts.ts'
import type { TlsChoice } from './tls/peers.ts'
import {
  fetchWithin,
  missingBytes,
  parseWebAddress,
  redirectTarget,
  type WebAddress,
  type WebFailure,
} from './http-client.ts'
import { refusal } from '../lib/option-scan.ts'
import { curlHint, curlOptions } from './curl-options.ts'

const version = '8.17.0'
const cutText = 'transfer closed with outstanding read data remaining'

/** curl for HTTP and HTTPS, with the options commonly used in pods. */
export const curl: Program = async (context) => {
  const options = await readOptions(context, curlOptions)
  const { flags, values } = options
  if (flags.has('V')) {
    await context.stdout.write(`curl ${version} (x86_64-pc-linux-gnu) libcurl/${version}\nProtocols: http https\n`)
    return 0
  }
  const urls = [...options.operands, ...(options.all.get('url') ?? [])]
  if (urls.length === 0) {
    await context.stderr.write(
      "curl: (2) no URL specified\ncurl: try 'curl --help' or 'curl --manual' for more information\n",
    )
    return 2
  }
  refuseValues(context, options, urls)
  for (const key of ['max-redirs', 'retry', 'retry-delay', 'retry-max-time', 'm', 'connect-timeout']) {
    if (/^(?:-1|\d+(\.\d*)?|\.\d+)$/.test(values.get(key) ?? '0')) continue
    await context.stderr.write(
      `curl: option ${key === 'm' ? '-' : '--'}${key}: expected a proper numerical parameter\n${curlHint}`,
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
    const retries = Number(values.get('retry') ?? 0)
    const lastAt = context.clock.now() + (Number(values.get('retry-max-time')) || Infinity) * 1000
    for (let attempt = 0; ; attempt++) {
      let status = 0
      code = await transfer(context, url, options, trust, options.all.get('o')?.[index], (seen) => (status = seen))
      const problem = retryReason(code, status, flags)
      if (!problem || attempt >= retries || context.clock.now() >= lastAt) break
      const delay = Number(values.get('retry-delay')) || Math.min(600, 2 ** attempt)
      if (!flags.has('s'))
        await context.stderr.write(
          `Warning: Problem${problem}. Will retry in ${delay} seconds. ${retries - attempt} retries left.\n`,
        )
      await context.sleep(delay * 1000)
    }
    if (code !== 0 && flags.has('fail-early')) break
  }
  return code
}

function retryReason(code: number, status: number, flags: ReadonlySet<string>): string | undefined {
  if (code === 28 || code === 6) return ': timeout'
  if (code === 7 && flags.has('retry-connrefused')) return ': connection refused'
  if ([408, 429, 500, 502, 503, 504].includes(status)) return ': HTTP error'
  return code !== 0 && flags.has('retry-all-errors') ? ' (retrying all errors)' : undefined
}

/** Refuses the uses of simulated options that would send another request than the real curl does. */
function refuseValues(context: ProcessContext, { flags, values, all }: Options, urls: readonly string[]): void {
  const output = values.get('o') ?? urls[0]!.split('?')[0]!.split('/').at(-1)!
  const isResumed = (flags.has('o') || flags.has('O')) && context.files.exists(context.path(output))
  const protocol = urls
    .map(
      (url) =>
        /^(dict|file|[st]?ftps?|gophers?|imaps?|ldaps?|mqtt|pop3s?|rtsp|scp|smbs?|smtps?|telnet|wss?):\/\//i.exec(
          url,
        )?.[1],
    )
    .find(Boolean)
  const uses: Readonly<Record<string, unknown>> = {
    '--proxy': values.get('x'),
    '-C for a partial file': flags.has('C') && (isResumed || !/^[-0]$/.test(values.get('C')!)),
    '-b with a cookie file': values.get('b') && !values.get('b')!.includes('='),
    '-H @FILE': all.get('H')?.some((header) => header.startsWith('@')),
    '-u with a password prompt': values.get('u')?.includes(':') === false,
    '-6 with a host name': flags.has('6') && urls.some((url) => !url.includes('[')),
    '--proto with + or -': values.get('proto')?.startsWith('=') === false,
    '--interface with a name': !isAddress(values.get('interface') ?? '::') && values.get('interface') !== 'eth0',
    '--connect-to without an IPv4 address': all
      .get('connect-to')
      ?.some((entry) => !isAddress(entry.split(':')[2] ?? '')),
    'with a URL pattern': !flags.has('g') && urls.some((url) => /\[\w+-\w+(:\d+)?\]|\{[^}]*,[^}]*\}/.test(url)),
    [`with ${protocol}://`]: protocol,
  }
  const use = Object.keys(uses).find((name) => uses[name]) ?? unsimulatedVariable(values.get('w') ?? '')
  if (use) throw refusal(context, use, 2)
}

type Options = ParsedOptions

async function transfer(
  context: ProcessContext,
  url: string,
  options: Options,
  trust: TlsChoice,
  output: string | undefined,
  onStatus: (status: number) => void,
): Promise<number> {
  const { flags, values, all } = options
  const reportError = async (code: number, text: string): Promise<number> => {
    if (!flags.has('s') || flags.has('S')) await context.stderr.write(`curl: (${code}) ${text}\n`)
    return code
  }
  const malformed = all.get('resolve')?.find((entry) => !isResolveEntry(entry))
  if (malformed !== undefined) return reportError(49, `Couldn't parse CURLOPT_RESOLVE entry '${malformed}'`)
  let address = parseWebAddress(url)
  if (!address || (/^[a-z]+:\/\//i.test(url) && !/^https?:/i.test(url))) {
    const protocol = /^([a-z]+):\/\//i.exec(url)?.[1]
    return reportError(
      protocol ? 1 : 3,
      protocol ? `Protocol "${protocol}" not supported` : 'URL rejected: Malformed input to a URL function',
    )
  }
  if (values.get('proto')?.slice(1).split(',').includes(address.scheme) === false)
    return reportError(1, `Protocol "${address.scheme}" is disabled`)
  const remoteName =
    address.path
      .split('?')[0]!
      .split('/')
      .findLast((part) => !/^\.{0,2}$/.test(part)) ?? 'curl_response'
  const redirectsMax = Number(values.get('max-redirs') ?? 50)
  const headers: Record<string, string> = { 'user-agent': values.get('A') ?? `curl/${version}`, accept: '*/*' }
  for (const header of all.get('H') ?? []) {
    const colon = header.indexOf(':')
    const [name, value] = [header.slice(0, colon).toLowerCase(), header.slice(colon + 1).trim()]
    if (colon > 0 && value === '') delete headers[name]
    else if (colon > 0) headers[name] = value
  }
  const user = values.get('u')
  if (user !== undefined) headers.authorization = `Basic ${encodeBase64(encodeBytes(user))}`
  if (values.has('oauth2-bearer')) headers.authorization = `Bearer ${values.get('oauth2-bearer')}`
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
      headers['content-type'] ??= all.has('json') ? 'application/json' : 'application/x-www-form-urlencoded'
      headers['content-length'] = String(body.length)
    }
  }
  const upload = values.get('T')
  if (upload !== undefined)
    body = upload === '-' ? await readAll(context.stdin) : context.files.read(context.path(upload)).slice()
  let method = values.get('X') ?? (flags.has('I') ? 'HEAD' : upload !== undefined ? 'PUT' : body ? 'POST' : 'GET')
  const from = values.get('interface')
  if (from !== undefined && isAddress(from) && !from.startsWith('127.') && !context.stack.addresses.includes(from))
    return reportError(45, 'bind failed with errno 99: Address not available')
  const startedAt = context.clock.now()
  const limitMs = values.has('m') ? Number(values.get('m')) * 1000 : undefined
  const connectMs = values.has('connect-timeout') ? Number(values.get('connect-timeout')) * 1000 : undefined
  const decode = flags.has('compressed') ? contentCodings : undefined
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
      ...(flags.has('http1.1') ? { protocols: ['http/1.1'] } : {}),
      onPeer: (chain, problems, chosen) => {
        protocol = chosen
        if (flags.has('v'))
          void context.stderr.write(
            handshakeLines(chain, problems, {
              host: address!.host,
              protocol: chosen,
              authorities: values.get('cacert'),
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
      { timeoutMs: limitMs || 600_000, downloadTimeoutMs: limitMs, tls, connectTo, referrer, decode },
      { totalMs: limitMs, connectMs },
    )
    const elapsed = Math.round(context.clock.now() - startedAt)
    if (outcome === 'timeout') {
      if (values.has('w')) await context.stdout.write(writeOut(values.get('w')!, 0, 0, elapsed, address, '', ''))
      return reportError(
        28,
        connectMs !== undefined && elapsed < (limitMs ?? Infinity)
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
      await reportRefusal(context, result.refusal)
      return failure.code
    }
    const { response } = result
    onStatus(response.status)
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
    const suggested = flags.has('J')
      ? /filename="?(?:[^";]*[/\\])?([^";/\\]+)/.exec(response.headers['content-disposition'] ?? '')?.[1]
      : undefined
    const name = output ?? (flags.has('O') || flags.has('remote-name-all') ? (suggested ?? remoteName) : undefined)
    const target =
      name !== undefined && name !== '-' && values.has('output-dir') ? `${values.get('output-dir')}/${name}` : name
    if (
      !flags.has('s') &&
      !flags.has('no-progress-meter') &&
      (target !== undefined || !context.descriptors[1]?.terminal)
    )
      await (flags.has('#')
        ? context.stderr.write(`${'#'.repeat(72)} 100.0%\n`)
        : progress(context, bytes.length, elapsed))
    // A transfer that is cut before its first byte never opens the file.
    if (target !== undefined && target !== '-' && (outcome.ok || shown.some((part) => part.length > 0))) {
      try {
        if (flags.has('create-dirs'))
          context.files.makeDirectory(directoryName(context.path(target)), { parents: true })
        // A name that the server chose never replaces a file.
        if (output === undefined && suggested && context.files.exists(context.path(target)))
          throw new FileError('EEXIST', target)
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
    if (response.status >= 400 && flags.has('fail-with-body'))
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
    values.get('cacert'),
    values.get('E')?.replace(/(?<=.):[^:/]*$/, ''),
    values.get('key'),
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

function isResolveEntry(entry: string): boolean {
  const addresses = /^[^:]+:\d+:(.+)$/.exec(entry)?.[1]?.split(',').filter(Boolean) ?? []
  return (
    entry.startsWith('-') ||
    (addresses.length > 0 && addresses.every((each) => isAddress(each.replace(/^\[|\]$/g, ''))))
  )
}

/** The address that --resolve or --connect-to substitutes for a host and port. */
function pinnedAddress(
  { host, port }: WebAddress,
  all: Options['all'],
): { readonly address: string; readonly port: number } | undefined {
  for (const entry of all.get('resolve') ?? []) {
    const [, name, at, address] = /^[+-]?([^:]+):(\d+):\[?([^\],]+)\]?/.exec(entry) ?? []
    if ((name === host || name === '*') && Number(at) === port && address !== undefined) return { address, port }
  }
  for (const entry of all.get('connect-to') ?? []) {
    const [name, at, address, toPort] = entry.split(':')
    if ((name === '' || name === host) && (at === '' || Number(at) === port) && address && isAddress(address))
      return { address, port: toPort ? Number(toPort) : port }
  }
  // curl asks no name server about these (RFC 6761).
  return /\.localhost\.?$/i.test(host) ? { address: '127.0.0.1', port } : undefined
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
