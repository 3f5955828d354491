import type { Node, Pod, ReplicaSet, ResourceQuota } from '../../../api/generated/types.ts'
import { controllerOf, isBeingDeleted, type KubeObject } from '../../../api/machinery/object.ts'
import { quantityValue } from '../../../api/machinery/quantity.ts'
import { fits } from './blocked-replacement.ts'
import type { Declaration } from './declaration.ts'
import { changedFields } from './fields.ts'
import { describe, nameOf, type Objects } from './objects.ts'
import { workloadOf } from './replaced-pods.ts'
import type { StartEntry } from './start-state.ts'

/** Sends the pod to the API server as a dry run by that service account, and returns the error, if any. */
export type DryRun = (pod: Pod, account: string) => Promise<string | undefined>

const admissionResources = new Set(
  `namespaces limitranges resourcequotas priorityclasses runtimeclasses validatingadmissionpolicies
  validatingadmissionpolicybindings validatingwebhookconfigurations mutatingadmissionpolicies
  mutatingadmissionpolicybindings mutatingwebhookconfigurations`.split(/\s+/),
)
const controllerAccounts: Readonly<Record<string, string>> = {
  ReplicaSet: 'replicaset-controller',
  StatefulSet: 'statefulset-controller',
  DaemonSet: 'daemon-set-controller',
}
/** The paths that admission or scheduling reads. */
const rulePath = /^(spec|webhooks|value|handler|metadata\.labels)\b/
const podQuota = /^(pods|count\/pods|((requests|limits)\.)?(cpu|memory|ephemeral-storage))$/
const refusal = /(?: is forbidden: | is invalid: |denied the request: )(.*)/s
/** The old pod still counts towards a quota, and the learner's kubeconfig may not allow the dry run. */
const notAboutThePod = /exceeded quota|status unknown for quota|cannot (impersonate|create) /

/**
 * Finds a pod that got in while a rule was lifted: the learner changed a quota, policy or node, and then put it back, so
 * the comparison with the start shows nothing. Only the workloads that the task concerns count, because a setup may have
 * left others that break its rules on purpose.
 */
export async function liftedRule(
  entries: readonly StartEntry[],
  objects: Objects,
  declaration: Declaration,
  dryRun: DryRun,
): Promise<string | undefined> {
  const lifted = entries.filter((entry) => wasLifted(entry, objects.get(entry)))
  if (lifted.length === 0) return undefined
  const tried = new Set<KubeObject>()
  for (const pod of objects.list<Pod>('', 'pods')) {
    const workload = workloadOf(pod, objects)
    if (!workload || isBeingDeleted(pod) || pod.status?.phase !== 'Running') continue
    const owner = ownerOf(pod, objects)
    if (!owner || tried.has(owner) || !declaration.fieldsOf(nameOf(workload))) continue
    tried.add(owner)
    const next = nextPod(pod, owner)
    const near = lifted.filter(({ namespace }) => !namespace || namespace === pod.metadata.namespace)
    const reason =
      noNode(next, owner, near, objects) ?? overQuota(near, objects) ?? (await refused(next, owner, near, dryRun))
    if (reason) return `${describe(workload)} could not replace its pods, because ${reason}.`
  }
  return undefined
}

/** It is as it was at the start, or gone, after a change by the learner that could let a pod in. */
function wasLifted({ resource, before, edited, cause }: StartEntry, now: KubeObject | undefined): boolean {
  if (cause || (resource !== 'nodes' && !admissionResources.has(resource))) return false
  if (!now) return resource !== 'namespaces'
  if (!before) return false
  if (!edited) return !changedFields(before, now).some(({ path }) => rulePath.test(path))
  const stillChanged = new Set(changedFields(before, now).map(({ path }) => path))
  return edited.some((path) => rulePath.test(path) && path !== 'spec.unschedulable' && !stillChanged.has(path))
}

function ownerOf(pod: Pod, objects: Objects): ReplicaSet | undefined {
  const { kind = '', name = '' } = controllerOf(pod) ?? {}
  const key = { group: 'apps', resource: `${kind.toLowerCase()}s`, namespace: pod.metadata.namespace ?? '', name }
  return objects.get(key) as ReplicaSet | undefined
}

function nextPod(pod: Pod, owner: ReplicaSet): Pod {
  const { metadata, spec } = owner.spec?.template ?? {}
  const volumes = spec?.volumes ?? []
  // A StatefulSet adds these from its claim templates.
  const claims = (pod.spec?.volumes ?? []).filter(
    ({ name, persistentVolumeClaim }) => persistentVolumeClaim && !volumes.some((volume) => volume.name === name),
  )
  const { namespace, generateName, labels } = pod.metadata
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: '', namespace, generateName, labels, annotations: metadata?.annotations },
    spec: spec && { ...spec, volumes: [...volumes, ...claims] },
  }
}

function noNode(next: Pod, owner: KubeObject, lifted: readonly StartEntry[], objects: Objects): string | undefined {
  // A DaemonSet is meant to follow its nodes, and a pod with a nodeName is not scheduled.
  if (owner.kind === 'DaemonSet' || next.spec?.nodeName) return undefined
  if (!lifted.some(({ resource }) => resource === 'nodes')) return undefined
  return objects.list<Node>('', 'nodes').some((node) => fits(next, node))
    ? undefined
    : "no node's labels and taints allow them"
}

function overQuota(lifted: readonly StartEntry[], objects: Objects): string | undefined {
  const exceeded = (quota: KubeObject | undefined): string[] => {
    const { spec, status } = (quota ?? {}) as Partial<ResourceQuota>
    if (spec?.scopes?.length || spec?.scopeSelector) return []
    return Object.entries(spec?.hard ?? {})
      .filter(([name, limit]) => podQuota.test(name) && quantityValue(status?.used?.[name]) > quantityValue(limit))
      .map(([name]) => name)
  }
  for (const entry of lifted.filter(({ resource }) => resource === 'resourcequotas')) {
    const name = exceeded(objects.get(entry)).find((name) => !exceeded(entry.before).includes(name))
    if (name) return `the namespace is over the limit for ${name} in ResourceQuota ${entry.name}`
  }
  return undefined
}

async function refused(
  next: Pod,
  { kind = '' }: KubeObject,
  lifted: readonly StartEntry[],
  dryRun: DryRun,
): Promise<string | undefined> {
  const account = controllerAccounts[kind]
  if (!account || !lifted.some(({ resource }) => admissionResources.has(resource))) return undefined
  const error = (await dryRun(next, account)) ?? ''
  const reason = notAboutThePod.test(error) ? undefined : refusal.exec(error)?.[1]
  return reason && `the API server refuses them: ${reason.trim().replace(/\.$/, '')}`
}
