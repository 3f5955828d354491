import { flushPromises } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { defineComponent, h } from 'vue'
import { keyOf } from '../../../main/api/machinery/object.ts'
import CauseNote from '../../dashboards/node/CauseNote.vue'
import StepChecks from '../../learning/lessons/StepChecks.vue'
import ProblemNote from '../../map/closer/ProblemNote.vue'
import FindingCard from '../../objects/diagnosis/FindingCard.vue'
import FindingFix from '../../objects/diagnosis/FindingFix.vue'
import { useFixTrials } from '../../objects/diagnosis/fix-trials.ts'
import { useObjectFinding } from '../../objects/diagnosis/use-object-finding.ts'
import { bridge } from '../../shared/bridge/bridge.ts'
import Toasts from '../../shared/components/Toasts.vue'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useNotice } from '../../shared/stores/notices.ts'
import { usePanel } from '../../shared/stores/panel.ts'
import { eventually, show, withLab } from '../../testing/mount.ts'
import LabNotices from './LabNotices.vue'

async function explainInView(findingId: string) {
  const view = show(defineComponent(() => (useNotice('view', () => [{ findingId }]), () => null)))
  await flushPromises()
  return view
}

const failing = (observed: string, id: string) => ({
  text: 'It runs',
  passed: false,
  found: `${observed} Cause ${id}.`,
  observed,
  finding: { id, sentence: `Cause ${id}.` },
})

test('a failed check always says what it found, and gives the cause only where nothing else does', async () => {
  withLab()
  const result = { passed: false, checks: [failing('One.', 'a'), failing('Two.', 'a'), failing('Three.', 'b')] }
  const checks = show(StepChecks, { props: { page: { check: 'manual', result } } })
  const found = () => checks.findAll('.found').map((each) => each.text())
  expect(found()).toEqual(['One. Cause a.', 'Two.', 'Three. Cause b.'])
  const view = await explainInView('a')
  expect(found()).toEqual(['One.', 'Two.', 'Three. Cause b.'])
  expect(checks.findAll('[aria-label="Not yet"]')).toHaveLength(3)
  view.unmount()
  await flushPromises()
  expect(found()[0]).toBe('One. Cause a.')
})

test('a degraded lab leaves out its cause only beside the finding for the same process', async () => {
  withLab('standard', { phase: 'degraded' })
  const problems = ['api-server', 'scheduler'].map((component) => {
    const instance = { component, name: 'controlplane' }
    return { ...instance, fault: { instance }, objects: [] }
  })
  const { listen } = bridge()
  vi.spyOn(bridge(), 'listen').mockImplementation((name, argument, emit, end) => {
    if (name === 'observe.components') return (emit({ instances: {}, problems }), () => {})
    const withCause = (state) => emit({ ...state, cause: 'Cause.', causeProcessId: 'kube-apiserver@controlplane' })
    return listen(name, argument, name === 'lab.state' ? withCause : emit, end)
  })
  const notices = show(LabNotices)
  await eventually(() => expect(notices.text()).toContain('Cause.'))
  await explainInView('scheduler@controlplane')
  expect(notices.get('[role=alert]').text()).toContain('Cause.')
  await explainInView('api-server@controlplane')
  expect(notices.get('[role=alert]').text()).not.toContain('Cause.')
})

test('a picture leaves a pod’s cause to the inspector while that is in sight', async () => {
  withLab('broken')
  const cluster = useCluster()
  const pod = await eventually(() => {
    const crashing = cluster.pods.find((each) => JSON.stringify(each.status).includes('CrashLoopBackOff'))
    expect(crashing).toBeDefined()
    return crashing!
  })
  const inspector = show(
    defineComponent(() => {
      const finding = useObjectFinding(() => pod)
      return () => finding.value && h(FindingCard, { object: pod, finding: finding.value })
    }),
  )
  const { diagnosis } = await eventually(() => inspector.getComponent(FindingCard).props('finding'))
  const notes = [
    show(CauseNote, { props: { text: 'Now.', pod: keyOf(pod) } }),
    show(CauseNote, { props: { text: 'Earlier.', pod: keyOf(pod), earlierReason: 'ErrImagePull' } }),
    show(CauseNote, { props: { text: 'Still.', pod: keyOf(pod), earlierReason: diagnosis.reason } }),
  ]
  const problem = show(ProblemNote, { props: { problem: { ...diagnosis, cause: 'Cause.' } } })
  const texts = () => [...notes.map((each) => each.text()), problem.text().includes('Cause.')]
  useNavigation().selectProcess('kubelet@worker-1')
  await eventually(() => expect(texts()).toEqual(['', 'Earlier.', '', false]))
  usePanel().show({ part: 'fields', title: 'Field reference' })
  await eventually(() => expect(texts()).toEqual(['Now.', 'Earlier.', 'Still.', true]))
})

test.each([
  [null, true],
  [null, false],
  [{ exitCode: 1, output: 'no' }, true],
  [{ exitCode: 1, output: 'no' }, false],
])('a fix that ends with %j has a toast only without its card (card: %s)', async (failure, hasCard) => {
  withLab()
  const { call } = bridge()
  vi.spyOn(bridge(), 'call').mockImplementation(async (name, argument) =>
    name === 'fix.apply' ? failure : call(name, argument),
  )
  const finding = { reason: 'a', next: { type: 'repair', purpose: 'Repair it', command: 'true' } }
  const card = hasCard ? show(FindingFix, { props: { finding } }) : undefined
  const toasts = show(Toasts)
  await useFixTrials().apply({ findingId: 'a', commands: ['true'] })
  await flushPromises()
  expect(toasts.find('.toast').exists()).toBe(!hasCard)
  card?.unmount()
  await flushPromises()
  expect(toasts.find('.toast').exists()).toBe(!hasCard)
})
