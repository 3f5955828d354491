import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { DownloadRequest } from '../../kernel/downloads.ts'
import { sha256 } from './cache.ts'
import { DownloadGate } from './gate.ts'
import { mockInternet, type MockPage } from './testing/mock-internet.ts'

const registry = 'https://registry.example.org'
const url = `${registry}/v2/a/manifests/1`
beforeEach(() => void vi.useFakeTimers({ toFake: ['Date'], now: 0 }))
afterEach(() => void vi.useRealTimers())

function setUp(pages: Record<string, MockPage>) {
  const { transport, sent } = mockInternet(pages)
  const gate = new DownloadGate({ allow: [registry], transport })
  const get = (request: Partial<DownloadRequest> = {}) =>
    gate.download({ url, requester: 'test', registry, ...request }, () => {}).result
  /** Tries at each of these times, and returns those at which the server was asked. */
  async function askedAt(times: number[], request?: Partial<DownloadRequest>) {
    const asked = []
    for (const seconds of times) {
      vi.setSystemTime(seconds * 1_000)
      const before = sent.length
      await get(request)
      if (sent.length > before) asked.push(seconds)
    }
    return asked
  }
  return { get, askedAt, sent }
}

test.each([
  [{ 'retry-after': '100' }, [0, 100, 300]],
  [{ 'retry-after': '5' }, [0, 5, 15]],
  [{ 'retry-after': '3600' }, [0, 3_600, 7_200]],
  [{ 'retry-after': '9'.repeat(400) }, [0, 21_600]],
  [{ 'retry-after': 'Fri, 01 Jan 2100 00:02:00 GMT', date: 'Fri, 01 Jan 2100 00:00:00 GMT' }, [0, 120]],
  [{ 'retry-after': 'soon' }, [0, 30]],
  [{}, [0, 30, 90, 210, 450, 930, 1_830, 2_730]],
])('a 429 pauses its registry in real time: %#', async (headers, times) => {
  const { askedAt } = setUp({ [url]: { status: 429, headers } })
  expect(await askedAt(times.flatMap((seconds) => (seconds ? [seconds - 1, seconds] : [0])))).toEqual(times)
})

test("the pause covers all of the registry's requests and no others, and a success ends the doubling", async () => {
  const pages: Record<string, MockPage> = { [url]: { status: 429 }, [`${registry}/b`]: 'B' }
  const { get, askedAt, sent } = setUp(pages)
  await Promise.all([get(), get()])
  expect([await get({ url: `${registry}/b` }), sent.length]).toMatchObject([{ status: 429 }, 2])
  expect(await get({ url: `${registry}/b`, registry: undefined })).toMatchObject({ status: 200 })
  expect(await askedAt([30], { url: `${registry}/b` })).toEqual([30])
  expect(await askedAt([31, 60, 61])).toEqual([31, 61])
})

test('a blob with the wrong digest is retried once at once, and then with a growing delay', async () => {
  const { askedAt } = setUp({ [url]: 'damaged' })
  expect(await askedAt([0, 1, 2, 30, 31, 90, 91], { digest: `sha256:${sha256('A')}` })).toEqual([0, 1, 31, 91])
})
