/**
 * Requests to hosts outside the lab. After the cluster's DNS and NetworkPolicies allow one, it goes to the download
 * gate.
 */
import { internetAddress, isInternetAddress, nameKind } from '../../api/machinery/internet.ts'
import { refusalLine, type DownloadRefusal, type DownloadResult } from '../../kernel/downloads.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { ifInstalled } from '../../kernel/host-advice.ts'
import { releaseDownload } from './release-downloads.ts'
import type { WebAddress, WebFailure, WebOptions, WebRequest, WebResult } from './http-client.ts'

/**
 * Request headers that do not prevent a download: the download gate forwards Accept, and the rest are set by the gate
 * or do not affect the content.
 */
const harmlessHeaders = new Set([
  'accept',
  'accept-encoding',
  'accept-language',
  'cache-control',
  'connection',
  'content-length',
  'content-type',
  'pragma',
  'sec-fetch-mode',
  'user-agent',
])

const downloadAdvice = ifInstalled('curl and wget can download from it', 'downloads need the desktop app')

const commands = new WeakMap<ProcessContext, number>()

export function authorityOf({ scheme, host, port }: WebAddress): string {
  return `${host.includes(':') ? `[${host}]` : host}${port === (scheme === 'https' ? 443 : 80) ? '' : `:${port}`}`
}

export function urlOf(address: WebAddress): string {
  return `${address.scheme}://${authorityOf(address)}${address.path}`
}

/** Explains a failed lookup of a public name, which a lab cannot resolve. `name` may be the target of a CNAME. */
export function notePublicName(context: ProcessContext, name: string): void {
  if (nameKind(name) === 'public')
    context.notSimulated(`the address of ${name}`, `the lookup fails; ${downloadAdvice}`, {
      manual: 'downloads.md',
      fatal: true,
    })
}

/** Explains why a public address does not answer anything but a download. */
export function notePublicAddress(context: ProcessContext, address: string): void {
  if (isInternetAddress(address) && !context.stack.network.stackAt(address))
    context.notSimulated(`the internet host ${address}`, `it is unreachable; ${downloadAdvice}`, {
      manual: 'downloads.md',
      fatal: true,
    })
}

/** Says why a request did not leave the lab. */
export async function reportRefusal(context: ProcessContext, refused: DownloadRefusal | undefined): Promise<void> {
  if (refused?.reason === 'unsupported')
    context.notSimulated('this request to the internet', refused.message, { manual: 'downloads.md', fatal: true })
  else if (refused) await context.stderr.write(refusalLine(refused))
}

/** Says that the lab may not download from a host. An interpreter's own error would only call the name unknown. */
export async function reportMissingConsent(context: ProcessContext, result: WebResult): Promise<WebResult> {
  const refused = result.ok ? undefined : result.refusal
  if (refused && ['no-consent', 'denied', 'unavailable'].includes(refused.reason)) await reportRefusal(context, refused)
  return result
}

/**
 * Fetches a URL through the download gate. Returns undefined if the gate does not handle the host, which then counts as
 * unresolved.
 */
export async function fetchInternet(
  context: ProcessContext,
  address: WebAddress,
  request: WebRequest,
  options: WebOptions,
): Promise<WebResult | undefined> {
  const { host, port, scheme } = address
  const isLiteral = isInternetAddress(host)
  const kind = isLiteral ? 'public' : nameKind(host)
  const isPublic = kind === 'public' || (kind === 'ambiguous' && (scheme === 'https' || options.referrer !== undefined))
  const endpoint = { address: isLiteral ? host : internetAddress, port }
  const result =
    unsupported(address, request, options) ??
    builtInRelease(context, address, request) ??
    (await download(context, address, request, options, isPublic))
  if (!result.ok) {
    const isUnknown =
      !isPublic && ['no-consent', 'unavailable', 'unsupported', 'private-address'].includes(result.reason)
    const failure = failureOf(result, host, endpoint)
    if (!isUnknown) return { ok: false, failure, refusal: result }
    // Lessons use reserved names for Ingress hosts, over HTTP, where a failed lookup needs no explanation.
    if (kind !== 'private' || scheme !== 'https') return undefined
    const mirror = ifInstalled('; to reach a server of yours by it, start Orrery with --mirror', '')
    const message = `${host} is a reserved name, which exists only in private networks${mirror}`
    return { ok: false, failure, refusal: { ...result, message } }
  }
  const { status, headers, body } = result
  return { ok: true, response: { status, headers, body }, body, address: endpoint, downloaded: true }
}

function builtInRelease(
  context: ProcessContext,
  address: WebAddress,
  { method }: WebRequest,
): DownloadResult | undefined {
  const body = releaseDownload(context, authorityOf(address) + address.path)
  if (!body) return undefined
  const headers = { 'content-type': 'application/octet-stream', 'content-length': String(body.length) }
  return {
    ok: true,
    status: 200,
    headers,
    body: method === 'HEAD' ? new Uint8Array() : body,
    url: urlOf(address),
    cached: false,
  }
}

function download(
  context: ProcessContext,
  address: WebAddress,
  { method, headers, body }: WebRequest,
  { referrer, downloadTimeoutMs, gitUploadPack, onDownload, decode, digest, waitsIfBusy }: WebOptions,
  prompt: boolean,
): Promise<DownloadResult> {
  const { downloads } = context.stack.network
  if (!commands.has(context)) commands.set(context, downloads.newCommand())
  onDownload?.()
  const program = context.argv[0]!.split('/').at(-1)!
  return downloads.fetch(
    {
      url: urlOf(address),
      method: method === 'HEAD' ? 'HEAD' : 'GET',
      requester: `${program} ${context.stack.parent ? 'in pod' : 'on'} ${context.hostname}`,
      accept: headers.accept,
      decode,
      digest,
      waitsIfBusy,
      followRedirects: false,
      command: commands.get(context),
      timeoutMs: downloadTimeoutMs,
      gitUploadPack: gitUploadPack ? body : undefined,
      prompt,
      referrer,
    },
    context.scope,
  )
}

function unsupported(address: WebAddress, request: WebRequest, options: WebOptions): DownloadRefusal | undefined {
  const { method, headers, body } = request
  const origin = urlOf({ ...address, path: '' })
  const refusal = (message: string): DownloadRefusal => ({ ok: false, reason: 'unsupported', origin, message })
  if (!options.gitUploadPack && ((method !== 'GET' && method !== 'HEAD') || (body?.length ?? 0) > 0))
    return refusal(`only GET and HEAD requests without a body leave a lab; send this ${method} from your own computer`)
  const isDefaultHost = (name: string): boolean => name === 'host' && headers.host === authorityOf(address)
  const header = Object.keys(headers).find((name) => !harmlessHeaders.has(name) && !isDefaultHost(name))
  if (header === undefined) return undefined
  return refusal(`downloads carry no credentials or custom headers; remove the "${header}" header`)
}

function failureOf({ reason }: DownloadRefusal, host: string, at: { address: string; port: number }): WebFailure {
  if (reason === 'timeout') return { kind: 'timeout', host, ...at }
  if (reason === 'truncated' || reason === 'too-large' || reason === 'tls') return { kind: 'lost', host, ...at }
  // Fail as the tool would on a machine without internet access.
  return at.address === host ? { kind: 'unreachable', host, ...at } : { kind: 'unresolved', host, again: false }
}
