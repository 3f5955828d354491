import { numberError } from '../../api/machinery/go-strconv.ts'
import type { FlagValues } from '../../api/machinery/flags/values.ts'
import type { Flag } from '../../api/machinery/flags/flag.ts'
import { parseDuration } from '../../api/machinery/time.ts'
import { CliError } from './cli-error.ts'
import { defaultRelease, existsIn } from '../../api/machinery/releases.ts'

/** Flags that every command takes, in any release. */
export const declaredGlobalFlags: readonly Flag[] = [
  {
    name: 'as',
    type: 'string',
    help: 'Impersonate this user or service account',
  },
  {
    name: 'as-group',
    type: 'array',
    help: 'Impersonate this group (repeatable)',
  },
  { name: 'as-uid', type: 'string', help: 'Impersonate the user with this UID' },
  {
    name: 'as-user-extra',
    type: 'array',
    help: 'Extra KEY=VALUE for the impersonated user (repeatable)',
  },
  { name: 'cache-dir', type: 'string', help: 'Directory for cached data' },
  { name: 'certificate-authority', type: 'string', help: 'CA certificate file to trust' },
  { name: 'client-certificate', type: 'string', help: 'Certificate file to authenticate with' },
  { name: 'client-key', type: 'string', help: 'Key file of the client certificate' },
  { name: 'cluster', type: 'string', help: 'Use this kubeconfig cluster' },
  { name: 'context', type: 'string', help: 'Use this kubeconfig context' },
  {
    name: 'disable-compression',
    type: 'bool',
    help: 'Request uncompressed responses',
  },
  {
    name: 'insecure-skip-tls-verify',
    type: 'bool',
    help: 'Trust any server certificate (unsafe)',
  },
  { name: 'kubeconfig', type: 'string', help: 'Read this kubeconfig file' },
  {
    name: 'kuberc',
    type: 'string',
    help: 'File of kubectl preferences',
  },
  {
    name: 'log-flush-frequency',
    type: 'duration',
    default: '5s',
    help: 'Longest time that logs stay buffered',
  },
  { name: 'match-server-version', type: 'bool', help: 'Fail when client and server versions differ' },
  { name: 'namespace', short: 'n', type: 'string', help: 'Namespace to work in' },
  { name: 'password', type: 'string', help: 'Password to send with basic auth' },
  {
    name: 'profile',
    type: 'string',
    default: 'none',
    help: 'Kind of Go profile, such as cpu or heap',
  },
  {
    name: 'profile-output',
    type: 'string',
    default: 'profile.pprof',
    help: 'File to write the profile to',
  },
  { name: 'proxy-url', type: 'string', since: '1.37', help: 'Reach the API server through this proxy' },
  {
    name: 'request-timeout',
    type: 'string',
    default: '0',
    help: 'Time limit per request, such as 10s; 0 means none',
  },
  { name: 'server', short: 's', type: 'string', help: 'Connect to this API server URL' },
  {
    name: 'tls-server-name',
    type: 'string',
    help: 'Name to expect in the server certificate',
  },
  { name: 'token', type: 'string', help: 'Authenticate with this bearer token' },
  { name: 'user', type: 'string', help: 'Use this kubeconfig user' },
  { name: 'username', type: 'string', help: 'User name to send with basic auth' },
  {
    name: 'v',
    short: 'v',
    type: 'string',
    default: '0',
    check: (value) => (/^[-+]?\d+$/.test(value) ? undefined : numberError('ParseInt', value)),
    help: 'Log verbosity; higher levels log more',
  },
  {
    name: 'vmodule',
    type: 'string',
    default: '',
    help: 'Log levels by file, as PATTERN=N',
  },
  {
    name: 'warnings-as-errors',
    type: 'bool',
    help: 'Fail when the server sends a warning',
  },
]

export const globalFlags = declaredGlobalFlags.filter((flag) => existsIn(flag, defaultRelease))

export const notSimulatedFlags = ['kuberc', 'profile', 'profile-output', 'proxy-url', 'vmodule']

export function ignoredFlags(values: FlagValues): string[] {
  return notSimulatedFlags.filter((name) => values.changed(name))
}

/** Parses --request-timeout into milliseconds. Zero means no limit. */
export function requestTimeoutMs(values: FlagValues): number {
  const text = values.text('request-timeout')
  const ms = /^\d+$/.test(text) ? Number(text) * 1000 : parseDuration(text)
  if (ms !== undefined) return ms
  throw new CliError(
    'Invalid timeout value. Timeout must be a single integer in seconds, or an integer followed by a corresponding time unit (e.g. 1s | 2m | 3h)',
  )
}
