import { afterEach, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { effectScope, nextTick, ref } from 'vue'
import type { RemoteState } from '../../../preload/contract/remote.ts'
import type { LessonState } from '../../../preload/contract/lessons.ts'
import type { Countdown } from '../../../preload/contract/topics/countdown.ts'
import type { RoundState } from '../../../preload/contract/cards.ts'
import { useChangeSearches } from '../../objects/diagnosis/change-searches.ts'
import Problems from '../../objects/diagnosis/Problems.vue'
import { loadKinds } from '../../shared/api/kinds.ts'
import type * as Bridge from '../../shared/bridge/bridge.ts'
import { provideCommands } from '../../shared/stores/app-commands.ts'
import { useCards } from '../../shared/stores/cards.ts'
import { useCountdowns } from '../../shared/stores/countdowns.ts'
import { useDiagnosisVisibility } from '../../shared/stores/diagnosis-visibility.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import OpenQuestion from '../../shared/components/OpenQuestion.vue'
import { click, eventually, show, shownElement, withLab } from '../../testing/mount.ts'
import type { ScenarioName } from '../../testing/scenarios.ts'
import CommandPalette from './CommandPalette.vue'
import { windowCommands } from './window-commands.ts'

const isManualLoading = ref(false)
vi.mock('../help/palette-entries.ts', () => ({
  useHelpEntries: () => ({ pages: { value: [] }, sections: { value: [] }, isLoading: isManualLoading }),
}))
const card = {
  id: 'containers/copy-from-pod',
  goal: 'Copy a report from pod `<name>`.',
  command: 'kubectl cp',
  keywords: 'download files',
  answer: 'kubectl cp <name>:report report',
  note: '',
}
vi.mock('../../shared/bridge/bridge.ts', async (original) => {
  const bridge = await original<typeof Bridge>()
  const call = (name: 'cards.list' | 'cards.overview', argument: null) =>
    name === 'cards.list' ? Promise.resolve([card]) : bridge.call(name, argument)
  return { ...bridge, call }
})
beforeAll(loadKinds)

let palette: ReturnType<typeof show> | undefined
afterEach(() => {
  palette?.unmount()
  vi.useRealTimers()
})

const input = () => document.querySelector<HTMLInputElement>('.palette-sheet input')!
const chosen = () => document.querySelector('[aria-selected=true]')?.textContent ?? ''
const listed = () => document.querySelector('.palette-sheet')!.textContent
const pass = () => vi.advanceTimersByTimeAsync(500)

async function open(name: ScenarioName, prepare?: (lab: ReturnType<typeof withLab>) => void) {
  vi.useFakeTimers()
  const lab = withLab(name)
  lab.cluster.put({ apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default', namespace: 'default' } })
  prepare?.(lab)
  palette = show(CommandPalette)
  await pass()
  return lab
}

async function ask(query: string): Promise<string> {
  input().value = query
  input().dispatchEvent(new Event('input'))
  await pass()
  return chosen()
}

async function enter(repeat = false): Promise<void> {
  input().dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', repeat }))
  await nextTick()
  await pass()
}

test('a wish finds the present problem, the answer or the action', async () => {
  await open('broken')
  const wishes: [string, RegExp][] = [
    ['my app is broken', /worker-2/],
    ['since Tuesday our staging setup fails for some reason', /worker-2/],
    ['why is batch pending', /Pod batch-runner.*No node fits the pod/],
    ['a container keeps restarting', /Pod payments.*CrashLoopBackOff/],
    ["can't pull the image", /Pod frontend.*ngnix/],
    ['node is not ready', /^\s*worker-2/],
    ['is nginx-service ok?', /Service nginx-service/],
    ['how full are my nodes', /How full are the nodes\?/],
    ['who can reach nginx-service', /Who can reach its pods\?/],
    ['pod is pendng', /Pod batch-runner/],
    ['simulate a node failure', /Power off worker-1/],
    ['worker-3 dies', /Power off worker-3/],
    ['take a node out for maintenance', /kubectl drain worker-1/],
    ['show me the logs of payments', /kubectl logs -f payments/],
    ['scale nginx to 7', /--replicas=7/],
    ['scale nginx down', /--replicas=2/],
    ['stop the deployment', /--replicas=0/],
    ['check whether the cluster is up', /worker-2/],
    ['list all pods', /Pod objects/],
    ['worker-2', /^\s*worker-2\s*Node\s*$/],
    ['service/nginx-service', /^\s*nginx-service\s*Service in default\s*$/],
  ]
  for (const [wish, expected] of wishes) expect.soft(await ask(wish), wish).toMatch(expected)
})

test("choosing a problem opens the pod's answer", async () => {
  await open('broken')
  await ask('why is batch pending')
  await enter()
  expect(useNavigation()).toMatchObject({ question: 'pending', selection: { reference: { kind: 'Pod' } } })
})

test('Find the change starts at a problem, whose card then shows the search', async () => {
  await open('broken')
  const start = vi.spyOn(useChangeSearches(), 'start').mockReturnValue()
  await ask('which change broke batch')
  await vi.waitFor(() => expect(chosen()).toMatch(/Find the change.*Pod batch/), { timeout: 10_000 })
  await enter()
  expect(useNavigation().place).toMatchObject({ view: 'problems', path: start.mock.calls[0] })
  const problems = show(Problems)
  await pass()
  expect(problems.findAll('.problem.open').map((card) => card.text())).toEqual([
    expect.stringContaining('No node fits'),
  ])
})

test('where nothing fits, it says so, and Enter runs nothing', async () => {
  await open('broken')
  for (const wish of [
    'order a pizza',
    'external IP is pending',
    'pod stuck in Terminating',
    'helm upgrade fails',
    'jenkins is broken',
    'scale redis to 5',
    'my redis is not working',
    '<b>.*(',
  ]) {
    expect.soft(await ask(wish), wish).toBe('')
    expect(listed()).toContain('Nothing here fits that.')
  }
  await enter()
  expect(palette!.emitted('close')).toBeUndefined()
})

test('a wish for a quiz finds Check yourself', async () => {
  await open('standard')
  const scope = effectScope()
  scope.run(() => provideCommands(windowCommands()))
  onTestFinished(() => scope.stop())
  for (const wish of ['quiz', 'test me', 'quiz me', 'test my knowledge', 'kcna practice questions', 'check yourself'])
    expect.soft(await ask(wish), wish).toContain('Check yourself')
  await enter()
  expect(useNavigation().place).toMatchObject({ view: 'lessons', path: ['quiz'] })
})

test('a task for kubectl finds its card, except during a round of cards', async () => {
  await open('standard')
  expect(await ask('download a file from a pod')).toContain(card.answer)
  vi.spyOn(useCards(), 'round', 'get').mockReturnValue({} as RoundState)
  await ask('download the files from a pod')
  expect(listed()).not.toContain(card.answer)
})

test('a healthy cluster says so, and "node dies" offers to power one off', async () => {
  await open('standard')
  expect(await ask('my app is broken')).toContain('No problem found')
  expect(await ask('node dies')).toContain('Power off worker-1')
})

test('a task that hides diagnoses hides them here', async () => {
  await open('broken')
  await ask('my app is broken')
  useDiagnosisVisibility().setMode('on-request')
  expect(await ask('what is wrong')).toContain('Diagnosis is hidden')
  await ask('why is batch pending')
  expect(listed()).not.toContain('No node fits')
})

async function confirm(action: string): Promise<void> {
  show(OpenQuestion)
  await click('[role=alertdialog] button', action)
}

test('a deletion shows its command, and asks once, with the focus on no button', async () => {
  const lab = await open('standard')
  const deletions = () => lab.requestLog.filter((line) => line.startsWith('DELETE'))
  expect(await ask('remove the nginx deployment')).toContain('kubectl delete deployment nginx-deployment')
  await enter()
  await enter()
  show(OpenQuestion)
  const question = await shownElement('[role=alertdialog]')
  expect(question.textContent).toContain('kubectl delete deployment nginx-deployment')
  await eventually(() => expect(document.activeElement).toBe(question))
  expect(deletions()).toEqual([])
  await click('[role=alertdialog] button', 'Delete')
  await eventually(() => expect(deletions()).toEqual([expect.stringContaining('/deployments/nginx-deployment')]))
})

test('a read-only cluster offers only what reads', async () => {
  await open('standard')
  const lab = useLab()
  lab.state = { ...lab.state!, remote: { context: 'production', writable: false } as RemoteState }
  for (const wish of ['delete nginx', 'scale nginx', 'drain a node']) expect.soft(await ask(wish), wish).toBe('')
  expect(await ask('describe nginx')).toContain('kubectl --context=production describe')
})

test('a card leaves the lab only after a question', async () => {
  await open('standard')
  const start = vi.spyOn(useCards(), 'start').mockResolvedValue(null)
  await ask('download a file from a pod')
  await enter()
  expect(start).not.toHaveBeenCalled()
  await confirm('Continue')
  expect(start).toHaveBeenCalledWith('timed', card.id)
})

test('a workload leads to the Secret that it uses, and a namespace to its table', async () => {
  await open('standard', ({ cluster }) => {
    for (const name of ['other', 'login'])
      cluster.put({ apiVersion: 'v1', kind: 'Secret', metadata: { name, namespace: 'default' } })
    const spec = { containers: [{ name: 'main', image: 'mysql', envFrom: [{ secretRef: { name: 'login' } }] }] }
    cluster.put({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'orders', namespace: 'default' }, spec })
  })
  expect(await ask('where is the database password stored')).toMatch(/login\s*Secret/)
  await ask('services in kube-system')
  await enter()
  expect(useNavigation()).toMatchObject({ namespaces: ['kube-system'], place: { view: 'objects', path: ['services'] } })
})

test('a wish not to wait skips to the event that it names, after a question', async () => {
  const all = ['the restart', 'the eviction'].map((event) => ({ event, at: 0, sentence: 'It happens' }) as Countdown)
  await open('standard', () => vi.spyOn(useCountdowns(), 'all', 'get').mockReturnValue(all))
  const skipTo = vi.spyOn(useCountdowns(), 'skipTo').mockResolvedValue()
  await ask("don't want to wait for the eviction")
  await enter()
  expect(skipTo).not.toHaveBeenCalled()
  await confirm('Continue')
  expect(skipTo).toHaveBeenCalledWith(all[1])
})

test.each([
  [{ hints: ['a'] }, 1],
  [{ hints: ['a'], hintsShown: 1 }, 0],
  [{ hints: ['a'], prediction: {} }, 0],
])('a wish for a hint on the step %j reveals %i', async (page, count) => {
  const reveal = vi.fn(() => Promise.resolve())
  await open('standard', () => {
    vi.spyOn(useLesson(), 'state', 'get').mockReturnValue({ phase: 'ready', page } as unknown as LessonState)
    useLesson().reveal = reveal
  })
  await ask('I need a hint')
  await enter()
  expect(reveal).toHaveBeenCalledTimes(count)
  expect(useNavigation().place.view === 'manual').toBe(count === 0)
})

test('the list is busy until the manual has loaded', async () => {
  isManualLoading.value = true
  await open('empty')
  const isBusy = () => document.querySelector('#palette-list')!.getAttribute('aria-busy')
  expect(isBusy()).toBe('true')
  isManualLoading.value = false
  await pass()
  expect(isBusy()).toBe('false')
})
