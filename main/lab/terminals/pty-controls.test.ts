import { EventEmitter } from 'node:events'
import { expect, test, vi } from 'vitest'
import { unixControls, windowsControls } from './pty-controls.ts'

const size = { columns: 80, rows: 24 }

function windowsPty() {
  const agent = { inSocket: new EventEmitter(), exitCode: undefined as number | undefined }
  const pty = { _agent: agent, write: vi.fn(), resize: vi.fn() }
  return { agent, pty, controls: windowsControls(pty) }
}

test('on Windows, a write that fails later is no uncaught error, and ends the input', () => {
  const { agent, pty, controls } = windowsPty()
  controls.write('a')
  agent.inSocket.emit('error', new Error('write EAGAIN'))
  controls.write('b')
  expect(pty.write.mock.calls).toEqual([['a']])
})

test('on Windows, nothing reaches a pty whose shell has ended', () => {
  const { agent, pty, controls } = windowsPty()
  controls.resize(size)
  agent.exitCode = 0
  controls.resize({ columns: 100, rows: 30 })
  controls.write('a')
  expect(pty.resize.mock.calls).toEqual([[80, 24]])
  expect(pty.write).not.toHaveBeenCalled()
})

test('on Unix, a closed pty is not resized', () => {
  const pty = Object.assign(new EventEmitter(), { fd: -1, resize: vi.fn() })
  const controls = unixControls(pty)
  controls.resize(size)
  pty.emit('close')
  controls.resize({ columns: 100, rows: 30 })
  expect(pty.resize.mock.calls).toEqual([[80, 24]])
})
