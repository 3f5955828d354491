import { openSslTrustError } from '../../../api/machinery/x509/trust.ts'
import { FileError } from '../../../node/file-error.ts'
import { openPath } from '../../../node/runtime/processes/open-path.ts'
import { canonicalHeader, headerFields, statusText } from '../../../kernel/http1.ts'
import { humanSize, type ParsedOptions } from '../../lib/options.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { contentOf, isRelayable, requestOf } from './request.ts'
import { urlOf, reportRefusal } from '../internet.ts'
import { UntrustedServer } from '../tls/peers.ts'
import { defaultPort, parseWebAddress, redirectTarget } from '../http-client.ts'
import { reportWebUrl } from '../report-url.ts'
import { fetchWithin } from '../timed-fetch.ts'
import { refusal } from '../../lib/option-scan.ts'

const typedPort = /^(?:\w+:\/\/)?[^/?#]+:\d+(?:[/?#]|$)/

/** BusyBox wget. */
export async function busyboxWget(context: ProcessContext, options: ParsedOptions): Promise<number> {
  if (options.operands.length === 0) {
    reportWebUrl(context, 'wget', '', false)
    await context.stderr.write(
      'BusyBox v1.37.0 () multi-call binary.\n\nUsage: wget [-cqS] [--spider] [-O FILE] [-T SEC] [--header STR] [--post-data STR] URL...\n',
    )
    return 1
  }
  for (const [index, url] of options.operands.entries()) {
    const code = await retrieve(context, url, options, index > 0)
    if (code !== 0) return code
  }
  return 0
}

/** Downloads one URL. `isLater` marks URLs after the first, which -O appends to the same file. */
async function retrieve(
  context: ProcessContext,
  url: string,
  options: ParsedOptions,
  isLater: boolean,
): Promise<number> {
  const { flags, values } = options
  const log = async (text: string): Promise<void> => {
    if (!flags.has('q')) await context.stderr.write(text)
  }

  const fail = async (text: string): Promise<number> => {
    await context.stderr.write(`wget: ${text}\n`)
    return 1
  }
  let address = parseWebAddress(url)
  reportWebUrl(context, 'wget', url, !!address)
  if (!address) return fail(`not an http or ftp url: ${url}`)
  const timeoutMs = (Number(values.get('T')) || 900) * 1000
  const remoteName = address.path.split('?')[0]!.split('/').at(-1) || 'index.html'
  const request = requestOf(context, options, { 'user-agent': 'Wget', connection: 'close' })
  let referrer: string | undefined
  for (let redirects = 0; redirects < 10; redirects++) {
    // BusyBox names the server as it was typed, even with a default port.
    const showsPort = address.port !== defaultPort[address.scheme] || (redirects === 0 && typedPort.test(url))
    const server = showsPort ? `${address.host}:${address.port}` : address.host
    // BusyBox's built-in TLS does not verify certificates; Alpine's ssl_client helper does.
    const verifies = context.files.exists('/etc/alpine-release') && !flags.has('no-check-certificate')
    const { outcome, expired, relayedBytes } = await fetchWithin(
      context,
      address,
      request,
      { timeoutMs, tls: { insecure: !verifies }, referrer, relays: (response) => isRelayable(options, response) },
      { idleMs: timeoutMs, afterLookup: true },
    )
    const partial = outcome.ok ? undefined : outcome.partial
    const result = partial ?? outcome
    // The download gate always verifies certificates for internet downloads.
    const isDownload = result.ok ? result.downloaded : result.refusal
    if (address.scheme === 'https' && !verifies && !flags.has('no-check-certificate') && !isDownload)
      await context.stderr.write('wget: note: TLS certificate validation not implemented\n')
    if (!result.ok) {
      const { failure, refusal } = result
      // The refusal comes last, as in the other clients. The diagnosis reads it there.
      const giveUp = async (text: string): Promise<number> => {
        const status = await fail(text)
        await reportRefusal(context, refusal)
        return status
      }
      if (failure.kind === 'unresolved') return giveUp(`bad address '${server}'`)
      await log(`Connecting to ${server} (${failure.address}:${failure.port})\n`)
      if (failure.kind === 'tls') {
        if (failure.error instanceof UntrustedServer)
          await context.stderr.write(
            `ssl_client: ${address.host}: certificate verification failed: ${openSslTrustError(failure.error.problems, failure.error.chain)?.text ?? `name '${address.host}' not present in server certificate`}\n`,
          )
        return giveUp('error getting response: Connection reset by peer')
      }
      if (refusal?.reason === 'truncated') return giveUp('connection closed prematurely')
      if (failure.kind === 'lost') return giveUp('error getting response: Connection reset by peer')
      const reason = {
        refused: 'Connection refused',
        unreachable: 'Host is unreachable',
        timeout: 'Connection timed out',
      }[failure.kind]
      return giveUp(
        failure.kind === 'timeout' && (expired || values.has('T'))
          ? 'download timed out'
          : `can't connect to remote host (${failure.address}): ${reason}`,
      )
    }
    const { response } = result
    await log(`Connecting to ${server} (${result.address.address}:${result.address.port})\n`)
    if (flags.has('S'))
      await context.stderr.write(
        `  HTTP/1.1 ${response.status} ${statusText(response.status)}\n${headerFields(response.headers)
          .map(([name, value]) => `  ${canonicalHeader(name)}: ${value}\n`)
          .join('')}`,
      )
    const location = response.headers.location
    if (response.status >= 300 && response.status < 400 && location !== undefined) {
      const next = redirectTarget(address, location)
      if (!next) return fail(`bad redirect ${location}`)
      referrer = result.downloaded && urlOf(address)
      address = next
      continue
    }
    if (response.status >= 400 || response.status === 304)
      return fail(`server returned error: HTTP/1.1 ${response.status} ${statusText(response.status)}`)
    if (flags.has('spider')) {
      await log('remote file exists\n')
      return 0
    }
    const name = values.get('O') ?? (values.has('P') ? `${values.get('P')}/${remoteName}` : remoteName)
    const toStdout = name === '-'
    await log(toStdout ? 'writing to stdout\n' : `saving to '${name}'\n`)
    const bytes = contentOf(result)
    try {
      if (toStdout) await context.stdout.write(bytes.subarray(relayedBytes))
      else {
        if (flags.has('c') && context.files.exists(context.path(name))) throw refusal(context, '-c for a partial file')
        if (!values.has('O') && context.files.exists(context.path(name)))
          return await fail(`can't open '${name}': File exists`)
        if (values.has('P')) context.files.makeDirectory(context.path(values.get('P')!), { parents: true })
        await openPath(context, name, isLater && values.has('O') ? 'append' : 'write').write(bytes)
      }
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      return fail(`can't open '${name}': ${error.message}`)
    }
    if (partial) return fail(expired ? 'download timed out' : 'connection closed prematurely')
    await log(
      `${(toStdout ? '-' : name).slice(0, 20).padEnd(20)} 100% |********************************| ${humanSize(bytes.length).padStart(5)}  0:00:00 ETA\n${toStdout ? 'written to stdout' : `'${name}' saved`}\n`,
    )
    return 0
  }
  return fail('too many redirections')
}
