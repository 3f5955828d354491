export interface ForwardTarget {
  readonly namespace: string
  /** In kubectl's form, such as `service/web`. */
  readonly object: string
  readonly port: number
}

/** Still starting while it has neither `url` nor `error`. */
export interface PortForward extends ForwardTarget {
  readonly id: number
  readonly url?: string
  /** Why it ended. */
  readonly error?: string
}

/** A port that the cluster wants on this computer: a node port, a load balancer, a kind mapping or a command's. */
export interface HostPort {
  readonly id: string
  /** For example `node port of default/web: 30080`. Untrusted plain text. */
  readonly what: string
  readonly protocol: 'tcp' | 'udp'
  /** The port that it prefers on this computer. 0 means any. */
  readonly wanted: number
  /** The node port that it stands for. */
  readonly nodePort?: number
  /** Where it really is. Absent while it waits for `forward.open`. */
  readonly port?: number
  /** The lab was untrusted when it asked for the port. */
  readonly neededClick: boolean
}

/** The `id` of the port that a command on this node listens on. */
export const listenerPortId = (machine: string, port: number): string => `listener ${machine} ${port}`

export interface ForwardCalls {
  /** Opens a port that waits for a click, until the lab stops. Returns where it is. */
  'forward.open': { readonly argument: { readonly id: string }; readonly result: number }
  /** Replaces an earlier forward to the same target. */
  'forward.start': { readonly argument: ForwardTarget; readonly result: null }
  'forward.stop': { readonly argument: { readonly id: number }; readonly result: null }
}

export interface ForwardStreams {
  /** Emits immediately, then on each change. */
  'forward.ports': { readonly argument: null; readonly event: readonly HostPort[] }
  /** Emits immediately, then on each change. */
  'forward.state': { readonly argument: null; readonly event: readonly PortForward[] }
}
