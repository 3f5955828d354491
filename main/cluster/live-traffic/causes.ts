import type { NameFailure } from '../../../preload/contract/evidence.ts'
import type { TrafficCause } from '../../../preload/contract/traffic.ts'
import { listenerText, outranksPolicy } from '../../explain/diagnosis/judges/connection.ts'
import type { HttpResponse } from '../../kernel/http.ts'
import { hostPort } from '../../kernel/network/connection.ts'
import { prose, type Prose } from '../../text/marked-text.ts'
import type { Backend } from './backends.ts'
import { proxyCause } from './proxy-causes.ts'
import type { Hop, RequestTrace } from './request-trace.ts'

/** How a request ended for its client. */
export type Ending =
  | ({ readonly type: 'status' } & HttpResponse)
  | { readonly type: 'refused' | 'unreachable' | 'timed out' | 'reset' | 'failed'; readonly message: string }
  | { readonly type: 'unresolved'; readonly message: string; readonly status: NameFailure['status'] }

/** What happened to a request. Requests with the same cause and reason form a group. */
export interface Diagnosis {
  readonly cause: TrafficCause
  /** If `after` is set, the message is `reason`, then the nodes whose kube-proxy chose the pod, then `after`. */
  readonly reason: Prose
  readonly after?: string
  readonly chosenOn?: string
  /** Only how to avoid a loss while pods come and go. A lasting fault gets its fix from Problems. */
  readonly fix?: string | undefined
  readonly pod?: Backend | undefined
  readonly nodes?: readonly string[]
}

type AwaitsPods = (service: string) => boolean

/** Reads the cause of a failure from the request's trace. `asked` is its host and path. */
export function diagnose(trace: RequestTrace, ending: Ending, asked: string, awaitsPods: AwaitsPods): Diagnosis {
  const hop = trace.hops.at(-1)
  if (ending.type === 'unresolved') return dnsFailure(hop, ending.message, ending.status !== 'TIMEOUT', awaitsPods)
  // A proxy's retry may come too late for the client. The cause is then the node that it waited for.
  const waitedFor = ending.type === 'timed out' && trace.hops.find((each) => each.role === 'proxy' && isDown(each))
  const down = waitedFor && connectionFailure(waitedFor, trace.decision?.proxy, awaitsPods)
  if (down) return down
  const { decision } = trace
  const isProxys = decision !== undefined && ending.type === 'status'
  if (isProxys && decision.outcome === 'no-endpoints')
    return noEndpoints(decision.service ?? '', `${decision.proxy} found`, awaitsPods)
  const byProxy = isProxys ? proxyCause(decision, asked) : undefined
  const wasSent = decision?.outcome === 'timeout' || decision?.outcome === 'upstream-failed'
  if (byProxy && (!wasSent || hop?.role !== 'proxy')) return byProxy
  // A response proves that the first hop worked. Without one, the proxy itself may have failed, not its backend.
  const failed = ending.type === 'status' ? hop : (trace.hops.findLast(isBrokenProxy) ?? hop)
  const found = failed && connectionFailure(failed, decision?.proxy, awaitsPods)
  if (found) return found
  const pod = hop?.backend
  if (byProxy) return { ...byProxy, pod }
  const name = pod?.name ?? (hop?.destination ? hostPort(hop.destination) : 'the server')
  if (ending.type === 'status')
    return {
      cause: 'app-error',
      reason: `${name} answered ${asked} with status ${ending.status}`,
      pod,
    }
  if (ending.type === 'timed out' && hop?.destination && !hop.obstacle)
    return {
      cause: 'slow',
      reason: `${name} accepted the connection but did not answer in time`,
      pod,
    }
  return {
    cause: 'unknown',
    reason: hop?.broken
      ? `${name} closed the connection without an answer, and the trace does not show why`
      : `the trace shows no known cause (${ending.message})`,
    pod,
  }
}

/** `how` describes how a response without an error status differs from what an incident's clients expect. */
export function wrongAnswer(pod: Backend | undefined, how: string): Diagnosis {
  const reason = `${pod?.name ?? 'the server'} ${how}`
  return { cause: 'wrong-answer', reason, fix: 'Send the requests to the application itself.', pod }
}

const isDown = (hop: Hop): boolean => hop.obstacle?.type === 'down' || hop.condition?.type === 'node-down'
const isBrokenProxy = (hop: Hop): boolean => hop.role === 'client' && hop.condition?.type === 'node-down'

function connectionFailure(hop: Hop, proxy: string | undefined, awaitsPods: AwaitsPods): Diagnosis | undefined {
  const { backend: pod, destination } = hop
  const obstacle = hop.obstacle?.type
  const stopped = outranksPolicy(hop.condition) ? undefined : blocked(hop, awaitsPods)
  if (stopped) return stopped
  if (!destination) return undefined
  const name = pod?.name ?? hostPort(destination)
  if (isDown(hop))
    return {
      cause: 'node-down',
      reason: pod ? `sent to ${name} on ${pod.node}, which was down` : `sent to ${name}, whose node was down`,
      fix:
        (hop.isSpread ? 'The replicas are on several nodes, so' : 'Spread replicas over nodes, so that') +
        ' only a share is lost until the node is marked NotReady. ' +
        'Only client retries avoid that loss.',
      pod,
      nodes: pod ? [pod.node] : [],
    }
  if (obstacle === 'partition')
    return {
      cause: 'partition',
      reason: `sent to ${name}${pod ? ` on ${pod.node}` : ''} across a network partition`,
      pod,
      nodes: pod ? [pod.node] : [],
    }
  if (obstacle === 'no-route')
    return {
      cause: 'no-route',
      reason: `sent to ${name}, with no route there or back`,
      pod,
    }
  if (pod) return podFailure(hop, pod, destination.port, proxy)
  if (obstacle === 'no-host' || obstacle === 'no-rule' || obstacle === 'no-listener')
    return {
      cause: 'no-route',
      reason: hop.service
        ? `sent to ${name}, an endpoint of Service ${hop.service} at which nothing answers`
        : `no kube-proxy rule or listener matched ${name}`,
    }
  return undefined
}

