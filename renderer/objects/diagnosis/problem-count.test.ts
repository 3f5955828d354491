import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import { bridge } from '../../shared/bridge/bridge.ts'
import { viewAt, viewChapter } from '../../shared/bridge/past.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useFindings } from '../../shared/stores/findings.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { show, withLab } from '../../testing/mount.ts'
import { countedProblems } from './counted-problems.ts'
import ProblemCount from './ProblemCount.vue'
import { findProblems } from '../../../main/explain/diagnosis/problems.ts'
import Problems from './Problems.vue'
import { useDiagnosisVisibility } from '../../shared/stores/diagnosis-visibility.ts'

vi.mock('../../../main/explain/diagnosis/problems.ts', { spy: true })
afterEach(() => vi.useRealTimers())
const pass = (): Promise<unknown> => vi.advanceTimersByTimeAsync(2_500)

test('counts the entries in Problems, and none while a lesson hides diagnoses', async () => {
  vi.useFakeTimers()
  withLab('broken')
  const badge = show(ProblemCount)
  const list = show(Problems)
  await pass()
  const entries = list.findAll('[aria-label="Root causes"] > li').length
  expect(entries).toBeGreaterThan(1)
  expect(badge.text()).toBe(String(entries))
  expect(list.text()).toContain(badge.get('[role=img]').attributes('aria-label'))

  const visibility = useDiagnosisVisibility()
  useNavigation().go('problems')
  visibility.setMode('on-request')
  await pass()
  expect(badge.text()).toBe('')
  visibility.reveal()
  await pass()
  expect(badge.text()).toBe(String(entries))
  badge.unmount()
  list.unmount()
})

test.each([
  ['starting', false],
  ['degraded', true],
] as const)('a lab that is %s shows errors: %s', async (phase, hasErrors) => {
  vi.useFakeTimers()
  withLab('broken', { phase })
  const [badge, list] = [show(ProblemCount), show(Problems)]
  const cluster = useCluster()
  await pass()
  expect(badge.find('.errors').exists()).toBe(hasErrors)
  expect(list.find('[aria-label="Root causes"]').exists()).toBe(hasErrors)
  expect(list.text()).not.toContain('No problems')
  expect([...cluster.nodes, ...cluster.pods].some((each) => cluster.health(each).mark === 'failed')).toBe(hasErrors)
  badge.unmount()
  list.unmount()
})

test('every object in Problems has a status mark that says so, until it is repaired', async () => {
  vi.useFakeTimers()
  const lab = withLab('broken')
  const service = (app: string) =>
    lab.cluster.put({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'lost', namespace: 'default', uid: 'lost', creationTimestamp: '2020-01-01T00:00:00Z' },
      spec: app ? { selector: { app } } : { type: 'ExternalName', externalName: 'example.test' },
    })
  service('typo')
  const badge = show(ProblemCount)
  await pass()
  const { health } = useCluster()
  const problems = vi.mocked(findProblems).mock.results.at(-1)!.value as ReturnType<typeof findProblems>
  expect(new Set(problems.map(({ diagnosis }) => diagnosis.origin.kind)).size).toBeGreaterThan(2)
  for (const { diagnosis, affected } of problems) {
    const { mark } = health(diagnosis.origin)
    if (mark !== 'terminating') expect(mark).toBe(diagnosis.warning ? 'pending' : 'failed')
    for (const object of affected) expect(health(object).mark).not.toBe('running')
  }
  const lost = problems.find(({ diagnosis }) => diagnosis.origin.metadata.name === 'lost')!.diagnosis.origin
  expect(health(lost).mark).toBe('failed')

  // A lesson shows the symptom, but not the cause.
  useDiagnosisVisibility().setMode('on-request')
  await pass()
  expect(health(lost)).toEqual({ mark: 'pending', sentence: 'No ready endpoints' })

  useDiagnosisVisibility().setMode('shown')
  service('')
  await pass()
  expect(health({ ...lost, spec: { type: 'ExternalName' } }).mark).toBe('running')
  badge.unmount()
})

