import { afterEach, expect, it } from 'vitest'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { eventually, show, withLab } from '../../testing/mount.ts'
import Objects from './Objects.vue'

afterEach(() => (document.body.innerHTML = ''))

it('shows the live server-printed table of any kind, with search and a namespace filter', async () => {
  const lab = withLab()
  const navigation = useNavigation()
  navigation.go('objects', 'pods')
  const view = show(Objects)
  const names = (): string[] =>
    view.findAll('[role=rowgroup] [role=row]').map((row) => row.find('[role=gridcell]').text())
  await eventually(() => expect(names()).toContain('etcd-controlplane'))
  expect(view.findAll('[role=columnheader]').map((column) => column.text())).toEqual([
    'Name',
    'Namespace',
    'Ready',
    'Status',
    'Restarts',
    'Age',
  ])
  const before = names()
  lab.cluster.put({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'newcomer', namespace: 'default' },
    spec: { containers: [] },
    status: { phase: 'Pending' },
  })
  await eventually(() => expect(names()).toEqual([...before, 'newcomer']))
  await view.find('input[aria-label="Search in this table"]').setValue('newc')
  expect(names()).toEqual(['newcomer'])
  await view.find('input[aria-label="Search in this table"]').setValue('')
  navigation.namespaces = ['kube-system']
  await eventually(() => {
    expect(names()).toContain('etcd-controlplane')
    expect(names()).not.toContain('newcomer')
    expect(view.text()).toContain('kubectl get pods -n kube-system')
  })
  await view.find('[role=rowgroup] [role=row]').trigger('click')
  expect(navigation.selection).toMatchObject({ type: 'object', reference: { kind: 'Pod', namespace: 'kube-system' } })
  view.unmount()
})

it('reports a resource that the server does not serve', async () => {
  withLab()
  useNavigation().go('objects', 'unicorns')
  const view = show(Objects)
  await eventually(() => expect(view.text()).toContain('The server has no resource unicorns'))
  view.unmount()
})
