import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { Draft, DraftEvent, KeptDraft } from '../../../preload/contract/drafts.ts'
import { scratchFolder } from '../lessons/testing/fixtures.ts'
import { defaultSpec } from '../specs/default-spec.ts'
import { LabStore } from '../store/lab-store.ts'
import { Trash } from '../store/trash.ts'
import { bringBack } from '../trash-kinds.ts'
import { draftServices } from './services.ts'

function open(home: string, showsRealCluster = (): boolean => false) {
  const { calls, streams } = draftServices(home, showsRealCluster)
  const listen = (emit: (event: DraftEvent) => void) => streams['drafts.changes'](null, emit, () => {})
  const list = (): readonly KeptDraft[] => {
    let drafts: readonly KeptDraft[] = []
    listen((event) => event.type === 'all' && (drafts = event.drafts))()
    return drafts
  }
  return {
    write: calls['drafts.write'],
    remove: calls['drafts.remove'],
    discard: calls['drafts.discard'],
    listen,
    list,
  }
}
const filesIn = (home: string): string[] =>
  readdirSync(home, { recursive: true, encoding: 'utf8' })
    .map((name) => join(home, name))
    .filter((path) => statSync(path).isFile())
const draftOf = (fields: Partial<Draft>): Draft => ({ type: 'new', lab: '', name: 'a', base: '', text: 'x', ...fields })

test('drafts outlast a restart, and follow their lab through a rename and a copy', async () => {
  const home = scratchFolder()
  const labs = new LabStore(home)
  await labs.create('one', defaultSpec('one'))
  const [own, loose] = [draftOf({ type: 'file', lab: 'one', text: 'é 🚀\r\n' }), draftOf({ lab: '../../outside' })]
  for (const draft of [own, loose]) await open(home).write(draft)
  expect(open(home).list()).toEqual(expect.arrayContaining([own, loose]))

  await labs.rename('one', 'two')
  await labs.duplicate('two', 'three')
  await open(home).remove({ ...own, lab: 'two' })
  const kept = open(home).list()
  expect(kept.toSorted((a, b) => a.lab.localeCompare(b.lab))).toEqual([loose, { ...own, lab: 'three' }])
})

test('every window hears of a change', async () => {
  const { write, remove, listen } = open(scratchFolder())
  const events: string[] = []
  listen(({ type }) => events.push(type))
  await write(draftOf({}))
  await remove(draftOf({}))
  expect(events).toEqual(['all', 'written', 'removed'])
})

test('a discarded draft comes back, and so does the draft that it replaces', async () => {
  const home = scratchFolder()
  const { write, discard, list, listen } = open(home)
  await write(draftOf({ text: 'first' }))
  await discard(draftOf({}))
  expect(list()).toEqual([])
  await write(draftOf({ text: 'second' }))
  const texts: string[] = []
  listen((event) => event.type === 'written' && texts.push(event.draft.text))
  const { undo } = await bringBack(home, new Trash(home).list().entries[0]!.id)
  await bringBack(home, undo!)
  expect([texts, list()]).toEqual([['first', 'second'], [draftOf({ text: 'second' })]])
})

test('a discarded draft comes back to its renamed lab, not to a later one of that name', async () => {
  const home = scratchFolder()
  const labs = new LabStore(home)
  const { write, discard, list } = open(home)
  const draft = draftOf({ type: 'file', lab: 'one' })
  await labs.create('one', defaultSpec('one'))
  await write(draft)
  await discard(draft)
  await labs.rename('one', 'two')
  await labs.create('one', defaultSpec('one'))
  await bringBack(home, new Trash(home).list().entries[0]!.id)
  expect(list()).toEqual([{ ...draft, lab: 'two' }])
})

test.each([
  ['a Secret', 'apiVersion: v1\nkind: Secret\ndata:\n  a: hunter2x'],
  ['a Secret in JSON', '{"kind":"Secret","stringData":{"a":"hunter2x"}}'],
  ['a Secret without its kind yet', 'data:\n  a: hunter2x'],
  ['a variable', 'kind: Pod\nenv:\n  - name: DB_PASSWORD\n    value: hunter2x'],
  ['a URL', 'kind: ConfigMap\ndata:\n  url: postgres://app:hunter2x@db/shop'],
])('%s of a real cluster stays in memory, also after disconnecting', async (_, text) => {
  const home = scratchFolder()
  let isConnected = true
  const { write, list } = open(home, () => isConnected)
  await write(draftOf({ text: 'apiVersion: v1' }))
  await write(draftOf({ text }))
  isConnected = false
  await write(draftOf({ text: `${text}\n` }))
  await write(draftOf({ type: 'object', lab: 'context/prod', base: text }))
  expect(list().map(({ isInMemory }) => isInMemory)).toEqual([true, true])
  expect(filesIn(home)).toEqual([])
})

test("a real cluster's other drafts, and a lab's Secrets, are stored", async () => {
  const home = scratchFolder()
  const env = 'env:\n  - name: DB_PASSWORD\n    valueFrom:\n      secretKeyRef: { name: db, key: password }'
  const drafts = [
    draftOf({
      type: 'object',
      lab: 'context/prod',
      name: 'Pod web',
      text: `kind: Pod\nmetadata:\n  name: web\n${env}`,
    }),
    draftOf({ text: 'kind: Secret\nstringData: { a: b }' }),
  ]
  for (const draft of drafts) await open(home).write(draft)
  expect(open(home).list()).toEqual(expect.arrayContaining(drafts))
})

test.each(['', '{"version": 1, "text": 3}', '{"version": 2}', 'null'])('the file %j hides no draft', async (text) => {
  const home = scratchFolder({ 'drafts/damaged.json': '' })
  writeFileSync(join(home, 'drafts/damaged.json'), text)
  await open(home).write(draftOf({}))
  expect(open(home).list()).toEqual([draftOf({})])
  expect(readFileSync(join(home, 'drafts/damaged.json'), 'utf8')).toBe(text)
})

test.each([
  [null, 'needs a type'],
  [{ ...draftOf({}), text: 3 }, 'needs a base and a text'],
  [draftOf({ text: 'é'.repeat(2_000_001) }), '4 MB'],
])('a bad draft is refused (%#)', (draft, message) => {
  const home = scratchFolder()
  expect(() => open(home).write(draft as Draft)).toThrow(message)
  expect(existsSync(join(home, 'drafts'))).toBe(false)
})