test('does not count again for Lease renewals, but does for an expired Lease', async () => {
  vi.useFakeTimers()
  const { cluster, requestLog } = withLab('empty')
  const renew = (name: string, agoSeconds: number) =>
    cluster.put({
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { name, namespace: 'kube-system' },
      spec: { holderIdentity: 'a', renewTime: new Date(cluster.now - agoSeconds * 1_000).toISOString() },
    })
  renew('apiserver-a', 0)
  renew('kube-scheduler', 2)
  const badge = show(ProblemCount)
  await pass()
  expect(requestLog).not.toContainEqual(expect.stringContaining('/v1/leases'))
  expect(findProblems).toHaveBeenCalled()
  vi.mocked(findProblems).mockClear()
  renew('kube-scheduler', 1)
  await pass()
  expect(findProblems).not.toHaveBeenCalled()
  expect(badge.text()).toBe('')

  renew('kube-scheduler', 60)
  await pass()
  expect(badge.text()).toBe('1')
  badge.unmount()
})

test('a pass that fails is reported instead of an empty list, and the next change is checked again', async () => {
  vi.useFakeTimers()
  const reported = vi.fn()
  vi.stubGlobal('reportError', reported)
  const { cluster } = withLab('empty')
  const list = show(Problems)
  await pass()
  expect(list.text()).toContain('No problems found')
  const put = (name: string) =>
    cluster.put({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace: 'default' } })
  vi.mocked(findProblems).mockImplementation(() => {
    throw new TypeError('a rule is broken')
  })
  put('first')
  await pass()
  expect(list.get('[role=alert]').text()).toContain('a rule is broken')
  expect(list.text()).not.toContain('No problems')
  vi.mocked(findProblems).mockReset()
  put('second')
  await pass()
  expect(list.text()).toContain('No problems found')
  expect(reported).toHaveBeenCalled()
  vi.unstubAllGlobals()
})

test('in the past it lists the problems of that time', async () => {
  vi.useFakeTimers()
  const { cluster } = withLab('empty')
  const metadata = { name: 'lost', namespace: 'default', uid: 'lost' }
  const service = { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: { app: 'typo' } } }
  const { call } = bridge()
  vi.spyOn(bridge(), 'call').mockImplementation((async (name, argument) => {
    if (name !== 'time.listAt') return call(name, argument)
    return JSON.stringify({ items: argument.path.startsWith('/api/v1/services?') ? [service] : [] })
  }) as typeof call)
  const list = show(Problems)
  await pass()
  expect(list.text()).toContain('No problems found')
  onTestFinished(() => viewAt(undefined))
  viewAt(cluster.now - 1_000)
  await pass()
  expect(list.get('[aria-label="Root causes"]').text()).toContain('app=typo')
  viewAt(undefined)
  await pass()
  expect(list.text()).toContain('No problems found')
})

test("a chapter's passing state is not counted, also while the present is still being read", async () => {
  vi.useFakeTimers()
  const { cluster } = withLab('empty')
  const service = (name: string) => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, namespace: 'default', uid: name, creationTimestamp: '2020-01-01T00:00:00Z' },
    spec: { selector: { app: name } },
  })
  const lasting = service('lasting')
  cluster.put(lasting)
  const chapterAt = cluster.now - 1_000
  let answerPresent = (): void => {}
  const present = new Promise<void>((resolve) => (answerPresent = resolve))
  const { call } = bridge()
  vi.spyOn(bridge(), 'call').mockImplementation((async (name, argument) => {
    if (name !== 'time.listAt') return call(name, argument)
    if (!argument.path.startsWith('/api/v1/services?')) return JSON.stringify({ items: [] })
    if (argument.at !== chapterAt) await present
    return JSON.stringify({ items: argument.at === chapterAt ? [service('new'), service('newer')] : [lasting] })
  }) as typeof call)
  const badge = show(ProblemCount)
  const findings = useFindings()
  await pass()
  expect(badge.text()).toBe('1')

  onTestFinished(() => viewAt(undefined))
  for (const moment of [{ at: chapterAt, bounds: {} }, undefined]) {
    viewChapter(moment)
    await pass()
    expect(countedProblems.value).toHaveLength(2)
    expect(badge.text()).toBe('')
    expect(findings.byUid.size).toBe(0)
  }
  answerPresent()
  await pass()
  expect(badge.text()).toBe('1')
  expect([...findings.byUid.keys()]).toEqual(['lasting'])
  badge.unmount()
})
