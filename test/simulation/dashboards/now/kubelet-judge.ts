import { useView } from '../../../../main/explain/observer/feeds/use-view.ts'
import { kubeletWork } from '../../../../preload/contract/topics/node-work.ts'
import {
  actions,
  fullest,
  loadOf,
  nodeWork,
  podUses,
  podWork,
  roomOf,
  workOf,
  type Work,
} from '../../../../renderer/dashboards/kubelet/kubelet-figures.ts'
import type { SimulatedLab } from '../../support/simulated-lab.ts'
import { countTrend, followCgroups, followRuns, onEachMachine, sum } from './node-truth.ts'
import type { NowJudge } from './reading.ts'

interface Deed {
  readonly time: number
  readonly node: string
  readonly pod: string
  readonly action: string
  readonly failed: boolean
}

/** Restarts and pulls, as they pass over the runtime's socket. */
function followSocket({ cluster: { kernel, network } }: SimulatedLab, deeds: Deed[]): void {
  const asked = new Map<string, { method: string; arguments: never[]; failed: boolean }>()
  const pulls = new Map<number, { arguments: never[]; failed: boolean }>()
  const sandboxes = new Map<string, string>()
  network.onDelivery(({ message, from, fromDialer, fromPort, toPort, arrivesAt, cause }) => {
    if (message.kind !== 'cri') return
    const frame = message.body as { id: number; method: string; arguments: never[]; value?: string; error?: object }
    const key = `${from.machine} ${fromDialer ? fromPort : toPort} ${frame.id}`
    if (fromDialer) {
      asked.set(key, { ...frame, failed: true })
      if (frame.method === 'pullImage') pulls.set(cause, asked.get(key)!)
      return
    }
    const call = asked.get(key)!
    asked.delete(key)
    call.failed = frame.error !== undefined
    if (call.failed) return
    const [first, second] = call.arguments as unknown as [string & { namespace; name }, { attempt: number }]
    if (call.method === 'runPodSandbox') sandboxes.set(frame.value!, `${first.namespace}/${first.name}`)
    if (call.method === 'createContainer' && second.attempt > 0)
      deeds.push({ time: arrivesAt!, node: from.machine, pod: sandboxes.get(first)!, action: 'restart', failed: false })
  })
  // The kubelet is done with a pull a moment after the answer.
  kernel.trace.onSpan(({ id, where, end }) => {
    const pull = end === undefined ? undefined : pulls.get(id)
    if (pull)
      deeds.push({
        time: end!,
        node: where.split('@')[1]!,
        pod: pull.arguments[2]!,
        action: 'pull',
        failed: pull.failed,
      })
  })
}

/** Probes, from the last attempt that the Pods tab lists for each. */
function followProbes(lab: SimulatedLab, deeds: Deed[]): void {
  const seen = new Map<string, number>()
  onEachMachine(lab, (event, { name: node }) => {
    if (event.type !== 'changed' || event.topic !== 'probes') return
    for (const { pod, container, type, lastAt, failing } of event.process.view('probes')!) {
      const key = `${node} ${pod} ${container} ${type}`
      if (lastAt !== lab.cluster.kernel.now() || seen.get(key) === lastAt) continue
      seen.set(key, lastAt)
      deeds.push({ time: lastAt, node, pod, action: 'probe', failed: failing })
    }
  })
}

const shown = (work: Work | undefined) => work && actions.map((action) => [work[action].count, work[action].failed])
const tallied = (deeds: readonly Deed[]) =>
  actions.map((action) => {
    const own = deeds.filter((deed) => deed.action === action)
    return [own.length, own.filter(({ failed }) => failed).length]
  })

const units = { cpu: { m: 1, '': 1_000 }, memory: { Ki: 2 ** 10, Mi: 2 ** 20, Gi: 2 ** 30, '': 1 } }
const parsed = (resource: string, quantity = '0'): number =>
  parseInt(quantity) * units[resource][quantity.replace(/\d+/, '')]
