import { brotliCompressSync, deflateRawSync, deflateSync, gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { contentCodings, type DownloadRequest } from '../../kernel/downloads.ts'
import { sha256 } from './cache.ts'
import { DownloadGate } from './gate.ts'
import { mockInternet } from './testing/mock-internet.ts'

const url = 'https://files.example.org/'
const text = Buffer.from('kind: Pod\n')
const gzipped = gzipSync(text)

async function download(coding: string, body: Uint8Array, request: Partial<DownloadRequest> = {}) {
  const { transport } = mockInternet({ [url]: { headers: { 'content-encoding': coding }, body: [body] } })
  const gate = new DownloadGate({ allow: [url], transport, limits: { bytes: 10_000 } })
  const result = await gate.download({ url, requester: 'test', decode: contentCodings, ...request }, () => {}).result
  return result.ok ? Buffer.from(result.body) : `${result.reason}: ${result.message}`
}

test.each([
  ['gzip', gzipped],
  ['X-GZIP', gzipped],
  ['deflate', deflateSync(text)],
  ['deflate', deflateRawSync(text)],
  ['br', brotliCompressSync(text)],
  ['gzip, br', brotliCompressSync(gzipped)],
  ['identity', text],
])('decodes %s', async (coding, body) => expect(await download(coding, body)).toEqual(text))

test('leaves alone what the client does not decode', async () => {
  expect(await download('gzip', gzipped, { decode: undefined })).toEqual(gzipped)
  expect(await download('br', text, { decode: ['gzip'] })).toEqual(text)
  expect(await download('gzip', new Uint8Array(), { method: 'HEAD' })).toHaveLength(0)
})

test('the size limit applies to the decoded body', async () => {
  expect(await download('gzip', gzipSync(Buffer.alloc(10_000)))).toHaveLength(10_000)
  expect(await download('gzip', gzipSync(Buffer.alloc(10_001)))).toMatch(/^too-large: /)
  expect(await download('br', brotliCompressSync(Buffer.alloc(10_001)))).toMatch(/^too-large: /)
  expect(await download('gzip', gzipped, { maxBytes: text.length })).toEqual(text)
  expect(await download('gzip', gzipped, { maxBytes: text.length - 1 })).toMatch(/^too-large: /)
})

test.each([
  ['gzip', gzipped.subarray(0, -4), /^truncated: .*damaged or incomplete gzip/],
  ['gzip', text, /^truncated: /],
  ['zstd', text, /^unsupported: Content-Encoding: zstd is not simulated/],
  ['gzip,'.repeat(6), gzipped, /^unsupported: .*over 5 times/],
])('refuses bad content: %#', async (coding, body, error) => expect(await download(coding, body)).toMatch(error))

test('a digest is that of the decoded body, or of a gzip file that is only labelled as encoded', async () => {
  for (const body of [text, gzipped])
    expect(await download('gzip', gzipped, { digest: `sha256:${sha256(body)}` })).toEqual(body)
  expect(await download('gzip', gzipped, { digest: `sha256:${sha256('other')}` })).toMatch(/^digest-mismatch: /)
})
