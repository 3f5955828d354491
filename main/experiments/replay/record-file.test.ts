import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { encodeRecord, RecordReader, RecordWriter } from './record-file.node.ts'

test('records round-trip unchanged', () => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-records-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const records = [
    { label: 'api', data: { body: '{"a":"ÿ\ud800"}', headers: {}, list: [1.5, null, true] } },
    'ÿ',
    undefined,
    { absent: undefined },
    { zero: -0 },
    { time: Infinity },
    { bytes: Uint8Array.of(255, 0) },
    { map: new Map([['a', 1n]]) },
    { long: 'x'.repeat(300_000) },
  ]
  const writer = new RecordWriter(join(folder, 'records'))
  for (const record of records) writer.append(encodeRecord(record))
  writer.flush()
  const reader = new RecordReader(writer.written)
  expect([...reader]).toStrictEqual(records)
  reader.close()
  writer.close()
})
