import { expect, test, vi } from 'vitest'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { show, withLab } from '../../testing/mount.ts'
import { bridge, useBridge } from '../../shared/bridge/bridge.ts'
import { drafts } from '../editor/drafts.ts'
import { parseManifests } from '../editor/parse-manifests.ts'
import FindingFix from './FindingFix.vue'
import ProblemCard from './ProblemCard.vue'
import { revisionsOf } from '../../../main/explain/diagnosis/history/revisions.ts'
import { undoOf } from '../../../main/explain/diagnosis/history/undo.ts'

/** The commands that undo a change, or without `after` a deletion. */
function undo(before, after?) {
  const object = { group: '', kind: before.kind, namespace: 'default', name: 'a' }
  const snapshot = { find: () => after ?? null, list: () => [] } as never
  const write = { object, verb: after ? 'changed' : 'deleted', time: 1, before, after } as never
  return undoOf(revisionsOf([write], snapshot)[0], snapshot)
}
const restored = (object) => JSON.parse(undo(object)[0].input)

const metadata = { name: 'a', namespace: 'default' }
const keys = ['backup-job-name', 'job-name', 'controller-uid', 'last-applied-configuration', 'status', 'constructor']
const lookalikes = Object.fromEntries(keys.map((key) => [key, 'v']))
const configMap = {
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { ...metadata, annotations: lookalikes },
  data: lookalikes,
}

test.each([
  configMap,
  { apiVersion: 'v1', kind: 'Service', metadata: { ...metadata, labels: lookalikes }, spec: { selector: lookalikes } },
  { apiVersion: 'a.example/v1', kind: 'Job', metadata, uid: 1, generation: 2, spec: { selector: lookalikes } },
  {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata,
    spec: { manualSelector: true, selector: { matchLabels: lookalikes } },
  },
])("a deleted $kind in $apiVersion comes back with all of the user's keys, and none of the cluster's", (object) => {
  const generated = {
    'kubectl.kubernetes.io/last-applied-configuration': '{}',
    'deployment.kubernetes.io/revision': '1',
  }
  const own = { annotations: {}, ...object.metadata }
  const stored = { ...own, uid: 'u', resourceVersion: '1', annotations: { ...own.annotations, ...generated } }
  expect(restored({ ...object, metadata: stored, status: {} })).toEqual({ ...object, metadata: own })
})

test('a deleted Job comes back without the selector and labels that it was given', () => {
  const job = (labels, selector?) => ({
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { ...metadata, labels },
    spec: { selector, template: { metadata: { labels } } },
  })
  const [own, uid] = [{ 'backup-job-name': 'v' }, { 'batch.kubernetes.io/controller-uid': 'u' }]
  expect(restored(job({ ...own, ...uid, 'job-name': 'a' }, { matchLabels: uid }))).toEqual(job(own))
})

test('removed keys come back, whatever their names', () => {
  const [{ words }] = undo(configMap, { ...configMap, data: {} })
  expect(JSON.parse(words.at(-1))).toEqual(keys.map((key) => ({ op: 'add', path: `/data/${key}`, value: 'v' })))
})

const value = btoa('open-sesame')
const secret = { apiVersion: 'v1', kind: 'Secret', metadata, data: { password: value } }

test.each([
  ['deleted', undefined],
  ['changed', { ...secret, data: { password: 'b3RoZXI=' } }],
])('the value of a %s Secret is shown only on request, but copied and typed', async (verb, after) => {
  withLab()
  const write = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue()
  const type = vi.spyOn(useTerminals(), 'type').mockResolvedValue()
  const target = { group: '', kind: 'Secret', ...metadata }
  const change = { target, verb, time: 1, author: 'ann', fields: [], undo: undo(secret, after) }
  const view = show(FindingFix, { props: { finding: { reason: 'r', history: { worked: true, until: 1, change } } } })
  const click = (name: string) =>
    view
      .findAll('button')
      .find((button) => (button.attributes('aria-label') ?? button.text()).startsWith(name))!
      .trigger('click')
  await click('Undo')
  expect(view.find('code').exists()).toBe(false)
  expect(view.html()).not.toContain(value)
  await click('Copy')
  expect(write).toHaveBeenLastCalledWith(expect.stringContaining(value))
  await expect
    .poll(() => useToasts().toasts)
    .toMatchObject([{ title: 'Copied', detail: expect.not.stringContaining(value) }])
  await expect.poll(() => view.find('[title="Type into the terminal"]').exists()).toBe(true)
  await click('Type')
  expect(type).toHaveBeenCalledWith(expect.stringContaining(value))
  await click('Show secret values')
  expect(view.text()).toContain(value)
  await click('Undo')
  await click('Undo')
  expect(view.html()).not.toContain(value)
})

