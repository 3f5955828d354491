import { expect, it } from 'vitest'
import type { SpanView } from '../../../preload/contract/observe.ts'
import { processOf, rangeOf, spanRows, timeScale, withoutRoutine } from './span-tree.ts'

const span = (id: number, parent: number, start: number, end?: number): SpanView => ({
  id,
  parent,
  name: `s${id}`,
  where: 'kubelet@worker-1',
  start,
  attributes: {},
  ...(end !== undefined && { end }),
})

it('orders each span before its children, and siblings by start time', () => {
  const rows = spanRows([span(1, 0, 0, 9), span(4, 1, 5, 6), span(2, 1, 1, 3), span(3, 2, 2, 3)], new Set())
  expect(rows.map((row) => [row.span.id, row.depth])).toEqual([
    [1, 0],
    [2, 1],
    [3, 2],
    [4, 1],
  ])
})

it('hides the descendants of a collapsed span', () => {
  expect(spanRows([span(1, 0, 0), span(2, 1, 1), span(3, 2, 2)], new Set([2])).map((row) => row.span.id)).toEqual([
    1, 2,
  ])
})

it('shows spans whose parent has expired, and handles a span that is its own parent', () => {
  expect(spanRows([span(7, 6, 1), span(8, 8, 2)], new Set()).map((row) => row.depth)).toEqual([0, 0])
})

it('computes the range from the first start to the last end, including running spans', () => {
  expect(rangeOf([span(1, 0, 10), span(2, 1, 12, 20)])).toEqual({ from: 10, to: 20 })
  expect(rangeOf([span(1, 0, 10)]).to).toBeGreaterThan(10)
  expect(rangeOf([])).toEqual({ from: 0, to: 1 })
})

it('keeps a millisecond visible beside a long wait', () => {
  const scale = timeScale([span(1, 0, 0, 1), span(2, 1, 1, 2_000)], { from: 0, to: 2_000 })
  expect([scale.position(0), scale.position(2_000)]).toEqual([0, 1])
  expect(scale.position(1)).toBeGreaterThan(0.1)
  expect(scale.time(scale.position(700))).toBeCloseTo(700)
})

it('hides routine spans but keeps their effects and the linked span', () => {
  const spans = [span(1, 0, 0), span(2, 1, 0), { ...span(3, 2, 1), name: 'etcd create' }, span(4, 3, 2)]
  expect(withoutRoutine(spans, 0).map(({ id, parent }) => `${parent}>${id}`)).toEqual(['0>1', '1>2', '2>4'])
  expect(withoutRoutine(spans, 3)).toEqual(spans)
})

it('names the process of a span', () => {
  expect(processOf('etcd@controlplane')).toBe('etcd')
})
