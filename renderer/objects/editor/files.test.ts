import { flushPromises } from '@vue/test-utils'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { bridge } from '../../shared/bridge/bridge.ts'
import { useHints } from '../../shared/stores/hints.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useShells } from '../../shared/stores/shells.ts'
import { click, disposeLab, eventually, show, shownElement, withLab } from '../../testing/mount.ts'
import { useCodeCommand } from './code-command.ts'
import DraftEditor from './DraftEditor.vue'
import { draftKey, drafts, setDraft } from './drafts.ts'
import Editor from './Editor.vue'
import { useFileContents } from './file-contents.ts'
import { isKustomizePatch, kindOf } from './file-kind.ts'
import { fileOf, sourceOf } from './file-source.ts'

afterEach(() => {
  drafts.clear()
  sessionStorage.clear()
})

/** A lab whose nodes share `files`. `emit` sends an event of a stream, and `calls` lists the writing calls. */
async function labWith(files: Record<string, string>) {
  withLab()
  const { call, listen } = bridge()
  const [calls, emit] = [[], {}]
  vi.spyOn(bridge(), 'call').mockImplementation(async (name, argument) => {
    if (name === 'workspace.list') return Object.keys(files).filter((path) => !path.startsWith('/'))
    if (/^(nodeFile|workspace)\.read$/.test(name)) return files[argument.path] ?? null
    if (/^(nodeFile|workspace)\.write$/.test(name)) {
      if ((files[argument.path] ?? '') !== argument.base) throw new Error('changed')
      files[argument.path] = argument.text
    } else if (!/^(nodeFile|drafts)\./.test(name)) return call(name, argument)
    calls.push([name, argument])
    return null
  })
  vi.spyOn(bridge(), 'listen').mockImplementation((name, argument, send, end) => {
    if (name !== 'nodeFile.waits' && name !== 'hints.state') return listen(name, argument, send, end)
    emit[name] = send
    return () => {}
  })
  const [lab, code] = [useLab(), useCodeCommand()]
  useHints()
  await eventually(() => expect([lab.state, ...Object.values(emit)].filter(Boolean)).toHaveLength(3))
  async function open(file) {
    code.take('t1', { type: 'edit', files: [{ file }] })
    const editor = show(Editor)
    await eventually(() => editor.get('.cm-content'))
    await flushPromises()
    // The user types the next command in the terminal.
    editor.get('.cm-content').element.blur()
    return editor
  }
  return { calls, emit, open, first: lab.state.nodes[0] }
}

async function endCommand(): Promise<void> {
  useShells().take('t1', { type: 'end', shell: 'a', status: 0 }, false)
  await flushPromises()
}

const file = { machine: 'worker-1', path: '/root/a.yaml' }

test('a file has one name, unless a stored draft has another', async () => {
  const { first } = await labWith({})
  const inWorkspace = { machine: first, path: '/root/workspace/a.yaml' }
  expect(sourceOf(inWorkspace)).toMatchObject({ type: 'file', name: 'a.yaml' })
  expect(sourceOf({ ...inWorkspace, machine: 'worker-1' }).type).toBe('node-file')
  for (const each of [inWorkspace, file, { machine: first, path: '/a:/b' }, { ...file, isTemporary: true }])
    expect(fileOf(sourceOf(each))).toEqual(each)

  const stored = { type: 'node-file', lab: useLab().state.name, name: `${first}:/etc/a` }
  setDraft(stored, { base: '', text: 'a' })
  expect(sourceOf({ machine: first, path: '/etc/a' })).toEqual(stored)
})

test.each([
  ['/root/web.yaml', 'kind: Pod', 'manifest'],
  ['/root/patch-demo.yaml', 'kind: Pod', 'manifest'],
  ['/etc/kubernetes/manifests/etcd.yaml', 'kind: Pod', 'saved-manifest'],
  ['/root/patch.yaml', 'spec:\n  replicas: 2', 'yaml'],
  ['/root/a.yaml', '- op: remove', 'yaml'],
  ['/root/init.yaml', 'apiVersion: kubeadm.k8s.io/v1beta4', 'yaml'],
  ['/root/values-prod.yaml', 'a: 1', 'yaml'],
  ['/etc/kubernetes/kubelet.conf', 'kind: Config', 'yaml'],
  ['/etc/hosts', '', 'text'],
])('%s with %j is checked as %s', (path, text, kind) => expect(kindOf({ machine: 'a', path }, text)).toBe(kind))

