import { flushPromises } from '@vue/test-utils'
import { expect, onTestFinished, test, vi } from 'vitest'
import { bridge } from '../../shared/bridge/bridge.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { eventually, show, withLab } from '../../testing/mount.ts'
import DocumentPane from './DocumentPane.vue'

const path = '/root/hello.yaml'

test.each([
  ['a lesson leaves the keyboard in the terminal', 'node-file', 'xterm', false],
  ['a lesson takes it from the button that opened the file', 'node-file', 'panel', true],
  ['the workspace takes it from the terminal', 'file', 'xterm', true],
])('a file of %s', async (_, type, place, takesFocus) => {
  withLab()
  const { call, listen } = bridge()
  vi.spyOn(bridge(), 'call').mockImplementation(async (name, argument) =>
    ['lesson.readFile', 'workspace.read'].includes(name) ? 'kind: Pod\n' : call(name, argument),
  )
  vi.spyOn(bridge(), 'listen').mockImplementation((name, argument, emit, end) => {
    if (name !== 'lesson.state') return listen(name, argument, emit, end)
    emit({ id: 'a', kind: 'task', page: {}, pageIndex: 0, files: [path] })
    return () => {}
  })
  const lesson = useLesson()
  await eventually(() => expect(lesson.state?.files).toEqual([path]))
  const before = Object.assign(document.createElement('button'), { className: place })
  document.body.append(before)
  onTestFinished(() => before.remove())
  before.focus()

  const pane = show(DocumentPane, { props: { source: { type, lab: '', name: path } } })
  await eventually(() => expect(pane.get('.cm-content').text()).toContain('kind: Pod'))
  await flushPromises()
  expect(document.activeElement).toBe(takesFocus ? pane.get('.cm-content').element : before)
})
