/** Builds the authentication settings from the flags and the files that they name. */
import { fieldErrorsText, fieldForbidden, fieldInvalid, fieldPath } from '../../../api/machinery/field-error.ts'
import type { FieldError } from '../../../api/machinery/field-error.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import type { User } from '../authn/user.ts'
import { kubeconfigServer } from '../outbound/kubeconfig.ts'
import type { KubeconfigServer } from '../outbound/kubeconfig.ts'
import { readAuthenticationFile } from './authentication-file.ts'
import type { AuthenticationConfiguration } from './authentication-file.ts'
import type { CommandLine } from './command-line.ts'
import { jwtAuthenticators, ownIssuerErrors } from './jwt-authenticators.ts'
import type { JwtAuthenticatorSettings } from './jwt-authenticators.ts'

export interface AuthenticationSettings {
  /** Whether a path allows anonymous requests. */
  readonly admitsAnonymous: (path: string) => boolean
  /** The users in --token-auth-file, by token. */
  readonly staticTokens: ReadonlyMap<string, User>
  /** --enable-bootstrap-token-auth. */
  readonly bootstrapTokens: boolean
  /** The JWT issuers. Absent unless a file or the flags configure any. */
  readonly jwt?: JwtSettings
  /** From the --authentication-token-webhook-* flags. */
  readonly tokenWebhook?: { readonly server: KubeconfigServer; readonly version: string; readonly cacheMs: number }
  /** The accepted token audiences (--api-audiences). Defaults to the service account issuer. */
  readonly audiences?: readonly string[]
}

export interface JwtSettings {
  readonly authenticators: readonly JwtAuthenticatorSettings[]
  /** The accepted signature algorithms, by their RFC 7518 names. */
  readonly algorithms: readonly string[]
  /** The configuration file, which is reloaded when it changes. */
  readonly file?: {
    readonly path: string
    readonly text: string
    reread(text: string): readonly JwtAuthenticatorSettings[]
  }
}

const allAlgorithms = ['ES256', 'ES384', 'ES512', 'PS256', 'PS384', 'PS512', 'RS256', 'RS384', 'RS512']

/** Throws an Error with upstream's message if the configuration is invalid. */
export function authenticationSettings(line: CommandLine, readText: (path: string) => string): AuthenticationSettings {
  const path = line.text('authentication-config')
  const hasOidcFlags =
    line.has('oidc-required-claim') ||
    [
      'issuer-url',
      'client-id',
      'ca-file',
      'username-claim',
      'username-prefix',
      'groups-claim',
      'groups-prefix',
      'signing-algs',
    ].some((name) => line.has(`oidc-${name}`))
  if (path === undefined && hasOidcFlags && (!line.text('oidc-issuer-url') || !line.text('oidc-client-id')))
    throw new Error('oidc-issuer-url and oidc-client-id must be specified together when any oidc-* flags are set')
  if (path !== undefined && hasOidcFlags)
    throw new Error('authentication-config file and oidc-* flags are mutually exclusive')
  const tokens = line.text('token-auth-file')
  const webhook = line.text('authentication-token-webhook-config-file')
  const configured =
    path === undefined
      ? { ...(hasOidcFlags ? { jwt: fromFlags(line, readText) } : {}), admitsAnonymous: anonymousByFlags(line) }
      : fromFile(path, line, readText)
  return {
    ...configured,
    ...(line.has('api-audiences') ? { audiences: line.list('api-audiences')! } : {}),
    bootstrapTokens: line.flag('enable-bootstrap-token-auth', false),
    staticTokens: tokens === undefined ? new Map() : tokensOf(readText(tokens), tokens),
    ...(webhook
      ? {
          tokenWebhook: {
            server: kubeconfigServer(webhook, readText),
            version: webhookVersion(line),
            cacheMs: line.durationMs('authentication-token-webhook-cache-ttl', 120_000),
          },
        }
      : {}),
  }
}

/** Reads the flags at the first request, not at every probe. */
function anonymousByFlags(line: CommandLine): () => boolean {
  let admits: boolean | undefined
  return () => (admits ??= admitsAnonymous(line))
}

/** AlwaysAllow authorization disables anonymous authentication. */
function admitsAnonymous(line: CommandLine): boolean {
  const modes = line.list('authorization-mode') ?? []
  return (
    line.flag('anonymous-auth', true) &&
    (line.has('authorization-config') || (modes.length > 0 && !modes.includes('AlwaysAllow')))
  )
}

function webhookVersion(line: CommandLine): string {
  const version = line.text('authentication-token-webhook-version') ?? 'v1beta1'
  if (version !== 'v1' && version !== 'v1beta1')
    throw new Error(
      `unsupported authentication webhook version ${quote(version)}, supported versions are "v1", "v1beta1"`,
    )
  return version
}