const byResource = <T>(read: (resource: 'cpu' | 'memory') => T) => ({ cpu: read('cpu'), memory: read('memory') })

const probed = (name: string, path: string): string =>
  `kubectl run ${name} --image=nginx --override-type=strategic --overrides='${JSON.stringify({
    spec: { containers: [{ name, livenessProbe: { httpGet: { path, port: 80 }, periodSeconds: 7 } }] },
  })}'`

export const judge: NowJudge = {
  setup: [probed('healthy', '/'), probed('unhealthy', '/absent'), 'kubectl run unpullable --image=nope:2'],
  start(lab) {
    const { cluster } = lab
    const deeds: Deed[] = []
    followSocket(lab, deeds)
    followProbes(lab, deeds)
    const runs = followRuns(lab, 'kubelet')
    const cgroups = followCgroups(lab)
    return ({ from, to, tally, check }) => {
      const recent = deeds.filter(({ time }) => time >= from && time < to)
      const all = tally(kubeletWork)
      const use = useView([...cluster.machines.values()], cluster.kernel.now())
      const pods = cluster.load.objects.list({ group: '', kind: 'Pod' })
      check('the work of all kubelets', shown(workOf(all.rows)), tallied(recent))
      const truths = []
      const loads = cluster.load.objects.list({ group: '', kind: 'Node' }).map((object) => {
        const node = object.metadata.name
        const here = recent.filter((deed) => deed.node === node)
        const ranMs = runs(node, from, to)
        check(`the work on ${node}`, shown(nodeWork(all, node)), ranMs > 0 ? tallied(here) : undefined)
        const view = tally(kubeletWork, { place: node, trendOf: { action: ['probe'] } })
        check(`the period of ${node}`, view.countedMs[node] ?? 0, ranMs)
        for (const pod of new Set([...here.map((deed) => deed.pod), ...view.rows.map(({ labels }) => labels.pod)]))
          check(`the lane of ${pod}`, shown(podWork(view, pod)), tallied(here.filter((deed) => deed.pod === pod)))
        const probes = deeds.filter((deed) => deed.node === node && deed.action === 'probe')
        check(
          `the trend of ${node}`,
          view.trend.map((step) => step && step.count),
          countTrend(view.trendTo, (start, end) =>
            runs(node, start, end) > 0 ? probes.filter(({ time }) => time >= start && time < end).length : null,
          ),
        )

        const own = pods.filter(({ spec }) => spec.nodeName === node)
        const active = own.filter(({ status }) => !/Succeeded|Failed/.test(status.phase))
        const nodeUse = use.nodes.find(({ name }) => name === node)
        const load = loadOf(roomOf(object, own), nodeUse)
        const truth = {
          name: node,
          allocatable: byResource((name) => parsed(name, object.status.allocatable[name])),
          requested: byResource((name) =>
            sum(
              active.flatMap(({ spec }) => spec.containers),
              ({ resources }) => parsed(name, resources?.requests?.[name]),
            ),
          ),
          used: cgroups.node(node),
        }
        truths.push(truth)
        check(`the load of ${node}`, load, truth)
        for (const { key, cpuMillis, memoryBytes } of nodeUse ? podUses(nodeUse) : []) {
          const containers = cgroups.containers(node).filter(({ pod }) => pod === key)
          check(
            `the use of ${key}`,
            { cpu: cpuMillis, memory: memoryBytes },
            byResource((name) => sum(containers, (each) => each[name])),
          )
        }
        return load
      })
      for (const measure of ['used', 'requested'] as const) {
        const percents = truths
          .filter((each) => each[measure])
          .map(({ name, allocatable: { cpu, memory }, [measure]: amounts }) => [
            name,
            Math.floor(Math.max((100 * amounts.cpu) / cpu, (100 * amounts.memory) / memory)),
          ])
        check(
          `the fullest nodes, ${measure}`,
          fullest(loads, measure).map(({ node, percent }) => [node, percent]),
          percents.filter(([, percent]) => percents.every(([, other]) => other <= percent)),
        )
      }
    }
  },
}
