import { once } from 'node:events'
import { WebSocket } from 'ws'
import { bridgeOver, type Bridge } from '../../../preload/contract/bridge.ts'
import type { LabFrame } from '../../../preload/contract/frames.ts'
import type { ArgumentOf, EventOf, StreamName, Streams } from '../../../preload/contract/services.ts'

/** Connects to a lab as a window does. The connection ends with the lab. */
export async function connectBridge(windowUrl: string): Promise<Bridge> {
  const { host, search } = new URL(windowUrl)
  const socket = new WebSocket(`ws://${host}/bridge${search}`)
  await once(socket, 'open')
  return bridgeOver({
    send: (frame) => socket.send(JSON.stringify(frame)),
    onFrame: (handler) => socket.on('message', (data: Buffer) => handler(JSON.parse(data.toString()) as LabFrame)),
    onState: (handler) => {
      handler('open')
      socket.on('close', () => handler('closed'))
    },
  })
}

/** A stream's value now. A listener that stays may get a change only seconds later. */
export function firstEvent<N extends StreamName>(
  bridge: Bridge,
  name: N,
  argument: ArgumentOf<Streams[N]>,
): Promise<EventOf<Streams[N]>> {
  return new Promise((resolve, reject) => {
    const stop = bridge.listen(name, argument, (event) => (resolve(event), stop()), reject)
  })
}
