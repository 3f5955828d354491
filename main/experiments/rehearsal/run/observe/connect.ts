import { BridgeError } from '../../../../../preload/contract/bridge.ts'
import { trafficLimits } from '../../../../../preload/contract/traffic.ts'
import type { Service } from '../../../../api/generated/types.ts'
import { serviceKind } from '../../../../api/kinds/core/service/service.ts'
import { PodClients, type Clients } from '../../../../cluster/live-traffic/clients.ts'
import type { Entry } from '../../../../cluster/live-traffic/routes/entries.ts'
import { sendRequest, type Sender } from '../../../../cluster/live-traffic/send-request.ts'
import type { Failure } from '../../../../cluster/live-traffic/summary.ts'
import { planFor, type Plan } from '../../../../cluster/live-traffic/targets.ts'
import { targetPortOf, type Target } from '../../input/targets.ts'
import { containerOnPort } from '../../input/workloads.ts'
import type { Stage } from './stage.ts'
import type { Subject } from './subject.ts'

/** Requests a second to each target. */
export const requestRate = 10

const trialsMax = 8
/** The ids of clients here, above those of a lab's own traffic. */
const clientIds = 1_000_000

/** Names no pod or node, because it stands for every request with that cause. */
export function textOf({ verb, reason, generalReason = reason, after }: Failure): string {
  return `${verb}: ${generalReason}${after === undefined ? '' : `the client's node${after}`}`
}

/** Sends `count` requests at a time until all of them succeed. Returns the clients, or else the last problem. */
export async function connect(
  stage: Stage,
  target: Target,
  behind: readonly Subject[],
  { stream, count }: { readonly stream: number; readonly count: number },
): Promise<{ sender: Sender; clients: Clients } | string> {
  const { cluster } = stage
  let problem = ''
  for (let trial = 0; trial < trialsMax; trial++) {
    if (trial > 0) await stage.sleep(2_000)
    let route
    try {
      route = routeOf(stage, target, behind[0]!, stream)
    } catch (error) {
      if (!(error instanceof BridgeError)) throw error
      problem = error.message
      continue
    }
    const { plan, clients } = route
    const sender: Sender = {
      plan,
      backends: cluster.load.backends,
      dnsAddress: cluster.options.spec.dnsAddress,
      random: cluster.kernel.random.stream(`rehearsal/traffic/${stream}`),
      timeoutMs: trafficLimits.timeoutMs + 1000 * Math.max(...behind.map(({ app }) => Math.floor(app.requestSeconds))),
    }
    await clients.refresh()
    const senders = Array.from({ length: count }, () => clients.next()).filter((each) => each !== undefined)
    const outcomes = await Promise.all(senders.map((client) => sendRequest(sender, client)))
    const failure = outcomes.find((outcome) => outcome.failure)?.failure
    if (outcomes.length > 0 && !failure) return { sender, clients }
    clients.close()
    problem = failure ? textOf(failure) : 'no node can take the clients'
  }
  return problem
}

/** Throws BridgeError if the target cannot take requests yet. */
function routeOf(stage: Stage, target: Target, subject: Subject, stream: number): { plan: Plan; clients: Clients } {
  const { cluster, objects, controlPlane } = stage
  const { kind, namespace, name, host, path } = target
  const request = { target: { kind, namespace, name }, rate: requestRate, host, path }
  const { clusterDomain } = cluster.options.spec
  const entries = (): Entry[] => cluster.load.entries()
  if (kind !== 'Service') {
    const plan = planFor(request, objects, clusterDomain, entries)
    const port = plan.entry?.()?.service?.spec?.ports?.find((each) => each.port === plan.port)?.nodePort ?? 0
    // The proxy is on the control-plane node, so that no scenario disturbs it.
    const client = { stack: cluster.load.outside, node: '', entry: { address: controlPlane.address, port } }
    return { plan, clients: { refresh: () => {}, next: () => client, close: () => {} } }
  }
  const plan = { ...planFor({ ...request, port: target.port.port }, objects, clusterDomain, entries), secure: false }
  const clients = new PodClients(cluster.nodes, objects, clientIds + stream, request)
  const address = objects.get<Service>(serviceKind, namespace, name)?.spec?.clusterIP
  if (address && address !== 'None') return { plan: { ...plan, address }, clients }
  const wanted = targetPortOf(target.port)
  const declared = containerOnPort(subject.pods()[0]?.spec ?? {}, wanted)?.ports?.find((each) => each.name === wanted)
  return { plan: { ...plan, port: declared?.containerPort ?? plan.port }, clients }
}
