import { expect, test, vi } from 'vitest'
import { outsideCalls } from './outside-calls.node.ts'

const call = { url: 'https://127.0.0.1:9443/', body: '{}', headers: {}, timeoutMs: 1_000 }

function setUp(isLoopbackOpen: boolean) {
  const [post, send] = [vi.fn(), vi.fn()]
  return { post, send, ...outsideCalls(post, send, isLoopbackOpen) }
}

test('a call is sent only with a permit, to its addresses, and the gate gets none of its data', async () => {
  const { post, send, perform, receive } = setUp(false)
  const [refused, permitted] = [perform(call), perform(call)]
  expect(post.mock.calls[0]).toEqual([{ type: 'call', id: 1, url: call.url }])
  receive({ type: 'call-permit', id: 1, permit: { problem: 'no' } })
  expect([await refused, send.mock.calls]).toEqual([{ problem: 'no' }, []])
  receive({ type: 'call-permit', id: 2, permit: { addresses: ['127.0.0.1'] } })
  await permitted
  expect(send.mock.calls).toEqual([[{ ...call, addresses: ['127.0.0.1'] }]])
})

test('an open loopback needs no main thread, and closing refuses every call', async () => {
  const { post, send, perform, close } = setUp(true)
  await perform(call)
  expect(post).not.toHaveBeenCalled()
  const waiting = perform({ ...call, url: 'https://hook.example.org/' })
  close('sealed')
  expect([await waiting, await perform(call)]).toEqual([{ problem: 'sealed' }, { problem: 'sealed' }])
  expect(send).toHaveBeenCalledTimes(1)
})
