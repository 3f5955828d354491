import { CompletionContext, type Completion } from '@codemirror/autocomplete'
import { undo } from '@codemirror/commands'
import { EditorState } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { expect, onTestFinished, test, vi } from 'vitest'
import { parse, parseAllDocuments } from 'yaml'
import { useDiscovery, type Resource } from '../../../shared/api/discovery.ts'
import { bridge } from '../../../shared/bridge/bridge.ts'
import { click, eventually, show, shownElement, withLab } from '../../../testing/mount.ts'
import DraftEditor from '../DraftEditor.vue'
import { drafts, setDraft } from '../drafts.ts'
import { useNewManifest } from '../new-manifest.ts'
import type { Field } from '../schema.ts'
import { exampleFor } from './catalogue.ts'
import { exampleCompletion } from './insert.ts'
import { guessKind } from './kinds.ts'
import { requiredFields } from './required-fields.ts'
import { startingText } from './starting-text.ts'

async function open() {
  const lab = withLab()
  const discovery = useDiscovery()
  await eventually(() => expect(discovery.loaded).toBe(true))
  const kind = (name: string): Resource => discovery.resources.find((each) => each.kind === name)!
  return { cluster: lab.cluster, resources: discovery.resources, kind }
}

const metadataIn = (text: string): unknown[] =>
  parseAllDocuments(text).map((document) => (document.toJS() as { metadata: unknown }).metadata)

test.each([
  ['cp-1:/root/netpol.yaml', 'NetworkPolicy'],
  ['web-network-policy.yml', 'NetworkPolicy'],
  ['cluster_role.yaml', 'ClusterRole'],
  ['pod-quota.yaml', 'ResourceQuota'],
  ['PVC2.yaml', 'PersistentVolumeClaim'],
  ['pods/notes.yaml', undefined],
])('guesses from the name %s the kind %s', async (name, kind) => {
  expect(guessKind(name, (await open()).resources)?.kind).toBe(kind)
})

test('an example is offered only if its group, version and other objects are served', async () => {
  const { resources, kind } = await open()
  const policy = kind('NetworkPolicy')
  const others = resources.filter((each) => each !== policy)
  expect(exampleFor(policy, resources)?.objects[0]?.kind).toBe('NetworkPolicy')
  for (const served of [
    { ...policy, group: 'crd.projectcalico.org' },
    { ...policy, version: 'v2' },
  ])
    expect(exampleFor(served, [...others, served])).toBeUndefined()
  expect(exampleFor(policy, [policy])).toBeUndefined()
})

test('an example takes names that neither the cluster nor the text has', async () => {
  const { cluster, kind } = await open()
  cluster.put({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'example-netpol', namespace: 'default' }, spec: {} })
  const names = async (namespace: string, beside = ''): Promise<string[]> => [
    ...new Set((await startingText(kind('NetworkPolicy'), { namespace, beside })).match(/example-\S+/g)),
  ]
  expect(await names('kube-system')).toEqual(['example-netpol'])
  expect(await names('default')).toEqual(['example-netpol-2'])
  expect(await names('default', 'name: example-netpol-2')).toEqual(['example-netpol-3'])
})

test('an API server that does not answer still gives a start', async () => {
  const { kind } = await open()
  vi.spyOn(bridge(), 'call').mockReturnValue(new Promise(() => {}))
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const texts = Promise.all(['Pod', 'Lease'].map((name) => startingText(kind(name), { namespace: 'default' })))
  await vi.advanceTimersByTimeAsync(2_000)
  expect((await texts).flatMap(metadataIn)).toMatchObject([{ name: 'example-pod' }, { name: 'example-lease' }])
})

test.each([
  [[], undefined],
  [['shop', 'default'], undefined],
  [['123', 'shop'], '123'],
])('with the namespaces %j chosen, a namespaced object names %s', async (chosen, namespace) => {
  const { kind } = await open()
  await useNewManifest()(kind('PersistentVolume'), chosen)
  const draft = [...drafts.values()].at(-1)!
  setDraft(draft)
  expect(metadataIn(draft.text)).toEqual([{ name: 'example-pv' }, { name: 'example-pv', namespace }])
})

test('a double click opens one draft', async () => {
  const { kind } = await open()
  const [openNew, before] = [useNewManifest(), drafts.size]
  await Promise.all([openNew(kind('ConfigMap')), openNew(kind('ConfigMap'))])
  expect(drafts.size).toBe(before + 1)
  setDraft([...drafts.values()].at(-1)!)
})

test('a kind without an example starts from its required fields', async () => {
  const field = (name: string, type: string, required = true, values: string[] = []): Field => ({
    name,
    type,
    required,
    values,
    description: '',
    hasFields: false,
  })
  const schema: Record<string, Field[]> = {
    '': [field('metadata', 'object'), field('spec', 'object', false), field('status', 'object')],
    spec: [field('size', 'string', true, ['small']), field('parts', '[]object'), field('note', 'string', false)],
    'spec.parts': [field('count', 'integer'), field('tags', '[]string'), field('isSpare', 'boolean', true, ['true'])],
  }
  const { kind } = await open()
  const text = await requiredFields(kind('Lease'), { fields: async (_, __, path) => schema[path.join('.')] ?? [] })
  expect(parse(text)).toEqual({ spec: { size: 'small', parts: [{ count: 0, tags: [''], isSpare: false }] } })
  const endless = await requiredFields(kind('Lease'), { fields: async () => [field('spec', 'object')] })
  expect(endless).toContain('spec: {}')
})

async function completionsAt(marked: string, syntaxOnly = false): Promise<readonly Completion[]> {
  const state = EditorState.create({ doc: marked.replace('|', '') })
  const result = await exampleCompletion(() => ({ syntaxOnly }))(
    new CompletionContext(state, marked.indexOf('|'), true),
  )
  return result?.options ?? []
}

test.each([
  ['|', true],
  ['# web\nnet|\n', true],
  ['kind: Pod\n---\n|\n---\nkind: Pod', true],
  ['kind: Pod\n|', false],
  ['|\nkind: Pod', false],
  ['kind: |', false],
])('completion in %j offers examples: %s', async (text, offers) => {
  await open()
  expect((await completionsAt(text)).some(({ label }) => label === 'NetworkPolicy')).toBe(offers)
  expect(await completionsAt(text, true)).toEqual([])
})

test('an empty file offers its guess first, and one undo takes the example back', async () => {
  const { kind, resources } = await open()
  const source = { type: 'file', lab: '', name: 'netpol.yaml' }
  const pane = show(DraftEditor, { props: { source, saved: '', command: '' } })
  onTestFinished(() => pane.unmount())
  expect((await shownElement('.example-picker button')).textContent.trim()).toBe('NetworkPolicy')
  const last = pane.findAll('.example-picker button').at(-1)!
  await last.trigger('pointerenter')
  expect(pane.get('.example-picker p').text()).toBe(exampleFor(kind(last.text()), resources)!.summary)
  const view = EditorView.findFromDOM(await shownElement('.cm-editor'))!
  view.dispatch({ changes: { from: 0, insert: '\n' }, userEvent: 'input.type' })
  await click('.example-picker button')
  await eventually(() => expect(pane.find('.example-picker').exists()).toBe(false))
  expect(view.state.doc.toString()).toContain('kind: NetworkPolicy')
  // happy-dom would report the focused editor's new selection in the middle of the update.
  view.contentDOM.blur()
  undo(view)
  expect(view.state.doc.toString()).toBe('\n')
})
