/** Why the API server refuses what a controller creates. */
import type { Suspect } from '../../../../preload/contract/finding.ts'
import type { Failures, LimitViolation } from '../../../../preload/contract/object-failure.ts'
import type { PodSpec } from '../../../api/generated/types.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import { nearestName } from '../../../api/machinery/nearest-name.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import { revisionHashLabel } from '../../../api/workloads/pod-template.ts'
import { fieldAt, leavesOf, parsePath, type FieldPath } from '../../objects/field-path.ts'
import { referenceTo, type ApiObject } from '../../objects/object.ts'
import { buildCommand } from '../../../text/build-command.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { podOf, templatePathOf } from '../../objects/relations/pod-template.ts'
import {
  causedBy,
  code,
  condition,
  kubectl,
  listStep,
  type Context,
  type Finding,
  type RuleResult,
} from '../diagnosis.ts'
import { isKind, type Snapshot } from '../snapshot.ts'
import { defaultFor, fieldOf, workloadOf } from '../suspects.ts'
import {
  alternativesText,
  checkNameText,
  correctTypoText,
  fixStep,
  namesOf,
  suggestionText,
  withoutValue,
} from './advice.ts'
import { titleOf } from '../wording.ts'
import { denialIn, failureEvidence } from './failure-messages.ts'
import { failureOf, reportedFailure } from './failures.ts'
import {
  amountOf,
  amountText,
  largestField,
  quantityText,
  resourceFields,
  resourceText,
  type Side,
} from './pod-resources.ts'
import { containersOf } from '../pod-settings.ts'
import { present } from '../present.ts'
import { admittersOf, paramsOf, partsOfAdmitter, serverOf, suspectOf, type Admitter } from './admitters.ts'
import { variablesOf } from './container-inputs.ts'
import { quoted } from './log-causes.ts'
import { lastErrorText } from './last-error.ts'

type Refusal = Failures['admission']

interface Refused {
  readonly owner: ApiObject
  readonly snapshot: Snapshot
  readonly spec: PodSpec | undefined
  readonly isClaim: boolean
}

/** `why` completes "New pods are rejected". */
type Advice = Pick<Finding, 'suspects' | 'next' | 'warning' | 'path'> & { readonly why: Prose }

const admissionGroup = 'admissionregistration.k8s.io'
const plurals: Readonly<Record<string, string>> = { PersistentVolumeClaim: 'claims', Job: 'Jobs' }

function isRefused(owner: ApiObject, snapshot: Snapshot): boolean {
  // These two kinds report a failed create as a condition. The others emit an Event.
  if (/^Replica(Set|tionController)$/.test(owner.kind)) return !!condition(owner, 'ReplicaFailure', 'True')
  return snapshot.events(owner, /^(Failed|Successful)Create$/)[0]?.reason === 'FailedCreate'
}

/** Finds a refusal of a StatefulSet's next claims. It does not own them, so refusals are recorded under their names. */
function refusedClaim(set: ApiObject, snapshot: Snapshot): Refusal | undefined {
  if (!isKind(set, 'StatefulSet')) return undefined
  const { name, namespace } = set.metadata
  const ordinal = (set.spec?.ordinals?.start ?? 0) + snapshot.ownedBy('Pod', set).length
  return (set.spec?.volumeClaimTemplates ?? [])
    .map(({ metadata }) => `${metadata.name}-${name}-${ordinal}`)
    .filter((claim) => snapshot.lacks('PersistentVolumeClaim', claim, namespace))
    .map((claim) => reportedFailure(snapshot, `${namespace}/${claim}`, 'admission'))
    .find(Boolean)
}

function refusalOf(owner: ApiObject, snapshot: Snapshot): Refusal | undefined {
  if (!isRefused(owner, snapshot)) return undefined
  return refusedClaim(owner, snapshot) ?? failureOf({ object: owner, snapshot }, 'admission')
}

