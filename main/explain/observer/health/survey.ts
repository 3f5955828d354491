import type {
  Assembly,
  ComponentFault,
  ComponentProblem,
  ComponentsView,
  InstanceGroup,
  InstanceKey,
  InstanceReport,
} from '../../../../preload/contract/component-health.ts'
import type { ShellCommand } from '../../../../preload/contract/finding.ts'
import { componentDeclarations, type ComponentName } from '../../../../preload/contract/components.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { evidence, reportEvidence } from '../../diagnosis/diagnosis.ts'
import { clockText } from '../../../text/time.ts'
import { systemNamespace, type ObservedCluster } from './facts/cluster.ts'
import { logCommand } from './facts/commands.ts'
import {
  findInstances,
  isPlaced,
  kubeletInstance,
  runningProcess,
  supervisorOf,
  type Instance,
} from './facts/instances.ts'
import { logOf } from './facts/logs.ts'
import { diagnose } from './faults/diagnose.ts'
import { faultOf, idOf, type HealthContext, type Fault, type HealthVerdict } from './faults/fault.ts'
import { linksOf } from './faults/links.ts'
import { withHistory } from './history/file-history.ts'
import { injectedHistory } from './history/injected-history.ts'
import { idleEdit } from './faults/idle-edits.ts'

/** Further component faults are not reported. */
const problemsMax = 20
const objectsMax = 50
const lineMax = 2_000

type Event = KubeObject & { type?: string; message?: string; involvedObject?: { name?: string } }

const keyOf = ({ component, name }: InstanceKey): string => `${component}/${name}`

/** The components' health at one instant. */
export class Survey implements HealthContext {
  readonly cluster: ObservedCluster
  readonly now: number
  readonly instances: HealthContext['instances']
  readonly disturbedAt: number
  readonly #isStarting: boolean
  readonly #verdicts = new Map<string, HealthVerdict>()
  readonly #earlier: ReadonlyMap<string, HealthVerdict> | undefined
  #warnings: ReadonlyMap<string, string> | undefined

  /** A fault that the `previous` survey also found keeps its start time. */
  constructor(cluster: ObservedCluster, previous?: Survey) {
    this.cluster = cluster
    this.now = cluster.network.kernel.now()
    this.instances = findInstances(cluster)
    this.#isStarting = cluster.isStarting()
    this.#earlier = previous && previous.#verdicts
    const servers = [...this.instances.etcd, ...this.instances['api-server']]
    this.disturbedAt = Math.max(cluster.lastFaultAt(), ...servers.map((each) => runningProcess(each)?.startedAt ?? 0))
  }

