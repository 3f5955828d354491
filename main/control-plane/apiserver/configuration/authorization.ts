/** Builds the ordered list of authorizers from the flags or the configuration file. */
import type { Program } from '../../../api/cel/compile.ts'
import { fieldPath } from '../../../api/machinery/field-error.ts'
import { aggregateText, quote } from '../../../api/machinery/go-text.ts'
import { parseDuration } from '../../../api/machinery/time.ts'
import { kubeconfigServer } from '../outbound/kubeconfig.ts'
import type { KubeconfigServer } from '../outbound/kubeconfig.ts'
import { abacPolicies } from './abac-policies.ts'
import type { AbacPolicy } from './abac-policies.ts'
import { authorizerTypes, compiledConditions, lifetimesOf, readAuthorizationFile } from './authorization-file.ts'
import type { AuthorizerConfiguration, FileKind, WebhookConfiguration } from './authorization-file.ts'
import type { CommandLine } from './command-line.ts'
import { because } from '../../../kernel/failure-cause.ts'

export interface WebhookAuthorizerSettings {
  readonly server: KubeconfigServer
  readonly timeoutMs: number
  /** How long decisions are cached. 0 disables the cache. */
  readonly authorizedMs: number
  readonly unauthorizedMs: number
  /** The SubjectAccessReview version: `v1` or `v1beta1`. */
  readonly version: string
  /** Whether a failed webhook call denies the request. */
  readonly deniesOnError: boolean
  /** The webhook is called only if all of these are true. */
  readonly conditions: readonly Program[]
}

export type AuthorizerSettings =
  | { readonly type: 'Node' | 'RBAC' | 'AlwaysAllow' | 'AlwaysDeny'; readonly name: string }
  | { readonly type: 'ABAC'; readonly name: string; readonly policies: readonly AbacPolicy[] }
  | { readonly type: 'Webhook'; readonly name: string; readonly webhook: WebhookAuthorizerSettings }

export interface AuthorizationSettings {
  readonly authorizers: readonly AuthorizerSettings[]
  /** The configuration file, which is reloaded when it changes. */
  readonly file?: { readonly path: string; readonly text: string; reread(text: string): readonly AuthorizerSettings[] }
}

export interface ConfigurationFiles {
  /** Throws `open …: no such file or directory`. */
  readonly readText: (path: string) => string
  readonly fileKind: FileKind
}

const webhookFlags = ['config-file', 'version', 'cache-authorized-ttl', 'cache-unauthorized-ttl'].map(
  (name) => `authorization-webhook-${name}`,
)

/** Throws an Error with upstream's message if the configuration is invalid. */
export function authorizationSettings(
  line: CommandLine,
  { readText, fileKind }: ConfigurationFiles,
): AuthorizationSettings {
  const path = line.text('authorization-config')
  const made = (configurations: readonly AuthorizerConfiguration[]): readonly AuthorizerSettings[] =>
    configurations.map((each) => settingsOf(each, line, readText))
  if (path === undefined) {
    const configurations = fromFlags(line)
    return { authorizers: invalidated(() => made(configurations)) }
  }
  if (line.has('authorization-mode') || webhookFlags.some((name) => line.has(name)))
    throw new Error(
      '--authorization-config can not be specified when --authorization-mode or --authorization-webhook-* flags are defined',
    )
  const text = readText(path)
  const initially = readAuthorizationFile(text, fileKind)
  const required = initially.flatMap(({ type }) => (type === 'Webhook' ? [] : [type!]))
  const reread = (changed: string): readonly AuthorizerSettings[] => {
    const found = readAuthorizationFile(changed, fileKind)
    const missing = required.filter((type) => !found.some((each) => each.type === type)).sort()
    if (missing.length > 0) throw new Error(`missing required types: [${missing.join(' ')}]`)
    const late = found.find(({ type }) => ['Node', 'RBAC', 'ABAC'].includes(type!) && !required.includes(type!))
    if (late)
      throw new Error(`authorizer type ${late.type} is not allowed if it was not enabled at initial server startup`)
    return made(found)
  }
  return { authorizers: invalidated(() => made(initially)), file: { path, text, reread } }
}

