import type { PodTemplateSpec } from '../../../api/generated/types.ts'
import { hasSelector } from '../../../api/kinds/discovery/service-endpoints.ts'
import { selectorFromSet } from '../../../api/machinery/labels.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { memo } from '../../objects/memo.ts'
import type { ApiObject } from '../../objects/object.ts'
import { selectsPodsOf } from '../../objects/relations/future-pods.ts'
import { nearestMiss, type NearMiss } from '../../objects/relations/selector-search.ts'
import { causedByComponent } from '../component-cause.ts'
import {
  causedBy,
  code,
  eventEvidence,
  evidence,
  kubectl,
  labelText,
  listStep,
  reportText,
  type Context,
  type RuleResult,
} from '../diagnosis.ts'
import { endpointGap, type EndpointGap } from '../judges/connection.ts'
import { present } from '../present.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf, podField, workloadOf } from '../suspects.ts'
import { titleOf } from '../wording.ts'
import { causedByGateway } from './gateway.ts'
import { diagnoseClosedEndpoint, diagnoseClosedPort, isServed } from './closed-endpoint.ts'
import { emptyByDesign } from './conventions.ts'
import { targetPortMismatch } from './target-port.ts'

type Service = Stored<'Service'>
type Workload = Stored<'Deployment' | 'StatefulSet' | 'DaemonSet' | 'ReplicaSet'>

/** A running controller publishes an address within this time. */
export const unclaimedSeconds = 10
/** A controller that has reported an event is at work on the address, so it gets longer. */
const provisioningSeconds = 60
/** A new Service's workload may be further down in the same manifest, and arrives within this time. */
const sameManifestSeconds = 3

const gaps = memo<EndpointGap | undefined>()

/** Says why the selected pods give a Service no ready endpoint. The answer is cached until one of them changes. */
export function gapOf(service: Service, pods: readonly Stored<'Pod'>[]): EndpointGap | undefined {
  return gaps(service, pods, () => endpointGap(service, pods))
}

/**
 * Reports the first fault that applies. A `targetPort` that is certainly wrong comes before unready pods, because it
 * fails even when they are ready. One that is only suspected (a warning) comes after the pods' own faults and a port
 * that is seen to be closed. Faults that leave some way to reach the Service come last.
 */
export function diagnoseService(service: Service, context: Context): RuleResult {
  const { snapshot } = context
  if (!hasSelector(service) || !snapshot.knows('Pod')) return undefined
  const pods = snapshot.podsOf(service)
  const gap = gapOf(service, pods)
  if (gap === 'no-pods') return noPods(service, context)
  const mismatch = targetPortMismatch(service, pods, snapshot, (port) => isServed(service, port, snapshot))
  if (mismatch && !mismatch.warning) return mismatch
  if (gap === 'not-ready' && !service.spec?.publishNotReadyAddresses)
    return causedBy(context, pods, prose`${titleOf(service)} has no ready endpoints.`) ?? mismatch
  const closed = diagnoseClosedPort(service, mismatch !== undefined, context)
  if (closed) return causedByGateway(service, context) ?? closed
  return (
    mismatch ??
    withoutRules(service, snapshot) ??
    diagnoseClosedEndpoint(service, context) ??
    withoutAddress(service, snapshot)
  )
}

function withoutAddress(service: Service, snapshot: Snapshot): RuleResult {
  if (service.spec?.type !== 'LoadBalancer' || service.status?.loadBalancer?.ingress?.length) return undefined
  const [event] = snapshot.events(service, /LoadBalancer|AllocationFailed/)
  if (snapshot.secondsSince(service.metadata.creationTimestamp) < (event ? provisioningSeconds : unclaimedSeconds))
    return undefined
  return {
    code: 'no-address',
    reason: 'External IP pending',
    warning: true,
    cause: addressText(service, event),
    evidence: [...evidence('status.loadBalancer', 'empty'), ...eventEvidence(event)],
    next: kubectl('describe', service, "Read the Service's events, and find its node port"),
  }
}

function addressText(service: Service, event: Stored<'Event'> | undefined): Prose {
  const title = titleOf(service)
  const className = service.spec?.loadBalancerClass
  if (event?.type === 'Warning')
    return prose`${title} has no external address, and its controller reports an error${reportText(event)}`
  if (className)
    return prose`No controller for load balancer class ${code(className)} has given ${title} an external address.`
  return prose`No cloud provider or load balancer controller has given ${title} an external address.`
}

/** Blames a stopped kube-proxy for a Service that was created later. The rules of older Services stay in place. */
function withoutRules(service: Service, snapshot: Snapshot): RuleResult {
  const problem = snapshot.sources
    .componentProblems()
    .find(({ component, fault }) => component === 'kube-proxy' && fault.state !== 'running')
  const isNew = Date.parse(service.metadata.creationTimestamp ?? '') > (problem?.fault.since ?? Infinity)
  const cause =
    isNew && service.spec?.clusterIP !== 'None' ? causedByComponent(snapshot, 'kube-proxy', service) : undefined
  return (
    cause && {
      ...cause,
      effect: prose`${titleOf(service)} has no forwarding rules on the nodes where kube-proxy is not working.`,
    }
  )
}

