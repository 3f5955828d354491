import { Terminal } from '@xterm/xterm'
import { expect, onTestFinished, test } from 'vitest'
import { h, nextTick, withDirectives } from 'vue'
import { referenceTo } from '../../../../main/explain/objects/object.ts'
import type { Mark, MarkedObject } from '../../../../preload/contract/terminal-marks.ts'
import { viewAt } from '../../../shared/bridge/past.ts'
import { vDraws } from '../../../shared/design/v-draws.ts'
import { useCluster } from '../../../shared/stores/cluster.ts'
import { useDiagnosisVisibility } from '../../../shared/stores/diagnosis-visibility.ts'
import { useTime } from '../../../shared/stores/time.ts'
import { show, withLab } from '../../../testing/mount.ts'
import { MarkedWriter } from '../marked-writer.ts'
import { placeBeside } from './link-boxes.ts'
import ObjectNote from './ObjectNote.vue'
import { firstLink, linkByLines, linkInLine } from './screen-links.ts'
import { SpanIndex } from './span-index.ts'

test('the keys reach each link by row and column, across unmarked output', async () => {
  const terminal = new Terminal({ allowProposedApi: true, cols: 8, rows: 5 })
  const writer = new MarkedWriter(terminal)
  const spans = new SpanIndex(terminal, writer)
  const data = `NAME STATUS\r\nweb  Running\r\n${'log\r\n'.repeat(450)}db\r\napi  Error\r\n`
  const marks = [...data.matchAll(/\w+/g)].flatMap(({ 0: word, index }): Mark[] => {
    if (word === 'log') return []
    if (/^[A-Z]+$/.test(word)) return [[index, word.length, { type: 'column', kind: 'Pod', description: word }]]
    if (/^[A-Z]/.test(word)) return [[index, word.length, { type: 'state', kind: 'Pod', tone: 'running' }]]
    return [[index, word.length, { type: 'object', apiVersion: 'v1', kind: 'Pod', namespace: 'a', name: word }]]
  })
  await new Promise<void>((done) => writer.write({ data, marks }, false, done))

  const web = firstLink(spans, 0)!
  const running = linkInLine(web, 1)
  expect([web, running, linkInLine(web, -1), linkInLine(web, Infinity)].map(({ text }) => text).join(' ')).toBe(
    'web Running web Running',
  )
  expect([-1, -9, 1, 2, 9].map((count) => linkByLines(spans, running, count, running.at).text).join(' ')).toBe(
    'STATUS STATUS db Error Error',
  )
  expect(firstLink(spans, terminal.buffer.normal.length - 1)?.text).toBe('api')
})

test('a card stands beside the table, or else beside its line, and never on the line', () => {
  const line = { left: 100, right: 400, top: 680, bottom: 700 }
  const place = (tableRight: number, width: number) =>
    placeBeside({ line, tableRight, screenTop: 400 }, { width: 300, height: 80 }, { width, height: 716 })
  expect(place(600, 1366)).toEqual({ left: 624, top: 628 })
  expect(place(1300, 1366)).toEqual({ left: 424, top: 628 })
  expect(place(600, 700).top + 80).toBeLessThanOrEqual(line.top)
})

async function failingPod(change: Partial<MarkedObject> = {}) {
  withLab('broken')
  const cluster = useCluster()
  const failing = () => cluster.pods.find((pod) => JSON.stringify(pod.status).includes('ImagePullBackOff'))
  await expect.poll(failing, { timeout: 20_000 }).toBeDefined()
  const pod = failing()!
  const { namespace, name } = referenceTo(pod)
  const printed = { type: 'object', apiVersion: 'v1', kind: 'Pod', namespace, name, uid: pod.metadata.uid, ...change }
  const view = show(() =>
    h('div', [
      withDirectives(h('i'), [[vDraws, pod]]),
      h(ObjectNote, { printed: printed as MarkedObject, opensWith: 'Enter' }),
    ]),
  )
  const image = (pod.spec as { containers: { image: string }[] }).containers[0]!.image
  return { view, image, text: () => expect.poll(() => view.text(), { timeout: 20_000 }) }
}

test('a failing pod is lit and shows its finding, unless a lesson hides it', async () => {
  const { view, image, text } = await failingPod()
  await text().toContain(image.split(':')[0])
  const element = view.get('i').element
  expect(element.hasAttribute('data-lit-object')).toBe(true)
  useDiagnosisVisibility().setMode('on-request')
  await nextTick()
  expect(view.text()).toMatch(/^Pod on \S+\.\s+Diagnosis is hidden for this task\.\s*Enter opens it\.$/)
  expect(view.text()).not.toContain(image.split(':')[0])
})

test('while the picture shows the past, a newer object is not said to be gone', async () => {
  const { text } = await failingPod({ name: 'newer' })
  await text().toContain('It no longer exists.')
  viewAt(useTime().now - 1)
  onTestFinished(() => viewAt(undefined))
  await text().toMatch(/It did not exist at the moment that the picture shows\.\s*Enter opens it/)
})

test.each([
  [{ uid: 'older' }, 'This is a newer Pod with the same name.'],
  [{ name: 'deleted' }, 'It no longer exists.'],
])('an object that was replaced or is gone says so', async (change, sentence) => {
  await (await failingPod(change)).text().toContain(sentence)
})
