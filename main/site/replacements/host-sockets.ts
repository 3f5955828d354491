import type * as original from '../../cluster-thread/host-sockets.node.ts'

export const openHostSockets: typeof original.openHostSockets = () => Promise.resolve(undefined)

export const storedPortPolicy: typeof original.storedPortPolicy = () => () => 'this host has no port'

export const recordProvenance: typeof original.recordProvenance = () => {}

export const publishPort: typeof original.publishPort = () => ({ port: Promise.resolve(0), close() {} })

export const httpsTransport: typeof original.httpsTransport = () => ({
  perform: () => Promise.resolve({ problem: 'calling a server outside the lab needs the desktop app' }),
  close() {},
})
