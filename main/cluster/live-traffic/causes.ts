import type { NameFailure } from '../../../preload/contract/evidence.ts'
import type { TrafficCause } from '../../../preload/contract/traffic.ts'
import { listenerText, outranksPolicy } from '../../explain/diagnosis/judges/connection.ts'
import type { HttpResponse } from '../../kernel/http.ts'
import { hostPort } from '../../kernel/network/connection.ts'
import { unmarked } from '../../text/marked-text.ts'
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
  readonly reason: string
  /** `reason` without the pod's name, for a summary that spans pods. Absent if it has no pod. */
  readonly generalReason?: string
  readonly after?: string
  readonly chosenOn?: string
  /** Only how to avoid a loss while pods come and go. A lasting fault gets its fix from Problems. */
  readonly fix?: string | undefined
  readonly pod?: Backend | undefined
  readonly nodes?: readonly string[]
}

interface Wording {
  readonly awaitsPods: (service: string) => boolean
  /** What a reason calls the pod that the request was sent to. */
  readonly nameOf: (pod: string) => string
}

const inGeneral: Wording = { awaitsPods: () => false, nameOf: () => 'a pod' }

/** Reads the cause of a failure from the request's trace. `asked` is its host and path. */
export function diagnose(
  trace: RequestTrace,
  ending: Ending,
  asked: string,
  awaitsPods: Wording['awaitsPods'],
): Diagnosis {
  const found = causeOf(trace, ending, asked, { awaitsPods, nameOf: (pod) => pod })
  return found.pod ? { ...found, generalReason: causeOf(trace, ending, asked, inGeneral).reason } : found
}

function causeOf(trace: RequestTrace, ending: Ending, asked: string, wording: Wording): Diagnosis {
  const hop = trace.hops.at(-1)
  if (ending.type === 'unresolved') return dnsFailure(hop, ending.message, ending.status !== 'TIMEOUT', wording)
  // A proxy's retry may come too late for the client. The cause is then the node that it waited for.
  const waitedFor = ending.type === 'timed out' && trace.hops.find((each) => each.role === 'proxy' && isDown(each))
  const down = waitedFor && connectionFailure(waitedFor, trace.decision?.proxy, wording)
  if (down) return down
  const { decision } = trace
  const isProxys = decision !== undefined && ending.type === 'status'
  if (isProxys && decision.outcome === 'no-endpoints')
    return noEndpoints(decision.service ?? '', `${decision.proxy} found`, wording)
  const byProxy = isProxys ? proxyCause(decision, asked) : undefined
  const wasSent = decision?.outcome === 'timeout' || decision?.outcome === 'upstream-failed'
  if (byProxy && (!wasSent || hop?.role !== 'proxy')) return byProxy
  // A response proves that the first hop worked. Without one, the proxy itself may have failed, not its backend.
  const failed = ending.type === 'status' ? hop : (trace.hops.findLast(isBrokenProxy) ?? hop)
  const found = failed && connectionFailure(failed, decision?.proxy, wording)
  if (found) return found
  const pod = hop?.backend
  if (byProxy) return { ...byProxy, pod }
  const server = hop?.destination ? hostPort(hop.destination) : 'the server'
  const name = pod ? wording.nameOf(pod.name) : server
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
  return {
    cause: 'wrong-answer',
    reason,
    ...(pod && { generalReason: `a pod ${how}` }),
    fix: 'Send the requests to the application itself.',
    pod,
  }
}

const isDown = (hop: Hop): boolean => hop.obstacle?.type === 'down' || hop.condition?.type === 'node-down'
const isBrokenProxy = (hop: Hop): boolean => hop.role === 'client' && hop.condition?.type === 'node-down'

function connectionFailure(hop: Hop, proxy: string | undefined, wording: Wording): Diagnosis | undefined {
  const { backend: pod, destination } = hop
  const obstacle = hop.obstacle?.type
  const stopped = outranksPolicy(hop.condition) ? undefined : blocked(hop, wording)
  if (stopped) return stopped
  if (!destination) return undefined
  const name = pod ? wording.nameOf(pod.name) : hostPort(destination)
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
  if (pod) return podFailure(hop, pod, name, destination.port, proxy)
  if (obstacle === 'no-host' || obstacle === 'no-rule' || obstacle === 'no-listener')
    return {
      cause: 'no-route',
      reason: hop.service
        ? `sent to ${name}, an endpoint of Service ${hop.service} at which nothing answers`
        : `no kube-proxy rule or listener matched ${name}`,
    }
  return undefined
}

function podFailure(
  hop: Hop,
  pod: Backend,
  name: string,
  port: number,
  proxy: string | undefined,
): Diagnosis | undefined {
  const { condition } = hop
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
      return { cause: 'not-listening', reason: `sent to ${unmarked(listenerText(condition, name, port))}`, pod }
    case 'other-ports':
    case 'other-address':
      return { cause: 'wrong-port', reason: `sent to ${unmarked(listenerText(condition, name, port))}`, pod }
    default:
      return undefined
  }
}

function blocked(
  { service = '', backend: pod, translatedOn = '', obstacle: fact }: Hop,
  wording: Wording,
): Diagnosis | undefined {
  switch (fact?.type) {
    case 'no-endpoints':
      return noEndpoints(service, 'kube-proxy had', wording)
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
    case 'policy': {
      const [, name = ''] = fact.pod.split('/')
      return {
        cause: 'policy-drop',
        reason:
          `dropped by NetworkPolicy ${fact.policies.join(', ')}, which allows no such ` +
          `${fact.direction === 'ingress' ? `ingress to ${wording.nameOf(name)}` : `egress from ${name}`}`,
        pod: fact.direction === 'ingress' ? pod : undefined,
      }
    }
    default:
      return undefined
  }
}

function noEndpoints(service: string, who: string, wording: Wording): Diagnosis {
  return {
    cause: 'no-endpoints',
    reason: `${who} no ready endpoint for Service ${service}`,
    fix: wording.awaitsPods(service)
      ? 'To serve while a pod is replaced, run several replicas with a PodDisruptionBudget.'
      : undefined,
  }
}

function dnsFailure(hop: Hop | undefined, message: string, answered: boolean, wording: Wording): Diagnosis {
  if (answered) return { cause: 'dns', reason: `DNS had no address for ${message}` }
  const fact = hop?.obstacle
  const isStopped = hop && blocked(hop, wording) !== undefined
  const found =
    hop && (isStopped || fact?.type === 'down' || fact?.type === 'partition') && connectionFailure(hop, '', wording)
  const start = !isStopped || fact?.type === 'policy' ? 'the DNS query was' : 'for the DNS query,'
  const server = hop?.backend?.name ?? 'the name server'
  return {
    cause: 'dns',
    reason: found ? `${start} ${found.reason}${found.chosenOn ?? ''}` : `the DNS query got no answer from ${server}`,
    fix: found && found.cause === 'node-down' && hop?.isSpread ? found.fix : undefined,
    pod: hop?.backend,
    nodes: (found && found.nodes) || [],
  }
}