export function failedCreate(owner: ApiObject, context: Context): RuleResult {
  const { snapshot } = context
  const refusal = refusalOf(owner, snapshot)
  if (!refusal) return undefined
  const opening = `New ${plurals[refusal.refused ?? ''] ?? 'pods'} are rejected`
  if (refusal.reason === 'webhook-failed') {
    const configuration = admitterOf(refusal, snapshot)?.object
    const inherited = causedBy(context, [configuration], `${opening} because the API server cannot call the webhook.`)
    if (inherited) return inherited
  }
  const refused = { owner, snapshot, spec: podOf(owner)?.spec, isClaim: refusal.refused === 'PersistentVolumeClaim' }
  const { why, ...advice } = adviceFor(refusal, refused)
  const evidence = failureEvidence({ object: owner, snapshot }, 'admission')
  return { code: 'pods-refused', reason: 'FailedCreate', cause: prose`${opening} ${why}`, evidence, ...advice }
}

/** Finds a field of the refused pod, in the object that the user edits. */
function templateField({ owner, snapshot }: Refused, path: FieldPath): Suspect {
  const within = (object: ApiObject): FieldPath => [...parsePath(templatePathOf(object) ?? ''), ...path]
  const workload = workloadOf(owner, snapshot)
  const isCurrent = jsonEqual(fieldAt(workload, within(workload)), fieldAt(owner, within(owner)))
  return isCurrent ? fieldOf(workload, within(workload)) : fieldOf(owner, within(owner))
}

function edit({ owner, snapshot }: Refused, why: Prose, fix: Prose, ...suspects: [Suspect, ...Suspect[]]): Advice {
  return { why, suspects, next: fixStep(suspects[0], fix, owner, snapshot) }
}

type Denial = Extract<Refusal, { policy: string } | { webhook: string }>

function admitterOf(denial: Denial, snapshot: Snapshot): Admitter | undefined {
  if ('webhook' in denial)
    return [...admittersOf('Validating', snapshot), ...admittersOf('Mutating', snapshot)].find(
      ({ webhook }) => webhook?.name === denial.webhook,
    )
  return admittersOf(denial.isMutating ? 'Mutating' : 'Validating', snapshot).find(
    ({ object, webhook }) => !webhook && object.metadata.name === denial.policy,
  )
}

/**
 * Lists the parameters that a policy's message reads, or the variables of a webhook's server that its message quotes.
 */
