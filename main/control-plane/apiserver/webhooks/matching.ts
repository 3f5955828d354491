/**
 * Matches requests against the rules, equivalent resources and selectors of webhooks and policies. Follows upstream's
 * generic webhook and policy matchers.
 */
import type { LabelSelector, RuleWithOperations } from '../../../api/generated/types.ts'
import type { Kind } from '../../../api/kinds/kind.ts'
import { cachedSelectorOf, isEverything, matchesSelector } from '../../../api/machinery/labels.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import type { AdmissionAttributes, Operation } from '../admission/admission.ts'
import type { Resources } from '../registry/resources.ts'
import { isEnabled } from '../../../api/machinery/feature-gates/gates.ts'
import { defaultRelease } from '../../../api/machinery/releases.ts'

/** The request attributes that rules match against. */
export interface Subject {
  readonly operation: Operation
  /** The resource that the client requested. */
  readonly kind: Kind
  readonly subresource: string
  readonly name: string
  /** For a Namespace this is its own name, as upstream. */
  readonly namespace: string
  readonly object: KubeObject | undefined
  readonly oldObject: KubeObject | undefined
}

export function subjectOf(attributes: AdmissionAttributes): Subject {
  const { operation, kind, subresource, name, namespace, object, oldObject } = attributes
  const served = attributes.served ?? kind
  return {
    operation,
    kind: served,
    subresource,
    name,
    namespace: namespace === '' && isNamespace(served) ? name : namespace,
    object,
    oldObject,
  }
}

function isNamespace({ group, plural }: Kind): boolean {
  return group === '' && plural === 'namespaces'
}

/**
 * Webhook and policy configurations are exempt from webhooks and policies, so that an administrator cannot be locked
 * out.
 */
const exempt = new Set([
  'validatingwebhookconfigurations',
  'mutatingwebhookconfigurations',
  'validatingadmissionpolicies',
  'validatingadmissionpolicybindings',
  'mutatingadmissionpolicies',
  'mutatingadmissionpolicybindings',
])

/** Token and access reviews, which are exempt from policies. */
const reviews = new Set([
  'selfsubjectreviews.authentication.k8s.io',
  'tokenreviews.authentication.k8s.io',
  'localsubjectaccessreviews.authorization.k8s.io',
  'selfsubjectaccessreviews.authorization.k8s.io',
  'selfsubjectrulesreviews.authorization.k8s.io',
  'subjectaccessreviews.authorization.k8s.io',
])

export const isReview = ({ kind }: Subject): boolean => reviews.has(`${kind.plural}.${kind.group}`)

export function isSubjectToWebhooks(attributes: AdmissionAttributes): boolean {
  const subject = subjectOf(attributes)
  if (isExempt(subject)) return false
  return (
    !isReview(subject) || !isEnabled('ExcludeAdmissionWebhookVirtualResources', subject.kind.release ?? defaultRelease)
  )
}

export function isExempt({ kind }: Subject): boolean {
  return kind.group === 'admissionregistration.k8s.io' && exempt.has(kind.plural)
}

/** Only policy rules have `resourceNames`. */
export type Rule = RuleWithOperations & { readonly resourceNames?: readonly string[] }

/** Whether the rule would match if the request were for `kind`. */
function ruleMatches(rule: Rule, subject: Subject, kind: Kind): boolean {
  const { scope, operations = [], apiGroups = [], apiVersions = [], resources = [], resourceNames } = rule
  const inNamespace = subject.namespace !== '' && !isNamespace(kind)
  if (scope === 'Namespaced' ? !inNamespace : scope === 'Cluster' ? inNamespace : false) return false
  if (!operations.includes('*') && !operations.includes(subject.operation)) return false
  if (!apiGroups.includes('*') && !apiGroups.includes(kind.group)) return false
  if (!apiVersions.includes('*') && !apiVersions.includes(kind.version)) return false
  if (!resources.some((text) => resourceMatches(text, kind.plural, subject.subresource))) return false
  return !resourceNames || resourceNames.length === 0 || resourceNames.includes(subject.name)
}

