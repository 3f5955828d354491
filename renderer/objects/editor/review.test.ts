/** The review, against the simulated API server itself, since its preconditions and field managers decide the outcome. */
import { flushPromises } from '@vue/test-utils'
import { beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { startServer, type TestServer } from '../../../main/control-plane/apiserver/testing/start-server.ts'
import type { ApiRequest } from '../../../preload/contract/api.ts'
import { bridge } from '../../shared/bridge/bridge.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { click, eventually, show, shownElement, withLab } from '../../testing/mount.ts'
import DraftEditor from './DraftEditor.vue'
import { drafts, setDraft } from './drafts.ts'
import { yamlOf } from './manifest.ts'
import YamlEditor from './YamlEditor.vue'

let server: TestServer
/** The server's clock runs for one request at a time. */
let queue: Promise<unknown> = Promise.resolve()
let watches: Set<() => void>
let isWatchLate: boolean
let requests: ApiRequest[]
let beforeRequest: (request: ApiRequest) => Promise<unknown> | undefined
let namespace: string
let count = 0

function inTurn<T>(work: () => Promise<T>): Promise<T> {
  const result = queue.then(async () => {
    const value = await work()
    await server.run(50)
    if (!isWatchLate) for (const deliver of watches) deliver()
    return value
  })
  queue = result.catch(() => {})
  return result
}

/** A Buffer is not a Uint8Array of the test's own context. */
const bytesOf = (text?: string) => (text === undefined ? undefined : new Uint8Array(Buffer.from(text)))

async function api(method: string, path: string, body?: object, manager = 'rival') {
  const headers = { 'content-type': `application/${method === 'PATCH' ? 'strategic-merge-patch+' : ''}json` }
  const bytes = bytesOf(JSON.stringify(body))
  const response = await inTurn(() => server.call(method, `${path}?fieldManager=${manager}`, bytes, headers))
  if (method !== 'GET') expect(response.status, JSON.stringify(response.json)).toBeLessThan(300)
  return response.json
}

// Unlike a browser, happy-dom sends this event in the middle of CodeMirror's update, which then throws.
document.addEventListener('selectionchange', (event) => event.stopImmediatePropagation())

beforeAll(async () => void (server = await startServer()))

beforeEach(async () => {
  withLab()
  drafts.clear()
  watches = new Set()
  requests = []
  isWatchLate = false
  beforeRequest = () => undefined
  const { call, listen } = bridge()
  vi.spyOn(bridge(), 'call').mockImplementation(async (name, request) => {
    if (name !== 'api.request' || /^\/(apis?$|openapi)/.test(request.path)) return call(name, request)
    requests.push(request)
    await beforeRequest(request)
    const { method, path, body, headers } = request
    const response = await inTurn(() => server.call(method, path, bytesOf(body), headers))
    return { status: response.status, headers: response.headers, body: JSON.stringify(response.json) }
  })
  vi.spyOn(bridge(), 'listen').mockImplementation((name, argument, emit, end) => {
    if (name !== 'api.watch') return listen(name, argument, emit, end)
    const own = watches
    let events: unknown[] = []
    const deliver = () => events.length > 0 && emit(JSON.parse(JSON.stringify(events.splice(0))))
    own.add(deliver)
    void inTurn(async () => ({ events } = await server.watch(argument.path)))
    return () => own.delete(deliver)
  })
  namespace = `team-${++count}`
  await api('POST', '/api/v1/namespaces', { metadata: { name: namespace } })
  useNavigation().shellNamespace = namespace
  await eventually(() => expect(useLab().state?.phase).toBe('ready'))
})

const deployments = () => `/apis/apps/v1/namespaces/${namespace}/deployments`
const web = () => `${deployments()}/web`
const maps = (within = namespace) => `/api/v1/namespaces/${within}/configmaps`
const map = (name: string, value: string) =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\ndata:\n  key: ${value}\n`
const texts = (selector: string) => [...document.querySelectorAll(selector)].map((each) => each.textContent.trim())
const changedLines = () => texts('.changes :is(.added, .removed)').map((line) => line.replace(/ +/, ' '))
const news = () => texts('.change-news p')
const dryRuns = () => requests.filter(({ path }) => path.includes('dryRun'))
const isWrite = ({ method, path }: ApiRequest) => method !== 'GET' && !path.includes('dryRun')
const scale = (replicas: number) => api('PATCH', `${web()}/scale`, { spec: { replicas } })
const closed = () => eventually(() => expect(document.querySelector('.changes')).toBeNull())

function open(type: string, base: string, text: string) {
  const source = { type, lab: useLab().state!.name, name: 'web' }
  setDraft(source, { base, text })
  return show(DraftEditor, { props: { source, saved: base, command: 'kubectl apply -f -' } })
}

async function review(): Promise<void> {
  await click('button', 'Review and apply')
  await shownElement('.changes')
  await eventually(() => expect(watches.size).toBeGreaterThan(0))
}

async function editWeb(from = 'replicas: 1', to = 'replicas: 4') {
  const labels = { app: 'web' }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx:1' }] } }
  const spec = { replicas: 1, selector: { matchLabels: labels }, template }
  const base = yamlOf(await api('POST', deployments(), { metadata: { name: 'web' }, spec }, 'creator'))
  return open('object', base, base.replace(from, to))
}

function refusedLines(view: ReturnType<typeof open>) {
  const { modelValue, refusals } = view.getComponent(YamlEditor).props()
  return refusals!.map(({ from }) => modelValue.slice(0, from).split('\n').length)
}

test('the review follows the live object, and names who changed the same field', async () => {
  await editWeb()
  await review()
  expect([changedLines(), news()]).toEqual([['- replicas: 1', '+ replicas: 4'], []])
  const focused = document.activeElement
  await scale(5)
  await eventually(() => expect(changedLines()).toEqual(['- replicas: 5', '+ replicas: 4']))
  expect(texts('.change-news .fact')).toEqual(['rival', 'spec.replicas', '1', '5'])
  expect(document.activeElement).toBe(focused)
  await click('button', 'Apply')
  await closed()
  expect((await api('GET', web())).spec.replicas).toBe(4)
})

test.each([true, false])('an answer takes the focus only from a user who waits for it: %s', async (waits) => {
  const view = await editWeb()
  const terminal = document.body.appendChild(document.createElement('textarea'))
  onTestFinished(() => terminal.remove())
  beforeRequest = () => void (waits || terminal.focus())
  await review()
  expect(document.activeElement).toBe(waits ? view.get('.foot .primary').element : terminal)
  view.get<HTMLElement>('.foot .primary').element.focus()
  await click('button', 'Apply')
  await closed()
  await flushPromises()
  expect(document.activeElement).toBe(waits ? view.get('.cm-content').element : terminal)
})

test('a field is matched by its list item’s name, and other fields are no conflict', async () => {
  await editWeb('nginx:1', 'nginx:2')
  const containers = [
    { name: 'first', image: 'busybox' },
    { name: 'web', image: 'nginx:3' },
  ]
  await api('PATCH', web(), { spec: { template: { spec: { containers } } } })
  await api('PATCH', web(), { spec: { replicas: 2 } }, 'scaler')
  await review()
  expect(texts('.change-news .fact')).toEqual(['rival', 'spec.template.spec.containers[1].image', 'nginx:1', 'nginx:3'])
})

test('a change that the watch has not delivered yet stops Apply', async () => {
  await editWeb()
  await review()
  isWatchLate = true
  await scale(5)
  await click('button', 'Apply')
  expect((await shownElement('[role=alert]')).textContent).toContain('Nothing was applied')
  expect([requests.filter(isWrite), changedLines()]).toEqual([[], ['- replicas: 5', '+ replicas: 4']])
  await click('button', 'Apply')
  await closed()
  expect((await api('GET', web())).spec.replicas).toBe(4)
})

test.each([
  ['the spec stops it', () => scale(5), 5],
  ['the status does not', () => api('PATCH', `${web()}/status`, { status: { replicas: 1 } }), 4],
])('between Apply’s read and its write, a change of %s', async (_, change, replicas) => {
  await editWeb()
  await review()
  beforeRequest = (request) => (isWrite(request) && requests.filter(isWrite).length === 1 ? change() : undefined)
  await click('button', 'Apply')
  await (replicas === 4 ? closed() : shownElement('[role=alert]'))
  expect((await api('GET', web())).spec.replicas).toBe(replicas)
})

test('a change of the status repeats no dry run, and a double click writes once', async () => {
  await editWeb()
  await review()
  await api('PATCH', `${web()}/status`, { status: { replicas: 1 } })
  // The watch's events are published within this time.
  await new Promise((resolve) => setTimeout(resolve, 300))
  expect([dryRuns().length, news()]).toEqual([1, []])
  const apply = await shownElement('button', 'Apply')
  apply.click()
  apply.click()
  await closed()
  expect(requests.filter(isWrite)).toHaveLength(1)
})

test('objects that are created, deleted or replaced meanwhile change their outcome', async () => {
  for (const name of ['gone', 'replaced', 'same']) await api('POST', maps(), { metadata: { name } })
  open('new', '', ['new', 'gone', 'replaced', 'same'].map((name) => map(name, 'mine')).join('---\n'))
  await review()
  expect(texts('summary strong')).toEqual(['Create', 'Update', 'Update', 'Update'])
  await api('POST', maps(), { metadata: { name: 'new' }, data: { key: 'theirs' } })
  for (const name of ['gone', 'replaced']) await api('DELETE', `${maps()}/${name}`)
  await api('POST', maps(), { metadata: { name: 'replaced' } })
  const expected = ['rival created', 'was deleted meanwhile', 'created again'].map((words) =>
    expect.stringContaining(words),
  )
  await eventually(() => expect(news()).toEqual(expected))
  expect(texts('summary strong')).toEqual(['Update', 'Create', 'Update', 'Update'])
  expect([watches.size, dryRuns().filter(({ path }) => path.includes('/same')).length]).toEqual([1, 1])
})

test('if the last of several objects has changed, none is written', async () => {
  open('new', '', `${map('a', 'mine')}---\n${map('b', 'mine')}`)
  await review()
  isWatchLate = true
  await api('POST', maps(), { metadata: { name: 'b' } })
  await click('button', 'Apply')
  await shownElement('[role=alert]')
  expect(requests.filter(isWrite)).toEqual([])
})

test('a manifest names what has changed since it was last applied, and hides a Secret’s values', async () => {
  const secret = map('db', btoa('mine')).replace('ConfigMap', 'Secret')
  open('file', secret, secret)
  await review()
  await click('button', 'Apply')
  await closed()
  await api('PATCH', `/api/v1/namespaces/${namespace}/secrets/db`, { stringData: { key: 'theirs' } })
  await review()
  expect(texts('.change-news .fact')).toEqual(['rival', 'data.key'])
})

test('a text may have one object twice', async () => {
  open('new', '', `${map('a', 'first')}---\n${map('a', 'second')}`)
  await review()
  await click('button', 'Apply')
  await closed()
  expect((await api('GET', `${maps()}/a`)).data).toEqual({ key: 'second' })
})

test.each([
  ['a draft goes to the terminal’s namespace', 'new', [], false],
  ['a draft goes to the only namespace of the tables', 'new', ['default'], true],
  ['a file goes where kubectl would send it', 'file', ['default'], false],
])('%s', async (_, type, tables, isOfTables) => {
  useNavigation().namespaces = tables
  const view = open(type, '', map(namespace, 'a'))
  await review()
  const expected = isOfTables ? 'default' : namespace
  expect(texts('.changes > p .fact')).toEqual([expected])
  expect(view.get('.command code').text()).toBe(`$ kubectl apply -f -${isOfTables ? ' -n default' : ''}`)
  await click('button', 'Apply')
  await closed()
  expect((await api('GET', `${maps(expected)}/${namespace}`)).data).toEqual({ key: 'a' })
})

test('the review follows a change of the terminal’s namespace', async () => {
  open('file', '', map('moved', 'a'))
  await review()
  useNavigation().shellNamespace = 'default'
  await eventually(() => expect([texts('summary .fact'), news()]).toEqual([['ConfigMap default/moved'], []]))
})

test.each([
  ['a refusal', map('B', 'b'), 9, 'refused'],
  ['an unknown kind', map('b', 'b').replace('ConfigMap', 'Map'), 9, 'refused'],
  ['invalid YAML', map('b', 'b: c'), 13, 'mistake'],
])('%s stands on a line, and an alert says so until the next edit', async (_, second, line, word) => {
  const view = open('new', '', `${map('a', 'a')}---\n${second}`)
  await click('button', 'Review and apply')
  await eventually(() => expect(refusedLines(view)).toEqual([line]))
  expect(view.findAll('.changes')).toEqual([])
  expect(view.get('[role=alert]').text()).toMatch(new RegExp(`${word}.*Nothing was applied`))
  view.getComponent(YamlEditor).vm.$emit('update:modelValue', map('a', 'a'))
  await eventually(() => expect(view.findAll('[role=alert]')).toEqual([]))
})

test('a refusal halfway through says how much was applied', async () => {
  await api('POST', '/api/v1/namespaces', { metadata: { name: 'closing' } })
  const view = open(
    'new',
    '',
    `${map('a', 'a')}---\n${map('b', 'b').replace('\ndata', '\n  namespace: closing\ndata')}`,
  )
  await review()
  await api('DELETE', '/api/v1/namespaces/closing')
  await click('button', 'Apply')
  expect((await shownElement('.failure')).textContent).toContain('Applied 1 of 2')
  expect(refusedLines(view)).toEqual([9])
})

test('a lost connection gets a message, and no line', async () => {
  const view = open('new', '', map('a', 'a'))
  beforeRequest = () => Promise.reject(new Error('connection refused'))
  await click('button', 'Review and apply')
  expect((await shownElement('.failure')).textContent).toContain('connection refused')
  await flushPromises()
  expect(refusedLines(view)).toEqual([])
})
