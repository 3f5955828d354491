import { expect, test } from 'vitest'
import type { BisectResult } from '../../../preload/contract/bisect.ts'
import type { ListedProblem } from '../../explain/problems/problem-list.ts'
import { problemsText } from '../problems/text.ts'
import { withSearch } from './listed.ts'

const [pod, secret, service] = ['Pod', 'Secret', 'Service'].map((kind) => ({
  group: '',
  kind,
  namespace: 'a',
  name: 'x',
}))
const problem: ListedProblem = {
  id: 'p',
  severity: 'error',
  reason: 'Error',
  cause: 'It exits. The cause may lie elsewhere.',
  symptom: 'It exits.',
  fix: { type: 'check', purpose: 'Read the log', commands: ['kubectl logs x'] },
  object: pod,
  otherEnds: [],
  affected: [],
  checked: ['its references exist'],
  nearbyChange: { target: service, verb: 'changed', time: 0, author: 'ann', fields: [] },
  evidence: [],
}
const effectOn = (target: typeof pod) => ({ target, verb: 'changed' as const, fields: [{ path: 'data.key' }] })
const change = { time: 0, title: 'kubectl apply -f x.yaml', effects: [effectOn(secret)] }
const counts = { changes: 3, experiments: 4 }
const undo = { recoveries: [], commands: [{ words: ['first'], hasSecrets: true }, { words: ['second'] }] }
const found: BisectResult = { state: 'found', change, undo, ...counts }
const textOf = (entry: ListedProblem): string =>
  problemsText({ errors: 1, warnings: 0, expected: 0, problems: [entry], unchecked: [] }, { isVerbose: true })

test('a proved change replaces the doubts of the entry, in its fields and its wording', () => {
  const entry = withSearch(problem, found, false)
  expect(entry).toMatchObject({ id: 'p', culprit: { target: secret, field: 'data.key' }, checked: undefined })
  expect(entry.cause).toContain(change.title)
  const doubts = /not known|elsewhere|No evidence|Suspect|Checked/
  expect(textOf(problem)).toMatch(doubts)
  expect(textOf(entry)).not.toMatch(doubts)
})

test('of several changed objects, only one that the rules suspected is the culprit', () => {
  const several = { ...found, change: { ...change, effects: [effectOn(secret), effectOn(service)] } }
  const culprit = { target: service, field: 'spec.selector' }
  expect(withSearch({ ...problem, culprit }, several, false).culprit).toEqual(culprit)
  expect(withSearch({ ...problem, culprit: { target: pod } }, several, false).culprit).toBeUndefined()
})

test('a change that no undo confirms leaves the entry as it is', () => {
  expect(withSearch(problem, { state: 'unconfirmed', change, ...counts }, false)).toMatchObject(problem)
})

test('a tested undo with a secret value is withheld whole', () => {
  expect(withSearch(problem, found, false).bisect?.undo?.commands).toEqual([])
  expect(textOf(withSearch(problem, found, false))).toMatch(/Tested .*--show-secrets/)
  expect(textOf(withSearch(problem, found, true))).toMatch(/Tested +\$ first &&\n +second\n/)
})

test.each([0, 2])('the wording says that a restart erased the history, with %i changes since', (changes) => {
  const older = { state: 'older', gap: { reason: 'restart', until: 0 }, changes, experiments: changes } as const
  const text = textOf(withSearch(problem, older, false))
  expect(text).toContain('restart')
  expect(text).not.toContain('0 changes')
})
