/** Follows a missing or unreachable pod network to the node's CNI file, or to the add-on that provides it. */
import type { FailingCall } from '../../../../preload/contract/evidence.ts'
import { prose } from '../../../text/marked-text.ts'
import { callingPod, podNamed } from '../calls/call.ts'
import type { Context, Diagnosis } from '../diagnosis.ts'
import type { ApiObject } from '../../objects/object.ts'
import { partsOf, settingWith } from '../pod-settings.ts'
import { editStep, nameOf } from '../wording.ts'
import { agentCause, agentOn, mountsFromNode } from './node-agent.ts'

export function podNetworkCause(victim: ApiObject, node: string, context: Context): Diagnosis | undefined {
  const { snapshot } = context
  const runtime = { component: 'runtime', name: node } as const
  const problem = snapshot.sources
    .componentProblems()
    .find(({ component, name, fault }) => component === 'runtime' && name === node && fault.state !== 'running')
  const own = problem && { ...problem.fault, origin: snapshot.get('Node', node) ?? victim }
  // An edit on the node is proven, whatever state the add-on is in.
  if (own?.history?.change) return own
  const sets = snapshot.list('DaemonSet').filter((set) => mountsFromNode(set, /\/cni\/(net\.d|bin)/))
  const [broken] = sets.flatMap((set) => agentCause(set, node, 'network add-on', context) ?? [])
  if (broken) return { ...broken, explains: runtime }
  const [{ target, value } = { target: undefined, value: undefined }] = own?.suspects ?? []
  const [agent] = sets.flatMap((set) => agentOn(set, node, snapshot) ?? [])
  if (!own || !agent || !target || 'kind' in target) return own
  // The add-on writes the file again whenever it starts, so its copy is the one to edit.
  const isInstalled = settingWith(agent, [target.path], snapshot)
  const source = isInstalled && !own.checked && settingWith(agent, [value ?? '', 'cniVersion', 'plugins'], snapshot)
  if (!source) return { ...own, path: partsOf(agent, snapshot) }
  return {
    ...own,
    origin: agent,
    instance: undefined,
    history: undefined,
    explains: runtime,
    cause: prose`${own.cause} The network add-on installs this file.`,
    suspects: [value === undefined ? { ...source, value: undefined } : source, ...(own.suspects ?? [])],
    next: editStep(source, agent, snapshot, 'Correct the CNI configuration'),
  }
}

/** Blames a node's pod network for a connection that finds no route, if either end is on that node. */
export function withRouteCause(call: FailingCall, own: Diagnosis | undefined, context: Context): Diagnosis | undefined {
  const { caller, failure } = call
  if (own?.suspects?.length || failure.type !== 'connection' || failure.obstacle.type !== 'no-route') return own
  const target = podNamed(context.snapshot, failure.target)
  const source = callingPod(caller, context.snapshot)
  // The calls of the cluster's own pods have no finding, and yet share this cause.
  if (!source || source.metadata.deletionTimestamp) return own
  const [cause] = [target, source].flatMap((pod) => {
    const node = pod?.spec?.nodeName
    return (node && podNetworkCause(source, node, context)) || []
  })
  if (!cause) return own
  const effect = own?.effect ?? prose`${nameOf(source, context.snapshot)} has no network route to its destination.`
  return { ...cause, effect, evidence: [...cause.evidence, ...(own?.evidence ?? [])] }
}
