import { afterEach, expect, it } from 'vitest'
import { loadKinds } from '../../shared/api/kinds.ts'
import { chooseFromMenu, click, eventually, show, shownElement, withLab } from '../../testing/mount.ts'
import { usePanel } from '../../shared/stores/panel.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import Inspector from './Inspector.vue'

afterEach(() => (document.body.innerHTML = ''))

it("shows a pod's status, reason and related objects, and stays open when the pod is deleted", async () => {
  const lab = withLab('broken')
  await loadKinds()
  const navigation = useNavigation()
  const inspector = show(Inspector)
  navigation.selectObject({ group: '', kind: 'Pod', namespace: 'default', name: 'payments-5d9c7b6f4-x2x7q' })
  await eventually(() => {
    expect(inspector.find('h1').text()).toBe('payments-5d9c7b6f4-x2x7q')
    expect(inspector.find('.state').text()).toContain('CrashLoopBackOff')
    expect(inspector.text()).toContain('5 restarts')
  })
  await click('.link', 'worker-1')
  await eventually(() => expect(navigation.selection).toMatchObject({ reference: { kind: 'Node', name: 'worker-1' } }))
  usePanel().back()
  await eventually(() => expect(inspector.find('.state').text()).toContain('CrashLoopBackOff'))
  lab.cluster.remove('', 'Pod', 'default', 'payments-5d9c7b6f4-x2x7q')
  await eventually(() => expect(inspector.find('.state').text()).toContain('Deleted'))
  inspector.unmount()
})

it('shows events newest first', async () => {
  withLab('broken')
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

it('deletes only after a confirming click', async () => {
  const lab = withLab()
  const navigation = useNavigation()
  const inspector = show(Inspector)
  navigation.selectObject({ group: '', kind: 'Service', namespace: 'default', name: 'nginx-service' })
  await chooseFromMenu('Actions', 'Delete')
  const confirm = await shownElement('button.danger', 'Confirm delete')
  expect(lab.requestLog.some((line) => line.startsWith('DELETE'))).toBe(false)
  confirm.click()
  await eventually(() => {
    expect(lab.requestLog).toContain('DELETE /api/v1/namespaces/default/services/nginx-service')
    expect(inspector.text()).toContain('Deleted')
  })
  inspector.unmount()
})

it('cordons a node with a PATCH, and types the drain command into the terminal', async () => {
  const lab = withLab()
  const navigation = useNavigation()
  const inspector = show(Inspector)
  navigation.selectObject({ group: '', kind: 'Node', namespace: '', name: 'worker-1' })
  await chooseFromMenu('Actions', 'Cordon')
  await eventually(() => expect(lab.requestLog).toContain('PATCH /api/v1/nodes/worker-1'))
  await click('button', 'Drain')
  await eventually(() =>
    expect(lab.requestLog).toContain('type kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data'),
  )
  inspector.unmount()
})
