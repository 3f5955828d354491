import { afterEach, expect, it } from 'vitest'
import { loadKinds } from '../../shared/api/kinds.ts'
import { chooseFromMenu, click, eventually, show, shownElement, withLab } from '../../testing/mount.ts'
import { usePanel } from '../../shared/stores/panel.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import OpenQuestion from '../../shared/components/OpenQuestion.vue'
import { objectOf } from '../../testing/object-reader.ts'
import Inspector from './Inspector.vue'

afterEach(() => (document.body.innerHTML = ''))

const crashing = { group: '', kind: 'Pod', namespace: 'default', name: 'payments-5d9c7b6f4-x2x7q' }

/** Gives the scenario's crashing pod what a diagnosis needs: its account, and the end of its last run. */
function brokenLab(): ReturnType<typeof withLab> {
  const lab = withLab('broken')
  lab.cluster.put({ ...objectOf('ServiceAccount', 'default') })
  const state = { waiting: { reason: 'CrashLoopBackOff' } }
  const lastState = { terminated: { exitCode: 1, reason: 'Error' } }
  lab.cluster.put({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { namespace: crashing.namespace, name: crashing.name },
    spec: { nodeName: 'worker-1', containers: [{ name: 'main', image: 'crasher:1.0' }] },
    status: {
      phase: 'Running',
      containerStatuses: [{ name: 'main', ready: false, restartCount: 5, state, lastState }],
    },
  })
  return lab
}

it("shows a pod's status, reason and related objects, and stays open when the pod is deleted", async () => {
  const lab = brokenLab()
  await loadKinds()
  const navigation = useNavigation()
  const inspector = show(Inspector)
  navigation.selectObject({ group: '', kind: 'Pod', namespace: 'default', name: 'payments-5d9c7b6f4-x2x7q' })
  await eventually(() => {
    expect(inspector.find('h1').text()).toBe('payments-5d9c7b6f4-x2x7q')
    expect(inspector.find('.diagnosis').text()).toContain('CrashLoopBackOff')
  })
  await click('[data-entry=facts]')
  await eventually(() => expect(inspector.text()).toContain('5 restarts'))
  await click('.link', 'worker-1')
  await eventually(() => expect(navigation.selection).toMatchObject({ reference: { kind: 'Node', name: 'worker-1' } }))
  usePanel().back()
  await eventually(() => expect(inspector.find('.diagnosis').text()).toContain('CrashLoopBackOff'))
  lab.cluster.remove('', 'Pod', 'default', 'payments-5d9c7b6f4-x2x7q')
  await eventually(() => expect(inspector.find('.state').text()).toContain('Deleted'))
  inspector.unmount()
})

it("puts a crashing pod's finding above the tabs, says it once, and leads to the log of its last run", async () => {
  brokenLab()
  await loadKinds()
  const inspector = show(Inspector)
  useNavigation().selectObject(crashing)
  await shownElement('.finding-card')
  expect(inspector.text()).toMatch(/^Pod in default.*payments-\S+\s*CrashLoopBackOff.*Overview/s)
  expect(inspector.text().match(/CrashLoopBackOff/g)).toHaveLength(1)
  expect(inspector.find('figure, [data-question]').exists()).toBe(false)
  await click('button.primary', 'Logs of the last run')
  await eventually(() => expect(inspector.get('.logs').text()).toMatch(/kubectl logs payments-\S+ .*--previous/))
  expect(inspector.find('.finding-card').exists()).toBe(true)
  inspector.unmount()
})

it('leads with what a healthy object does, and shows its facts', async () => {
  withLab()
  await loadKinds()
  const inspector = show(Inspector)
  useNavigation().selectObject({ group: '', kind: 'Node', namespace: '', name: 'worker-1' })
  await eventually(() => expect(inspector.get('.object-lead').text()).toBe('It is ready, and can take new pods.'))
  expect(inspector.find('.diagnosis, [data-entry=facts]').exists()).toBe(false)
  expect(inspector.find('[aria-label=Summary]').exists()).toBe(true)
  inspector.unmount()
})

