import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { effectScope, ref, type ComputedRef } from 'vue'
import { parse } from 'yaml'
import { builtInKinds } from '../../../main/api/kinds/registry.ts'
import { referenceTo } from '../../../main/explain/objects/object.ts'
import { cardSummaries } from '../../../main/lab/lessons/cards/catalogue.ts'
import { studyPlan } from '../../../main/lab/lessons/progress/study-plan.ts'
import { listLessons } from '../../../main/lab/lessons/progress/summaries.ts'
import { commandIds, type CommandId } from '../../../preload/contract/app-commands.ts'
import type { CommandSummary } from '../../../preload/contract/history.ts'
import { topics } from '../../objects/inspector/palette/palette-entries.ts'
import { loadKinds } from '../../shared/api/kinds.ts'
import type * as Bridge from '../../shared/bridge/bridge.ts'
import type { PaletteEntry } from '../../shared/design/palette-entry.ts'
import { phrasings } from '../../shared/search/phrasings.ts'
import { wordsOf } from '../../../main/explain/search/terms.ts'
import { provideCommands, useAppCommands } from '../../shared/stores/app-commands.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { withLab } from '../../testing/mount.ts'
import { addDeployment, addService } from '../../testing/scenarios.ts'
import { commandEntries } from './command-entries.ts'
import { usePaletteMatches } from './palette-entries.ts'
import type { Matches } from './palette-matches.ts'
import { connectionEntries, tabEntries } from './view-entries.ts'

/** The share of the wishes whose first result must fit. */
const floor = 0.92
const phrasingsMin = 12
const wishes = parse(readFileSync('renderer/shell/app/wishes.yaml', 'utf8')) as Record<string, string>

vi.mock('../../shared/bridge/bridge.ts', async (original) => {
  const bridge = await original<typeof Bridge>()
  const progress = { lessons: {}, courses: [] }
  const answers: Record<string, () => unknown> = {
    'cards.list': cardSummaries,
    'lesson.plan': () => studyPlan(listLessons(progress, expect.unreachable), { progress }, 0),
  }
  const call = (name: 'cards.list', argument: null) => Promise.resolve(answers[name]?.() ?? bridge.call(name, argument))
  return { ...bridge, call }
})

/** They need a real cluster, a branch, a lesson, a round of cards or the debugger. */
const disabled =
  /^(lab\.(copyNamespace|disconnect)|branch\.(?!here)|go\.compare|cards\.end|time\.(stepHeld|release)|terminal\.correct)/
const [scope, query] = [effectScope(), ref('')]
let matches: ComputedRef<Matches>

function ask(wish: string): readonly PaletteEntry[] {
  query.value = wish
  return matches.value.entries
}

