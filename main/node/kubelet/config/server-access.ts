import { parseBool } from '../../../api/machinery/go-strconv.ts'

/** Where the kubelet serves its API, and who may use it. */
export interface ServerAccess {
  /** authentication.anonymous.enabled */
  readonly anonymous: boolean
  /** authentication.webhook.enabled: whether bearer tokens are reviewed. */
  readonly tokens: boolean
  readonly authorization: 'AlwaysAllow' | 'Webhook'
  /** Serves pods, stats and metrics over HTTP without authentication. 0 disables it. */
  readonly readOnlyPort: number
  readonly enableServer: boolean
  readonly address: string
  readonly port: number
  readonly healthzBindAddress: string
  /** 0 disables it. */
  readonly healthzPort: number
}

export const defaultServerAccess: ServerAccess = {
  anonymous: false,
  tokens: true,
  authorization: 'Webhook',
  readOnlyPort: 0,
  enableServer: true,
  address: '0.0.0.0',
  port: 10_250,
  healthzBindAddress: '127.0.0.1',
  healthzPort: 10_248,
}

/** Without --config, the flags' own defaults apply. They predate the configuration file, and leave the API open. */
export const legacyAccessFields = {
  authentication: { anonymous: { enabled: true }, webhook: { enabled: false } },
  authorization: { mode: 'AlwaysAllow' },
  readOnlyPort: 10_255,
} as const

interface AccessFields extends Partial<Omit<ServerAccess, 'anonymous' | 'tokens' | 'authorization'>> {
  authentication?: Readonly<Partial<Record<'anonymous' | 'webhook', { readonly enabled?: boolean } | null>>> | null
  authorization?: { readonly mode?: string } | null
}

/** Nested fields, parents first, with their JSON and Go types. */
const nestedFields: readonly (readonly [path: string, json: string, go: string])[] = [
  ['authentication', 'object', 'v1beta1.KubeletAuthentication'],
  ['authentication.anonymous', 'object', 'v1beta1.KubeletAnonymousAuthentication'],
  ['authentication.anonymous.enabled', 'bool', 'bool'],
  ['authentication.webhook', 'object', 'v1beta1.KubeletWebhookAuthentication'],
  ['authentication.webhook.enabled', 'bool', 'bool'],
  ['authorization', 'object', 'v1beta1.KubeletAuthorization'],
  ['authorization.mode', 'string', 'v1beta1.KubeletAuthorizationMode'],
]

/** The decoder's error for a field of the wrong type, such as `enabled: "false"`. */
export function accessDecodeProblem(config: Readonly<Record<string, unknown>>): string | undefined {
  for (const [path, json, go] of nestedFields) {
    const value = path.split('.').reduce<unknown>((parent, name) => (parent as typeof config | null)?.[name], config)
    const given = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value
    if (value === undefined || value === null || given === json) continue
    const parent = nestedFields.find(([each]) => each === path.replace(/\.?\w+$/, ''))
    const struct = parent?.[2].replace('v1beta1.', '') ?? 'KubeletConfiguration'
    return `json: cannot unmarshal ${given} into Go struct field ${struct}.${path} of type ${go}`
  }
  return undefined
}

/** Applies the flags that override nested fields. Nested objects are copied, because parsed files are cached. */
export function overlayAccessFlags(config: AccessFields, flags: ReadonlyMap<string, string>): void {
  for (const [flag, method] of [
    ['anonymous-auth', 'anonymous'],
    ['authentication-token-webhook', 'webhook'],
  ] as const) {
    const text = flags.get(flag)
    if (text === undefined) continue
    const { authentication } = config
    config.authentication = { ...authentication, [method]: { ...authentication?.[method], enabled: parseBool(text) } }
  }
  const mode = flags.get('authorization-mode')
  if (mode !== undefined) config.authorization = { ...config.authorization, mode }
}

const ports = [
  ['healthzPort', 'healthz-port', 1],
  ['port', 'port', 1],
  ['readOnlyPort', 'read-only-port', 0],
] as const

export function portProblems(config: AccessFields): string[] {
  return ports.flatMap(([field, flag, least]) => {
    const port = config[field] ?? 0
    return port >= 0 && port <= 65_535
      ? []
      : `invalid configuration: ${field} (--${flag}) ${port} must be between ${least} and 65535, inclusive`
  })
}

/** Reads a configuration that has its flags applied. Returns upstream's error for a wrong authorization mode. */
export function readServerAccess(
  config: AccessFields,
  flags: ReadonlyMap<string, string>,
  hasClient: boolean,
): ServerAccess | string {
  const { authentication, authorization, readOnlyPort } = config
  // An empty field selects the default, but flags are applied after defaulting.
  if (flags.get('authorization-mode') === '') return 'no authorization mode specified'
  const mode = authorization?.mode || defaultServerAccess.authorization
  if (mode !== 'AlwaysAllow' && mode !== 'Webhook') return `unknown authorization mode ${mode}`
  const tokens = authentication?.webhook?.enabled ?? defaultServerAccess.tokens
  if (!hasClient && (tokens || mode === 'Webhook'))
    return `no client provided, cannot use webhook ${tokens ? 'authentication' : 'authorization'}`
  return {
    enableServer: config.enableServer ?? true,
    address: config.address || defaultServerAccess.address,
    port: config.port || defaultServerAccess.port,
    healthzBindAddress: config.healthzBindAddress || defaultServerAccess.healthzBindAddress,
    healthzPort: config.healthzPort ?? defaultServerAccess.healthzPort,
    anonymous: authentication?.anonymous?.enabled ?? defaultServerAccess.anonymous,
    tokens,
    authorization: mode,
    readOnlyPort: readOnlyPort ?? defaultServerAccess.readOnlyPort,
  }
}