function settingsIn(message: string, admitter: Admitter, { owner, snapshot }: Refused): Suspect[] {
  const server = serverOf(admitter, snapshot)
  const words = new Set(message.split(/[\s,"']+/))
  if (server)
    return containersOf(server)
      .flatMap(({ container: spec, path }) => variablesOf({ object: server, snapshot, spec, path }))
      .flatMap(({ value }) => (value && !value.isSecret && words.has(value.text) ? value.suspect() : []))
  const paths = [...message.matchAll(/\bparams((?:\.\w+)+)/g)].map(([, path = '']) => path)
  return paramsOf(admitter, owner.metadata.namespace ?? '', snapshot)
    .flatMap(({ param }) => param ?? [])
    .flatMap((param) => (paths.length > 0 ? paths.map((path) => fieldOf(param, path)) : { target: referenceTo(param) }))
}

/**
 * Explains a denial by a webhook or policy. The template is the first suspect, unless the rule is broken or refuses
 * other workloads too.
 */
function denied(refused: Refused, denial: Denial): Advice {
  const { owner, snapshot } = refused
  const { namespace = '' } = owner.metadata
  const admitter = admitterOf(denial, snapshot)
  const kind = `${'policy' in denial && denial.isMutating ? 'Mutating' : 'Validating'}AdmissionPolicy`
  const by =
    'webhook' in denial ? prose`by admission webhook ${code(denial.webhook)}` : prose`by ${kind} ${code(denial.policy)}`
  const { message, flaw } = denialIn({ object: owner, snapshot })
  const why = prose`${by}${message && prose`: ${quoted(message)}`}.`
  const template = withoutValue(templateField(refused, ['spec']))
  const next = kubectl('describe', owner, `Read the rejection in the ${owner.kind}'s events`)
  if (!admitter) {
    const policy = 'policy' in denial && { target: { group: admissionGroup, kind, namespace: '', name: denial.policy } }
    return { why, suspects: present(template, policy), next }
  }
  const path = partsOfAdmitter(admitter, namespace, snapshot)
  const unbound = paramsOf(admitter, namespace, snapshot).find(({ param }) => param === null)?.binding
  if (unbound && flaw === 'no-params') {
    const [name, scope] = [fieldOf(unbound, 'spec.paramRef.name'), fieldOf(unbound, 'spec.paramRef')]
    const missing = prose`${by}, because binding ${code(unbound.metadata.name)} refers to the parameter object ${code(name.value)}, which does not exist.`
    return {
      ...edit(refused, missing, "Correct the binding's `paramRef`, or create the parameter object", name, scope),
      path,
    }
  }
  const rule = [suspectOf(admitter), ...settingsIn(message, admitter, refused)]
  const isBroken = kind.startsWith('Mutating') || flaw === 'broken'
  const isShared = isBroken || refusesOthers(refused, (other) => jsonEqual(other, denial))
  return { why, suspects: isShared ? [...rule, template] : [template, ...rule], path, next }
}

function adviceFor(refusal: Refusal, refused: Refused): Advice {
  const { owner, snapshot } = refused
  const read = kubectl('describe', owner, `Read the rejection in the ${owner.kind}'s events`)
  switch (refusal.reason) {
    case 'quota-exceeded':
      return overQuota(refused, refusal.quota, refusal.resources[0] ?? '')
    case 'quota-unset':
      return unsetForQuota(refused, refusal.quota, refusal.resources)
    case 'limit-range':
      return outsideLimitRange(refused, refusal)
    case 'pod-security':
      return insecure(refused, refusal.level, refusal.checks)
    case 'missing-object':
      return missingObject(refused, refusal.kind, refusal.name)
    case 'invalid':
      return generatedField(refused, refusal.field) ?? invalidField(refused, refusal.field)
    case 'policy':
    case 'webhook-denied':
      return denied(refused, refusal)
    case 'webhook-failed': {
      const webhook = admitterOf(refusal, snapshot)
      const next = webhook ? kubectl('describe', webhook.object, 'Check where the webhook is served') : read
      const why = prose`because the API server cannot call admission webhook ${code(refusal.webhook)}.`
      return { why, suspects: webhook && [suspectOf(webhook)], next }
    }
    case 'other':
      return {
        why: prose`by the API server.${lastErrorText(failureEvidence({ object: owner, snapshot }, 'admission')[0]?.text)}`,
        next: read,
      }
  }
}

/**
 * Parses a quota's resource name. `requests.cpu` and `cpu` both limit requests. Returns undefined for a count of
 * objects.
 */
function computeResource(name: string): { side: Side; resource: string } | undefined {
  const [, side, resource] =
    /^(?:(requests|limits)\.|(?=cpu$|memory$|ephemeral-storage$|hugepages-))(.+)/.exec(name) ?? []
  return resource ? { side: side === 'limits' ? side : 'requests', resource } : undefined
}

const claimSize = ({ owner }: Refused): Suspect =>
  fieldOf(owner, 'spec.volumeClaimTemplates[0].spec.resources.requests.storage')

/** Checks whether another workload is refused in the same way, which points to a common cause. */
function refusesOthers({ owner, snapshot }: Refused, isSame: (other: Refusal) => boolean): boolean {
  const workload = workloadOf(owner, snapshot)
  return (['ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job'] as const)
    .flatMap((kind): readonly ApiObject[] => snapshot.list(kind, owner.metadata.namespace))
    .some((other) => {
      const refusal = workloadOf(other, snapshot) === workload ? undefined : refusalOf(other, snapshot)
      return refusal !== undefined && isSame(refusal)
    })
}

function overQuota(refused: Refused, name: string, limited: string): Advice {
  const { owner, snapshot, spec, isClaim } = refused
  const { namespace = '' } = owner.metadata
  const quota = snapshot.get('ResourceQuota', name, namespace)
  const [hard, used] = [quota?.spec?.hard?.[limited], quota?.status?.used?.[limited]]

  const limit = quota
    ? fieldOf(quota, ['spec', 'hard', limited])
    : { target: { group: '', kind: 'ResourceQuota', namespace, name } }
  const compute = computeResource(limited)
  const resource = compute?.resource ?? limited
  const inUse = used && used !== '0' ? quantityText(resource, used) : 'none'
  const amounts = hard
    ? prose` The quota limits ${code(limited)} to ${quantityText(resource, hard)} in total, with ${inUse} in use.`
    : ''
  const verb = compute?.side === 'limits' ? 'has a limit of' : 'requests'
  const workload = workloadOf(owner, snapshot)
  const count = fieldAt(workload, ['spec', 'replicas']) === undefined ? [] : [fieldOf(workload, 'spec.replicas')]
  const demand =
    compute &&
    (isClaim ? claimSize(refused) : templateField(refused, largestField(spec, compute.side, compute.resource)))
  // A container that sets a limit requests as much, and so takes neither default.
  const takesDefault =
    compute &&
    [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])].some(
      ({ resources }) => !resources?.[compute.side]?.[compute.resource] && !resources?.limits?.[compute.resource],
    )
  const preset = takesDefault && !isClaim && defaultFor(compute.side, compute.resource, namespace, snapshot)
  const isShared = refusesOthers(
    refused,
    (other) => other.reason === 'quota-exceeded' && other.quota === name && other.resources[0] === limited,
  )
  // No pod could ever fit with such a default.
  if (compute && preset && amountOf(compute.resource, preset.value) > amountOf(compute.resource, hard))
    return edit(
      refused,
      prose`because a LimitRange's default exceeds ResourceQuota ${code(name)}. By default, each container ${verb} ${amountText(resource, preset.value)}.${amounts}`,
      "Lower the LimitRange's default",
      preset,
      limit,
    )
  const each = isClaim ? 'Each new claim' : 'Each new pod'
  // `demand` is only the largest container's amount.
  const bound = !isClaim && (spec?.containers.length ?? 0) > 1 ? 'at least ' : ''
  const request =
    demand?.value && !isShared ? prose` ${each} ${verb} ${bound}${amountText(resource, demand.value)}.` : ''
  const demands = demand ? [demand] : count
  return {
    why: prose`because they would exceed ResourceQuota ${code(name)}.${amounts}${request}`,
    suspects: demand && !isShared ? [demand, limit] : [limit, ...demands],
    next: {
      purpose: "Compare the namespace's usage with the quota's limits",
      command: buildCommand('kubectl describe resourcequota', [name], { '-n': namespace }),
    },
  }
}

function unsetForQuota(refused: Refused, name: string, resources: readonly string[]): Advice {
  const [limited = ''] = resources
  const { side = 'requests', resource = limited } = computeResource(limited) ?? {}
  const quota = refused.snapshot.get('ResourceQuota', name, refused.owner.metadata.namespace)
  const list = proseList(resources.map(code), Infinity)
  const why = prose`because ResourceQuota ${code(name)} requires every container to set ${list}.`
  const [range] = refused.snapshot.list('LimitRange', refused.owner.metadata.namespace)
  if (range && refusesOthers(refused, (other) => other.reason === 'quota-unset' && other.quota === name))
    return edit(
      refused,
      prose`${why} LimitRange ${code(range.metadata.name)} does not provide such a default.`,
      'Add the defaults to the LimitRange, or set the values in every container',
      withoutValue(fieldOf(range, 'spec.limits')),
      ...(quota ? [fieldOf(quota, ['spec', 'hard', limited])] : []),
    )
  return edit(
    refused,
    why,
    prose`Set ${list} in every container`,
    templateField(refused, resourceFields(refused.spec, side, resource)[0]?.path ?? ['spec']),
    ...(quota ? [fieldOf(quota, ['spec', 'hard', limited])] : []),
  )
}

/** States a LimitRange's rule as a sentence. */
function boundText({ scope, bound, resource }: LimitViolation, quantity: string): Prose {
  const each = scope === 'PersistentVolumeClaim' ? 'claim' : scope.toLowerCase()
  if (bound === 'min')
    return prose`The LimitRange requires at least ${amountText(resource, quantity)} for each ${each}.`
  if (bound === 'max') return prose`The LimitRange allows at most ${amountText(resource, quantity)} for each ${each}.`
  return prose`The LimitRange allows each ${each}'s ${resourceText(resource)} limit to be at most ${quantity} times its request.`
}

function outsideLimitRange(refused: Refused, violation: LimitViolation): Advice {
  const { scope, bound, resource, side } = violation
  const { owner, snapshot, spec, isClaim } = refused
  const bounds = snapshot
    .list('LimitRange', owner.metadata.namespace)
    .flatMap((range) =>
      (range.spec?.limits ?? []).flatMap((item, index) => {
        const quantity = item.type === scope && item[bound]?.[resource]
        return quantity ? { range, quantity, path: ['spec', 'limits', index, bound, resource] } : []
      }),
    )
    .sort((a, b) => amountOf(resource, a.quantity) - amountOf(resource, b.quantity))
  const strictest = bounds.at(bound === 'min' ? -1 : 0)
  const fields = resourceFields(spec, side, resource)
  const field = (bound === 'min' ? fields.find(({ quantity }) => quantity) : undefined) ?? fields.at(-1)
  const suspect = isClaim ? claimSize(refused) : templateField(refused, field?.path ?? ['spec'])
  const setting = prose`${resourceText(resource)} ${side === 'limits' ? 'limit' : 'request'}`
  const fix = prose`Change the ${setting} to a value that the LimitRange allows`
  if (!strictest) return edit(refused, prose`because their ${setting} violates a LimitRange.`, fix, suspect)
  const { range, quantity, path } = strictest
  const actual = suspect.value ? prose` The template sets ${quantityText(resource, suspect.value)}.` : ''
  const why = prose`because their ${setting} violates ${titleOf(range)}. ${boundText(violation, quantity)}${actual}`
  return edit(refused, why, fix, suspect, fieldOf(range, path))
}

/** For each of the Pod Security Standards' checks, `path=value` of a field that fails it, and the field to add. */
const securityFields: Readonly<Record<string, readonly [failing: RegExp, unset?: string]>> = {
  privileged: [/\.privileged=true$/],
  'host namespaces': [/^spec\.host(Network|PID|IPC)=true$/],
  'hostPath volumes': [/\.hostPath\.path=/],
  'restricted volume types': [/^spec\.volumes\.\d+\.(hostPath|nfs|iscsi|fc|gitRepo)\./],
  hostPort: [/\.hostPort=/],
  'non-default capabilities': [/\.capabilities\.add\./],
  'unrestricted capabilities': [/\.capabilities\.add\.\d+=(?!NET_BIND_SERVICE)/, 'capabilities.drop'],
  'allowPrivilegeEscalation != false': [/\.allowPrivilegeEscalation=true$/, 'allowPrivilegeEscalation'],
  'runAsNonRoot != true': [/\.runAsNonRoot=false$/, 'runAsNonRoot'],
  'runAsUser=0': [/\.runAsUser=0$/],
  seccompProfile: [/\.seccompProfile\.type=Unconfined$/, 'seccompProfile.type'],
  procMount: [/\.procMount=Unmasked$/],
  'forbidden sysctls': [/\.sysctls\.\d+\.name=/],
  seLinuxOptions: [/\.seLinuxOptions\.(type|user|role)=/],
}

function insecure(refused: Refused, level: string, checks: readonly string[]): Advice {
  const { owner, snapshot, spec } = refused
  const [failing, unset = ''] = securityFields[checks[0] ?? ''] ?? []
  const leaf = leavesOf(spec, ['spec']).find(({ path, value }) => failing?.test(`${path.join('.')}=${value}`))
  const setting = ['securityContext', ...parsePath(unset)]
  const index = spec?.containers.findIndex((container) => fieldAt(container, setting) === undefined) ?? -1
  const namespace = snapshot.get('Namespace', owner.metadata.namespace ?? '')
  return edit(
    refused,
    prose`because they violate Pod Security level ${code(level)}. They fail the ${checks.length === 1 ? 'check' : 'checks'} ${proseList(checks.map(code), Infinity)}.`,
    "Change the pod template's settings so that it passes each check",
    templateField(refused, leaf?.path ?? ['spec', 'containers', Math.max(0, index), ...setting]),
    ...(namespace ? [fieldOf(namespace, ['metadata', 'labels', 'pod-security.kubernetes.io/enforce'])] : []),
  )
}

const namingFields = {
  ServiceAccount: ['serviceAccountName', ''],
  PriorityClass: ['priorityClassName', 'scheduling.k8s.io'],
  RuntimeClass: ['runtimeClassName', 'node.k8s.io'],
} as const

function missingObject(refused: Refused, kind: keyof typeof namingFields, name: string): Advice {
  const { owner, snapshot } = refused
  const [field, group] = namingFields[kind]
  const namespace = kind === 'ServiceAccount' ? (owner.metadata.namespace ?? '') : ''
  const names = namesOf(snapshot, kind, namespace)
  if (names.includes(name))
    return {
      why: prose`because ${kind} ${code(name)} did not exist when the controller last tried. It exists now, and the controller will try again.`,
      warning: true,
      next: kubectl('describe', owner, `Watch for the next attempt in the ${owner.kind}'s events`),
    }
  const why = prose`because ${kind} ${code(name)} does not exist.${suggestionText(name, names)}`
  const suspect = templateField(refused, ['spec', field])
  const near = nearestName(name, names)
  if (near) return edit(refused, why, correctTypoText(name, near), suspect)
  const next = listStep(kind.toLowerCase(), namespace || undefined, checkNameText(kind))
  return { why, suspects: [suspect, { target: { group, kind, namespace, name } }], next }
}

/**
 * Explains a request above the default limit. Admission gives that limit to a container without one, whatever it
 * requests.
 */
function aboveDefaultLimit(refused: Refused, requests: FieldPath): Advice | undefined {
  const { owner, snapshot, spec } = refused
  for (const range of snapshot.list('LimitRange', owner.metadata.namespace))
    for (const [index, item] of (range.spec?.limits ?? []).entries())
      for (const [resource, limit] of Object.entries(item.default ?? {})) {
        const suspect = templateField(refused, [...requests, resource])
        const hasLimit = fieldAt({ spec }, [...requests.slice(0, -1), 'limits', resource]) !== undefined
        if (hasLimit || amountOf(resource, suspect.value) <= amountOf(resource, limit)) continue
        const why = prose`because they request ${amountText(resource, suspect.value)}, which is above their limit of ${quantityText(resource, limit)}. ${titleOf(range)} gives this default limit to each container that sets none.`
        const otherEnd = fieldOf(range, ['spec', 'limits', index, 'default', resource])
        return edit(
          refused,
          why,
          prose`Set a higher ${resourceText(resource)} limit, or lower the request`,
          suspect,
          otherEnd,
        )
      }
  return undefined
}

/** A label's value has at most 63 characters, and the controller appends a dash and a hash of up to 10. */
const setNameMax = 52

/** Explains an invalid field that the StatefulSet's controller writes, so that the template is not at fault. */
function generatedField(refused: Refused, field: string): Advice | undefined {
  const { owner, isClaim } = refused
  if (!isKind(owner, 'StatefulSet') || isClaim) return undefined
  if (field === 'spec.subdomain') {
    const suspect = fieldOf(owner, 'spec.serviceName')
    const why = prose`because the StatefulSet's ${code('serviceName')}, ${code(suspect.value)}, is not a valid DNS label. Each pod uses that name as its subdomain.`
    return edit(refused, why, 'Correct `serviceName`', suspect)
  }
  const { length } = owner.metadata.name
  if (length <= setNameMax || !['metadata.labels', 'spec.hostname'].includes(field)) return undefined
  const why = prose`because the StatefulSet's name is too long, at ${length} characters. Each pod's ${code(revisionHashLabel)} label holds that name plus a hash, and a label's value can have at most 63 characters.`
  return edit(refused, why, `Shorten the name to ${setNameMax} characters or fewer`, fieldOf(owner, 'metadata.name'))
}

function invalidField(refused: Refused, field: string): Advice {
  const { owner, spec, isClaim } = refused
  const path = parsePath(field)
  const defaulted = path.at(-1) === 'requests' && aboveDefaultLimit(refused, path)
  if (defaulted) return defaulted
  const suspect = isClaim ? fieldOf(owner, ['spec', 'volumeClaimTemplates', 0, ...path]) : templateField(refused, path)
  if (path.at(-3) !== 'volumeMounts' || path.at(-1) !== 'name' || !suspect.value)
    return edit(refused, prose`because their field ${code(field)} is invalid.`, 'Correct that field', suspect)
  const claims = isKind(owner, 'StatefulSet') ? (owner.spec?.volumeClaimTemplates ?? []) : []
  const names = [...(spec?.volumes ?? []).map(({ name }) => name), ...claims.map(({ metadata }) => metadata.name)]
  const why = prose`because they mount volume ${code(suspect.value)}, which the template does not define.`
  return edit(
    refused,
    prose`${why}${alternativesText(suspect.value, names, 'volume')}`,
    'Correct the name of the volume',
    suspect,
  )
}
