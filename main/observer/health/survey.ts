import type {
  Assembly,
  ComponentProblem,
  ComponentsView,
  InstanceGroup,
  InstanceKey,
  InstanceReport,
} from '../../../preload/contract/component-health.ts'
import type { ShellCommand } from '../../../preload/contract/finding.ts'
import { componentDeclarations, type ComponentName } from '../../../preload/contract/components.ts'
import { podKind } from '../../api/kinds/core/pod/pod.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import { systemNamespace, type ObservedCluster } from './facts/cluster.ts'
import { logCommand } from './facts/commands.ts'
import { findInstances, kubeletInstance, runningProcess, supervisorOf, type Instance } from './facts/instances.ts'
import { logOf } from './facts/logs.ts'
import { diagnose } from './faults/diagnose.ts'
import { faultOf, type Context, type Verdict } from './faults/fault.ts'
import { linksOf } from './faults/links.ts'

const problemsMax = 20
const objectsMax = 50
const lineMax = 2_000

type Event = KubeObject & { type?: string; message?: string; involvedObject?: { name?: string } }

const keyOf = ({ component, name }: InstanceKey): string => `${component}/${name}`

/** The components' health at one instant. */
export class Survey implements Context {
  readonly cluster: ObservedCluster
  readonly now: number
  readonly instances: Context['instances']
  readonly disturbedAt: number
  readonly #isStarting: boolean
  readonly #verdicts = new Map<string, Verdict>()
  readonly #earlier: ReadonlyMap<string, Verdict> | undefined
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

  verdictOf(instance: Instance): Verdict {
    if (this.#isStarting) return runningProcess(instance) ? undefined : 'starting'
    const key = keyOf(instance)
    if (!this.#verdicts.has(key)) {
      const verdict = diagnose(this, instance)
      const [fault, earlier] = [faultOf(verdict), faultOf(this.#earlier?.get(key))]
      this.#verdicts.set(key, fault && earlier?.cause === fault.cause ? { ...fault, since: earlier.since } : verdict)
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
      problems: this.#problems(),
      links: linksOf(this),
      assembly: this.#assembly(),
    }
  }

  report(key: InstanceKey, tail: number): InstanceReport {
    const instance = this.find(key)
    if (!instance) return { log: [] }
    return {
      supervisor: supervisorOf(instance),
      fault: faultOf(this.verdictOf(instance)),
      log: logOf(this.cluster, instance)
        .slice(-tail)
        .map((line) => (line.text.length > lineMax ? { ...line, text: `${line.text.slice(0, lineMax)}…` } : line)),
      logCommand: logCommand(instance, this.#canUseKubectl(instance)),
    }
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

  #problems(): ComponentProblem[] {
    const byCause = new Map<string, ComponentProblem & { objects: string[] }>()
    for (const instance of Object.values(this.instances).flat()) {
      const fault = faultOf(this.verdictOf(instance))
      if (!fault) continue
      const { component, name, podName, process } = instance
      if (!fault.dependency && !byCause.has(fault.cause) && byCause.size < problemsMax)
        byCause.set(fault.cause, { component, name, fault, objects: [] })
      const objects = byCause.get(fault.cause)?.objects
      if (!objects || objects.length >= objectsMax) continue
      if (component === 'kubelet' || component === 'runtime') objects.push(`Node/${name}`)
      if (podName) objects.push(`Pod/${podName}`)
      if (component === 'dns') objects.push('Service/kube-dns')
      if (componentDeclarations[component].electsLeader) objects.push(`Lease/${process}`)
    }
    return [...byCause.values()]
  }
}