function workloadsBehind(
  { metadata: { namespace }, spec: { selector } = {} }: Service,
  snapshot: Snapshot,
): Workload[] {
  const found = (['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet'] as const)
    .flatMap((kind) => snapshot.withLabels(kind, namespace, selector))
    .filter(({ kind, metadata }) => kind !== 'ReplicaSet' || metadata.ownerReferences?.[0]?.kind !== 'Deployment')
  if (found.length > 0) return found
  return snapshot
    .list('StatefulSet', namespace)
    .filter(({ kind, metadata: { name }, spec }) => selectsPodsOf(selector, { kind, name, spec }, spec?.replicas))
}

/** Builds the pod that a workload's template would make. */
function futurePod({ apiVersion, kind, metadata, spec }: ApiObject): Stored<'Pod'> {
  const { name, namespace, uid = '' } = metadata
  const { template } = spec as { readonly template: PodTemplateSpec }
  const ownerReferences = [{ apiVersion, kind, name, uid, controller: true }]
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    spec: template.spec,
    metadata: { ...template.metadata, name, namespace, ownerReferences },
  }
}

function isCalled({ spec }: Service, snapshot: Snapshot): boolean {
  const calls = snapshot.sources.evidence()?.calls ?? []
  return calls.some(({ failure }) => 'dialed' in failure && spec?.clusterIPs?.includes(failure.dialed.address))
}

function noPods(service: Service, context: Context): RuleResult {
  const { snapshot } = context
  const workloads = workloadsBehind(service, snapshot)
  if (workloads.length === 0) return selectorMiss(service, snapshot)
  const idle = workloads.find(({ spec }) => spec && 'replicas' in spec && spec.replicas === 0)
  if (idle && workloads.length === 1) return scaledToZero(service, idle)
  const mismatch = targetPortMismatch(service, workloads.map(futurePod), snapshot)
  if (mismatch?.warning === false) return mismatch
  return causedBy(context, workloads, prose`${titleOf(service)} has no endpoints.`)
}

function scaledToZero(service: Service, idle: Workload): RuleResult {
  return {
    code: 'scaled-to-zero',
    reason: 'Scaled to zero',
    warning: true,
    denial: `${service.metadata.namespace}/${idle.kind}/${idle.metadata.name} scaled to zero`,
    cause: prose`${titleOf(service)} has no endpoints, because ${titleOf(idle)} is scaled to zero.`,
    suspects: [fieldOf(idle, 'spec.replicas')],
    evidence: evidence(`spec.replicas of the ${idle.kind}`, 0),
    next: kubectl('scale', idle, `Scale the ${idle.kind} to one replica`, { '--replicas=': 1 }),
  }
}

function nearestPod({ metadata: { namespace }, spec }: Service, snapshot: Snapshot): NearMiss | undefined {
  const selector = spec?.selector ?? {}
  // `kubectl run` labels a pod `run=web`, and `kubectl create service` selects `app=web`.
  const values = Object.values(selector)
  const namesakes = values.length === 1 ? snapshot.withLabels('Pod', namespace, { run: values[0]! }) : []
  return nearestMiss(selectorFromSet(selector), namesakes.length > 0 ? namesakes : snapshot.list('Pod', namespace))
}

/** Reports a selector that matches neither a pod nor a workload's template. */
function selectorMiss(service: Service, snapshot: Snapshot): RuleResult {
  const { namespace, creationTimestamp } = service.metadata
  if (creationTimestamp && snapshot.secondsSince(creationTimestamp) < sameManifestSeconds) return undefined
  const design = emptyByDesign(service, snapshot)
  if (design === 'intended' && !isCalled(service, snapshot)) return undefined
  const selector = service.spec?.selector ?? {}
  const nearest = nearestPod(service, snapshot)
  const [difference] = nearest?.differences ?? []
  const key = difference?.key ?? Object.keys(selector)[0] ?? ''
  const label = difference?.foundKey
  const isOnlyMiss = nearest?.differences.length === 1
  const isTypo = isOnlyMiss && (difference?.kind === 'typo' || difference?.kind === 'other-key')
  const owner = nearest && titleOf(workloadOf(nearest.object, snapshot))
  let hint: Prose = ''
  if (isTypo) hint = prose` ${owner} has the similar label ${code(difference?.found)}.`
  else if (isOnlyMiss && Object.keys(selector).length > 1)
    hint = prose` ${owner} has all of these labels except ${code(difference?.wanted)}.`
  return {
    code: 'no-matching-pods',
    reason: 'No matching pods',
    ...(design && { warning: true }),
    cause: prose`${titleOf(service)} has no endpoints, because its selector ${code(labelText(selector))} matches no pod in namespace ${code(namespace)}.${hint}`,
    suspects: present(
      fieldOf(service, ['spec', 'selector', key]),
      isTypo && label !== undefined && podField(nearest.object, ['metadata', 'labels', label], snapshot),
    ),
    evidence: [
      ...evidence('spec.selector', labelText(selector)),
      ...evidence(
        `Labels of the closest match, ${nearest?.object.metadata.name}`,
        labelText(nearest?.object.metadata.labels),
      ),
    ],
    next: listStep('pods', namespace, "Compare the selector with the pods' labels", { '--show-labels': true }),
  }
}