test('a file that a kustomization lists as a patch is no whole manifest', async () => {
  await labWith({ '/k/kustomization.yaml': 'resources: [a.yaml]\npatches: [{path: ./more/b.yaml}]' })
  const found = ['/k/a.yaml', '/k/more/b.yaml'].map((path) => isKustomizePatch({ ...file, path }))
  expect(await Promise.all(found)).toEqual([false, true])
})

test('a listed file opens with the draft that is stored under its other name', async () => {
  await labWith({ 'a.yaml': 'a: 1' })
  setDraft({ type: 'node-file', lab: useLab().state.name, name: '/root/workspace/a.yaml' }, { base: '', text: 'a: 2' })
  const editor = show(Editor)
  await click('[aria-label="Workspace files"] button')
  await eventually(() => expect(editor.get('.cm-content').text()).toBe('a: 2'))
})

test('a workspace file with unsaved changes is listed once', async () => {
  const { open, first } = await labWith({ 'a.yaml': 'a: 1' })
  const inWorkspace = { machine: first, path: '/root/workspace/a.yaml' }
  setDraft(sourceOf(inWorkspace), { base: 'a: 1', text: 'a: 2' })
  const editor = await open(inWorkspace)
  expect(editor.findAll('nav .entry').map((each) => each.text())).toEqual([expect.stringMatching(/a.yaml\s*unsaved/)])
})

test('another lab’s draft of a static pod is not for kubectl apply', async () => {
  await labWith({})
  const source = { type: 'node-file', lab: 'other', name: '/etc/kubernetes/manifests/etcd.yaml' }
  setDraft(source, { base: '', text: 'kind: Pod' })
  useNavigation().go('editor', 'draft', draftKey(source))
  const editor = show(Editor)
  await flushPromises()
  expect(editor.getComponent(DraftEditor).props('saveOnly')).toBe(true)
  editor.unmount()
})

test('a save that waits its turn does not reach the next lab', async () => {
  const files = { 'a.yaml': 'a: 1' }
  await labWith(files)
  const source = { type: 'file', lab: useLab().state.name, name: 'a.yaml' }
  setDraft(source, { base: 'a: 1', text: 'a: 2' })
  const saving = useFileContents().save(source)
  disposeLab()
  await expect(saving).rejects.toThrow('switched')
  expect([files['a.yaml'], drafts.get(draftKey(source))?.text]).toEqual(['a: 1', 'a: 2'])
})

test('a file that could not be read at first shows its saved text', async () => {
  const files = {}
  const { open } = await labWith(files)
  Object.defineProperty(files, file.path, { configurable: true, get: () => Promise.reject(new Error('it is off')) })
  setDraft(sourceOf(file), { base: 'a: 1', text: 'a: 2' })
  const editor = await open(file)
  Object.defineProperty(files, file.path, { writable: true, value: 'a: 1' })
  editor.getComponent(DraftEditor).vm.$emit('save')
  await flushPromises()
  expect([files[file.path], editor.get('.cm-content').text()]).toEqual(['a: 2', 'a: 2'])
})

