import { domainPathErrors } from '../../../api/machinery/domain-path.ts'
import { fieldErrorsText, fieldPath } from '../../../api/machinery/field-error.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import { isDns1123Subdomain } from '../../../api/machinery/names.ts'
import type { StatusError } from '../../../api/machinery/status-error.ts'
import {
  anonymousName,
  authenticatedGroup,
  mastersGroup,
  nodesGroup,
  nodeUserPrefix,
  serviceAccountGroups,
  splitServiceAccountName,
  unauthenticatedGroup,
} from '../authn/user.ts'
import type { User } from '../authn/user.ts'
import type { Attributes, Authorizer, SyncAuthorizer } from './attributes.ts'
import { forbiddenError } from './forbidden.ts'
import { withSyncAuthorizer } from './evaluate.ts'
import { isEnabled } from '../../../api/machinery/feature-gates/gates.ts'
import { defaultRelease, type Release } from '../../../api/machinery/releases.ts'

export interface Impersonated {
  readonly user: User
  /** The verb that allowed it, for the audit log; '' for plain `impersonate`. */
  readonly constraint: string
}

/** An impersonation mode, which applies to certain requestors and target users. */
interface Mode {
  /** The mode's name, such as `associated-node`, or '' for the legacy mode that checks only the `impersonate` verb. */
  readonly name: string
  applies(wanted: User, requestor: User): boolean
}

const nodeNameOf = (name: string): string | undefined =>
  name.startsWith(nodeUserPrefix) && isDns1123Subdomain(name.slice(nodeUserPrefix.length)).length === 0
    ? name.slice(nodeUserPrefix.length)
    : undefined
const isNameOnly = ({ uid, groups, extra }: User): boolean =>
  !uid && groups.length === 0 && Object.keys(extra ?? {}).length === 0

const modes: readonly Mode[] = [
  {
    name: 'associated-node',
    applies(wanted, requestor) {
      const node = nodeNameOf(wanted.name)
      const own = requestor.extra?.['authentication.kubernetes.io/node-name']
      return (
        isNameOnly(wanted) &&
        node !== undefined &&
        splitServiceAccountName(requestor.name) !== undefined &&
        own?.length === 1 &&
        own[0] === node
      )
    },
  },
  { name: 'arbitrary-node', applies: (wanted) => isNameOnly(wanted) && nodeNameOf(wanted.name) !== undefined },
  {
    name: 'serviceaccount',
    applies: (wanted) => isNameOnly(wanted) && splitServiceAccountName(wanted.name) !== undefined,
  },
  {
    name: 'user-info',
    applies: (wanted) => nodeNameOf(wanted.name) === undefined && splitServiceAccountName(wanted.name) === undefined,
  },
  { name: '', applies: () => true },
]

/** The size limit of the cache of each requestor's last successful mode. */
const rememberedMax = 10_000
/** With at least this many groups or extra values, a wildcard check is tried first. */
const manyChecks = 4

/**
 * Authorizes impersonation. The requestor needs the legacy `impersonate` verb or, with ConstrainedImpersonation,
 * `impersonate:<mode>` on the target and `impersonate-on:<mode>:<verb>` on the request.
 */
export class Impersonation {
  readonly #authorizer: Authorizer
  readonly #lastMode = new Map<string, Mode>()
  readonly #modes: readonly Mode[]

  constructor(authorizer: Authorizer, release: Release = defaultRelease) {
    this.#authorizer = authorizer
    this.#modes = isEnabled('ConstrainedImpersonation', release) ? modes : modes.filter(({ name }) => name === '')
  }

  /**
   * Returns the impersonated user. `attributes` describe the request with its real user. Throws the Forbidden error of
   * the first mode tried.
   */
  authorize(wanted: User, attributes: Attributes): Impersonated | Promise<Impersonated> {
    return withSyncAuthorizer(this.#authorizer, (syncAuthorizer) =>
      this.#tryModes(wanted, attributes, new ImpersonationCheck(syncAuthorizer)),
    )
  }

  #tryModes(wanted: User, attributes: Attributes, checker: ImpersonationCheck): Impersonated {
    const requestor = attributes.user
    const last = this.#lastMode.get(requestor.name)
    let first: StatusError | undefined
    for (const mode of last ? [last, ...this.#modes.filter((each) => each !== last)] : this.#modes) {
      if (!mode.applies(wanted, requestor)) continue
      const outcome = checker.tryMode(mode, wanted, attributes)
      if ('user' in outcome) {
        this.#remember(requestor.name, mode)
        return outcome
      }
      first ??= outcome.error
    }
    throw first!
  }

  #remember(name: string, mode: Mode): void {
    this.#lastMode.delete(name)
    this.#lastMode.set(name, mode)
    if (this.#lastMode.size > rememberedMax) this.#lastMode.delete(this.#lastMode.keys().next().value!)
  }
}

/** The impersonation checks for one request. */
class ImpersonationCheck {
  readonly #syncAuthorizer: SyncAuthorizer

  constructor(syncAuthorizer: SyncAuthorizer) {
    this.#syncAuthorizer = syncAuthorizer
  }

