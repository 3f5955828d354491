import type { TrafficCause } from '../../preload/contract/traffic.ts'
import type { ProxyDecision } from '../kernel/http.ts'

interface Cause {
  readonly cause: TrafficCause
  readonly reason: string
  readonly fix: string
}

/** The cause for a request that a proxy answered itself, other than for lack of endpoints. */
export function proxyCause({ proxy, outcome, source, text }: ProxyDecision, asked: string): Cause | undefined {
  const at = source ? ` for ${source.kind} ${source.name}` : ''
  const refused = (cause: TrafficCause, fix: string): Cause => ({
    cause,
    reason: `${proxy} refused it${at} (${text})`,
    fix,
  })
  switch (outcome) {
    case 'no-route':
      return {
        cause: 'no-route',
        reason: `${proxy} has no rule for ${asked}`,
        fix: "Check the route's host and path, and its ingressClassName or parentRefs.",
      }
    case 'bad-backend':
      return {
        cause: 'proxy-error',
        reason: `${proxy} could not use the route's backend (${text})`,
        fix: "Correct the Service's name and port in the route.",
      }
    case 'refused':
    case 'bad-request':
      return refused('proxy-error', "Read the route's status and events, and the controller's log.")
    case 'not-simulated':
      return refused('not-simulated', 'Remove that from the route in this lab. A real controller may accept it.')
    case 'forbidden':
      return refused(
        'forbidden',
        "Allow the clients' address. The proxy sees a node's address, unless its Service has externalTrafficPolicy Local.",
      )
    case 'unauthorized':
      return refused('unauthorized', 'These clients send no credentials. Use a path without authentication.')
    case 'rate-limited':
      return refused('rate-limited', 'Send fewer requests, or raise the limit.')
    case 'too-large':
      return refused('body-too-large', "Raise the route's limit on the body size.")
    case 'redirect':
      return {
        cause: 'redirect',
        reason: `${proxy} answered${at} itself (it ${text})`,
        fix: 'These clients follow no redirects. Route their URL to the application.',
      }
    case 'answered':
      return {
        cause: 'proxy-error',
        reason: `${proxy} answered${at} itself (${text})`,
        fix: 'Give the rule a backend.',
      }
    case 'timeout':
      return {
        cause: 'proxy-timeout',
        reason: `${proxy} stopped waiting${at} (${text})`,
        fix: "Raise the route's timeout. If the pods are overloaded, add replicas or raise their CPU limit.",
      }
    case 'upstream-failed':
      return {
        cause: 'proxy-error',
        reason: `${proxy} got no response from the backend${at} (${text})`,
        fix: "Check the backend's protocol and address, and read the pod's logs.",
      }
    case 'forwarded':
    case 'no-endpoints':
      return undefined
  }
}
