import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { DownloadsState } from '../../../preload/contract/downloads.ts'
import { DownloadGate, type GateOptions } from './gate.ts'
import { mockInternet } from './testing/mock-internet.ts'

let home: string
beforeEach(() => void (home = mkdtempSync(join(tmpdir(), 'orrery-calls-'))))
afterEach(() => {
  vi.useRealTimers()
  rmSync(home, { recursive: true, force: true })
})

const hook = 'https://hook.example.org'
const local = 'https://127.0.0.1:9443'
const permitted = { addresses: ['93.184.215.14'] }
const refused = (text: string) => ({ problem: expect.stringContaining(text) })

function setUp(options: GateOptions = {}) {
  const internet = mockInternet({})
  const gate = new DownloadGate({
    transport: internet.transport,
    settingsPath: join(home, 'settings.json'),
    ...options,
  })
  const thread = new AbortController()
  const openWindow = () => {
    let state!: DownloadsState
    gate.listen((next) => (state = next))
    return { prompted: () => vi.waitUntil(() => state.prompts[0], 20_000), state: () => state }
  }
  return { ...internet, gate, thread, openWindow, permit: (url: string) => gate.permitCall(url, thread.signal) }
}

test('without consent, not even the name is resolved', async () => {
  const { permit, resolved } = setUp()
  expect(await permit(`${hook}/review`)).toEqual(refused(`--allow-calls ${hook}`))
  expect(await permit(local)).toEqual(refused(`--allow-calls ${local}`))
  expect(resolved).toEqual([])
})

test('consent to downloads and consent to calls do not cover each other', async () => {
  const downloads = setUp({ allow: [hook], mirrors: { [hook]: 'http://mirror.test' } })
  downloads.gate.consent.allow([hook], 'always')
  expect(await downloads.permit(hook)).toEqual(refused('not allowed'))
  const calls = setUp({ allowCalls: ['other.example.org'] })
  expect(await calls.permit('https://other.example.org/a')).toEqual(permitted)
  expect(await calls.permit('https://other.example.org:8443/a')).toEqual(refused('not allowed'))
  const { result } = calls.gate.download({ url: 'https://other.example.org/a', requester: 'curl' }, () => {})
  expect(await result).toMatchObject({ reason: 'no-consent' })
})

test('calls share one prompt, which shows no password or query, and wait for its answer', async () => {
  const { permit, gate, openWindow } = setUp()
  const window = openWindow()
  const waiting = [permit('https://me:word@127.0.0.1:9443/review?token=1'), permit(`${local}/other`)]
  expect(await window.prompted()).toMatchObject({ origin: local, url: `${local}/review`, isCall: true })
  gate.callConsent.answer(local, 'session')
  expect(await Promise.all(waiting)).toEqual([{ addresses: ['127.0.0.1'] }, { addresses: ['127.0.0.1'] }])
  expect(window.state()).toMatchObject({ prompts: [], rules: [{ origin: local, kind: 'session', isCall: true }] })
  gate.callConsent.revoke(local)
  const again = permit(local)
  await window.prompted()
  gate.callConsent.answer(local, 'deny')
  expect([await again, await permit(local)]).toEqual([refused('you denied'), refused('you denied')])
})

test('an unanswered prompt stays, but stops holding calls, and ends with its thread', async () => {
  const { permit, gate, openWindow, thread } = setUp()
  await permit(hook)
  vi.useFakeTimers()
  const window = openWindow()
  const first = permit(hook)
  await vi.advanceTimersByTimeAsync(25_001)
  expect([await first, await permit(hook)]).toEqual([refused('answer in the window'), refused('answer in the window')])
  gate.callConsent.answer(hook, 'session')
  await vi.advanceTimersByTimeAsync(0)
  expect(await permit(hook)).toEqual(permitted)
  const last = permit(local)
  await window.prompted()
  thread.abort()
  expect([await last, window.state().prompts]).toEqual([refused('not allowed'), []])
})

test('"always" is stored apart from downloads, and does not apply to an untrusted lab', async () => {
  setUp().gate.callConsent.answer(hook, 'always')
  expect(JSON.parse(readFileSync(join(home, 'settings.json'), 'utf8'))).toEqual({ allowedCalls: [hook] })
  expect(await setUp().permit(hook)).toEqual(permitted)
  expect(await setUp({ isUntrusted: () => true }).permit(hook)).toEqual(refused('not allowed'))
})

test("a branch has its original's answers, and no others", async () => {
  const [original, branch] = [setUp(), setUp()]
  original.gate.callConsent.answer(hook, 'session')
  branch.gate.inherit(original.gate)
  expect([await branch.permit(hook), await branch.permit(local)]).toEqual([permitted, refused('not allowed')])
})

test.each([
  [local, ['127.0.0.1']],
  ['http://2130706433:8080', ['127.0.0.1']],
  ['https://[::1]:9443', ['::1']],
  ['https://dex.localhost', ['127.0.0.1', '::1']],
])('a headless lab calls %s unless it is untrusted', async (url, addresses) => {
  expect(await setUp({ opensLoopback: true }).permit(url)).toEqual({ addresses })
  expect(await setUp({ opensLoopback: true, isUntrusted: () => true }).permit(url)).toEqual(refused('not allowed'))
})

test.each([hook, 'https://192.168.1.5', 'https://127.0.0.1.example.org', 'https://localhost@hook.example.org'])(
  'a headless lab does not call %s',
  async (url) => expect(await setUp({ opensLoopback: true }).permit(url)).toEqual(refused('not allowed')),
)

test('a public name needs a second consent for its private address, and a local name does not', async () => {
  const { permit, gate, addresses, openWindow } = setUp({ allowCalls: [hook, 'nas.lan'] })
  addresses.set('hook.example.org', ['93.184.215.14', 'fd00::5', '10.0.0.5']).set('nas.lan', ['10.0.0.6'])
  expect(await permit('https://nas.lan')).toEqual({ addresses: ['10.0.0.6'] })
  expect(await permit(hook)).toEqual(refused('--allow-calls https://10.0.0.5'))
  const window = openWindow()
  const waiting = permit(hook)
  expect(await window.prompted()).toMatchObject({ origin: 'https://10.0.0.5', redirectedFrom: hook })
  gate.callConsent.answer('https://10.0.0.5', 'session')
  expect(await waiting).toEqual({ addresses: ['10.0.0.5'] })
})

test.each(['169.254.7.7', '::ffff:169.254.7.7', 'fe80::1', '224.0.0.1'])(
  '%s is refused despite consent',
  async (ip) => {
    const literal = `http://${ip.includes(':') ? `[${ip}]` : ip}`
    const { permit, addresses } = setUp({ allowCalls: [hook, literal] })
    addresses.set('hook.example.org', [ip])
    expect([await permit(hook), await permit(literal)]).toEqual([refused('never calls'), refused('never calls')])
  },
)

test("an unknown name fails in Go's words", async () => {
  const { permit, addresses } = setUp({ allowCalls: [hook] })
  addresses.set('hook.example.org', [])
  expect(await permit(hook)).toEqual({ problem: 'dial tcp: lookup hook.example.org: no such host' })
})
