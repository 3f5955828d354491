import type { PolicyRule } from '../../../api/generated/types.ts'
import { nearestRule } from '../../../api/kinds/rbac/nearest-rule.ts'
import type { Process } from '../../../kernel/machine.ts'
import { nodeNameOf } from '../authn/user.ts'
import type { User } from '../authn/user.ts'
import type { AuthorizationSettings, AuthorizerSettings } from '../configuration/authorization.ts'
import { watchFile } from '../configuration/watched-file.ts'
import type { AccessMetrics } from '../metrics/access.ts'
import type { UrlCaller } from '../outbound/url-caller.ts'
import type { Resources } from '../registry/resources.ts'
import { AbacAuthorizer } from './abac-authorizer.ts'
import type { Attributes, Authorizer, Refusal } from './attributes.ts'
import { NodeAuthorizer } from './node-authorizer.ts'
import { RbacAuthorizer } from './rbac-authorizer.ts'
import { UnionAuthorizer } from './union-authorizer.ts'
import type { Member } from './union-authorizer.ts'
import { WebhookAuthorizer } from './webhook-authorizer.ts'

/** A user's permissions, as far as they can be expressed as rules. */
export interface KnownRules {
  readonly rules: readonly PolicyRule[]
  readonly errors: readonly string[]
  readonly incomplete: boolean
}

export interface Authorization {
  /** The union of all authorization modes, in order. */
  readonly authorizer: Authorizer
  readonly rbac: RbacAuthorizer
  rulesFor(user: User, namespace: string): KnownRules
  readonly refusalOf: (attributes: Attributes) => Refusal
  /** The authorizers in the chain, with their decision counts. */
  readonly members: () => readonly Member[]
}

export interface AuthorizationParts {
  readonly process: Process
  readonly resources: Resources
  readonly settings: AuthorizationSettings
  readonly caller: UrlCaller
  readonly metrics: AccessMetrics
  /** Reads a file. Returns undefined if it does not exist. */
  readonly readText: (path: string) => string | undefined
}

const group = 'rbac.authorization.k8s.io'

const always: Readonly<Record<'AlwaysAllow' | 'AlwaysDeny', Authorizer>> = {
  AlwaysAllow: { authorize: () => ({ decision: 'allow', reason: '' }) },
  AlwaysDeny: { authorize: () => ({ decision: 'no-opinion', reason: 'Everything is forbidden.' }) },
}
const everything: readonly PolicyRule[] = [
  { verbs: ['*'], apiGroups: ['*'], resources: ['*'] },
  { verbs: ['*'], nonResourceURLs: ['*'] },
]

export function authorizers({
  process,
  resources,
  settings,
  caller,
  metrics,
  readText,
}: AuthorizationParts): Authorization {
  const rbac = new RbacAuthorizer({
    roles: resources.storeOf(group, 'roles').cache,
    roleBindings: resources.storeOf(group, 'rolebindings').cache,
    clusterRoles: resources.storeOf(group, 'clusterroles').cache,
    clusterRoleBindings: resources.storeOf(group, 'clusterrolebindings').cache,
  })
  let node: NodeAuthorizer | undefined
  const authorizerOf = (each: AuthorizerSettings): Authorizer => {
    if (each.type === 'RBAC') return rbac
    if (each.type === 'Node') return (node ??= new NodeAuthorizer(resources))
    if (each.type === 'ABAC') return new AbacAuthorizer(each.policies)
    return each.type === 'Webhook'
      ? new WebhookAuthorizer(each.name, each.webhook, { process, caller, metrics })
      : always[each.type]
  }
  const chainOf = (chain: readonly AuthorizerSettings[]): readonly Member[] =>
    chain.map((each) => ({ type: each.type, name: each.name, authorizer: authorizerOf(each), allowed: 0, denied: 0 }))
  const union = new UnionAuthorizer(chainOf(settings.authorizers))
  const types = (): string[] => union.members.map(({ type }) => type)
  process.expose('authorizers', types)
  const { file } = settings
  if (file) {
    const reloads = metrics.reloads('authorization')
    reloads.applied(file.text)
    watchFile(
      process,
      () => readText(file.path),
      file.text,
      (text) => {
        try {
          if (text === undefined) throw new Error(`open ${file.path}: no such file or directory`)
          union.members = chainOf(file.reread(text))
          process.changed('authorizers')
          process.journal.info('reloaded authz config')
          reloads.reloaded(text)
        } catch (error) {
          process.journal.error('reloading authorization config', { err: (error as Error).message })
          reloads.failed()
        }
        return text !== undefined
      },
    )
  }
  return {
    rbac,
    authorizer: union,
    members: () => union.members,
    refusalOf: (attributes) => ({
      authorizers: types(),
      nearest: nearestRule(rbac.grants, attributes.user, attributes),
    }),
    rulesFor(user, namespace) {
      const found = union.members.map((member) => rulesOf(member, user, namespace))
      return {
        rules: found.flatMap(({ rules }) => rules),
        errors: found.flatMap(({ errors }) => errors),
        incomplete: found.some(({ incomplete }) => incomplete),
      }
    },
  }
}

function rulesOf({ type, authorizer }: Member, user: User, namespace: string): KnownRules {
  if (authorizer instanceof RbacAuthorizer) return { ...authorizer.rulesFor(user, namespace), incomplete: false }
  if (authorizer instanceof AbacAuthorizer)
    return { rules: authorizer.rulesFor(user, namespace), errors: [], incomplete: false }
  if (type === 'AlwaysAllow') return { rules: everything, errors: [], incomplete: false }
  if (type === 'Webhook')
    return { rules: [], errors: ['webhook authorizer does not support user rule resolution'], incomplete: true }
  // The node authorizer's permissions cannot be expressed as rules.
  return type === 'Node' && nodeNameOf(user) !== undefined
    ? { rules: [], errors: ['node authorizer does not support user rule resolution'], incomplete: true }
    : { rules: [], errors: [], incomplete: false }
}
