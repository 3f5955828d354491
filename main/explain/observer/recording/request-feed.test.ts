import { expect, test } from 'vitest'
import { RequestRecord } from '../../../control-plane/apiserver/pipeline/request-record.ts'
import { Trace } from '../../../kernel/trace.ts'
import { RequestFeed } from './request-feed.ts'

test('keeps the newest 1,000 writes, and the newest 1,000 reads and lease renewals', () => {
  const trace = new Trace(() => 0)
  const feed = new RequestFeed(trace)
  const send = (verb, resource) =>
    Array.from({ length: 1_200 }, () => {
      const span = trace.start('kube-apiserver@controlplane', `${verb} ${resource}`, { verb, resource }, 0)
      trace.emit(span.id, new RequestRecord())
      trace.end(span)
      return span.id
    })
  const isKept = (id) => {
    try {
      feed.listenRequest(id, () => {})()
      return true
    } catch (error) {
      if (error.message !== 'the request has expired') throw error
      return false
    }
  }
  const [writes, reads, renewals] = [send('update', 'pods'), send('get', 'pods'), send('update', 'leases')]
  expect([...writes, ...reads, ...renewals].filter(isKept)).toEqual([...writes.slice(200), ...renewals.slice(200)])
  feed.close()
})
