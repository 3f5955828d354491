/** The outcomes that a repair might bring about. None says how an object is written. */
import type { ClusterRole, Ingress, Pod, RoleBinding, Service } from '../../api/generated/types.ts'
import type { Unstructured } from '../../api/machinery/object.ts'
import { isMirrorPod } from '../../api/machinery/pod.ts'
import { isInfrastructure } from '../../explain/application/system.ts'
import type { LabCapture } from '../../cluster/console/lab-capture.ts'
import type { ApiObject } from '../../explain/objects/object.ts'
import { counted } from '../../text/number.ts'
import type { Comparison } from './comparison.ts'
import { groupOf, idOf, referenceOf, scopeOf, subjectOf } from './objects.ts'
import type { Repair } from './repair.ts'
import { quoted } from './shell-text.ts'
import { desiredPods, hasCondition, isRolling, isWorking, isWorkload, podsOf } from './workloads.ts'

export interface Candidate {
  readonly text: string
  /** Uses the helpers of `outcomes.sh` and `lesson.sh`. */
  readonly command: string
  /** `optional` is a check that another correct repair might not pass. */
  readonly role: 'check' | 'optional' | 'guard'
  /** The text of a check that makes this one needless. */
  readonly impliedBy?: string
  /** A node that fails takes some of the system's pods with it. */
  readonly isNode?: boolean
  /** The workload whose health it is. */
  readonly workload?: Unstructured
}

const steadySeconds = 10
/** A container that ran for longer has not crashed. */
const crashSecondsMax = 120
const probesMax = 24
const conditions = ['Ready', 'Available', 'Programmed', 'ScalingActive']

export const isOwn = (object: Unstructured): boolean => !isInfrastructure(object as ApiObject)

/** `rebuilt` is the start in the exercise's own cluster. */
export function candidatesOf(comparison: Comparison, repair: Repair, rebuilt: LabCapture): Candidate[] {
  const { start, end } = comparison
  const objects = [...end.objects.values()]
  const { clusterDomain, dnsAddress } = end.capture.spec
  const staticPods = end.capture.objects.filter((object) => object.kind === 'Pod' && isMirrorPod(object))
  const isRepaired = (object: Unstructured): boolean => repair.written.includes(object)
  return [
    { role: 'check', text: 'The API server is ready', command: 'kubectl get --raw /readyz --request-timeout=3s' },
    {
      role: 'check',
      text: 'The cluster’s DNS answers',
      command: `resolves kubernetes.default.svc.${clusterDomain} ${dnsAddress}`,
    },
    ...[...staticPods, ...objects.filter(isWorkload)].flatMap((object): Candidate[] => {
      const before = start.objects.get(idOf(object))
      // A schedule that has not come round yet is no fault.
      if (object.kind === 'CronJob' && before && isWorking(before) && !isRepaired(object)) return []
      return workloadCandidates(object, wantedPods(object, comparison), [start.capture, rebuilt])
    }),
    ...objects
      .filter((object) => !isWorkload(object) && (isOwn(object) || isRepaired(object)))
      .flatMap(objectCandidates),
    ...connectionCandidates(objects, repair).slice(0, probesMax),
    ...accessCandidates(objects, repair).slice(0, probesMax),
  ]
}

/** A DaemonSet also has pods on the workers that were added after the start, which the exercise lacks. */
function wantedPods(workload: Unstructured, { end, addedMachines }: Comparison): number {
  if (workload.kind === 'Pod') return 1
  const pods = workload.kind === 'DaemonSet' ? podsOf(workload, end.capture) : []
  return desiredPods(workload) - pods.filter(({ spec }) => addedMachines.includes(spec?.nodeName ?? '')).length
}

