import { BridgeError, type Bridge } from '../../preload/contract/bridge.ts'
import { listenerPortId, type ForwardTarget, type PortForward } from '../../preload/contract/port-forward.ts'
import type { ConsoleBridge, LoginEvent } from '../cluster/console/console-services.ts'
import { schemeOfPort } from '../kernel/network/port-scheme.ts'

export const forwardsMax = 32

/** The window's port forwards. Each is a `kubectl port-forward` on the first control-plane node. */
export class PortForwards {
  readonly #forwards = new Map<number, PortForward>()
  readonly #stops = new Map<number, () => void>()
  readonly #listeners = new Set<(forwards: readonly PortForward[]) => void>()
  // Clear of the IDs of other console sessions.
  #nextId = 2 ** 41

  start(thread: Bridge, machine: string, { namespace, object, port }: ForwardTarget): void {
    if (!Number.isInteger(port) || port < 1 || port > 65_535) throw invalid('the port must be from 1 to 65535')
    if (!/^[a-z]+\/[a-z0-9.-]+$/.test(object)) throw invalid('the object must have the form kind/name')
    for (const other of this.#forwards.values()) {
      if (other.namespace === namespace && other.object === object && other.port === port) this.stop(other.id)
    }
    if (this.#forwards.size >= forwardsMax) throw invalid(`no more than ${forwardsMax} port forwards at a time`)

    const id = this.#nextId++
    const update = (state: Pick<PortForward, 'url' | 'error'>): void => {
      this.#forwards.set(id, { id, namespace, object, port, ...state })
      this.#notify()
    }
    let output = ''
    let isOpening = false
    const receive = (event: LoginEvent): void => {
      if (event.type === 'unreachable') return update({ error: event.reason })
      if (event.type === 'blocked') return
      if (event.type === 'exit') {
        const lastLine = event.lost ? '' : output.trim().split('\n').at(-1)
        return update({ error: lastLine || 'The connection was lost' })
      }
      output = (output + Buffer.from(event.bytes).toString()).slice(-2_000)
      const local = /Forwarding from 127\.0\.0\.1:(\d+) -> (\d+)\n/.exec(output)
      // The line after those says where the port is, or that it waits for a click, which this call was.
      if (!local || isOpening || !/on this computer.*\n/.test(output)) return
      isOpening = true
      const scheme = schemeOfPort(Number(local[2]))
      const settle = (state: Pick<PortForward, 'url' | 'error'>): void => {
        if (this.#forwards.has(id) && !this.#forwards.get(id)?.error) update(state)
      }
      thread.call('forward.open', { id: listenerPortId(machine, Number(local[1])) }).then(
        (opened) => settle({ url: `${scheme}://127.0.0.1:${opened}/` }),
        (error: Error) => settle({ error: error.message }),
      )
    }
    const flags = ['--kubeconfig=/etc/kubernetes/admin.conf', `--namespace=${namespace}`]
    const argv = ['kubectl', 'port-forward', ...flags, object, `:${port}`]
    update({})
    const stop = (thread as unknown as ConsoleBridge).listen(
      'console.login',
      { type: 'open', id, machine, argv, tty: false, stdin: false },
      receive,
      () => this.stop(id),
    )
    this.#stops.set(id, stop)
  }

  stop(id: number): void {
    this.#stops.get(id)?.()
    this.#stops.delete(id)
    if (this.#forwards.delete(id)) this.#notify()
  }

  listen(listener: (forwards: readonly PortForward[]) => void): () => void {
    this.#listeners.add(listener)
    listener([...this.#forwards.values()])
    return () => void this.#listeners.delete(listener)
  }

  #notify(): void {
    for (const listener of this.#listeners) listener([...this.#forwards.values()])
  }
}

function invalid(message: string): BridgeError {
  return new BridgeError({ code: 'invalid', message })
}
