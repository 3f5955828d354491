import { flushPromises } from '@vue/test-utils'
import { expect, onTestFinished, test, vi } from 'vitest'
import { bridge } from '../../shared/bridge/bridge.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { eventually, show, withLab } from '../../testing/mount.ts'
import DocumentPane from './DocumentPane.vue'
import DraftEditor from './DraftEditor.vue'
import { setDraft } from './drafts.ts'

const path = '/root/hello.yaml'

function control(className: string): HTMLElement {
  const button = Object.assign(document.createElement('button'), { className })
  document.body.append(button)
  onTestFinished(() => button.remove())
  return button
}

test.each([
  ['a lesson leaves the keyboard in the terminal', 'node-file', 'xterm', false],
  ['a lesson takes it from the button that opened the file', 'node-file', 'panel', true],
  ['the workspace takes it from the terminal', 'file', 'xterm', true],
])('a file of %s', async (_, type, place, takesFocus) => {
  withLab()
  const { call, listen } = bridge()
  vi.spyOn(bridge(), 'call').mockImplementation(async (name, argument) =>
    ['nodeFile.read', 'workspace.read'].includes(name) ? 'kind: Pod\n' : call(name, argument),
  )
  vi.spyOn(bridge(), 'listen').mockImplementation((name, argument, emit, end) => {
    if (name !== 'lesson.state') return listen(name, argument, emit, end)
    emit({ id: 'a', kind: 'task', page: {}, pageIndex: 0, files: [path] })
    return () => {}
  })
  const lesson = useLesson()
  await eventually(() => expect(lesson.state?.files).toEqual([path]))
  const before = control(place)
  before.focus()
  useNavigation().go('editor', type, path)

  const pane = show(DocumentPane, { props: { source: { type, lab: '', name: path } } })
  await eventually(() => expect(pane.get('.cm-content').text()).toContain('kind: Pod'))
  await flushPromises()
  expect(document.activeElement).toBe(takesFocus ? pane.get('.cm-content').element : before)
})

test.each([
  ['moves to the terminal', 'button', ['focus'], false],
  ['clicks the terminal after a click that focused nothing', 'body', ['pointerdown', 'focus'], false],
  ['goes on typing in the terminal', 'terminal', ['keydown'], false],
  ['waits, and a dialog returns the focus to the terminal', 'dialog', ['focus'], true],
  ['types in the terminal to which a dialog returned the focus', 'dialog', ['focus', 'keydown'], false],
] as const)('while the Editor loads, the user %s', async (_, origin, actions, takesFocus) => {
  withLab()
  const { call } = bridge()
  vi.spyOn(bridge(), 'call').mockImplementation(async (name, argument) =>
    name === 'workspace.read' ? 'kind: Pod\n' : call(name, argument),
  )
  const terminal = control('xterm')
  const dialog = control('')
  dialog.setAttribute('role', 'dialog')
  const field = dialog.appendChild(document.createElement('input'))
  const origins = { button: control('entry'), body: undefined, terminal, dialog: field }
  origins[origin]?.focus()
  useNavigation().go('editor', 'file', 'a.yaml')
  for (const action of actions) {
    if (action === 'focus') terminal.focus()
    else terminal.dispatchEvent(new Event(action, { bubbles: true }))
  }

  const pane = show(DocumentPane, { props: { source: { type: 'file', lab: '', name: 'a.yaml' } } })
  await eventually(() => expect(pane.get('.cm-content').text()).toContain('kind: Pod'))
  await flushPromises()
  expect(document.activeElement).toBe(takesFocus ? pane.get('.cm-content').element : terminal)
})

async function showLessonFile(name: string, read: () => string, source = { type: 'node-file', lab: '', name }) {
  withLab()
  const { call, listen } = bridge()
  let emitState
  vi.spyOn(bridge(), 'call').mockImplementation(async (method, argument) =>
    /^(nodeFile|workspace)\.read$/.test(method) ? read() : call(method, argument),
  )
  vi.spyOn(bridge(), 'listen').mockImplementation((method, argument, emit, end) => {
    if (method !== 'lesson.state') return listen(method, argument, emit, end)
    emitState = (page) => emit({ id: 'a', kind: 'task', page, pageIndex: 0, files: [name] })
    emitState({})
    return () => {}
  })
  const lesson = useLesson()
  await eventually(() => expect(lesson.state?.files).toEqual([name]))
  const pane = show(DocumentPane, { props: { source } })
  await eventually(() => expect(pane.get('.cm-content').text()).toContain(read()))
  return { pane, emitState }
}

test('a lesson’s file follows a change that a command made', async () => {
  let text = 'replicas: 1'
  const { pane, emitState } = await showLessonFile(path, () => text)
  text = 'replicas: 2'
  emitState({ result: { passed: true, checks: [] } })
  await eventually(() => expect(pane.get('.cm-content').text()).toContain('replicas: 2'))
})

test('applying a lesson’s file in the workspace saves it too, since the lesson checks both', async () => {
  const source = { type: 'file', lab: '', name: 'web.yaml' }
  const { pane } = await showLessonFile('/root/workspace/web.yaml', () => 'a: 1', source)
  setDraft(source, { base: 'a: 1', text: 'a: 2' })
  onTestFinished(() => setDraft(source))
  pane.getComponent(DraftEditor).vm.$emit('applied', [])
  await flushPromises()
  expect(bridge().call).toHaveBeenCalledWith('workspace.write', { path: 'web.yaml', base: 'a: 1', text: 'a: 2' })
})

test.each([
  ['/root/web.yaml', 'kind: Pod', true],
  ['/root/templates/web.yaml', 'kind: Pod', true],
  ['/root/chart/templates/web.yaml', 'name: {{ .Release.Name }}', false],
  ['/root/chart/Chart.yaml', 'name: chart', false],
  ['/root/shop/kustomization.yaml', 'kind: Kustomization', false],
  ['/etc/kubernetes/manifests/etcd.yaml', 'kind: Pod', false],
  ['/var/lib/kubelet/config.yaml', 'kind: KubeletConfiguration', false],
])('the Editor offers to apply %s: %s, %s', async (name, text, isOffered) => {
  const { pane } = await showLessonFile(name, () => text)
  expect(pane.text().includes('Review and apply')).toBe(isOffered)
})