it('opens the picture and an answer at full size, and returns the focus to the question', async () => {
  brokenLab()
  const navigation = useNavigation()
  const inspector = show(Inspector)
  navigation.selectObject(crashing)
  await click('button', 'Ask a question about this pod')
  await click('[data-question=restarts]')
  await eventually(() => expect(document.activeElement?.getAttribute('aria-label')).toBe('Why did it restart?'))
  expect(navigation.filled).toBe('inspector')
  expect(inspector.find('.finding-card').exists()).toBe(false)
  await click('[aria-label="Return to the Overview"]')
  await eventually(() => expect(document.activeElement?.getAttribute('data-question')).toBe('restarts'))
  expect(navigation.filled).toBeUndefined()
  await click('button', 'How it starts and stops')
  expect(navigation.filled).toBe('picture')
  expect(document.activeElement?.tagName).toBe('H1')
  inspector.unmount()
})

it("compares a workload's revisions in History, to which a link to that question leads too", async () => {
  const { cluster } = withLab('empty')
  await loadKinds()
  cluster.put({ ...objectOf('Deployment', 'web', { spec: { template: {} } }), apiVersion: 'apps/v1' })
  const navigation = useNavigation()
  const inspector = show(Inspector)
  const comparison = () => inspector.find('section.answer')
  const chosenTab = (): string => inspector.get('[role=tab][aria-selected=true]').text()
  navigation.ask('rollout', { group: 'apps', kind: 'Deployment', namespace: 'default', name: 'web' })
  await eventually(() => expect(comparison().exists()).toBe(true))
  expect(chosenTab()).toBe('History')
  await click('[role=tab]', 'Overview')
  await click('[data-entry=questions]')
  await shownElement('[data-question=scaling]')
  expect(inspector.find('[data-question=rollout]').exists()).toBe(false)
  await click('[role=tab]', 'History')
  await eventually(() => expect(comparison().exists()).toBe(true))
  inspector.unmount()
})

it('shows events newest first', async () => {
  brokenLab()
  const navigation = useNavigation()
  const inspector = show(Inspector)
  navigation.selectObject({ group: '', kind: 'Pod', namespace: 'default', name: 'payments-5d9c7b6f4-x2x7q' })
  await click('[role=tab]', 'Events')
  await eventually(() =>
    expect(inspector.findAll('strong').map((reason) => reason.text())).toEqual(['BackOff', 'Pulled', 'Scheduled']),
  )
  inspector.unmount()
})

it('reports that an object does not exist', async () => {
  withLab()
  const inspector = show(Inspector)
  useNavigation().selectObject({ group: '', kind: 'Pod', namespace: 'default', name: 'nobody' })
  await eventually(() => expect(inspector.text()).toContain('There is no such object'))
  inspector.unmount()
})

it('deletes only after the dialog is confirmed', async () => {
  const lab = withLab()
  const question = show(OpenQuestion)
  const navigation = useNavigation()
  const inspector = show(Inspector)
  navigation.selectObject({ group: '', kind: 'Service', namespace: 'default', name: 'nginx-service' })
  await chooseFromMenu('Actions', 'Delete')
  const confirm = await shownElement('[role=alertdialog] button.danger', 'Delete')
  expect(lab.requestLog.some((line) => line.startsWith('DELETE'))).toBe(false)
  confirm.click()
  await eventually(() => {
    expect(lab.requestLog).toContain('DELETE /api/v1/namespaces/default/services/nginx-service')
    expect(inspector.text()).toContain('Deleted')
  })
  question.unmount()
  inspector.unmount()
})

it('cordons a node with a PATCH, and types the drain command into the terminal', async () => {
  const lab = withLab()
  const navigation = useNavigation()
  const inspector = show(Inspector)
  navigation.selectObject({ group: '', kind: 'Node', namespace: '', name: 'worker-1' })
  await chooseFromMenu('Actions', 'Cordon')
  await eventually(() => expect(lab.requestLog).toContain('PATCH /api/v1/nodes/worker-1'))
  const status = { conditions: [{ type: 'Ready', status: 'True' }] }
  const spec = { unschedulable: true }
  lab.cluster.put({ apiVersion: 'v1', kind: 'Node', metadata: { name: 'worker-1' }, spec, status })
  await shownElement('button.primary', 'Uncordon')
  await chooseFromMenu('Actions', 'Drain')
  await eventually(() =>
    expect(lab.requestLog).toContain('type kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data'),
  )
  inspector.unmount()
})
