/**
 * The messages between window and lab, over Electron's IPC (through contextBridge) or a WebSocket. Frames are plain
 * JSON values, delivered in order and never lost while the port is open. The window sends `call` and `listen`; the lab
 * responds to a call with one `result` or `error`, and to a listen with any number of `event`s, then at most one `end`.
 * The window chooses the ids and never reuses one on a port.
 */
export type WindowFrame =
  | { readonly type: 'call'; readonly id: number; readonly name: string; readonly argument: unknown }
  | { readonly type: 'listen'; readonly id: number; readonly name: string; readonly argument: unknown }
  /** Unsubscribes: the lab releases the stream and sends nothing more for this id, not even `end`. */
  | { readonly type: 'unlisten'; readonly id: number }

export type LabFrame =
  | { readonly type: 'result'; readonly id: number; readonly value: unknown }
  | { readonly type: 'error'; readonly id: number; readonly error: BridgeFailure }
  | { readonly type: 'event'; readonly id: number; readonly event: unknown }
  /** The stream has ended. `error` is set if it failed or could not start. */
  | { readonly type: 'end'; readonly id: number; readonly error?: BridgeFailure }

/**
 * Why a call or stream failed. `code` is machine-readable and `message` is for the user. A failed API request is not a
 * BridgeFailure: it is a result with its HTTP status.
 */
export interface BridgeFailure {
  readonly code: 'not-found' | 'invalid' | 'unavailable' | 'unsupported' | 'disconnected' | 'internal'
  readonly message: string
  /** The Kubernetes Status that ended a watch, if any, such as 410 Expired. */
  readonly status?: { readonly code?: number; readonly reason?: string; readonly message?: string }
}

/** The window's end of the connection. */
export interface FramePort {
  send(frame: WindowFrame): void
  /** Frames that arrive before a handler is set are buffered for it. One handler at a time. */
  onFrame(handler: (frame: LabFrame) => void): void
  /**
   * Reports whether the lab is reachable: immediately, then on each change. One handler at a time. A closed port may
   * reopen (after a server restart); the window must then repeat its calls and subscriptions.
   */
  onState(handler: (state: PortState) => void): void
}

/** What Electron's preload exposes as `window.orrery`. */
export interface PreloadPort extends Omit<FramePort, 'onFrame'> {
  /** Frames arrive as text, because contextBridge copies objects far more slowly than the page parses them. */
  onFrame(handler: (text: string) => void): void
  /** The path of a dropped `File`, or '' if it is not on disk. */
  pathOf(file: object): string
}

export type PortState = 'connecting' | 'open' | 'closed'
