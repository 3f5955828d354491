import { expect, test } from 'vitest'
import type { Call } from '../../../main/explain/application/application.ts'
import { isFailing, isStopped, labelForms } from './call-words.ts'

const stop = { at: 'way', label: 'dropped by closed', reason: undefined, culprit: undefined } as const
const call = (perSecond?: number, failedShare = 0, more: Partial<Call> = {}): Call => ({
  ...{ id: 'a>b', from: 'a', to: 'b', ports: [], routes: [], settings: [], stop: undefined },
  seen: perSecond === undefined ? undefined : { perSecond, failedShare, lastAt: 0 },
  ...more,
})

test.each([
  ['configured', call(), undefined, false, false],
  ['for every path', call(12, 0, { routes: ['/'] }), '12/s', false, false],
  ['for two paths', call(12, 0, { routes: ['/', '/api'] }), '/, /api · 12/s', false, false],
  ['busy', call(12), '12/s', false, false],
  ['slow', call(1 / 30), '2/min', false, false],
  ['only open', call(0), '', false, false],
  ['recovered', call(2, 0.5), '2/s 50 % failed', false, false],
  ['partly failing', call(2, 1 / 3, { stop }), '33 % fail: dropped by closed', true, false],
  ['failing', call(2, 1, { stop }), 'dropped by closed', true, true],
  ['failing in a lesson', call(2, 1, { stop: { ...stop, label: undefined } }), 'fails', true, true],
  ['bound to fail', call(undefined, 0, { stop }), 'dropped by closed', true, true],
])('the label of a line that is %s', (_, line, label, isRed, hasBar) => {
  expect(labelForms(line)[0]?.join(' ').replaceAll('\u00a0', ' ')).toBe(label)
  expect([isFailing(line), isStopped(line)]).toEqual([isRed, hasBar])
  expect(labelForms(line, true)).toHaveLength(labelForms(line).length)
})