function resourceMatches(text: string, plural: string, subresource: string): boolean {
  const slash = text.indexOf('/')
  const resource = slash < 0 ? text : text.slice(0, slash)
  const wanted = slash < 0 ? '' : text.slice(slash + 1)
  return (resource === '*' || resource === plural) && (wanted === '*' || wanted === subresource)
}

/**
 * Finds other resources that serve the same stored objects: versions of a CRD, and kinds that are stored as another.
 */
export class Equivalents {
  readonly #resources: Resources
  #version = -1
  #byStorage = new Map<string, Kind[]>()

  constructor(resources: Resources) {
    this.#resources = resources
  }

  /** Returns the equivalent kinds in serving order, excluding `kind` itself. */
  of(kind: Kind, subresource: string): readonly Kind[] {
    if (this.#version !== this.#resources.version) {
      this.#byStorage = new Map()
      for (const { kind: each } of this.#resources.all()) {
        const key = storageOf(each)
        const known = this.#byStorage.get(key)
        if (known) known.push(each)
        else this.#byStorage.set(key, [each])
      }
      this.#version = this.#resources.version
    }
    const all = this.#byStorage.get(storageOf(kind)) ?? []
    if (all.length < 2) return none
    return all.filter(
      (each) =>
        (each.group !== kind.group || each.version !== kind.version) &&
        (subresource === '' ||
          each.subresources.some((has) => (has.type === 'named' ? has.name : has.type) === subresource)),
    )
  }
}

const none: readonly Kind[] = []

function storageOf({ storedAs, custom, group, kind, plural }: Kind): string {
  if (custom) return `${group}/${plural}`
  return storedAs ? `${storedAs.group} ${storedAs.kind}` : `${group} ${kind}`
}

/**
 * Returns the requested kind if a rule matches it, or, with matchPolicy Equivalent, an equivalent kind that a rule
 * matches. Otherwise returns undefined.
 */
export function matchedKind(
  rules: readonly Rule[] | undefined,
  matchPolicy: string | undefined,
  subject: Subject,
  equivalents: Pick<Equivalents, 'of'>,
): Kind | undefined {
  if (!rules) return undefined
  for (const rule of rules) if (ruleMatches(rule, subject, subject.kind)) return subject.kind
  if (matchPolicy !== 'Equivalent') return undefined
  const others = equivalents.of(subject.kind, subject.subresource)
  for (const rule of rules) for (const kind of others) if (ruleMatches(rule, subject, kind)) return kind
  return undefined
}

export function objectSelectorMatches(selector: LabelSelector | undefined, { object, oldObject }: Subject): boolean {
  const parsed = cachedSelectorOf(selector ?? everything)
  if (isEverything(parsed)) return true
  return [object, oldObject].some(
    (each) => each?.metadata !== undefined && matchesSelector(parsed, each.metadata.labels),
  )
}

const everything: LabelSelector = {}

/** Gets a namespace from the cache, falling back to etcd. Rejects with NotFound. */
export type NamespaceLookup = (name: string) => KubeObject | Promise<KubeObject>

/** Whether the request's namespace matches the selector. Throws NotFound if the namespace does not exist. */
export function namespaceSelectorMatches(
  selector: LabelSelector | undefined,
  subject: Subject,
  namespaceOf: NamespaceLookup,
): boolean | Promise<boolean> {
  const parsed = cachedSelectorOf(selector ?? everything)
  // Cluster-scoped objects always match.
  if (subject.namespace === '' && !isNamespace(subject.kind)) return true
  if (isEverything(parsed)) return true
  if (
    isNamespace(subject.kind) &&
    subject.subresource === '' &&
    (subject.operation === 'CREATE' || subject.operation === 'UPDATE')
  )
    return matchesSelector(parsed, subject.object?.metadata.labels)
  const found = namespaceOf(subject.namespace)
  return found instanceof Promise
    ? found.then(({ metadata }) => matchesSelector(parsed, metadata.labels))
    : matchesSelector(parsed, found.metadata.labels)
}
