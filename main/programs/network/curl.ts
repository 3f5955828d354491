import { certificatesOf } from '../../api/machinery/x509/certificate.ts'
import { isKeyPair, parsePrivateKey } from '../../api/machinery/x509/keys.ts'
import { FileError } from '../../node/file-error.ts'
import { emptyReport, unsimulatedVariable, writeOut } from './curl-write-out.ts'
import { isAddress } from './name-lookup.ts'
import { readOptions, type ParsedOptions } from '../lib/options.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import type { TlsChoice } from './tls/peers.ts'
import { refusal } from '../lib/option-scan.ts'
import { curlHint, curlOptions } from './curl-options.ts'
import { version } from './curl-request.ts'
import { reportWebUrl } from './report-url.ts'
import { transfer } from './curl-transfer.ts'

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
    reportWebUrl(context, 'curl', '', false)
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
      const report = emptyReport()
      code = await transfer(context, url, options, trust, options.all.get('o')?.[index], report)
      const problem = retryReason(code, report.response?.status ?? 0, flags)
      if (!problem || attempt >= retries || context.clock.now() >= lastAt) {
        if (values.has('w')) await context.stdout.write(writeOut(values.get('w')!, report, code))
        break
      }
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
function refuseValues(context: ProcessContext, { flags, values, all }: ParsedOptions, urls: readonly string[]): void {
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

/** Reads the files of --cacert, --cert and --key. Returns an error if they cannot be used. */
function readTrust(
  context: ProcessContext,
  { flags, values }: ParsedOptions,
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
