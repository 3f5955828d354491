import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { defineComponent, h, nextTick } from 'vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useDiagnosisVisibility } from '../../shared/stores/diagnosis-visibility.ts'
import { show } from '../../testing/mount.ts'
import { pass, second, setUpTraffic, stateOf, target } from '../../testing/traffic.ts'
import { viewAt, viewedAt } from '../../shared/bridge/past.ts'
import { openTrafficDialog } from './actions.ts'
import { successText } from './format.ts'
import { lanesOf } from './lanes.ts'
import SendTraffic from './SendTraffic.vue'
import { useTraffic } from './store.ts'
import TrafficDialog from './TrafficDialog.vue'
import TrafficPanel from './TrafficPanel.vue'

const mounted: { unmount(): void }[] = []
function open(...args: Parameters<typeof show>): ReturnType<typeof show> {
  const view = show(...args)
  mounted.push(view)
  return view
}

beforeEach(() => void vi.useFakeTimers())
afterEach(() => {
  for (const view of mounted.splice(0)) view.unmount()
  viewAt(undefined)
  vi.restoreAllMocks()
  vi.useRealTimers()
})

test('one failure among many neither rounds to 100% nor disappears from the chart', () => {
  expect(successText({ ok: 99_999, failed: 1 })).toBe('99.9%')
  expect(successText({ ok: 0, failed: 0 })).toBe('–')
  const [success] = lanesOf([second(0, 'v1', 500), second(1_000, 'v1', 499, 1)], 0, 'versions')
  expect(success!.overlay).toBe('M1 0h1V0.2h-1z')
})

test('the strip shows totals, the split, marks, and causes that link to their objects', async () => {
  const { emitter, now } = await setUpTraffic()
  const strip = open(TrafficPanel)
  await pass()
  emitter('time.timeline')({ from: now - 60_000, marks: [{ type: 'fault', time: now - 500, text: 'Power off' }] })
  await pass()
  const shares = () => strip.findAll('.share').map((row) => row.text())
  expect(strip.get('.totals').text()).toMatch(/90% success\s*4 failed of 40/)
  expect(shares()).toEqual(['v250%', 'v150%'])
  await strip.get('[aria-pressed=false]').trigger('click')
  expect(shares()).toEqual(['web-v250%', 'web-v150%'])
  expect(strip.get('.flags .fault').text()).toBe('Power off')

  const causes = strip.get('[aria-label="Causes of failures"]')
  expect(causes.text()).toContain(stateOf(now, 4).runs[0]!.total.failures[0]!.text)
  await causes.get('button').trigger('click')
  expect(causes.text()).toMatch(/Add a preStop hook.*endpoint chosen/)
  const [podLink, nodeLink] = causes.findAll('a')
  await nodeLink!.trigger('click')
  expect(useNavigation().selection).toMatchObject({ reference: { kind: 'Node', name: 'worker-1' } })
  await podLink!.trigger('click')
  expect(useNavigation().selection).toMatchObject({ reference: { kind: 'Pod', name: 'web-v1' } })
  expect(viewedAt.value).toBe(now - 2_000)

  useDiagnosisVisibility().setMode('on-request')
  await nextTick()
  expect(strip.text()).not.toContain('refused')
})

test('the strip follows the timeline, read-only', async () => {
  const { now } = await setUpTraffic({ 'traffic.stateAt': () => stateOf(viewedAt.value!, 0) })
  const strip = open(TrafficPanel)
  await pass()
  viewAt(now)
  await pass()
  expect(strip.text()).toContain('No failed requests')
  expect(strip.findAll(':disabled')).toHaveLength(3)
  viewAt(undefined)
  await pass()
  expect(strip.text()).toContain('4 refused')
})

test('a rate that is being typed survives new results, and a rejected rate is reverted', async () => {
  const { call, emitter, now } = await setUpTraffic({ 'traffic.change': () => Promise.reject(new Error('too high')) })
  const input = open(TrafficPanel).get<HTMLInputElement>('input')
  input.element.value = '900'
  await input.trigger('input')
  emitter('traffic.state')(stateOf(now + 1_000, 4))
  await pass()
  await input.trigger('change')
  await pass()
  expect(call).toHaveBeenCalledWith('traffic.change', { id: 1, rate: 900 })
  expect(input.element.value).toBe('20')
})

test('the dialog sends the entered values, and shows validation and lab errors', async () => {
  const { call } = await setUpTraffic({ 'traffic.start': () => Promise.reject(new Error('The lab refuses.')) })
  openTrafficDialog({ target })
  open(TrafficDialog)
  await pass()
  async function submit(labels: string): Promise<string | undefined> {
    const input = document.querySelector<HTMLInputElement>('[placeholder="key=value"]')!
    input.value = labels
    input.dispatchEvent(new Event('input'))
    input.form!.dispatchEvent(new Event('submit'))
    await pass()
    return document.querySelector('[role=alert]')?.textContent
  }
  expect(await submit('role')).toContain('key=value')
  expect(await submit('role = front')).toBe('The lab refuses.')
  expect(call.mock.calls.filter(([name]) => name === 'traffic.start')).toEqual([
    ['traffic.start', { target, rate: 20, port: 8080, client: { labels: { role: 'front' } } }],
  ])
})

test('a hidden page unsubscribes, and a real cluster has no traffic', async () => {
  const { emitter, listen } = await setUpTraffic()
  const button = open(defineComponent(() => () => h('p', h(SendTraffic, { reference: { group: '', ...target } }))))
  expect([button.text(), useTraffic().exists]).toEqual(['Send traffic', true])

  const streams = () => listen.mock.calls.filter(([name]) => name === 'traffic.state').length
  for (const hidden of [true, false]) {
    expect(streams()).toBe(1)
    vi.spyOn(document, 'hidden', 'get').mockReturnValue(hidden)
    document.dispatchEvent(new Event('visibilitychange'))
  }
  expect(streams()).toBe(2)

  emitter('lab.state')({ remote: { writable: true } } as never)
  await nextTick()
  expect([button.text(), useTraffic().exists]).toEqual(['', false])
})
