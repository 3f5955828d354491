import { aggregateText } from '../../../api/machinery/go-text.ts'
import { cidrText, maskedNetwork, networkSize, parseCidr } from '../../../api/machinery/ip.ts'
import type { CommandLine } from './command-line.ts'
import { because } from '../../../kernel/failure-cause.ts'

export const defaultServiceCidr = '10.0.0.0/24'

const invalidRange = (message: string): Error =>
  because(new Error(message), { reason: 'invalid-setting', setting: '--service-cluster-ip-range' })

/** Reads --service-cluster-ip-range. Throws upstream's errors. */
export function serviceCidrsOf(line: CommandLine): string[] {
  const given = (line.text('service-cluster-ip-range') || defaultServiceCidr).split(',')
  const ranges = given.map((text, index) => {
    const range = parseCidr(text)
    if (!range) throw invalidRange(`service-cluster-ip-range[${index}] is not a valid cidr`)
    return maskedNetwork(range)
  })
  if (ranges.length > 2) throw invalidRange('--service-cluster-ip-range must not contain more than two entries')
  if (ranges[0]!.address.family === ranges[1]?.address.family)
    throw invalidRange('--service-cluster-ip-range[0] and --service-cluster-ip-range[1] must be of different IP family')
  if (networkSize(ranges[0]!) < 8)
    throw invalidRange(
      'error determining service IP ranges for primary service cidr: the service cluster IP range must be at least 8 IP addresses',
    )
  return ranges.map(cidrText)
}

const requiredFlags = [
  'etcd-servers',
  'service-account-issuer',
  'service-account-key-file',
  'service-account-signing-key-file',
]

/** Throws one error for all the flags that have no default and are missing. */
export function checkRequiredFlags(line: CommandLine): void {
  const port = line.number('secure-port', 6443)
  const issuer = line.text('service-account-issuer')
  const signingKey = line.text('service-account-signing-key-file')
  const problems = [
    !line.list('etcd-servers')?.length && '--etcd-servers must be specified',
    (port < 1 || port > 65_535) &&
      `--secure-port ${port} must be between 1 and 65535, inclusive. It cannot be turned off with 0`,
    !issuer && 'service-account-issuer is a required flag',
    !line.text('service-account-key-file') &&
      'either `--service-account-key-file` or `--service-account-signing-endpoint` must be set',
    !(issuer && signingKey) &&
      (issuer || signingKey || line.has('api-audiences')
        ? '--service-account-signing-key-file, --service-account-issuer, and --api-audiences should be specified together'
        : '--service-account-signing-key-file and --service-account-issuer are required flags'),
  ].filter((problem): problem is string => Boolean(problem))
  if (problems.length === 0) return
  const missing = requiredFlags.find((name) => !line.text(name))
  throw because(
    new Error(aggregateText(problems)),
    missing
      ? { reason: 'missing-setting', setting: `--${missing}` }
      : { reason: 'invalid-setting', setting: '--secure-port' },
  )
}