function workloadCandidates(workload: Unstructured, count: number, starts: readonly LabCapture[]): Candidate[] {
  const [subject, reference, scope] = [subjectOf(workload), referenceOf(workload), scopeOf(workload)]
  const check = (text: string, command: string): Candidate => ({
    role: 'check',
    text,
    command: command + scope,
    workload,
  })
  if (workload.kind === 'Job') return [check(`${subject} has completed`, `has_condition ${reference} Complete`)]
  if (workload.kind === 'CronJob') {
    const filter = quoted('.status.lastSuccessfulTime and (.spec.suspend | not)')
    return [check(`${subject} runs and succeeds`, `saying 'No run has succeeded yet' satisfies ${reference} ${filter}`)]
  }
  const isPod = workload.kind === 'Pod'
  if (isPod && (workload as Pod).status?.phase === 'Succeeded')
    return [check(`${subject} has succeeded`, `equals Succeeded ${reference} .status.phase`)]
  // A pod that `kubectl run` made to try something may have ended.
  if (count <= 0 || !(isRolling(workload) || (isPod && (workload as Pod).status?.phase !== 'Failed'))) return []
  const text = isPod ? `${subject} is ready` : `${subject} has rolled out, with ${counted(count, 'ready pod')}`
  const seconds = steadySeconds + longestCrashSeconds(starts.flatMap((capture) => podsOf(workload, capture)))
  const guard = (isPod ? `ready ${reference}` : `has_ready ${reference} ${count}`) + scope
  return [
    check(text, `stays_up ${reference} ${count} ${seconds}`),
    ...(isOwn(workload) ? [{ role: 'guard', text, command: guard } as const] : []),
  ]
}

function longestCrashSeconds(pods: readonly Pod[]): number {
  const runs = pods
    .flatMap(({ status }) => status?.containerStatuses ?? [])
    .map(({ lastState }) => lastState?.terminated)
    .map((run) => (Date.parse(run?.finishedAt ?? '') - Date.parse(run?.startedAt ?? '')) / 1_000)
  return Math.max(0, ...runs.filter((seconds) => seconds <= crashSecondsMax))
}

function objectCandidates(object: Unstructured): Candidate[] {
  const [subject, reference, scope] = [subjectOf(object), referenceOf(object), scopeOf(object)]
  const of = (role: Candidate['role'], text: string, command: string): Candidate => ({
    role,
    text,
    command: command + scope,
  })
  const { kind, metadata } = object
  if (kind === 'Service' && groupOf(object) === '') {
    const ports = tcpPorts(object)
    if (ports.length === 0) return []
    const http = of('check', `${subject} answers HTTP requests`, `serves_http ${metadata.name}`)
    const tcp = of('check', `${subject} accepts connections`, `accepts ${metadata.name} all`)
    return [
      ports.length === 1 ? { ...tcp, impliedBy: http.text } : tcp,
      { ...tcp, role: 'guard' },
      http,
      ...ports.map((port) =>
        of('optional', `${subject} accepts connections on port ${port}`, `accepts ${metadata.name} ${port}`),
      ),
    ]
  }
  if (kind === 'Ingress' || kind === 'HTTPRoute')
    return urlsOf(object).flatMap(([host, path]) => {
      const command = `routes ${kind === 'Ingress' ? 'ingresses' : 'gateways.gateway.networking.k8s.io'} ${quoted(host)} ${quoted(path)}`
      return (['check', 'guard'] as const).map((role) => ({ role, text: `http://${host}${path} answers`, command }))
    })
  if (kind === 'PersistentVolumeClaim')
    return [of('optional', `${subject} is bound`, `equals Bound ${reference} .status.phase`)]
  if (kind === 'Node')
    return [
      { ...of('check', `${subject} is ready`, `ready ${reference}`), isNode: true },
      of(
        'optional',
        `${subject} takes new pods`,
        `saying 'It is cordoned' satisfies ${reference} '.spec.unschedulable | not'`,
      ),
    ]
  const condition = conditions.find((type) => hasCondition(object, type))
  return condition ? [of('check', `${subject} reports ${condition}`, `has_condition ${reference} ${condition}`)] : []
}

