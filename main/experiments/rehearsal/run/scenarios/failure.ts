import type { Node } from '../../../../api/generated/types.ts'
import { nodeKind } from '../../../../api/kinds/core/cluster/node.ts'
import { hasOneNodePerZone, zoneLabel } from '../../input/cluster-shape.ts'
import type { Stage } from '../observe/stage.ts'
import { whileProgressing, type Subject } from '../observe/subject.ts'
import { requestRate } from '../observe/connect.ts'
import { needsSecondNode, type Scenario, type Scene } from './scenario.ts'

/** Nodes that fail together. */
interface Domain {
  readonly name: string
  readonly nodes: readonly string[]
}

/** Nothing changes between a failure's first seconds and its detection, so few requests measure that time. */
const fullRateMs = 3_000
const waitingRate = 1
const detectionLimitMs = 180_000
/** How long requests continue once every proxy knows of the failure. */
const afterwardsMs = 3_000
/** Time for a node's own pods, such as kube-proxy, to start again. */
const bootMs = 15_000

export const nodeFailure: Scenario = {
  skips: needsSecondNode,
  perform: (scene) =>
    failEach(
      scene,
      'node',
      scene.stage.workers.map((name) => ({ name, nodes: [name] })),
    ),
}

export const zoneFailure: Scenario = {
  skips: (_, { run }) => (run.cluster.zones > 1 ? undefined : 'The cluster has one zone.'),
  perform(scene) {
    const { stage } = scene
    const zoneOf = (node: string): string => stage.cluster.nodes.get(node)!.spec.labels[zoneLabel]!
    const zones = [...new Set(stage.workers.map(zoneOf))]
    if (hasOneNodePerZone(stage.run.cluster)) return nodeFailure.perform(scene)
    const domains = zones.map((name) => ({ name, nodes: stage.workers.filter((node) => zoneOf(node) === name) }))
    return failEach(scene, 'zone', domains)
  },
}

/** Powers off domains one at a time, until each workload has lost the one that has most of its pods. */
async function failEach({ stage, traffic, subjects }: Scene, noun: string, domains: readonly Domain[]): Promise<void> {
  const countIn = (subject: Subject, { nodes }: Domain): number =>
    subject.pods().filter(({ spec }) => nodes.includes(spec?.nodeName ?? '')).length
  let waiting = subjects.filter(({ isActive }) => isActive)
  while (waiting.length > 0) {
    const choices = domains.map((domain) => ({
      domain,
      hit: waiting.filter((subject) => domains.every((other) => countIn(subject, domain) >= countIn(subject, other))),
    }))
    const most = Math.max(...choices.map(({ hit }) => hit.length))
    const { domain, hit } = stage.random.pick(choices.filter((choice) => choice.hit.length === most))
    let isOff = false
    await traffic.during(hit, async (tested, runs) => {
      for (const subject of tested) {
        subject.begin()
        const count = countIn(subject, domain)
        if (count > 1 && count === subject.pods().length && subject.id.kind !== 'DaemonSet')
          subject.report(
            'single-location',
            noun === 'node' ? 'All replicas are on one node' : 'All replicas are in one zone',
            `All ${count} replicas ran ${noun === 'node' ? 'on' : 'in'} ${domain.name}, and were lost with it.`,
          )
      }
      traffic.failedNodes = domain.nodes
      setPower(stage, domain, 'powerOff')
      isOff = true
      await stage.sleep(fullRateMs)
      if (runs.length > 0)
        stage.assume(`While a failed node is still Ready, the clients slow to ${waitingRate} request a second.`)
      for (const run of runs) run.setRate(waitingRate)
      await stage.until(() => domain.nodes.every((node) => !isReady(stage, node)), detectionLimitMs)
      for (const run of runs) run.setRate(requestRate)
      await stage.sleep(afterwardsMs)
    })
    if (isOff) setPower(stage, domain, 'powerOn')
    traffic.failedNodes = []
    waiting = waiting.filter((subject) => !hit.includes(subject))
    if (isOff && (waiting.length > 0 || traffic.hasFailingTargets)) await recover(stage, domain, waiting)
    waiting = waiting.filter(({ isActive }) => isActive)
  }
}

async function recover(stage: Stage, { name, nodes }: Domain, subjects: readonly Subject[]): Promise<void> {
  await stage.until(() => nodes.every((node) => isReady(stage, node)), detectionLimitMs)
  await stage.sleep(bootMs)
  await Promise.all(
    subjects.map(async (subject) => {
      if (await whileProgressing(stage, [subject], () => subject.isSettled())) return
      subject.result.notTested ??= `It did not recover after ${name} came back: ${subject.obstacle().text}`
    }),
  )
  await stage.sleep(Math.max(stage.propagationMs, stage.listeningAt - stage.elapsedMs))
}

function setPower({ cluster }: Stage, { nodes }: Domain, type: 'powerOff' | 'powerOn'): void {
  for (const machine of nodes) cluster.applyFault({ type, machine })
}

function isReady({ objects }: Stage, node: string): boolean {
  const conditions = objects.get<Node>(nodeKind, undefined, node)?.status?.conditions ?? []
  return conditions.some(({ type, status }) => type === 'Ready' && status === 'True')
}
