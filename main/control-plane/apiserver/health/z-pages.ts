/** Serves `/statusz` and `/flagz`, as plain text by default or as objects if the Accept header names their kind. */
import { notAcceptable } from '../../../api/machinery/status-error.ts'
import { formatTime } from '../../../api/machinery/time.ts'
import type { Process } from '../../../kernel/machine.ts'
import { flagDefaults } from '../configuration/flag-names.ts'
import type { ApiRequest } from '../handlers/request.ts'
import { parseAccept } from '../negotiation/accept.ts'
import { respondText } from './health.ts'
import { versionInfoOf } from './version.ts'
import { runningVersion } from '../../../api/machinery/kubernetes-version.ts'

const component = 'apiserver'
const warning =
  'Warning: This endpoint is not meant to be machine parseable, has no formatting compatibility guarantees and is for debugging purposes only.'
const group = 'config.k8s.io'
const versions = ['v1beta1', 'v1alpha1']
const statusPaths = ['/flagz', '/healthz', '/livez', '/metrics', '/readyz', '/statusz', '/version']
const days = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat']
const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']

/** Serves `/statusz`. Throws 406 for an unsupported media type. */
export function serveStatusz(request: ApiRequest, process: Process): void {
  const seconds = Math.floor((process.clock.now() - process.startedAt) / 1000)
  const versionInfo = versionInfoOf(runningVersion(process))
  const version = versionInfo.gitVersion.slice(1)
  const emulation = `${versionInfo.emulationMajor}.${versionInfo.emulationMinor}`
  const apiVersion = wantedVersion(request, 'Statusz')
  if (apiVersion) {
    return respondJson(request, {
      kind: 'Statusz',
      apiVersion,
      metadata: { name: component },
      startTime: formatTime(process.startedAt),
      uptimeSeconds: seconds,
      goVersion: versionInfo.goVersion,
      binaryVersion: version,
      emulationVersion: emulation,
      paths: statusPaths,
    })
  }
  const up = `${Math.floor(seconds / 3600)} hr ${String(Math.floor(seconds / 60) % 60).padStart(2, '0')} min ${String(seconds % 60).padStart(2, '0')} sec`
  respondText(
    request,
    200,
    `\n${component} statusz\n${warning}\n\nStarted:  ${unixDate(process.startedAt)}\nUp:  ${up}\nGo version:  ${versionInfo.goVersion}\nBinary version:  ${version}\nEmulation version:  ${emulation}\nPaths:  ${statusPaths.join(' ')}\n`,
  )
}

/** Serves `/flagz`. Throws 406 for an unsupported media type. */
export function serveFlagz(request: ApiRequest, flags: readonly string[]): void {
  const values = new Map(flagDefaults)
  for (const flag of flags) {
    const match = /^--([^=]+)(?:=(.*))?$/s.exec(flag)
    if (!match) continue
    const [, name, value = 'true'] = match as unknown as [string, string, string | undefined]
    values.set(name, flagDefaults.get(name)?.startsWith('[') ? `[${value}]` : value)
  }
  const sorted = [...values].sort(([a], [b]) => (a < b ? -1 : 1))
  const apiVersion = wantedVersion(request, 'Flagz')
  if (apiVersion)
    return respondJson(request, {
      kind: 'Flagz',
      apiVersion,
      metadata: { name: component },
      flags: Object.fromEntries(sorted),
    })
  respondText(
    request,
    200,
    `\n${component} flagz\n${warning}\n${sorted.map(([name, value]) => `${name}:${value}\n`).join('')}`,
  )
}

/** The API version in the Accept header, or undefined if the client accepts plain text. */
function wantedVersion({ exchange }: ApiRequest, kind: string): string | undefined {
  const accept = exchange.request.headers['accept'] ?? ''
  if (accept === '') return undefined
  for (const { type, subtype, parameters } of parseAccept(accept)) {
    if (
      type === 'application' &&
      subtype === 'json' &&
      parameters['as'] === kind &&
      parameters['g'] === group &&
      versions.includes(parameters['v'] ?? '')
    )
      return `${group}/${parameters['v']!}`
    if ((type === 'text' || type === '*') && (subtype === 'plain' || subtype === '*')) return undefined
  }
  throw notAcceptable([
    'text/plain',
    ...versions.map((version) => `application/json;g=${group};v=${version};as=${kind}`),
  ])
}

function respondJson(request: ApiRequest, object: object): void {
  respondText(request, 200, `${JSON.stringify(object)}\n`, 'application/json')
}

/** Formats a time as `date` does: `Wed Oct 16 21:03:43 UTC 2024`. */
function unixDate(ms: number): string {
  const [year, month, day] = formatTime(ms).slice(0, 10).split('-').map(Number) as [number, number, number]
  const weekday = days[(Math.floor(ms / 86_400_000) + 4) % 7]!
  return `${weekday} ${months[month - 1]!} ${String(day).padStart(2, ' ')} ${formatTime(ms).slice(11, 19)} UTC ${year}`
}
