import type { ComponentFault } from '../../../../preload/contract/component-health.ts'
import { failingCalls, type FailingCall } from '../../../api/client/failing-calls.ts'
import type { Machine } from '../../../kernel/machine.ts'
import { runtimeState } from '../../../node/runtime/state.ts'
import { bootedAt } from '../facts/cluster.ts'
import { certificatesOfInstance, kubeconfigOf, type FoundCertificate } from '../facts/identity.ts'
import { errorText } from '../facts/logs.ts'
import { containersOf, runningProcess, type Instance, type PlacedInstance } from '../facts/instances.ts'
import {
  causedBy,
  code,
  degraded,
  faultOf,
  partial,
  readLog,
  step,
  stoppedAt,
  subjectOf,
  type Context,
  type Verdict,
} from './fault.ts'

const unreachable = 'cannot reach the API server'
/** Shorter failures are part of a normal start. */
const persistentMs = 4_000
const bindingRetryMs = 15_000

export function partitionFault(
  { cluster }: Context,
  a: Machine,
  b: Machine,
  summary: string,
): ComponentFault | undefined {
  if (!cluster.network.isPartitioned(a.name, b.name)) return undefined
  // The terminal is on the first node, and cannot log in to a machine that is cut off from it.
  const first = cluster.nodes.keys().next().value!
  const [from, to] = b.name === first || cluster.network.isPartitioned(first, a.name) ? [b, a] : [a, b]
  const cause = `A network partition separates ${[a.name, b.name].sort().map(code).join(' from ')}.`
  const next = step('Test the connection', { node: from.name, words: ['ping', '-c', '1', '-W', '2', to.stack.address] })
  return degraded(cluster.lastFaultAt(), cause, next, summary)
}

/** Whether one of the API servers that the instance uses can serve it. */
export function apiServerOutage(context: Context, instance: Instance): Verdict {
  const { node, component, manifest } = instance
  const all = context.instances['api-server']
  const local = (manifest ?? component === 'kubelet') ? all.filter((server) => server.node === node) : []
  const verdicts = (local.length > 0 ? local : all).map((server): Verdict => {
    const verdict = context.verdictOf(server)
    if (verdict === 'starting') return verdict
    if (verdict?.extent === 'read-only' && (manifest ?? component === 'kubelet'))
      return causedBy(server, verdict, 'degraded', 'cannot write to the API')
    if (verdict && !verdict.extent) return causedBy(server, verdict, 'degraded', unreachable)
    return node && partitionFault(context, node.machine, server.node!.machine, unreachable)
  })
  if (verdicts.length === 0 || verdicts.includes(undefined)) return undefined
  return verdicts.includes('starting') ? 'starting' : { ...faultOf(verdicts[0])!, extent: 'stale' }
}

export function failingCallsOf(instance: PlacedInstance): FailingCall[] {
  const { machine } = instance.node
  if (instance.component !== 'dns')
    return failingCalls(machine.stack).filter(({ caller }) => caller.name === instance.process)
  const stack = runtimeState(machine).sandboxes.get(containersOf(instance)[0]?.sandboxId ?? '')?.stack
  return stack ? failingCalls(stack) : []
}

export function certificateFault(
  instance: Instance,
  { path, problem, command }: FoundCertificate,
  since: number,
): ComponentFault {
  return degraded(
    since,
    `The certificate in ${code(path)} of ${subjectOf(instance)} ${problem}.`,
    step('Read the certificate', command),
  )
}

/** The oldest of the instance's API calls that have failed for longer than a normal start explains. */
export function persistentFailure({ disturbedAt, now }: Context, instance: PlacedInstance): FailingCall | undefined {
  const calls = failingCallsOf(instance).filter(({ code: status, message, since, previousAt, lastAt }) => {
    if (lastAt - since < persistentMs) return false
    // A new kubelet is anonymous until its certificate is signed.
    if (message.includes('system:anonymous') && now - since < 30_000) return false
    if (status === 401 || status === 403) return lastAt > disturbedAt + persistentMs
    if (status !== undefined && status !== 400) return false
    return previousAt > Math.max(disturbedAt, bootedAt(instance.node)) + persistentMs
  })
  return calls.sort((a, b) => a.since - b.since)[0]
}

/** Why a running instance's calls to a working API server keep failing. */
export function clientFault(context: Context, instance: PlacedInstance): ComponentFault | undefined {
  const { cluster } = context
  const call = persistentFailure(context, instance)
  if (!call) return undefined
  const { code: status, message, since } = call
  const subject = subjectOf(instance)
  const fault = (cause: string, summary?: string): ComponentFault => ({
    ...degraded(since, cause, readLog(context, instance), summary),
    ...(instance.component !== 'dns' && { extent: 'stale' }),
  })
  if (status === 401 || message.includes('system:anonymous'))
    return (
      credentialFault(context, instance, since) ??
      fault(`The API server rejects the credentials of ${subject}: ${code(message)}`)
    )
  if (status === 403) {
    const cause = forbiddenText(instance, message)
    const isOneController = instance.component === 'controllers' && message.includes('User "system:serviceaccount:')
    return isOneController ? partial(since, cause, readLog(context, instance)) : fault(cause)
  }
  if (instance.component === 'dns') {
    const proxy = context.instances['kube-proxy'].find(({ node }) => node === instance.node)
    const root = proxy && faultOf(context.verdictOf(proxy))
    if (root) return causedBy(proxy, root, 'degraded', unreachable)
  }
  const config = kubeconfigOf(cluster, instance)
  const error = code(message.replace(/^(GET|PUT|POST) \S+ /, ''))
  return fault(`${subject} cannot connect${config ? ` with ${code(config.path)}` : ''}: ${error}`, unreachable)
}

function forbiddenText(instance: Instance, message: string): string {
  const [, user, verb, resource] = /User "(.*?)" cannot (\w+) resource "(.*?)"/.exec(message) ?? []
  return user
    ? `${subjectOf(instance)} lacks an RBAC permission: ${code(user)} is forbidden to ${verb} ${code(resource!)}.`
    : `${subjectOf(instance)} is refused: ${code(message)}`
}

/** Open watches outlast a lost permission, so a scheduler first notices it when it binds. It retries within 10 s. */
export function bindingFault(context: Context, instance: PlacedInstance): ComponentFault | undefined {
  const lines = runningProcess(instance)?.journal.lines() ?? []
  if (context.now - (lines.at(-1)?.time ?? 0) > bindingRetryMs) return undefined
  const refusals = lines.filter(({ text }) => text.includes('pods/binding') && text.includes('forbidden: User'))
  const last = refusals.at(-1)
  if (!last || context.now - last.time > bindingRetryMs) return undefined
  const first = refusals.findLast(({ time }, index) => time - (refusals[index - 1]?.time ?? 0) > bindingRetryMs)!
  return degraded(first.time, forbiddenText(instance, errorText(last)), readLog(context, instance))
}

export function credentialFault(
  context: Context,
  instance: PlacedInstance,
  since = stoppedAt(context, instance),
): ComponentFault | undefined {
  const bad = certificatesOfInstance(context.cluster, instance).find(
    ({ setting, problem }) => setting === 'client-certificate' && problem,
  )
  return bad && certificateFault(instance, bad, since)
}
