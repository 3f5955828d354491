import { expect, test } from 'vitest'
import type { ObjectWrite } from '../../../preload/contract/evidence.ts'
import type { History } from '../../../preload/contract/finding.ts'
import type { CommandSummary } from '../../../preload/contract/history.ts'
import type { Problem } from '../../../main/explain/diagnosis/problems.ts'
import { consequenceOf } from './consequence.ts'

const command = { startedAt: 100, failed: false } as CommandSummary
const problem = (history?: History): Problem =>
  ({ diagnosis: { history }, culprit: { kind: 'Pod', metadata: { name: 'web', namespace: 'shop' } } }) as Problem
const changedAt = (time: number, target: object = { kind: 'Pod' }): Problem =>
  problem({ worked: true, until: time, change: { time, target } } as History)
const write = (name: string, time: number): ObjectWrite =>
  ({ object: { group: '', kind: 'Pod', namespace: 'shop', name }, time }) as ObjectWrite

test('a finding belongs to the command that made the change which it blames', () => {
  const problems = [changedAt(99), changedAt(101)]
  expect(consequenceOf(command, problems, () => [write('web', 101)])).toBe(problems[1])
  expect(consequenceOf({ ...command, failed: true }, problems, () => [])).toBeUndefined()
})

test('a change after the command had ended, or to a file on a node, is not its doing', () => {
  expect(consequenceOf({ ...command, endedAt: 105 }, [changedAt(106)], () => [])).toBeUndefined()
  expect(consequenceOf(command, [changedAt(101, { node: 'controlplane', path: '/etc/a' })], () => [])).toBeUndefined()
})

test('what never worked belongs to the command that wrote its culprit', () => {
  const problems = [problem({ worked: false })]
  expect(consequenceOf(command, problems, () => [write('web', 101)])).toBe(problems[0])
  expect(consequenceOf(command, problems, () => [write('web', 99), write('db', 101)])).toBeUndefined()
})

test('what a pod changes meanwhile is not the command’s doing', () => {
  const change = { time: 101, target: { kind: 'Pod' }, byWorkload: true }
  expect(consequenceOf(command, [problem({ change } as History)], () => [])).toBeUndefined()
  const byPod = { ...write('web', 101), workload: 'Pod shop/rotate' }
  expect(consequenceOf(command, [problem({ worked: false })], () => [byPod])).toBeUndefined()
})
