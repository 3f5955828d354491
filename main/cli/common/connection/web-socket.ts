/** A WebSocket to the API server, for exec, attach and port-forward. Messages are binary. */
export interface WebSocketConnection {
  /** The subprotocol that the server chose. */
  readonly protocol: string
  /** Messages are buffered until a handler is set. */
  onMessage(handler: (bytes: Uint8Array) => void): void
  /** The handler is called once, with `error` set if the connection failed. */
  onClose(handler: (error?: Error) => void): void
  send(bytes: Uint8Array): void
  close(): void
}
