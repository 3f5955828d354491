import { expect, it } from 'vitest'
import { TabWriter } from './tab-writer.ts'

it('keeps later rows under the header, and widens a column for a longer cell', () => {
  const writer = new TabWriter()
  const flushed = (...cells: string[]): string => {
    writer.row(cells)
    return writer.flush()
  }
  expect(flushed('NAMESPACE', 'AGE')).toBe('NAMESPACE   AGE\n')
  expect(flushed('a', '1s')).toBe('a           1s\n')
  expect(flushed('kube-node-lease', '2s')).toBe('kube-node-lease   2s\n')
  expect(flushed('a', '3s')).toBe('a                 3s\n')
})
