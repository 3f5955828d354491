import { expect, test, vi } from 'vitest'
import { GatedOutput } from './gated-output.node.ts'

function blockedGate() {
  const held: (() => void)[] = []
  const gate = (send: () => void, onBlocked?: (message: string) => void) => {
    held.push(send)
    onBlocked?.('waiting for disk space')
  }
  return { gate, release: () => held.splice(0).forEach((send) => send()) }
}

const newOutput = () => ({ backlogBytes: 0, respond: vi.fn(), open: vi.fn(), send: vi.fn(), end: vi.fn() })

test('a response that cannot be stored becomes an error, and is not sent later', () => {
  const [{ gate, release }, output] = [blockedGate(), newOutput()]
  new GatedOutput(output, gate).respond({ status: 201, headers: {} })
  release()
  expect(output.respond.mock.calls.map(([{ status, body }]) => [status, body.message])).toEqual([
    [507, 'the lab is waiting for disk space; this request may still take effect'],
  ])
})

test('an exec session says once that it waits, and then continues', () => {
  const [{ gate, release }, output] = [blockedGate(), newOutput()]
  const gated = new GatedOutput(output, (send) => send(), { gate, tty: false })
  gated.open({ status: 101, headers: {} })
  for (const text of ['a', 'b']) gated.send({ channel: 'stdout', bytes: Buffer.from(text) })
  const sent = () => output.send.mock.calls.map(([{ channel, bytes }]) => `${channel} ${bytes}`)
  expect(sent()).toEqual(['stderr orrery: waiting for disk space\n'])
  release()
  expect(sent().slice(1)).toEqual(['stdout a', 'stdout b'])
})
