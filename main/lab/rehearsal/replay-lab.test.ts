import { expect, test } from 'vitest'
import type { Finding } from '../../../preload/contract/rehearsal.ts'
import { savedFinding } from './replay-lab.ts'

const finding = (kind: Finding['kind'], pauseAtMs: number) => ({ kind, title: kind, replay: { pauseAtMs } }) as Finding

test('lost requests that 0.4.0 saved may be a lasting outage now', () => {
  const file = { finding: { ...finding('lost-requests', 5), title: 'Lost 9 of 20 requests' }, pauseAtMs: 5 }
  const [outage, loss] = [finding('lasting-outage', 5), finding('lost-requests', 7)]
  expect(savedFinding(file, [outage])).toBe(outage)
  expect(savedFinding(file, [loss, outage])).toBe(outage)
  expect(savedFinding({ ...file, pauseAtMs: 6 }, [outage, loss])).toBe(loss)
  expect(savedFinding(file, [finding('drain-blocked', 5)])).toBeUndefined()
})
