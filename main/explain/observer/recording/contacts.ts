import type { LinkPath } from '../../../../preload/contract/component-health.ts'
import type { CallObserver } from '../../../kernel/network/call-outcome.ts'
import type { Endpoint } from '../../../kernel/network/connection.ts'
import type { Network } from '../../../kernel/network/network.ts'
import { shortText } from '../../../kernel/short-text.ts'
import { untracedClient } from '../../../node-commands/clients/request-trace.ts'
import { causeOf, type FailureCause } from '../../../kernel/failure-cause.ts'
import type { Process } from '../../../kernel/machine.ts'

export interface CallFailure {
  /** For display. */
  readonly message: string
  readonly cause: FailureCause | undefined
  /** Undefined if no response arrived. */
  readonly status?: number | undefined
  readonly since: number
  readonly lastAt: number
}

/** How a client last fared on a path. */
export interface Contact {
  /** The client's machine. */
  from: string
  to: Endpoint
  hasConnected: boolean
  /** The last success. */
  servedAt: number
  failure: CallFailure | undefined
}

type Outcome = Parameters<CallObserver>[3]

const messageMax = 1_000
const kubeletCall = /^\/(containerLogs|exec|attach|portForward)\//

function pathOfCall(caller: string | undefined, url: string): LinkPath | undefined {
  switch (caller) {
    case 'kube-apiserver':
      return url === '' ? 'etcd' : kubeletCall.test(url) ? 'to-kubelet' : undefined
    case 'kubelet':
      // It also sends probes, to any URL.
      return url.startsWith('/apis/coordination.k8s.io/') || url.startsWith('/api/v1/nodes') ? 'kubelet' : undefined
    case 'cloud-controller-manager':
      return url.startsWith('/api') ? 'cloud' : undefined
    case 'kube-scheduler':
      return 'scheduler'
    case 'kube-controller-manager':
      return 'controllers'
    case 'kube-proxy':
      return caller
    case 'kubectl':
    case untracedClient:
      return 'kubectl'
    default:
      return undefined
  }
}

const pathOfPodCall = ({ port }: Endpoint, url: string): LinkPath | undefined =>
  port === 443 && url.startsWith('/api') ? 'from-pod' : undefined

type Failure = Pick<CallFailure, 'message' | 'cause' | 'status'>

/** Undefined for a response that shows a working path, even if the request itself was wrong. */
function failureOf(outcome: Outcome): Failure | undefined {
  if (outcome instanceof Error) return { message: outcome.message, cause: causeOf(outcome) }
  const { status, body } = outcome
  if (status !== 400 && status !== 401 && status !== 403) return undefined
  const cause = causeOf(body)
  if (status !== 401 && !cause) return undefined
  const text =
    body instanceof Uint8Array
      ? new TextDecoder().decode(body.subarray(0, messageMax)).trim()
      : (body as { message?: string } | undefined)?.message
  return { message: text || 'Unauthorized', cause, status }
}

/** The last outcome on each communication path, as its client saw it. */
export class Contacts {
  /** For each call of kubectl or Helm on a node. `status` is undefined if no response arrived. */
  onUserCall: ((from: string, to: Endpoint, status: number | undefined) => void) | undefined
  readonly #network: Network
  readonly #byPath = new Map<LinkPath, Map<string, Contact>>()

  constructor(network: Network) {
    this.#network = network
    network.onCall = ({ name, stack }, to, url, outcome) => {
      if (!stack.parent && (name === 'kubectl' || name === 'helm'))
        this.onUserCall?.(stack.machine, to, outcome instanceof Error ? undefined : outcome.status)
      const path = stack.parent ? pathOfPodCall(to, url) : pathOfCall(name, url)
      if (!path) return
      const failure = failureOf(outcome)
      const key = path === 'kubectl' ? '' : path === 'to-kubelet' ? to.address : stack.machine
      // A lesson's checks neither cause nor hide the learner's failures.
      if (name === untracedClient && (failure || this.get(path, key))) return
      this.#record(path, key, stack.machine, to, failure)
    }
    network.onPodDial = (from, to, obstacle) => {
      if (!to.parent || from.machine === to.machine) return
      if (obstacle?.type === 'no-route')
        this.#record(
          'pods',
          from.machine,
          from.machine,
          { address: to.address, port: 0 },
          {
            message: `no route between ${from.address} on ${from.machine} and ${to.address} on ${to.machine}`,
            cause: { reason: 'unreachable' },
          },
        )
      else if (!obstacle)
        for (const { machine } of [from, to]) this.#record('pods', machine, machine, { address: to.address, port: 0 })
    }
  }

  /** `key` is the client's machine; for `to-kubelet` the kubelet's address, and for `kubectl` empty. */
  get(path: LinkPath, key: string): Readonly<Contact> | undefined {
    return this.#byPath.get(path)?.get(key)
  }

  /** Whether the server that a component needs has answered this process. True if it needs none. */
  wasServed({ name, machine, startedAt }: Pick<Process, 'name' | 'machine' | 'startedAt'>): boolean {
    const path = pathOfCall(name, name === 'kube-apiserver' ? '' : '/api/v1/nodes')
    return !path || (this.get(path, machine.name)?.servedAt ?? 0) >= startedAt
  }

  #record(path: LinkPath, key: string, from: string, to: Endpoint, failure?: Failure): void {
    let contacts = this.#byPath.get(path)
    if (!contacts) this.#byPath.set(path, (contacts = new Map<string, Contact>()))
    let contact = contacts.get(key)
    if (!contact) contacts.set(key, (contact = { from, to, hasConnected: false, servedAt: 0, failure: undefined }))
    contact.from = from
    contact.to = to
    const now = this.#network.kernel.now()
    if (!failure) {
      contact.hasConnected = true
      contact.servedAt = now
    }
    const since = contact.failure && contact.failure.status === failure?.status ? contact.failure.since : now
    contact.failure = failure && { ...failure, message: shortText(failure.message, messageMax), since, lastAt: now }
  }
}
