import { openSslTrustError } from '../../../api/machinery/x509/trust.ts'
import { FileError } from '../../../node/file-error.ts'
import type { HttpResponse } from '../../../kernel/http.ts'
import { canonicalHeader, headerFields, statusText } from '../../../kernel/http1.ts'
import { openPath } from '../../../node/runtime/processes/open-path.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { formatDate } from '../../lib/date-text.ts'
import { humanSize, type ParsedOptions } from '../../lib/options.ts'
import { openInput, readText } from '../../lib/text-input.ts'
import { parseWebAddress, redirectTarget, type WebAddress, type WebFailure, type WebResponse } from '../http-client.ts'
import { reportRefusal, urlOf } from '../internet.ts'
import { isAddress } from '../name-lookup.ts'
import { reportWebUrl } from '../report-url.ts'
import { fetchWithin, type StepTimes } from '../timed-fetch.ts'
import { UntrustedServer } from '../tls/peers.ts'
import { contentOf, isRelayable, requestOf } from './request.ts'
import { refusal } from '../../lib/option-scan.ts'
import { usageError, fail } from '../../lib/distribution.ts'

const exit = { generic: 1, usage: 2, file: 3, network: 4, tls: 5, authentication: 6, server: 8 } as const
const defaultHeaders = {
  'user-agent': 'Wget/1.21.3',
  accept: '*/*',
  'accept-encoding': 'identity',
  connection: 'Keep-Alive',
}

interface Run {
  readonly context: ProcessContext
  readonly options: ParsedOptions
  /** Prints what -q and -nv leave out. With `isError`, -nv prints it too. */
  readonly log: (text: string, isError?: boolean) => Promise<void>
}

/** GNU Wget, without recursion. */
export async function gnuWget(context: ProcessContext, given: ParsedOptions): Promise<number> {
  const flags = new Set(given.flags)
  for (const letter of given.all.get('n')?.join('') ?? '') {
    if (!'cdHpv'.includes(letter)) return usageError(context, `illegal option -- '-n${letter}'`, exit.usage)
    if (letter === 'c' || letter === 'v') flags.add(letter === 'c' ? 'no-clobber' : 'no-verbose')
  }
  const { values } = given
  for (const key of ['T', 'connect-timeout', 't', 'waitretry', 'max-redirect'])
    if (!/^(\d+(\.\d*)?s?|inf)$/.test(values.get(key) ?? '0'))
      return fail(
        context,
        `${key.length > 1 ? '--' : '-'}${key}: Invalid number '${values.get(key)}'.`,
        undefined,
        exit.usage,
      )
  const log: Run['log'] = async (text, isError) => {
    if (!flags.has('q') && (isError || !flags.has('no-verbose'))) await context.stderr.write(text)
  }
  const run: Run = { context, options: { ...given, flags }, log }
  try {
    const listed = values.has('i') ? await readText(openInput(context, values.get('i')!)) : ''
    const urls = [...given.operands, ...(listed.match(/\S+/g) ?? [])]
    if (urls.length === 0) {
      reportWebUrl(context, 'wget', '', false)
      return await usageError(context, 'missing URL\nUsage: wget [OPTION]... [URL]...\n')
    }
    const output = values.get('O') ?? '-'
    if (output !== '-') {
      const exists = context.files.exists(context.path(output))
      if (exists && flags.has('c')) throw refusal(context, '-c for a partial file')
      if (exists && flags.has('no-clobber')) {
        await log(`File '${output}' already there; not retrieving.\n`)
        return exit.generic
      }
      // As the real wget does, this empties the file even if the download fails.
      openPath(context, output, 'write')
    }
    const codes: number[] = []
    for (const url of urls) codes.push(await retrieve(run, url, codes.includes(0)))
    // The lowest code above 1 takes precedence.
    return codes.filter((code) => code > 1).sort()[0] ?? Math.max(...codes)
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    await log(`${error.path}: ${error.message}\n`, true)
    return exit.file
  }
}