describe('after a command', () => {
  test('an editor without changes follows its file, which is in the list', async () => {
    const files = { [file.path]: 'a: 1' }
    const editor = await (await labWith(files)).open(file)
    files[file.path] = 'a: 2'
    await endCommand()
    expect(editor.get('.cm-content').text()).toBe('a: 2')
    expect(editor.get('[aria-label="Files on nodes"]').text()).toContain('worker-1:/root/a.yaml')
  })

  test.each(['a: theirs\n', undefined])('an edit is saved over %j only when the user says so', async (theirs) => {
    const files = { [file.path]: 'a: 1\n' }
    const editor = await (await labWith(files)).open(file)
    setDraft(sourceOf(file), { base: 'a: 1\n', text: 'a: mine\n' })
    files[file.path] = theirs
    await endCommand()
    expect(editor.findAll('.conflict .added').map((line) => line.text())).toEqual(theirs ? ['+a: theirs'] : [])
    await click('header .primary')
    expect(files[file.path]).toBe(theirs)
    await click('button', 'Save my version')
    expect([files[file.path], drafts.size, editor.find('.conflict').exists()]).toEqual(['a: mine\n', 0, false])
  })

  test('a hint stands on its line while the text is the one that was refused', async () => {
    const { open, emit } = await labWith({ [file.path]: 'a:\n  b: 1\n' })
    const editor = await open(file)
    const place = { path: 'a.yaml', line: 2, file, name: 'Line 2 of `a.yaml`', mistake: 'it is wrong' }
    const hint = { id: 1, machine: file.machine, topic: 'syntax', text: 'Line 2 of `a.yaml`: it is wrong.', place }
    emit['hints.state']({ recent: [hint], currentId: 1 })
    const refusals = () => editor.getComponent(DraftEditor).props('refusals')
    await eventually(() => expect(refusals()).toMatchObject([{ from: 5, to: 9, text: 'It is wrong.' }]))
    setDraft(sourceOf(file), { base: 'a:\n  b: 1\n', text: 'a: 1\n' })
    await flushPromises()
    expect(refusals()).toBeUndefined()
  })
})

describe('while kubectl waits', () => {
  const temporary = { machine: 'worker-1', path: '/tmp/kubectl-edit-1.yaml', isTemporary: true }
  async function editing() {
    const files = { [temporary.path]: 'a: 1\n' }
    const { open, emit, calls } = await labWith(files)
    useNavigation().go('problems')
    emit['nodeFile.waits']([{ id: 7, file: temporary, liveObject: 'a: 1\n' }])
    const editor = await open(temporary)
    setDraft(sourceOf(temporary), { base: 'a: 1\n', text: 'a: 2\n' })
    const end = async () => (emit['nodeFile.waits']([]), flushPromises())
    return { files, editor, calls, end }
  }

  test('the file is checked against the live object, and is handed back saved', async () => {
    const { files, editor, calls, end } = await editing()
    expect(editor.getComponent(DraftEditor).props()).toMatchObject({ liveObject: 'a: 1\n', saveOnly: true })
    await click('.waiting .primary')
    await end()
    expect(calls.at(-1)).toEqual(['nodeFile.endWait', { id: 7, isCancelled: false }])
    expect([files[temporary.path], drafts.size, useNavigation().place.view]).toEqual(['a: 2\n', 0, 'problems'])
  })

  test('the banner names the button and the key that end the wait, and a plain save does not end it', async () => {
    const { editor, calls } = await editing()
    const ends = () => calls.filter(([name]) => name === 'nodeFile.endWait')
    expect(editor.get('.waiting [role=status]').text()).toMatch(/Save and return.*Ctrl\+Enter/)
    editor.getComponent(DraftEditor).vm.$emit('save')
    await flushPromises()
    expect(ends()).toEqual([])
    await editor.get('.cm-content').trigger('keydown', { key: 'Enter', ctrlKey: true })
    await eventually(() => expect(ends()).toHaveLength(1))
  })

  test('an abandoned edit does not replace a draft of the same name', async () => {
    const { calls, end } = await editing()
    setDraft({ type: 'new', lab: '', name: 'kubectl-edit-1.yaml' }, { base: '', text: 'brought back' })
    await end()
    expect(calls.at(-1)).toEqual(['drafts.discard', { type: 'new', lab: '', name: 'kubectl-edit-1.yaml-2' }])
  })

  test.each([false, true])('an abandoned edit goes to Recently deleted, saved: %s', async (isSaved) => {
    const { editor, calls, end } = await editing()
    await shownElement('.waiting')
    if (isSaved) editor.getComponent(DraftEditor).vm.$emit('save')
    await flushPromises()
    await end()
    const kept = { type: 'new', lab: '', name: 'kubectl-edit-1.yaml' }
    expect(calls.slice(-2)).toEqual([
      ['drafts.write', { ...kept, base: '', text: 'a: 2\n' }],
      ['drafts.discard', kept],
    ])
    expect(drafts.has(draftKey(sourceOf(temporary)))).toBe(false)
  })
})
