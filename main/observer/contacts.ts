import type { LinkPath } from '../../preload/contract/component-health.ts'
import type { CallObserver } from '../kernel/network/call-outcome.ts'
import type { Endpoint } from '../kernel/network/connection.ts'
import type { Network } from '../kernel/network/network.ts'
import { shortText } from '../kernel/short-text.ts'
import { untracedClient } from '../node-commands/clients/request-trace.ts'

export interface CallFailure {
  readonly message: string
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
  port === 443 && url.startsWith('/api') ? 'proxy' : undefined

/** Undefined for a response that shows a working path, even if the request itself was wrong. */
function errorOf(outcome: Outcome): string | undefined {
  if (outcome instanceof Error) return outcome.message
  const { status, body } = outcome
  if (status !== 400 && status !== 401 && status !== 403) return undefined
  const text =
    body instanceof Uint8Array
      ? new TextDecoder().decode(body.subarray(0, messageMax)).trim()
      : ((body as { message?: string } | undefined)?.message ?? '')
  if (status === 401) return text || 'Unauthorized'
  return /User .* cannot |^Forbidden \(user=|HTTP request to an HTTPS server/.test(text) ? text : undefined
}

/** The last outcome on each communication path, as its client saw it. */
export class Contacts {
  readonly #network: Network
  readonly #byPath = new Map<LinkPath, Map<string, Contact>>()

  constructor(network: Network) {
    this.#network = network
    network.onCall = ({ name, stack }, to, url, outcome) => {
      const path = stack.parent ? pathOfPodCall(to, url) : pathOfCall(name, url)
      if (!path) return
      const error = errorOf(outcome)
      const key = path === 'kubectl' ? '' : path === 'to-kubelet' ? to.address : stack.machine
      // A lesson's checks neither cause nor hide the learner's failures.
      if (name === untracedClient && (error || this.get(path, key))) return
      this.#record(path, key, stack.machine, to, error, outcome instanceof Error ? undefined : outcome.status)
    }
    network.onPodDial = (from, to, obstacle) => {
      if (!to.parent || from.machine === to.machine) return
      if (obstacle === 'no-route')
        this.#record(
          'pods',
          from.machine,
          from.machine,
          { address: to.address, port: 0 },
          `no route between ${from.address} on ${from.machine} and ${to.address} on ${to.machine}`,
        )
      else if (!obstacle)
        for (const { machine } of [from, to]) this.#record('pods', machine, machine, { address: to.address, port: 0 })
    }
  }

  /** `key` is the client's machine; for `to-kubelet` the kubelet's address, and for `kubectl` empty. */
  get(path: LinkPath, key: string): Readonly<Contact> | undefined {
    return this.#byPath.get(path)?.get(key)
  }

  #record(path: LinkPath, key: string, from: string, to: Endpoint, error?: string, status?: number): void {
    let contacts = this.#byPath.get(path)
    if (!contacts) this.#byPath.set(path, (contacts = new Map<string, Contact>()))
    let contact = contacts.get(key)
    if (!contact) contacts.set(key, (contact = { from, to, hasConnected: false, failure: undefined }))
    contact.from = from
    contact.to = to
    contact.hasConnected ||= error === undefined
    const now = this.#network.kernel.now()
    const since = contact.failure && contact.failure.status === status ? contact.failure.since : now
    contact.failure =
      error === undefined ? undefined : { message: shortText(error, messageMax), status, since, lastAt: now }
  }
}
