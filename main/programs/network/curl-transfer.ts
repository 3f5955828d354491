import { dialTimeoutMs } from '../../kernel/network/network.ts'
import { encodeBytes } from '../../kernel/byte-text.ts'
import { contentCodings } from '../../kernel/downloads.ts'
import { curlError } from './curl-failure.ts'
import { hasStepTime, type TransferReport } from './curl-write-out.ts'
import { urlOf, reportRefusal } from './internet.ts'
import { isAddress } from './name-lookup.ts'
import type { ParsedOptions } from '../lib/options.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { readAll } from '../lib/text-input.ts'
import { readData } from './curl-data.ts'
import { connectionLines, handshakeLines, requestLines } from './curl-verbose.ts'
import { fetchWithin, type TimedResult } from './timed-fetch.ts'
import type { TlsChoice } from './tls/peers.ts'
import { parseWebAddress, redirectTarget, type WebAddress, type WebRequest } from './http-client.ts'
import { deliver, deliverHead, isRelayable, printError } from './curl-output.ts'
import { isResolveEntry, pinnedAddress, requestHeaders } from './curl-request.ts'
import { reportWebUrl } from './report-url.ts'
import { numericHost } from './numeric-host.ts'
import type { Endpoint } from '../../kernel/network/connection.ts'

const waitMaxMs = 600_000

/** Fetches one URL, follows its redirects, fills in `report`, and returns the exit code. */
export async function transfer(
  context: ProcessContext,
  url: string,
  options: ParsedOptions,
  trust: TlsChoice,
  output: string | undefined,
  report: TransferReport,
): Promise<number> {
  const { flags, values, all } = options
  const reportError = (code: number, text: string): Promise<number> => printError(context, options, code, text)
  const malformed = all.get('resolve')?.find((entry) => !isResolveEntry(entry))
  if (malformed !== undefined) return reportError(49, `Couldn't parse CURLOPT_RESOLVE entry '${malformed}'`)
  let address = /^(?!https?:)[a-z]+:\/\//i.test(url) ? undefined : parseWebAddress(url)
  reportWebUrl(context, 'curl', url, !!address)
  if (!address) {
    const protocol = /^([a-z]+):\/\//i.exec(url)?.[1]
    return reportError(
      protocol ? 1 : 3,
      protocol ? `Protocol "${protocol}" not supported` : 'URL rejected: Malformed input to a URL function',
    )
  }
  // curl also sends the usual form in the Host header.
  address = { ...address, host: numericHost(address.host) ?? address.host }
  if (values.get('proto')?.slice(1).split(',').includes(address.scheme) === false)
    return reportError(1, `Protocol "${address.scheme}" is disabled`)
  const remoteName =
    address.path
      .split('?')[0]!
      .split('/')
      .findLast((part) => !/^\.{0,2}$/.test(part)) ?? 'curl_response'
  const redirectsMax = Number(values.get('max-redirs') ?? 50)
  let headers = requestHeaders(options)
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
  let referrer: string | undefined
  for (; ; report.redirects++) {
    report.address = address
    report.redirectMs = report.totalMs
    const hop = { address, request: { method, headers, body }, referrer, output, spentMs: report.totalMs }
    const { protocol, ...timed } = await send(context, options, trust, hop)
    const { outcome, times, relayedBytes } = timed
    report.totalMs = context.clock.now() - startedAt
    for (const step of ['resolved', 'dialed', 'connected', 'responded'] as const) report.times[step] += times[step] ?? 0
    const error = curlError(timed, address, Math.round(report.totalMs))
    const result = outcome.ok ? outcome : (outcome.partial ?? outcome)
    if (!result.ok) {
      const { failure } = result
      if (times.connected !== undefined && failure.kind !== 'unresolved') report.remote = failure
      await reportError(error!.code, error!.text)
      // Printed even with -s, so that the user can tell why the output is empty.
      await reportRefusal(context, result.refusal)
      return error!.code
    }
    if (result.downloaded && hasStepTime(values.get('w') ?? ''))
      context.notSimulated("curl's timing of a download", 'the times of its steps are 0', { manual: 'downloads.md' })
    const { response } = result
    const location = response.headers.location
    const isRedirect = location !== undefined && response.status >= 300 && response.status < 400
    const next: WebAddress | undefined = isRedirect ? redirectTarget(address, location) : undefined
    Object.assign(report, { response, remote: result.address, next })
    const received = { result, error, relayedBytes, address, protocol, report, output, remoteName }
    if (!flags.has('L') || !isRedirect || timed.expired) return deliver(context, options, received)
    const headCode = await deliverHead(context, options, received)
    if (headCode !== 0) return headCode
    if (report.redirects === redirectsMax) return reportError(47, `Maximum (${redirectsMax}) redirects followed`)
    if (!next) {
      const scheme = /^(?!https?:)([a-z][\w+.-]*):/i.exec(location)?.[1]
      return scheme
        ? reportError(1, `Protocol "${scheme}" not supported`)
        : reportError(3, 'The redirect target URL could not be parsed')
    }
    if (flags.has('v')) await context.stderr.write(`* Issue another request to this URL: '${urlOf(next)}'\n`)
    if (body && (response.status === 303 || (response.status < 303 && upload === undefined))) {
      method = values.get('X') ?? 'GET'
      body = undefined
      headers = requestHeaders(options)
    }
    referrer = result.downloaded && urlOf(address)
    report.next = undefined
    address = next
  }
}

