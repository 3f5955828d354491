import { expect, it } from 'vitest'
import type { EngineMessage } from './environment.ts'
import { RerunningPort } from './rerunning-port.ts'

it('shows each call once, reruns long output rarely, and serves the next process', async () => {
  const sent: EngineMessage[] = []
  const port = new RerunningPort((message) => message !== 'progress' && sent.push(message))
  const types = ['flush', 'read', ...Array<string>(100).fill('flush'), 'read']
  let runs = 0
  port.on('message', (start) => {
    runs++
    const replies = types.map((type) => {
      port.postMessage({ value: { type } })
      return port.receive()
    })
    const value = { type: 'exit', seen: [start, replies[1], replies.at(-1)] }
    return Promise.resolve(port.postMessage({ value }))
  })
  for (const process of ['first', 'second']) {
    runs = 0
    for (let index = 0; index <= types.length; index++) await port.deliver({ process, index })
    const exit = { type: 'exit', seen: [0, 2, types.length].map((index) => ({ process, index })) }
    expect(sent.splice(0)).toEqual([...types.map((type) => ({ value: { type } })), { value: exit }])
    expect(runs).toBeLessThan(10)
  }
})