function invalidated<T>(make: () => T): T {
  try {
    return make()
  } catch (error) {
    throw error instanceof NilPointer
      ? error
      : new Error(`invalid authorization config: ${(error as Error).message}`, { cause: error })
  }
}

/** The panic with which kube-apiserver 1.36 exits when a webhook uses InClusterConfig. */
class NilPointer extends Error {
  constructor() {
    super('panic: runtime error: invalid memory address or nil pointer dereference')
  }
}

function fromFlags(line: CommandLine): readonly AuthorizerConfiguration[] {
  const modes = line.list('authorization-mode') ?? []
  const [policies, webhook] = [
    line.text('authorization-policy-file') ?? '',
    line.text('authorization-webhook-config-file') ?? '',
  ]
  const problems = modes.flatMap((mode) => {
    if (!authorizerTypes.includes(mode)) return [`authorization-mode ${quote(mode)} is not a valid mode`]
    if (mode === 'ABAC' && policies === '') return ["authorization-mode ABAC's authorization policy file not passed"]
    return mode === 'Webhook' && webhook === ''
      ? ["authorization-mode Webhook's authorization config file not passed"]
      : []
  })
  if (policies !== '' && !modes.includes('ABAC'))
    problems.push('cannot specify --authorization-policy-file without mode ABAC')
  if (webhook !== '' && !modes.includes('Webhook'))
    problems.push('cannot specify --authorization-webhook-config-file without mode Webhook')
  if (new Set(modes).size < modes.length)
    problems.push(`authorization-mode [${modes.map(quote).join(' ')}] has mode specified more than once`)
  if (problems.length > 0)
    throw because(new Error(aggregateText(problems)), {
      reason: 'invalid-setting',
      setting: '--authorization-mode',
      known: authorizerTypes,
    })
  return (modes.length === 0 ? ['AlwaysAllow'] : modes).map((type) =>
    type === 'Webhook'
      ? { type, name: 'default', webhook: webhookOfFlags(line, webhook) }
      : { type, name: type.toLowerCase() },
  )
}

function webhookOfFlags(line: CommandLine, kubeConfigFile: string): WebhookConfiguration {
  const [authorizedTTL, unauthorizedTTL] = [
    line.text('authorization-webhook-cache-authorized-ttl') ?? '5m',
    line.text('authorization-webhook-cache-unauthorized-ttl') ?? '30s',
  ]
  return {
    authorizedTTL,
    cacheAuthorizedRequests: parseDuration(authorizedTTL) !== 0,
    unauthorizedTTL,
    cacheUnauthorizedRequests: parseDuration(unauthorizedTTL) !== 0,
    timeout: '30s',
    failurePolicy: 'NoOpinion',
    subjectAccessReviewVersion: line.text('authorization-webhook-version') ?? 'v1beta1',
    connectionInfo: { type: 'KubeConfigFile', kubeConfigFile },
  }
}

function settingsOf(
  { type, name = '', webhook }: AuthorizerConfiguration,
  line: CommandLine,
  readText: (path: string) => string,
): AuthorizerSettings {
  if (type === 'ABAC') {
    const path = line.text('authorization-policy-file') ?? ''
    return { type, name, policies: abacPolicies(path, readText(path)) }
  }
  if (type !== 'Webhook') return { type: type as 'RBAC', name }
  const {
    connectionInfo,
    subjectAccessReviewVersion: version = '',
    failurePolicy,
    timeout = '',
    matchConditions = [],
  } = webhook!
  if (connectionInfo?.kubeConfigFile === undefined) throw new NilPointer()
  const server = kubeconfigServer(connectionInfo.kubeConfigFile, readText)
  if (version !== 'v1' && version !== 'v1beta1')
    throw new Error(`unsupported webhook authorizer version ${quote(version)}, supported versions are "v1", "v1beta1"`)
  return {
    type,
    name,
    webhook: {
      server,
      timeoutMs: parseDuration(timeout)!,
      ...lifetimesOf(webhook!),
      version,
      deniesOnError: failurePolicy === 'Deny',
      conditions: compiledConditions(matchConditions, fieldPath('webhook')).programs,
    },
  }
}
