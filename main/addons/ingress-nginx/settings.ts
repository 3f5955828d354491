import type { RouteRefusal } from '../../../preload/contract/topics/routing.ts'
import { keyNotes, unknownKeyWarnings } from '../../api/kinds/ingress-nginx-support.ts'
import { parseBool } from '../../api/machinery/go-strconv.ts'
import type { Report } from './inputs.ts'
import { isInteger, isNextUpstream, isRange, listOf } from './values.ts'

/** The simulated keys of the controller's ConfigMap, with their defaults. */
export const defaultSettings = {
  'allow-cross-namespace-resources': false,
  'allow-snippet-annotations': false,
  'annotation-value-word-blocklist': [] as string[],
  'annotations-risk-level': 'High',
  'block-cidrs': [] as string[],
  'compute-full-forwarded-for': false,
  'custom-http-errors': [] as string[],
  'denylist-source-range': [] as string[],
  'disable-access-log': false,
  'disable-http-access-log': false,
  'disable-proxy-intercept-errors': false,
  'enable-access-log-for-default-backend': false,
  'enable-real-ip': false,
  'force-ssl-redirect': false,
  'forwarded-for-header': 'X-Forwarded-For',
  hsts: true,
  'hsts-include-subdomains': true,
  'hsts-max-age': '31536000',
  'hsts-preload': false,
  'http-redirect-code': 308,
  'limit-conn-status-code': 503,
  'limit-req-status-code': 503,
  'no-auth-locations': ['/.well-known/acme-challenge'],
  'no-tls-redirect-locations': ['/.well-known/acme-challenge'],
  'preserve-trailing-slash': false,
  'proxy-body-size': '1m',
  'proxy-connect-timeout': 5,
  'proxy-next-upstream': 'error timeout',
  'proxy-next-upstream-timeout': 0,
  'proxy-next-upstream-tries': 3,
  'proxy-read-timeout': 60,
  'proxy-real-ip-cidr': ['0.0.0.0/0'],
  'proxy-send-timeout': 60,
  'retry-non-idempotent': false,
  'skip-access-log-urls': [] as string[],
  'ssl-redirect': true,
  'strict-validate-path-type': true,
  'use-forwarded-headers': false,
  'whitelist-source-range': [] as string[],
}

/** nginx rejects a negative value for these keys, and for the annotations of the same names. */
export const countKeys = [
  'proxy-connect-timeout',
  'proxy-next-upstream-timeout',
  'proxy-next-upstream-tries',
  'proxy-read-timeout',
  'proxy-send-timeout',
] as const

export type Settings = Readonly<typeof defaultSettings> & {
  /** Set if no Ingress may be served. */
  readonly refusal?: RouteRefusal
}

export function readSettings(data: Readonly<Record<string, string>>, report: Report): Settings {
  const read: Record<string, unknown> = {}
  for (const [key, otherwise] of Object.entries(defaultSettings)) {
    const text = data[key]
    const value = text === undefined ? otherwise : decode(text, otherwise)
    if (value === undefined) report.warning(`unexpected error merging defaults: cannot parse '${key}': "${text}"`)
    read[key] = value ?? otherwise
  }
  const settings = read as typeof defaultSettings
  if (![301, 302, 307, 308].includes(settings['http-redirect-code'])) {
    report.warning(
      `The code ${settings['http-redirect-code']} is not a valid as HTTP redirect code. Using the default.`,
    )
    settings['http-redirect-code'] = 308
  }
  settings['custom-http-errors'] = settings['custom-http-errors'].filter((code) => {
    if (/^[345]\d\d$/.test(code)) return true
    report.warning(
      isInteger(code) ? `error code ${code} is not valid for custom error pages` : `${code} is not a valid http code`,
    )
    return false
  })
  for (const warning of unknownKeyWarnings({ data })) report.warning(warning)
  const notes = keyNotes({ data })
  for (const note of notes) report.note(note)
  const failing = notes.find(({ fails }) => fails)
  if (failing) return { ...settings, refusal: { reason: `${failing.feature} is not simulated`, notSimulated: true } }
  const invalid = invalidKey(settings)
  return invalid ? { ...settings, refusal: failedReload(`the ConfigMap's ${invalid} is invalid`, report) } : settings
}

function decode(text: string, like: unknown): unknown {
  if (Array.isArray(like)) return listOf(text)
  if (typeof like === 'boolean') return text === '' ? false : parseBool(text)
  if (typeof like === 'number') return isInteger(text) ? Number(text) : undefined
  return text
}

/** A key that the controller copies into nginx.conf unchecked, with a value that nginx rejects. */
function invalidKey(settings: Settings): string | undefined {
  const ranges = ['whitelist-source-range', 'denylist-source-range', 'block-cidrs', 'proxy-real-ip-cidr'] as const
  const statuses = ['limit-req-status-code', 'limit-conn-status-code'] as const
  return (
    ranges.find((key) => !settings[key].every(isRange)) ??
    countKeys.find((key) => settings[key] < 0) ??
    statuses.find((key) => settings[key] < 400 || settings[key] > 599) ??
    (isNextUpstream(settings['proxy-next-upstream'].trim().replace(/\s+/g, ' ')) ? undefined : 'proxy-next-upstream')
  )
}

/** The real controller keeps its last good configuration, and applies no later change until the fault is fixed. */
export function failedReload(reason: string, report: Report): RouteRefusal {
  report.error(`Unexpected failure reloading the backend: ${reason}`)
  report.note({
    feature: "keeping nginx's old configuration after a failed reload",
    instead: 'the affected hosts answer 503',
  })
  return { reason }
}