  verdictOf(instance: Instance): HealthVerdict {
    if (this.#isStarting) return runningProcess(instance) ? undefined : 'starting'
    const key = keyOf(instance)
    if (!this.#verdicts.has(key)) {
      const verdict = diagnose(this, instance)
      const [fault, earlier] = [faultOf(verdict), faultOf(this.#earlier?.get(key))]
      const id = fault && idOf(instance, fault)
      const isSame = earlier !== undefined && earlier.id === id
      this.#verdicts.set(key, fault ? { ...fault, id, since: isSame ? earlier.since : fault.since } : verdict)
    }
    return this.#verdicts.get(key)
  }

  readonly warnings = (): ReadonlyMap<string, string> =>
    (this.#warnings ??= new Map(
      this.cluster.objects
        .list<Event>({ group: '', kind: 'Event' }, systemNamespace)
        .filter(({ type }) => type === 'Warning')
        .map(({ involvedObject, message }) => [involvedObject?.name ?? '', message ?? '']),
    ))

  /** The API's own parts never use kubectl here, because their verdicts decide whether it works. */
  logCommand(instance: Instance): ShellCommand | undefined {
    const isApi = instance.component === 'etcd' || instance.component === 'api-server'
    return logCommand(instance, !isApi && this.#canUseKubectl(instance))
  }

  #canUseKubectl({ node, podName }: Instance): boolean {
    if (!node || !podName || !this.cluster.objects.get(podKind, systemNamespace, podName)) return false
    return (
      this.instances['api-server'].some((server) => !this.verdictOf(server)) && !this.verdictOf(kubeletInstance(node))
    )
  }

  find({ component, name }: InstanceKey): Instance | undefined {
    return Object.hasOwn(this.instances, component)
      ? this.instances[component].find((each) => each.name === name)
      : undefined
  }

  view(): ComponentsView {
    const groups = Object.entries(this.instances).map(([component, all]) => [component, this.#groups(all)])
    return {
      instances: Object.fromEntries(groups) as Record<ComponentName, InstanceGroup[]>,
      problems: [...this.#problems(), ...this.#idleEdits()].slice(0, problemsMax),
      links: linksOf(this),
      assembly: this.#assembly(),
    }
  }

  report(key: InstanceKey, tail: number): InstanceReport {
    const instance = this.find(key)
    if (!instance) return { log: [] }
    const fault = faultOf(this.verdictOf(instance))
    return {
      supervisor: supervisorOf(instance),
      fault: fault && this.#presented(instance, fault),
      log: logOf(this.cluster, instance)
        .slice(-tail)
        .map((line) => (line.text.length > lineMax ? { ...line, text: `${line.text.slice(0, lineMax)}…` } : line)),
      logCommand: logCommand(instance, this.#canUseKubectl(instance)),
    }
  }

  /** Those of the control plane first. */
  failing(): (InstanceKey & { readonly instance: Instance; readonly fault: Fault })[] {
    return Object.values(this.instances)
      .flat()
      .flatMap((instance) => {
        const fault = faultOf(this.verdictOf(instance))
        return fault ? { component: instance.component, name: instance.name, instance, fault } : []
      })
  }

  #assembly(): Assembly | undefined {
    if (!this.cluster.isBare) return undefined
    const specs = [...this.cluster.nodes.values()].map(({ spec }) => spec)
    return {
      byHand: this.cluster.isByHand,
      servers: specs.filter(({ role }) => role === 'control-plane').map(({ name }) => name),
      jumpBox: specs.find(({ jumpBox }) => jumpBox)?.name,
    }
  }

  #groups(instances: readonly Instance[]): InstanceGroup[] {
    const groups: (InstanceGroup & { machines: string[] })[] = []
    for (const instance of instances) {
      const verdict = this.verdictOf(instance)
      const { state, summary } =
        typeof verdict === 'object' ? verdict : ({ state: 'running', summary: verdict ?? 'running' } as const)
      const { name, process } = instance
      const machine = instance.node?.spec.name ?? ''
      const extent = faultOf(verdict)?.extent
      const last = groups.at(-1)
      const isAlike = last?.state === state && last.summary === summary && last.extent === extent
      if (name === machine && last?.process === process && isAlike) last.machines.push(machine)
      else groups.push({ state, summary, extent, process, machines: [machine], ...(name !== machine && { name }) })
    }
    return groups
  }

  /** With the history of its root cause. */
  #presented(instance: Instance, fault: Fault): ComponentFault {
    const root = (fault.dependency && this.find(fault.dependency)) ?? instance
    const rootFault = faultOf(this.verdictOf(root))
    const { needsMore, isSound, reread } = rootFault ?? {}
    const complete = { ...fault, needsMore, isSound, reread }
    const injected = injectedHistory(this, rootFault ?? fault)
    return findingOf(
      instance,
      injected ? { ...complete, history: injected } : withHistory(this, root, complete),
      idOf(instance, fault),
    )
  }

  #idleEdits(): ComponentProblem[] {
    return Object.values(this.instances)
      .flat()
      .filter(isPlaced)
      .flatMap((instance) => {
        const { component, name } = instance
        const edit = this.#isStarting || this.verdictOf(instance) ? undefined : idleEdit(this, instance)
        return edit ? { component, name, fault: findingOf(instance, edit, idOf(instance, edit)), objects: [] } : []
      })
  }

  #problems(): ComponentProblem[] {
    const failing = this.failing()
    const byRoot = new Map<string, typeof failing>()
    for (const each of failing) {
      // The root's own verdict is complete, and a dependent's copy of it may not be.
      const root = each.fault.dependency && this.find(each.fault.dependency)
      const id = (root && faultOf(this.verdictOf(root))?.id) ?? idOf(each.instance, each.fault)
      const group = byRoot.get(id)
      if (group) group.push(each)
      else byRoot.set(id, [each])
    }
    const roots = [...byRoot.values()].flatMap((group) => {
      const root = group.find(({ fault }) => !fault.dependency)
      return root ? { ...root, group } : []
    })
    return roots.slice(0, problemsMax).map(({ instance, fault, group }) => ({
      component: instance.component,
      name: instance.name,
      fault: {
        ...this.#presented(instance, fault),
        // It may be intended, and no other component fails because of it.
        warning: group.every((each) => each.fault.extent === 'partial' && !each.fault.isError),
      },
      objects: [...new Set(group.slice(0, objectsMax).flatMap((each) => objectsOf(each.instance)))],
    }))
  }
}

const reasons = { down: 'Component down', degraded: 'Component degraded', running: 'Edit has no effect' } as const

/** Without what only the rules need. */
function findingOf(instance: Instance, fault: Fault, id: string): ComponentFault {
  const { code, cause, consequence, error, suspects, checked, history, next, warning, forbiddenUser } = fault
  const { state, summary, extent, since, dependency } = fault
  const { component, name } = dependency ?? instance
  const source = `${componentDeclarations[instance.component].process} (${instance.name})`
  return {
    ...{ id, state, summary, extent, since, dependency, instance: { component, name } },
    ...{ code, cause, consequence, error, suspects, checked, history, next, warning, forbiddenUser },
    reason: reasons[state],
    evidence: [...evidence(source, `${summary} since ${clockText(since)}`), ...reportEvidence('Error', error)],
  }
}

function objectsOf({ component, name, podName, process }: Instance): string[] {
  return [
    ...(component === 'kubelet' || component === 'runtime' ? [`Node/${name}`] : []),
    ...(podName ? [`Pod/${podName}`] : []),
    ...(component === 'dns' ? ['Service/kube-dns'] : []),
    ...(componentDeclarations[component].electsLeader ? [`Lease/${process}`] : []),
  ]
}