function tcpPorts(service: Unstructured): number[] {
  const { ports = [], type } = (service as Service).spec ?? {}
  return type === 'ExternalName' ? [] : ports.filter(({ protocol }) => protocol === 'TCP').map(({ port }) => port)
}

function urlsOf(route: Unstructured): [host: string, path: string][] {
  const hostOf = (host: string = 'example.test'): string => host.replace('*', 'www')
  if (route.kind === 'Ingress')
    return ((route as Ingress).spec?.rules ?? []).flatMap(({ host, http }) =>
      (http?.paths ?? []).map(({ path = '/' }): [string, string] => [hostOf(host), path]),
    )
  const { hostnames, rules = [] } = (route['spec'] ?? {}) as {
    hostnames?: string[]
    rules?: { matches?: { path?: { value?: string } }[] }[]
  }
  return rules.map(({ matches }) => [hostOf(hostnames?.[0]), matches?.[0]?.path?.value ?? '/'])
}

/** For a policy that blocks a connection which no pod makes by itself. */
function connectionCandidates(objects: readonly Unstructured[], { written, deleted }: Repair): Candidate[] {
  const changed = [...written, ...deleted]
  const relabels =
    objects.some(({ kind }) => kind === 'NetworkPolicy') &&
    changed.some((each) => isWorkload(each) || each.kind === 'Namespace')
  if (!relabels && !changed.some(({ kind }) => kind === 'NetworkPolicy')) return []
  const own = objects.filter(isOwn)
  const services = own.filter(({ kind }) => kind === 'Service')
  return own
    .filter((object) => isRolling(object) || object.kind === 'Pod')
    .flatMap((client) =>
      services.flatMap((service) =>
        tcpPorts(service).map((port): Candidate => {
          const host = `${service.metadata.name}.${service.metadata.namespace}`
          const text = `${subjectOf(client)} can connect to ${subjectOf(service)} on port ${port}`
          return { role: 'optional', text, command: `reaches ${referenceOf(client)} ${host} ${port}${scopeOf(client)}` }
        }),
      ),
    )
}

/** For rights that no pod uses by itself. */
function accessCandidates(objects: readonly Unstructured[], { written }: Repair): Candidate[] {
  return objects
    .filter(({ kind }) => kind === 'RoleBinding' || kind === 'ClusterRoleBinding')
    .flatMap((binding) => {
      const { roleRef, subjects = [], metadata } = binding as unknown as RoleBinding
      const role = objects.find(
        (each) =>
          each.kind === roleRef.kind &&
          each.metadata.name === roleRef.name &&
          (each.kind === 'ClusterRole' || each.metadata.namespace === metadata.namespace),
      )
      if (!role || !(written.includes(binding) || written.includes(role))) return []
      const rights = ((role as ClusterRole).rules ?? []).flatMap(
        ({ verbs, resources = [], apiGroups: [group] = [], resourceNames: [name] = [] }) =>
          resources
            .filter((resource) => !resource.includes('/'))
            .flatMap((resource) =>
              verbs.map((verb) => [
                verb,
                `${resource}${group && group !== '*' ? `.${group}` : ''}${name ? `/${name}` : ''}`,
              ]),
            ),
      )
      return subjects.flatMap(({ kind, name, namespace = metadata.namespace }) => {
        const identity = {
          ServiceAccount: [`system:serviceaccount:${namespace}:${name}`],
          Group: ['member', `--as-group=${name}`],
        }[kind] ?? [name]
        const where = metadata.namespace ? `in the namespace ${metadata.namespace}` : 'in all namespaces'
        return rights.map((right): Candidate => ({
          role: 'optional',
          text: `${kind} ${name} may ${right.join(' ')} ${where}`,
          command: `allowed ${[identity[0] ?? '', ...right, ...identity.slice(1)].map(quoted).join(' ')}${scopeOf(binding) || ' -A'}`,
        }))
      })
    })
}
