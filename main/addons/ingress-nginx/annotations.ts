import type { CorsFilter } from '../../../preload/contract/topics/routing.ts'
import type { Ingress } from '../../api/generated/types.ts'
import { decodeBase64 } from '../../api/machinery/codec/base64.ts'
import { isDns1035Label } from '../../api/machinery/names.ts'
import { AnnotationReader, InvalidIngress } from './annotation-reader.ts'
import { notInStore, type Inputs } from './inputs.ts'
import { readPasswordFile } from './password-file.ts'
import type { countKeys } from './settings.ts'
import { bodyBytesMax, isInteger, isNextUpstream, isRange, listOf } from './values.ts'

// The characters that upstream's validators allow.
const word = /^[\w\-.~/: ]*$/
const url = /^[\w\-.~/:,?&=]*$/
const pattern = /^[\w\-.~/:^$[\](){}*+?|&=\\]*$/
const capturePath = /^[\w\-.~/:$]*$/
const isRanges = (value: string): boolean => value.split(',').every((each) => isRange(each.trim()))

/** The location answers 503. */
class LocationDenied extends Error {}

export type Annotations = ReturnType<typeof parseAnnotations>

/** The simulated annotations, with the ConfigMap's defaults. Throws InvalidIngress. */
export function parseAnnotations(ingress: Ingress, inputs: Inputs) {
  const { settings, flags, report } = inputs
  const read = new AnnotationReader(ingress, flags.prefix, report)
  const strict = read.strict()
  const denials: string[] = []
  const orDeny = <T>(parse: () => T): T | undefined => {
    try {
      return parse()
    } catch (error) {
      if (!(error instanceof LocationDenied)) throw error
      denials.push(error.message)
      return undefined
    }
  }
  /** Annotations that pass the controller's validation, and that nginx then rejects. */
  const rejected: string[] = []
  const count = (name: (typeof countKeys)[number]): number => {
    const value = read.integer(name)
    if (value !== undefined && value < 0) rejected.push(name)
    return value ?? settings[name]
  }
  // Bodies are sent at once, so this timeout never expires.
  count('proxy-send-timeout')
  const appRoot = read.text('app-root', capturePath)
  if (appRoot && !appRoot.startsWith('/')) report.warning(`Annotation app-root only allows absolute paths (${appRoot})`)
  const parsed = {
    allow: orDeny(() => ranges(strict, 'allowlist-source-range')) ?? settings['whitelist-source-range'],
    deny: orDeny(() => ranges(strict, 'denylist-source-range')) ?? settings['denylist-source-range'],
    auth: orDeny(() => basicAuth(strict, ingress.metadata.namespace!, inputs)),
    satisfyAny: read.option('satisfy', 'any', 'all') === 'any',
    canary: canary(read),
    cors: cors(read, inputs),
    affinity: affinity(read),
    legacyCanaryAffinity: read.option('affinity-canary-behavior', 'sticky', 'legacy') === 'legacy',
    redirect: redirect(strict),
    fromToWww: strict.flag('from-to-www-redirect') ?? false,
    sslRedirect: read.flag('ssl-redirect') ?? settings['ssl-redirect'],
    forceSslRedirect: read.flag('force-ssl-redirect') ?? settings['force-ssl-redirect'],
    preserveTrailingSlash: read.flag('preserve-trailing-slash') ?? settings['preserve-trailing-slash'],
    appRoot: appRoot?.startsWith('/') ? appRoot : undefined,
    rewriteTarget: read.text('rewrite-target', capturePath),
    useRegex: read.flag('use-regex') ?? false,
    forwardedPrefix: strict.text('x-forwarded-prefix', (value) => capturePath.test(value.replaceAll(' ', ''))),
    upstreamHost: strict.text('upstream-vhost', (value) => pattern.test(value.trim())),
    defaultBackend: strict.text('default-backend', (value) => isDns1035Label(value).length === 0),
    protocol: read.text('backend-protocol', /^\s*(?:auto_http|https?|grpcs?|fcgi)\s*$/i)?.toUpperCase() ?? 'HTTP',
    accessLog: read.flag('enable-access-log') ?? true,
    bodyBytesMax: bodyBytesMax(read.text('proxy-body-size', /^[\d ]+[bkmg]? *$/i) ?? settings['proxy-body-size']),
    customErrors: customErrors(strict),
    interceptsErrors: !read.flag('disable-proxy-intercept-errors'),
    connectSeconds: count('proxy-connect-timeout'),
    readSeconds: count('proxy-read-timeout'),
    nextUpstream: (read.text('proxy-next-upstream', isNextUpstream) ?? settings['proxy-next-upstream']).split(/\s+/),
    nextUpstreamSeconds: count('proxy-next-upstream-timeout'),
    tries: count('proxy-next-upstream-tries'),
    limits: {
      perSecond: strict.integer('limit-rps') ?? 0,
      perMinute: strict.integer('limit-rpm') ?? 0,
      connections: strict.integer('limit-connections') ?? 0,
      burstMultiplier: read.integer('limit-burst-multiplier') ?? 5,
      exempt: listOf(strict.text('limit-allowlist', isRanges) ?? ''),
    },
  }
  const { perSecond, perMinute, burstMultiplier } = parsed.limits
  if ((perSecond > 0 || perMinute > 0) && burstMultiplier <= 0) rejected.push('limit-burst-multiplier')
  return { ...parsed, denied: denials.at(0), rejected: rejected.at(0) }
}

function customErrors(strict: AnnotationReader): number[] {
  const isStatuses = (value: string): boolean => /^(?:[45]\d\d,?)*$/.test(value.replaceAll(' ', ''))
  const statuses = listOf(strict.text('custom-http-errors', isStatuses) ?? '')
  return statuses.every(isInteger) ? statuses.map(Number) : []
}