  tryMode(mode: Mode, wanted: User, attributes: Attributes): Impersonated | { readonly error: StatusError } {
    const isConstrained = mode.name !== ''
    // A DaemonSet's pods have the same permissions on every node, so omit the node's identity from the checks.
    const requestor =
      mode.name === 'associated-node'
        ? {
            ...attributes.user,
            extra: {
              'authentication.kubernetes.io/associated-node-keys': Object.keys(attributes.user.extra ?? {}).sort(),
            },
          }
        : attributes.user
    if (isConstrained) {
      const error = this.#refusal({
        ...attributes,
        user: requestor,
        verb: `impersonate-on:${mode.name}:${attributes.verb}`,
      })
      if (error) return { error }
    }
    const verb = isConstrained ? `impersonate:${mode.name}` : 'impersonate'
    const authentication = { group: 'authentication.k8s.io', version: 'v1' }
    const core = isConstrained ? authentication : { group: '', version: 'v1' }
    const about = (overrides: Partial<Attributes>): Attributes => ({
      user: requestor,
      verb,
      isResource: true,
      group: '',
      version: '',
      resource: '',
      subresource: '',
      namespace: '',
      name: '',
      path: '',
      ...overrides,
    })
    const account = splitServiceAccountName(wanted.name)
    const node = isConstrained ? nodeNameOf(wanted.name) : undefined
    let groups: readonly string[] = wanted.groups
    const checks: (Attributes | (() => StatusError | undefined))[] = []
    if (account) {
      checks.push(about({ ...core, resource: 'serviceaccounts', namespace: account.namespace, name: account.name }))
      if (groups.length === 0) groups = serviceAccountGroups(account.namespace)
    } else if (node !== undefined) {
      checks.push(about({ ...core, resource: 'nodes', name: mode.name === 'associated-node' ? '*' : node }))
      groups = [nodesGroup]
    } else checks.push(about({ ...core, resource: 'users', name: wanted.name }))
    if (wanted.uid) checks.push(about({ ...authentication, resource: 'uids', name: wanted.uid }))
    checks.push(() =>
      this.#groupsRefusal(wanted.groups, isConstrained, (name) => about({ ...core, resource: 'groups', name })),
    )
    checks.push(() =>
      this.#extraRefusal(wanted.extra ?? {}, isConstrained, (subresource, name) =>
        about({ ...authentication, resource: 'userextras', subresource, name }),
      ),
    )
    for (const question of checks) {
      const error = typeof question === 'function' ? question() : this.#refusal(question)
      if (error) return { error }
    }
    return { user: { ...wanted, groups: withOwnGroup(wanted.name, groups) }, constraint: isConstrained ? verb : '' }
  }

  #groupsRefusal(
    groups: readonly string[],
    isConstrained: boolean,
    about: (name: string) => Attributes,
  ): StatusError | undefined {
    if (groups.length === 0) return undefined
    if (isConstrained) {
      if (groups.includes('')) return forbiddenError(about(''), 'impersonating the empty string group is not allowed')
      if (groups.includes(mastersGroup))
        return forbiddenError(about(mastersGroup), 'impersonating the system:masters group is not allowed')
      if (groups.length >= manyChecks && !this.#refusal(about('*'))) return undefined
    }
    return this.#firstRefusal(groups.map(about))
  }

  #extraRefusal(
    extra: Readonly<Record<string, readonly string[]>>,
    isConstrained: boolean,
    about: (key: string, value: string) => Attributes,
  ): StatusError | undefined {
    const entries = Object.entries(extra)
    if (entries.length === 0) return undefined
    if (isConstrained) {
      const problem = entries.map(([key, values]) => extraProblem(key, values)).find((text) => text !== undefined)
      if (problem !== undefined) return forbiddenError(about('', ''), problem)
      const count = entries.reduce((sum, [, values]) => sum + values.length, 0)
      if ((entries.length >= manyChecks || count >= manyChecks) && !this.#refusal(about('*', '*'))) return undefined
    }
    return this.#firstRefusal(entries.flatMap(([key, values]) => values.map((value) => about(key, value))))
  }

  #firstRefusal(checks: readonly Attributes[]): StatusError | undefined {
    for (const question of checks) {
      const error = this.#refusal(question)
      if (error) return error
    }
    return undefined
  }

  #refusal(attributes: Attributes): StatusError | undefined {
    const { decision, reason } = this.#syncAuthorizer.authorize(attributes)
    return decision === 'allow' ? undefined : forbiddenError(attributes, reason)
  }
}

/**
 * Adds system:authenticated, or system:unauthenticated for the anonymous user, unless the groups already specify it.
 */
function withOwnGroup(name: string, groups: readonly string[]): readonly string[] {
  const own = name === anonymousName ? unauthenticatedGroup : authenticatedGroup
  return groups.includes(own) || groups.includes(unauthenticatedGroup) ? groups : [...groups, own]
}

/** Returns why constrained impersonation rejects an extra, or undefined if it is valid. */
function extraProblem(key: string, values: readonly string[]): string | undefined {
  if (key === '') return 'impersonating the empty string key in extra is not allowed'
  const errors = domainPathErrors(key, fieldPath('extra', 'key'))
  if (errors.length > 0) return `impersonating an invalid key in extra is not allowed: ${fieldErrorsText(errors)}`
  if (key !== key.toLowerCase()) return `impersonating a non-lowercase key in extra is not allowed: ${quote(key)}`
  if (values.length === 0) return 'impersonating empty values in extra is not allowed'
  return values.includes('') ? 'impersonating the empty string value in extra is not allowed' : undefined
}
