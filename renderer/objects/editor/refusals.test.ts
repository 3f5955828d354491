import { afterEach, expect, test } from 'vitest'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import type { ManifestMistake } from '../../../preload/contract/manifest-check.ts'
import { call, useBridge } from '../../shared/bridge/bridge.ts'
import { withholdsDiagnoses } from '../../shared/bridge/withheld/visible-part.ts'
import { placeRefusal } from './refusals.ts'

const text = { text: 'kind: Service\n---\nkind: Pod\n', namespace: 'default' }
const refusal = { object: 1, status: { message: 'exceeded quota' } }
const mistake: ManifestMistake = { from: 0, to: 4, type: 'refused', severity: 'error', topic: 'cluster', text: 'Why.' }

const answerWith = (answer: () => Promise<ManifestMistake[]>): void => useBridge({ call: answer } as unknown as Bridge)

afterEach(() => void (withholdsDiagnoses.value = false))

test.each([
  ['an exam', () => Promise.resolve([])],
  ['a stopped lab', () => Promise.reject(new Error('the lab is stopped'))],
])("with %s, the server's words stand on the object's kind", async (_, answer) => {
  answerWith(answer)
  const placed = await placeRefusal(text, refusal)
  expect(placed.map(({ from, to, serverMessage }) => [text.text.slice(from, to), serverMessage])).toEqual([
    ['kind: Pod', 'exceeded quota'],
  ])
})

test('a lesson that hides diagnoses withholds them from both calls', async () => {
  const all: ManifestMistake[] = [
    mistake,
    { ...mistake, rule: 'The rule.', fix: { title: 'Why', edits: [] } },
    { ...mistake, serverMessage: 'exceeded quota' },
    { ...mistake, topic: 'syntax', text: 'A typo.' },
  ]
  answerWith(() => Promise.resolve(all))
  expect(await call('manifest.check', text)).toEqual(all)
  withholdsDiagnoses.value = true
  for (const shown of [await call('manifest.check', text), await placeRefusal(text, refusal)]) {
    expect(shown).toMatchObject([{ text: 'The rule.' }, { serverMessage: 'exceeded quota' }, { text: 'A typo.' }])
    expect(JSON.stringify(shown)).not.toContain('Why')
  }
})