const long = 'a line of settings\n'.repeat(20)

async function openUndo(commands) {
  const change = {
    target: { machine: 'a', path: '/a' },
    verb: 'changed',
    time: 1,
    author: 'ann',
    fields: [],
    undo: commands,
  }
  const view = show(FindingFix, { props: { finding: { reason: 'r', history: { change } } } })
  const button = (name: string) => view.findAll('button').find((each) => each.text() === name)
  await button('Undo…')!.trigger('click')
  drafts.clear()
  const openDraft = async () => {
    await button('Open in the editor')!.trigger('click')
    await expect.poll(() => drafts.size).toBe(1)
    return [...drafts.values()][0]
  }
  return { view, button, openDraft }
}

test('a long undo of a deletion opens as a new manifest, which names the commands that follow', async () => {
  withLab()
  const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { long } }
  const { view, openDraft } = await openUndo([
    ...undo(object),
    { words: ['kubectl', 'rollout', 'restart', 'deploy/a'] },
  ])
  expect(view.text()).not.toContain('a line of settings')
  const { type, text } = await openDraft()
  expect([type, parseManifests(text)]).toEqual(['new', [object]])
  expect(text).toContain('# Then run: kubectl rollout restart deploy/a')
})

test('several steps are one command, which stops at a step that fails', async () => {
  withLab()
  const { view } = await openUndo([{ words: ['first'] }, { words: ['second'] }])
  expect(view.findAll('code').map((each) => each.text())).toEqual(['$ first && second'])
})

test('no step is shown if one holds a secret value', async () => {
  withLab()
  const { view } = await openUndo([{ words: ['first'], hasSecrets: true }, { words: ['second'] }])
  expect(view.html()).not.toMatch(/first|>[^<]*second/)
})

test('wording: a change that the search proves replaces "cause not known" in the whole card', async () => {
  withLab()
  const target = { group: '', kind: 'ConfigMap', ...metadata }
  const change = { time: 1, title: 'kubectl edit cm a', effects: [{ target, verb: 'changed', fields: [] }] }
  const found = { state: 'found', change, undo: { recoveries: [], commands: [] }, changes: 1, experiments: 2 }
  const { listen } = bridge()
  useBridge({
    ...bridge(),
    listen: (name, argument, emit, end) =>
      name === 'fix.bisect' ? (emit(found), () => {}) : listen(name, argument, emit, end),
  } as never)
  const origin = { apiVersion: 'v1', kind: 'Pod', metadata }
  const next = { purpose: 'Read the log', command: 'kubectl logs a' }
  const finding = { reason: 'Error', cause: 'It exits.', origin, checked: ['its files exist'], evidence: [], next }
  const view = show(ProblemCard, { props: { finding, initiallyOpen: true } })
  const click = (name: string) =>
    view
      .findAll('button')
      .find((each) => each.text() === name)!
      .trigger('click')
  await click('Evidence')
  expect(view.text().match(/not known/g)).toHaveLength(2)
  await click('Find the change')
  expect(view.text()).toMatch(/Culprit.*ConfigMap.*Found the change/s)
  expect(view.text()).not.toContain('not known')
  await view.find('.summary').trigger('click')
  expect(view.text()).toContain(change.title)
  expect(view.text()).not.toContain('not known')
})

test('a Secret opens in the editor only after its values were asked for', async () => {
  withLab()
  const { button } = await openUndo(undo({ ...secret, data: { long: btoa(long) } }))
  expect(button('Open in the editor')).toBeUndefined()
  await button('Show secret values')!.trigger('click')
  expect(button('Open in the editor')).toBeDefined()
})

test("a long undo of a node's file opens as an edit of that file", async () => {
  withLab()
  const { call } = bridge()
  useBridge({
    ...bridge(),
    call: (name, argument) => (name === 'nodeFile.read' ? Promise.resolve('a\nb\nc\nd\n') : call(name, argument)),
  } as never)
  const splices = [
    { start: 0, count: 0, lines: ['x', 'y'] },
    { start: 1, count: 2, lines: ['z'] },
  ]
  const { openDraft } = await openUndo([{ node: 'w', words: ['sed', long], edit: { path: '/etc/a', splices } }])
  expect(await openDraft()).toMatchObject({
    type: 'node-file',
    name: 'w:/etc/a',
    base: 'a\nb\nc\nd\n',
    text: 'x\ny\na\nz\nd\n',
  })
})