function podFailure(hop: Hop, pod: Backend, port: number, proxy: string | undefined): Diagnosis | undefined {
  const { condition } = hop
  const { name } = pod
  const crash = condition?.type === 'crashed' ? `${condition.reason}, exit code ${condition.exitCode}` : undefined
  const crashFix = 'Find out why the container ended with kubectl describe pod and kubectl logs --previous.'
  if (hop.broken)
    return crash || condition?.type === 'stopped'
      ? {
          cause: 'killed-in-flight',
          reason: `in flight when ${name} ${crash ? `ended (${crash})` : 'was stopped'}`,
          fix: crash
            ? crashFix
            : 'Let the app finish its requests: add a preStop sleep, and a terminationGracePeriodSeconds that ' +
              'covers it and the slowest request.',
          pod,
        }
      : undefined
  if (!hop.obstacle) return undefined
  const stale = (what: string, fix: string): Diagnosis => {
    const start = `sent to ${name} after ${what}`
    if (hop.role === 'proxy') return { cause: 'exited', reason: `${start} and before ${proxy} removed it`, fix, pod }
    if (!hop.translatedOn) return { cause: 'exited', reason: `${start}, while DNS still listed it`, fix, pod }
    const reason = `${start} and before kube-proxy on `
    return { cause: 'exited', reason, chosenOn: hop.translatedOn, after: ' removed it', fix, pod }
  }
  switch (condition?.type) {
    case 'stopped':
      return stale(
        'it exited',
        pod.hasPreStop
          ? 'Make the preStop hook last until every proxy has removed the pod, and check that kube-proxy runs.'
          : 'Add a preStop hook that sleeps a few seconds, so that the pod serves until every proxy has removed it.',
      )
    case 'crashed':
      return stale(`its container ended (${crash})`, crashFix)
    case 'starting':
      return {
        cause: 'not-listening',
        reason: `sent to ${name} soon after its start, while nothing listened on port ${port}`,
        fix: pod.hasReadinessProbe
          ? `Make the readiness probe check port ${port}.`
          : 'Add a readiness probe, so that the pod gets requests only when it can answer them.',
        pod,
      }
    case 'no-ports':
      return { cause: 'not-listening', reason: prose`sent to ${listenerText(condition, name, port)}`, pod }
    case 'other-ports':
    case 'other-address':
      return { cause: 'wrong-port', reason: prose`sent to ${listenerText(condition, name, port)}`, pod }
    default:
      return undefined
  }
}

function blocked(
  { service = '', backend: pod, translatedOn = '', obstacle: fact }: Hop,
  awaitsPods: AwaitsPods,
): Diagnosis | undefined {
  switch (fact?.type) {
    case 'no-endpoints':
      return noEndpoints(service, 'kube-proxy had', awaitsPods)
    case 'no-local-endpoints':
      return {
        cause: 'no-endpoints',
        reason: `Service ${service} has the traffic policy Local and no endpoint on `,
        chosenOn: translatedOn,
        after: '',
      }
    case 'source-range':
      return {
        cause: 'policy-drop',
        reason: `dropped by the loadBalancerSourceRanges of Service ${service}`,
      }
    case 'policy':
      return {
        cause: 'policy-drop',
        reason:
          `dropped by NetworkPolicy ${fact.policies.join(', ')}, which allows no such ` +
          `${fact.direction === 'ingress' ? 'ingress to' : 'egress from'} ${fact.pod.split('/')[1]}`,
        pod: fact.direction === 'ingress' ? pod : undefined,
      }
    default:
      return undefined
  }
}

function noEndpoints(service: string, who: string, awaitsPods: AwaitsPods): Diagnosis {
  return {
    cause: 'no-endpoints',
    reason: `${who} no ready endpoint for Service ${service}`,
    fix: awaitsPods(service)
      ? 'To serve while a pod is replaced, run several replicas with a PodDisruptionBudget.'
      : undefined,
  }
}

function dnsFailure(hop: Hop | undefined, message: string, answered: boolean, awaitsPods: AwaitsPods): Diagnosis {
  if (answered) return { cause: 'dns', reason: `DNS had no address for ${message}` }
  const fact = hop?.obstacle
  const isStopped = hop && blocked(hop, awaitsPods) !== undefined
  const found =
    hop && (isStopped || fact?.type === 'down' || fact?.type === 'partition') && connectionFailure(hop, '', awaitsPods)
  const start = !isStopped || fact?.type === 'policy' ? 'the DNS query was' : 'for the DNS query,'
  const server = hop?.backend?.name ?? 'the name server'
  return {
    cause: 'dns',
    reason: found
      ? prose`${start} ${found.reason}${found.chosenOn ?? ''}`
      : `the DNS query got no answer from ${server}`,
    fix: found && found.cause === 'node-down' && hop?.isSpread ? found.fix : undefined,
    pod: hop?.backend,
    nodes: (found && found.nodes) || [],
  }
}