function ranges(strict: AnnotationReader, name: string): string[] | undefined {
  try {
    const text = strict.text(name, isRanges)
    if (text !== undefined) return listOf(text)
  } catch (error) {
    throw error instanceof InvalidIngress ? new LocationDenied(error.message) : error
  }
  if (strict.values.has(name)) throw new LocationDenied(`the annotation ${name} does not contain a valid value ()`)
  return undefined
}

function basicAuth(strict: AnnotationReader, namespace: string, inputs: Inputs) {
  const type = strict.text('auth-type', /basic|digest/)
  if (type === undefined) return undefined
  const format = strict.text('auth-secret-type', /auth-file|auth-map/) ?? 'auth-file'
  const name = strict.values.get('auth-secret')?.trim()
  if (!name) throw new LocationDenied('error reading secret name from annotation: ingress rule without annotations')
  const key = name.includes('/') ? name : `${namespace}/${name}`
  if (!key.startsWith(`${namespace}/`) && !inputs.settings['allow-cross-namespace-resources'])
    throw new LocationDenied('cross namespace usage of secrets is not allowed')
  const secret = inputs.secret(key)
  if (!secret) throw new LocationDenied(`unexpected error reading secret ${key}: ${notInStore(key)}`)
  const realm = strict.text('auth-realm', word) ?? ''
  const { data = {}, metadata } = secret
  if (type !== 'basic') throw new LocationDenied('invalid authentication type')
  if (format !== 'auth-file' && format !== 'auth-map')
    throw new LocationDenied("invalid auth-secret-type in annotation, must be 'auth-file' or 'auth-map'")
  if (format === 'auth-file' && data.auth === undefined)
    throw new LocationDenied(`the secret ${metadata.name} does not contain a key with value auth`)
  const files =
    format === 'auth-file'
      ? [readPasswordFile(decodeBase64(data.auth!), `the secret ${key}`, inputs.report)]
      : Object.entries(data).map(([user, hash]) =>
          readPasswordFile(decodeBase64(hash), `the key ${user} of the secret ${key}`, inputs.report, user),
        )
  return { realm, secretUid: metadata.uid, users: Object.fromEntries(files.flat()) }
}

function canary(read: AnnotationReader) {
  const policy = {
    weight: read.integer('canary-weight') ?? 0,
    total: Math.max(100, read.integer('canary-weight-total') ?? 100),
    header: read.text('canary-by-header', word),
    headerValue: read.text('canary-by-header-value', word),
    headerPattern: read.text('canary-by-header-pattern', pattern),
    cookie: read.text('canary-by-cookie', word),
  }
  return read.flag('canary') ? policy : undefined
}

function cors(read: AnnotationReader, { report }: Inputs): CorsFilter | undefined {
  if (!read.flag('enable-cors')) return undefined
  const isOrigins = (value: string): boolean =>
    /^(?:\*|[A-Za-z\d.,-]*)$/.test(value.replaceAll(' ', '').replace(/[a-z]:\/\/|\*\.|:\d/g, '-'))
  const origins = listOf(read.text('cors-allow-origin', isOrigins) ?? '*').filter((origin) => {
    if (/^(?:\*|null|[a-z]+:\/\/(?:\*\.)?[A-Za-z\d.-]*(?::\d+)?)$/.test(origin)) return true
    report.error(`Error parsing cors-allow-origin parameters. Supplied incorrect origin: ${origin}. Skipping.`)
    return false
  })
  return {
    type: 'cors',
    unconditional: true,
    origins,
    methods: read.text('cors-allow-methods', /^[A-Za-z, ]+$/) ?? 'GET, PUT, POST, DELETE, PATCH, OPTIONS',
    headers:
      read.text('cors-allow-headers', /^[\w, -]*$/) ??
      'DNT,Keep-Alive,User-Agent,X-Requested-With,If-Modified-Since,Cache-Control,Content-Type,Range,Authorization',
    exposeHeaders: read.text('cors-expose-headers', /^[\w*, -]*$/),
    credentials: read.flag('cors-allow-credentials') ?? true,
    maxAgeSeconds: read.integer('cors-max-age') ?? 1_728_000,
  }
}

function affinity(read: AnnotationReader) {
  if (!read.option('affinity', 'cookie')) return undefined
  return {
    cookie: read.text('session-cookie-name', word) ?? 'INGRESSCOOKIE',
    persistent: read.option('affinity-mode', 'balanced', 'persistent') === 'persistent',
    expires: read.integer('session-cookie-expires'),
    maxAge: read.integer('session-cookie-max-age'),
    path: read.text('session-cookie-path', url),
    domain: read.text('session-cookie-domain', word),
    secure: read.flag('session-cookie-secure') ?? false,
    sameSite: read.text('session-cookie-samesite', /^\s*(?:none|lax|strict)\s*$/i),
    conditionalSameSite: read.flag('session-cookie-conditional-samesite-none') ?? false,
    changeOnFailure: read.flag('session-cookie-change-on-failure') ?? false,
  }
}

function redirect(strict: AnnotationReader): { to: string; status: number } | undefined {
  const temporal = strict.text('temporal-redirect', url)
  if (temporal !== undefined) {
    const status = strict.integer('temporal-redirect-code') ?? 0
    return /^http\w*:/i.test(temporal)
      ? { to: temporal, status: status >= 300 && status <= 307 ? status : 302 }
      : undefined
  }
  const to = strict.text('permanent-redirect', url)
  const status = strict.integer('permanent-redirect-code') ?? 0
  return to === undefined ? undefined : { to, status: status >= 300 && status <= 308 ? status : 301 }
}