/** Downloads one URL, with its redirects and retries. `isLater`: -O already holds an earlier one. */
async function retrieve(run: Run, url: string, isLater: boolean): Promise<number> {
  const { context, options, log } = run
  const { flags, values } = options
  if (/^ftps?:/i.test(url)) throw refusal(context, 'with ftp://')
  let address = /^(?!https?:)\w+:\/\//i.test(url) ? undefined : parseWebAddress(url)
  reportWebUrl(context, 'wget', url, !!address)
  if (!address) {
    await log(`${url}: Unsupported scheme.\n`, true)
    return exit.generic
  }
  const name = fileName(run, address)
  if (flags.has('no-clobber') && !values.has('O') && context.files.exists(context.path(name))) {
    await log(`File '${name}' already there; not retrieving.\n\n`)
    return 0
  }
  const number = (key: string, otherwise: number): number =>
    parseFloat((values.get(key) ?? String(otherwise)).replace('inf', '0'))
  const timeoutMs = (number('T', 900) || 900) * 1000
  const deadlines = { idleMs: timeoutMs, connectMs: number('connect-timeout', 0) * 1000 }
  const authority = values.get('ca-certificate')
  const tls = {
    insecure: flags.has('no-check-certificate'),
    takesCommonName: true,
    ...(authority !== undefined && { authorities: context.files.readText(context.path(authority)) }),
  }
  let request = requestOf(context, options, defaultHeaders)
  let referrer: string | undefined
  if (flags.has('spider')) await log('Spider mode enabled. Check if remote file exists.\n')
  for (let [tries, redirects] = [1, 0]; ;) {
    await log(`--${stamp(context)}--  ${tries > 1 ? `(try:${String(tries).padStart(2)})  ` : ''}${urlOf(address)}\n`)
    const relays = (response: HttpResponse): boolean => isRelayable(options, response)
    const timed = await fetchWithin(context, address, request, { timeoutMs, tls, referrer, relays }, deadlines)
    // The body of an error or a redirect is not needed whole.
    const started = timed.outcome.ok ? undefined : timed.outcome.partial
    const outcome = started && started.response.status >= 300 ? started : timed.outcome
    const unsaved = (result: WebResponse): Uint8Array => contentOf(result).subarray(timed.relayedBytes)
    if (!outcome.ok) {
      const { failure, refusal: refused, partial } = outcome
      if (partial) await save(run, name, unsaved(partial), isLater)
      await reportFailure(run, failure, partial, timed.times)
      await reportRefusal(context, refused)
      const isTransient =
        (failure.kind === 'timeout' && !isHandshakeStalled(timed.times)) ||
        failure.kind === 'lost' ||
        (failure.kind === 'refused' && flags.has('retry-connrefused'))
      // Output that has been written cannot be taken back, and resuming is not simulated.
      if (!isTransient || refused || (partial && (name === '-' || isLater)))
        return failure.kind === 'tls' && failure.error instanceof UntrustedServer ? exit.tls : exit.network
      const isLast = tries === number('t', 20)
      await log(isLast ? 'Giving up.\n\n' : 'Retrying.\n\n')
      if (isLast) return exit.network
      await context.sleep(Math.max(1, Math.min(tries++, number('waitretry', 10)) * 1000))
      continue
    }
    const { status, headers } = outcome.response
    await log(
      `${connecting(address.host, outcome.address)}connected.\nHTTP request sent, awaiting response... ${flags.has('S') ? '' : `${status} ${statusText(status)}`}\n`,
    )
    if (flags.has('S'))
      await context.stderr.write(
        `  HTTP/1.1 ${status} ${statusText(status)}\n${headerFields(headers)
          .map(([key, value]) => `  ${canonicalHeader(key)}: ${value}\n`)
          .join('')}`,
      )
    if (status < 300 || status >= 400 || headers.location === undefined)
      return finish(run, urlOf(address), name, outcome, unsaved(outcome), isLater)
    await log(`Location: ${headers.location} [following]\n`)
    const next = redirectTarget(address, headers.location)
    if (!next || redirects++ === number('max-redirect', 20)) {
      await log(next ? `${redirects - 1} redirections exceeded.\n` : `${headers.location}: Unsupported scheme.\n`, true)
      return next ? exit.server : exit.generic
    }
    if (status <= 303 && request.method === 'POST') {
      const { 'content-type': _, ...kept } = request.headers
      request = { method: 'GET', headers: kept }
    }
    referrer = outcome.downloaded && urlOf(address)
    address = next
  }
}

