import { afterEach, expect, it } from 'vitest'
import { eventually, show, withLab } from '../../testing/mount.ts'
import Nodes from './Nodes.vue'

afterEach(() => (document.body.innerHTML = ''))

it('marks cordoned nodes in the list', async () => {
  const lab = withLab()
  const nodes = show(Nodes)
  await eventually(() => expect(nodes.text()).toContain('worker-2'))
  expect(nodes.text()).not.toContain('cordoned')
  const worker = lab.cluster.list('', 'Node').find(({ metadata }) => metadata.name === 'worker-2')!
  lab.cluster.put({ ...worker, spec: { ...(worker['spec'] as object), unschedulable: true } })
  await eventually(() =>
    expect(
      nodes
        .findAll('[role=row]')
        .filter((entry) => entry.text().includes('cordoned'))
        .map((entry) => /worker-\d/.exec(entry.text())?.[0]),
    ).toEqual(['worker-2']),
  )
  nodes.unmount()
})