/** One request of a transfer. */
interface Hop {
  readonly address: WebAddress
  readonly request: WebRequest
  readonly referrer: string | undefined
  readonly output: string | undefined
  /** The time that earlier requests took, which counts against -m. */
  readonly spentMs: number
}

/** Sends one request, and prints its steps for -v as they complete. */
async function send(
  context: ProcessContext,
  options: ParsedOptions,
  trust: TlsChoice,
  { address, request, referrer, output, spentMs }: Hop,
): Promise<TimedResult & { readonly protocol: string | undefined }> {
  const { flags, values, all } = options
  const { scheme, host, port } = address
  const limitMs = Number(values.get('m') ?? 0) * 1000
  const totalMs = limitMs > 0 ? Math.max(1, limitMs - spentMs) : undefined
  const log = (text: () => string): void => {
    if (flags.has('v')) void context.stderr.write(text())
  }
  const asking = (): string => requestLines(address, request.method, request.headers)
  let dialed: Endpoint = { address: host, port }
  const onResolved = (endpoint: Endpoint): void => {
    dialed = endpoint
    log(() => connectionLines(address, endpoint))
  }
  const onConnect = (): void => {
    if (scheme === 'http') log(() => `* Connected to ${host} (${dialed.address}) port ${dialed.port}\n${asking()}`)
  }
  let protocol: string | undefined
  const tls: TlsChoice = {
    ...trust,
    ...(flags.has('http1.1') ? { protocols: ['http/1.1'] } : {}),
    onPeer: (chain, problems, chosen) => {
      protocol = chosen
      const facts = { host, protocol, authorities: values.get('cacert'), insecure: flags.has('k') }
      log(() => handshakeLines(chain, problems, { ...facts, asking: asking() }))
    },
  }
  const connectMs = Number(values.get('connect-timeout') ?? 0) * 1000
  const timed = await fetchWithin(
    context,
    address,
    request,
    {
      timeoutMs: totalMs ?? waitMaxMs,
      downloadTimeoutMs: totalMs,
      tls,
      connectTo: pinnedAddress(address, all),
      referrer,
      decode: flags.has('compressed') ? contentCodings : undefined,
      isIpv4Only: flags.has('4'),
      onResolved,
      onConnect,
      relays: (response) => isRelayable(context, options, output, response),
    },
    { totalMs, connectMs },
  )
  const { outcome, expired, times } = timed
  if (outcome.ok && outcome.downloaded) {
    onResolved(outcome.address)
    onConnect()
  }
  if (!outcome.ok && outcome.failure.kind === 'timeout' && !expired) {
    if (times.connected !== undefined)
      context.notSimulated('waiting more than 10 minutes for a response', 'curl gives up; set a longer time with -m')
    else if ((connectMs || (totalMs ?? 0)) > dialTimeoutMs)
      context.notSimulated('waiting more than 10 seconds for a connection', 'curl gives up; repeat it with --retry')
  }
  return { ...timed, protocol }
}