/** Saves or reports the last response. */
async function finish(
  run: Run,
  url: string,
  name: string,
  result: WebResponse,
  unsaved: Uint8Array,
  isLater: boolean,
): Promise<number> {
  const { context, options, log } = run
  const { status, headers } = result.response
  const bytes = contentOf(result)
  if (status >= 400) {
    if (options.flags.has('content-on-error')) await save(run, name, bytes, isLater)
    if (status === 401) await log('\nUsername/Password Authentication Failed.\n', true)
    else if (options.flags.has('spider')) await log('Remote file does not exist -- broken link!!!\n\n', true)
    else await log(`${stamp(context)} ERROR ${status}: ${statusText(status)}.\n\n`, true)
    return status === 401 ? exit.authentication : exit.server
  }
  const length = Number(headers['content-length'] ?? bytes.length)
  const type = headers['content-type']?.split(';')[0]
  await log(`Length: ${length}${length >= 1024 ? ` (${humanSize(length)})` : ''}${type ? ` [${type}]` : ''}\n`)
  if (options.flags.has('spider')) {
    await log('Remote file exists.\n\n')
    return 0
  }
  await log(`Saving to: '${name === '-' ? 'STDOUT' : name}'\n\n`)
  await save(run, name, unsaved, isLater)
  const size = `[${bytes.length}/${bytes.length}]`
  await log(
    `${name.slice(-19).padEnd(19)} 100%[===================>] ${humanSize(bytes.length).padStart(7)}  --.-KB/s    in 0s\n\n`,
  )
  await log(`${stamp(context)} (--.-KB/s) - ${name === '-' ? 'written to stdout' : `'${name}' saved`} ${size}\n\n`)
  if (options.flags.has('no-verbose')) await log(`${stamp(context)} URL:${url} ${size} -> "${name}" [1]\n`, true)
  return 0
}

/** Where a URL is saved. A file that exists is kept, and the new one gets a number. */
function fileName({ context, options: { flags, values } }: Run, { path }: WebAddress): string {
  const own = `${path.split('?')[0]!.split('/').at(-1) || 'index.html'}${path.replace(/^[^?]*/, '').replaceAll('/', '%2F')}`
  const name = values.get('O') ?? (values.has('P') ? `${values.get('P')!.replace(/\/$/, '')}/${own}` : own)
  const exists = (candidate: string): boolean => context.files.exists(context.path(candidate))
  if (flags.has('c') && !values.has('O') && exists(name)) throw refusal(context, '-c for a partial file')
  if (values.has('O') || flags.has('N') || flags.has('no-clobber')) return name
  let candidate = name
  for (let number = 1; exists(candidate); number++) candidate = `${name}.${number}`
  return candidate
}

async function save(
  { context, options: { values } }: Run,
  name: string,
  bytes: Uint8Array,
  isLater: boolean,
): Promise<void> {
  if (name === '-') return context.stdout.write(bytes)
  if (values.has('P') && !values.has('O'))
    context.files.makeDirectory(context.path(values.get('P')!), { parents: true })
  await openPath(context, name, isLater && values.has('O') ? 'append' : 'write').write(bytes)
}

const isHandshakeStalled = ({ dialed, connected }: StepTimes): boolean =>
  dialed !== undefined && connected === undefined

async function reportFailure(
  { log }: Run,
  failure: WebFailure,
  partial: WebResponse | undefined,
  times: StepTimes,
): Promise<void> {
  const { host } = failure
  if (failure.kind === 'unresolved') {
    await log(
      `Resolving ${host} (${host})... failed: ${failure.again ? 'Temporary failure in name resolution' : 'Name or service not known'}.\n`,
    )
    return log(`wget: unable to resolve host address '${host}'\n`, true)
  }
  await log(connecting(host, failure))
  if (failure.kind === 'tls') {
    const { error } = failure
    await log('connected.\n')
    if (!(error instanceof UntrustedServer)) return log('Unable to establish SSL connection.\n', true)
    const text = openSslTrustError(error.problems, error.chain)
      ? `ERROR: The certificate of '${host}' is not trusted.`
      : `The certificate's owner does not match hostname '${host}'`
    return log(`${text}\n`, true)
  }
  if (failure.kind === 'timeout' && times.dialed !== undefined) {
    await log('connected.\n')
    if (isHandshakeStalled(times)) return log('Unable to establish SSL connection.\n', true)
    await log('HTTP request sent, awaiting response... ')
    if (!partial) return log('Read error (Connection timed out) in headers.\n', true)
    const { status, headers } = partial.response
    const length = headers['content-length'] === undefined ? '' : `/${headers['content-length']}`
    return log(
      `${status} ${statusText(status)}\nRead error at byte ${partial.body.length}${length} (Connection timed out).\n`,
    )
  }
  if (failure.kind === 'lost') {
    await log('connected.\nHTTP request sent, awaiting response... ')
    return log(partial ? `\nConnection closed at byte ${partial.body.length}.\n` : 'No data received.\n', true)
  }
  const reason = { refused: 'Connection refused', unreachable: 'No route to host', timeout: 'Connection timed out' }
  return log(`failed: ${reason[failure.kind]}.\n`, true)
}

function connecting(host: string, { address, port }: { readonly address: string; readonly port: number }): string {
  if (isAddress(host) || address === host) return `Connecting to ${host}:${port}... `
  return `Resolving ${host} (${host})... ${address}\nConnecting to ${host} (${host})|${address}|:${port}... `
}

const stamp = ({ clock }: ProcessContext): string => formatDate('%F %T', clock.now())
