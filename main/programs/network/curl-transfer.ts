import { encodeBytes } from '../../kernel/byte-text.ts'
import { contentCodings } from '../../kernel/downloads.ts'
import { writeOut } from './curl-write-out.ts'
import { urlOf, reportRefusal } from './internet.ts'
import { isAddress } from './name-lookup.ts'
import type { ParsedOptions } from '../lib/options.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { readAll } from '../lib/text-input.ts'
import { readData } from './curl-data.ts'
import { connectionLines, handshakeLines, requestLines } from './curl-verbose.ts'
import { curlTlsError } from './tls/error-texts.ts'
import type { TlsChoice } from './tls/peers.ts'
import { fetchWithin, parseWebAddress, redirectTarget, type WebAddress, type WebFailure } from './http-client.ts'
import { cutText, deliver, printError } from './curl-output.ts'
import { isResolveEntry, pinnedAddress, requestHeaders } from './curl-request.ts'

/** Fetches one URL, follows its redirects, and returns the exit code. */
export async function transfer(
  context: ProcessContext,
  url: string,
  options: ParsedOptions,
  trust: TlsChoice,
  output: string | undefined,
  onStatus: (status: number) => void,
): Promise<number> {
  const { flags, values, all } = options
  const reportError = (code: number, text: string): Promise<number> => printError(context, options, code, text)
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
  const headers = requestHeaders(options)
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
    return deliver(context, options, {
      result,
      isWhole: outcome.ok,
      address,
      protocol,
      elapsed,
      redirects,
      next,
      output,
      remoteName,
    })
  }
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