beforeAll(async () => {
  await loadKinds()
  const { cluster } = withLab('broken')
  for (const [name, image] of Object.entries({ web: 'httpd:2.4', api: 'node:22', store: 'postgres:17' })) {
    addDeployment(cluster, 'default', name, image, name, 2, ['worker-1', 'worker-3'], 'standard')
    addService(cluster, 'default', name, `10.96.1.${name.length}`, 80, { app: name })
  }
  cluster.put({ apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default', namespace: 'default' } })
  cluster.put({
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: 'floor', namespace: 'default' },
  })
  const lab = useLab()
  await vi.waitUntil(() => lab.machines.length > 0)
  const machines = lab.machines.map((machine) => ({ ...machine, poweredOn: machine.name !== 'worker-2' }))
  vi.spyOn(lab, 'machines', 'get').mockReturnValue(machines)
  vi.spyOn(useAppCommands(), 'exists').mockReturnValue(true)
  vi.spyOn(useCommands(), 'latestWrite', 'get').mockReturnValue({ title: 'kubectl apply' } as CommandSummary)
  scope.run(() => {
    const enabled = commandIds.filter((id: CommandId) => !disabled.test(id))
    provideCommands(Object.fromEntries(enabled.map((id) => [id, { run() {} }])))
    matches = usePaletteMatches(() => query.value)
  })
  const loaded = {
    'what is wrong': /^object /,
    'decode a secret': /^card /,
    'spec files': /^#\/manual/,
    rbac: /^lesson /,
  }
  for (const [wish, id] of Object.entries(loaded))
    await vi.waitUntil(() => ask(wish).some((entry) => id.test(entry.id)), 60_000)
}, 180_000)
afterAll(() => scope.stop())

function firstThree(wish: string): string {
  const lines = ask(wish).map(({ title, hint, disabled }) => `\n    ${title} (${hint}${disabled ? ', disabled' : ''})`)
  return `${wish}${matches.value.fits ? '' : ' [nothing fits]'}${lines.slice(0, 3).join('')}`
}

test('the first result fits nearly every wish', () => {
  const all = Object.entries(wishes)
  const missed = all.filter(([wish, id]) => !new RegExp(id).test(ask(wish)[0]?.id ?? '')).map(([wish]) => wish)
  const report = [`${all.length - missed.length} of ${all.length} fit.`, ...missed.map(firstThree)].join('\n')
  if (process.env.MISSES) process.stdout.write(`${report}\n`)
  const untried = process.env.WISHES ? (readFileSync(process.env.WISHES, 'utf8').match(/\S.*/g) ?? []) : []
  for (const wish of untried) process.stdout.write(`${firstThree(wish)}\n`)
  expect(1 - missed.length / all.length, report).toBeGreaterThanOrEqual(floor)
}, 300_000)

test.each([
  ['is anything wrong', /^object /],
  ['did I do anything wrong', /^object /],
  ['did something break', /^object /],
  ['break something', /Faults/],
  ['I did the wrong thing', /^Branch before/],
  ['run one pod on every machine', /workload-kinds/],
  ['which machine runs the pod', /^answer placement/],
  ['wait for database before starting', /init-container/],
  ['gpu', /^go.devices/],
  ['give my pods a gpu', /claim-gpu/],
  ['make a quiz', /lab.exercise/],
  ['quiz', /quiz.open/],
  ['floor', /^object .*PodDisruptionBudget/],
  ['stop a node politely', /^action Drain/],
  ['gently shut down worker-1', /^action Drain worker-1/],
  ['stop a node', /^action Power off/],
  ['reset my cluster', /^lab.reset/],
  ['new NetworkPolicy', /^new networkpolicies/],
  ['new netpol', /^new networkpolicies/],
  ['create pvc', /^new persistentvolumeclaims/],
])('%j first finds %s', (wish, id) => {
  expect(ask(wish)[0]?.id, firstThree(wish)).toMatch(id)
})

test('starting over offers a new lab and a reset', () => {
  const firstTwo = ask('start over').slice(0, 2)
  expect(firstTwo.map(({ id }) => id).sort()).toEqual(['lab.new', 'lab.reset'])
})

test('a wish that names no object is about the selected one', () => {
  const navigation = useNavigation()
  onTestFinished(navigation.clear)
  const pod = useCluster().pods.findLast(({ metadata }) => metadata.name.startsWith('store-'))!
  navigation.selectObject(referenceTo(pod))
  const actions = {
    'show me the yaml': 'YAML',
    'describe it': 'Describe',
    'show the logs': 'Follow logs',
    'delete it': 'Delete',
  }
  for (const [wish, action] of Object.entries(actions))
    expect(ask(wish)[0]?.id, firstThree(wish)).toContain(`action ${action} Pod ${pod.metadata.name}`)
  expect(ask('show me the yaml for api')[0]?.id).toContain('YAML Deployment api')
  expect(ask('delete everything').filter(({ id }) => id.startsWith('action Delete'))).toEqual([])
})

test('the cards on devices are found', () => {
  expect(ask('gpu resourceclaim').map(({ id }) => id)).toContain('card manifests/device-claim')
})

test('no wish is a phrasing', () => {
  const written = new Set([...phrasings.values()].flat().map((each) => wordsOf(each).join(' ')))
  expect(Object.keys(wishes).filter((wish) => written.has(wordsOf(wish).join(' ')))).toEqual([])
})

test('each command, view, tab, action, answer and symptom has a dozen phrasings, and none is left over', () => {
  const entries = [...commandEntries(), ...tabEntries(), ...connectionEntries(), ...topics]
  const ids = new Set([
    ...entries.map(({ document }) => document!.id),
    'list',
    'new',
    'hold',
    'branch.before',
    'traffic.stop',
    'guide',
    'hint',
    'skip',
    'placeholders',
  ])
  expect([...ids].filter((id) => new Set(phrasings.get(id)).size < phrasingsMin)).toEqual([])
  for (const { kind } of builtInKinds) ids.add(`kind.${kind}`)
  for (const { id } of listLessons({ lessons: {} }, expect.unreachable)) ids.add(`lesson/${id}`)
  for (const { id } of cardSummaries()) ids.add(`card/${id}`)
  expect([...phrasings.keys()].filter((id) => !ids.has(id))).toEqual([])
})

test('whatever opens another cluster asks first', () => {
  const leaving = /^(lesson |card |Branch before|branch\.(here|show)|cards\.(timed|due|end)|lab\.disconnect)/
  const queries = ['', 'branch', 'cards', 'what is etcd', 'Scale a Deployment', 'decode a secret']
  const found = queries.flatMap(ask).filter(({ id, hint }) => leaving.test(id) || /^more in “(?!Manual)/.test(hint))
  expect(new Set(found.map(({ id }) => id.split(/[ .]/)[0]))).toEqual(
    new Set(['lesson', 'card', 'term', 'Branch', 'branch', 'cards']),
  )
  expect(found.filter(({ warning }) => !warning).map(({ id }) => id)).toEqual([])
})