function fromFile(
  path: string,
  line: CommandLine,
  readText: (path: string) => string,
): Pick<AuthenticationSettings, 'jwt' | 'admitsAnonymous'> {
  let text: string
  let configuration: AuthenticationConfiguration
  try {
    text = readText(path)
    configuration = readAuthenticationFile(text)
  } catch (error) {
    throw new Error(
      `failed to load authentication configuration from file ${quote(path)}: ${(error as Error).message}`,
      { cause: error },
    )
  }
  const { anonymous } = configuration
  if (anonymous && line.has('anonymous-auth'))
    throw new Error(
      'anonymous: Forbidden: --anonymous-auth flag cannot be set when anonymous field is configured in authentication configuration file',
    )
  const own = ownIssuers(line)
  const checked = (
    found: AuthenticationConfiguration,
    more: readonly FieldError[],
  ): readonly JwtAuthenticatorSettings[] => {
    const { settings, errors } = jwtAuthenticators(found.jwt ?? [])
    const all = [...errors, ...anonymousErrors(found), ...more]
    if (all.length > 0) throw new Error(fieldErrorsText(all))
    usable(settings, found, own)
    return settings
  }
  const authenticators = withPrefix('invalid authentication configuration: ', () => checked(configuration, []))
  const initially = JSON.stringify(anonymous)
  const reread = (changed: string): readonly JwtAuthenticatorSettings[] => {
    const found = readAuthenticationFile(changed)
    return checked(
      found,
      JSON.stringify(found.anonymous) === initially
        ? []
        : [fieldForbidden(fieldPath('anonymous'), 'changed from initial configuration file')],
    )
  }
  return {
    admitsAnonymous: anonymous ? anonymousOf(anonymous) : anonymousByFlags(line),
    jwt: { authenticators, algorithms: allAlgorithms, file: { path, text, reread } },
  }
}

/**
 * An error that upstream finds only while constructing an authenticator, so its message lacks the configuration prefix.
 */
class Unusable extends Error {}

function usable(
  settings: readonly JwtAuthenticatorSettings[],
  { jwt = [] }: AuthenticationConfiguration,
  own: readonly string[],
): void {
  const errors = ownIssuerErrors(settings, own)
  if (errors.length > 0) throw new Unusable(fieldErrorsText(errors))
  const selector = jwt.find(({ issuer }) => issuer?.egressSelectorType)?.issuer?.egressSelectorType
  if (selector) throw new Unusable(`oidc: egress lookup required with egress selector type ${quote(selector)}`)
}

function withPrefix<T>(prefix: string, run: () => T): T {
  try {
    return run()
  } catch (error) {
    throw error instanceof Unusable ? error : new Error(prefix + (error as Error).message, { cause: error })
  }
}

function ownIssuers(line: CommandLine): readonly string[] {
  return line.list('service-account-issuer') ?? []
}

function fromFlags(line: CommandLine, readText: (path: string) => string): JwtSettings {
  const url = line.text('oidc-issuer-url')!
  const claim = line.text('oidc-username-claim') ?? 'sub'
  const given = line.text('oidc-username-prefix') ?? ''
  const prefix = given === '-' ? '' : given === '' && claim !== 'email' ? `${url}#` : given
  const groups = line.text('oidc-groups-claim')
  const authorities = line.text('oidc-ca-file')
  const configuration: AuthenticationConfiguration = {
    jwt: [
      {
        issuer: {
          url,
          audiences: [line.text('oidc-client-id')!],
          ...(authorities ? { certificateAuthority: readText(authorities) } : {}),
        },
        claimMappings: {
          username: { claim, prefix },
          ...(groups ? { groups: { claim: groups, prefix: line.text('oidc-groups-prefix') ?? '' } } : {}),
        },
        claimValidationRules: line
          .pairs('oidc-required-claim')
          .map(([name, requiredValue]) => ({ claim: name, requiredValue })),
      },
    ],
  }
  const { settings, errors } = jwtAuthenticators(configuration.jwt!)
  if (errors.length > 0) throw new Error(`invalid authentication configuration: ${fieldErrorsText(errors)}`)
  usable(settings, configuration, ownIssuers(line))
  const algorithms = line.list('oidc-signing-algs') ?? ['RS256']
  const wrong = algorithms.find((name) => !allAlgorithms.includes(name))
  if (wrong !== undefined) throw new Error(`oidc: unsupported signing alg: ${quote(wrong)}`)
  return { authenticators: settings, algorithms }
}

function anonymousErrors({ anonymous }: AuthenticationConfiguration): readonly FieldError[] {
  if (!anonymous || anonymous.enabled || !anonymous.conditions?.length) return []
  return [
    fieldInvalid(
      fieldPath('anonymous', 'conditions'),
      anonymous.conditions.map(({ path = '' }) => ({ Path: path })),
      'enabled should be set to true when conditions are defined',
    ),
  ]
}

function anonymousOf({
  enabled,
  conditions = [],
}: NonNullable<AuthenticationConfiguration['anonymous']>): (path: string) => boolean {
  if (!enabled) return () => false
  const paths = new Set(conditions.map(({ path }) => path))
  return (wanted) => paths.size === 0 || paths.has(wanted)
}

/** Parses lines of `token,user,uid,"group1,group2"`. */
function tokensOf(text: string, path: string): Map<string, User> {
  const tokens = new Map<string, User>()
  text.split('\n').forEach((row, index) => {
    if (row.trim() === '' || row.startsWith('#')) return
    const cells = [...row.matchAll(/(?:^|,)(?:"((?:[^"]|"")*)"|([^,]*))/g)].map(([, quoted, plain]) =>
      (quoted ?? plain ?? '').replaceAll('""', '"').trim(),
    )
    const [token = '', name = '', uid = '', groups = ''] = cells
    if (cells.length < 3)
      throw new Error(
        `token file '${path}' must have at least 3 columns (token, user name, user uid), found ${cells.length}`,
      )
    if (token === '')
      throw new Error(`empty token has been found in token file '${path}', record number '${index + 1}'`)
    tokens.set(token, { name, uid, groups: groups === '' ? [] : groups.split(',') })
  })
  return tokens
}
