import { expect, onTestFinished, test, vi } from 'vitest'
import { computed, defineComponent, h } from 'vue'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { show, withLab } from '../../testing/mount.ts'
import MapCanvas from './MapCanvas.vue'

vi.mock('./use-pan-zoom.ts', () => ({
  usePanZoom: () => ({
    view: { x: 0, y: 0, width: 1272, height: 468 },
    zoom: computed(() => 1),
    zoomTo() {},
    onScroll() {},
  }),
}))

const soon = { timeout: 20_000 }
const objectOf = (kind: string, name: string, fields: object, metadata: object = {}): ApiObject => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, namespace: 'default', ...metadata },
  ...fields,
})
const podOf = (name: string, nodeName: string, spec: object = {}, metadata: object = {}): ApiObject =>
  objectOf(
    'Pod',
    name,
    {
      spec: { nodeName, containers: [], ...spec },
      status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
    },
    metadata,
  )

async function mapOf(objects: (nodes: ApiObject[]) => ApiObject[]) {
  const { cluster } = withLab('empty')
  const view = show(defineComponent(() => () => h(MapCanvas, { pods: useCluster().pods })))
  onTestFinished(() => view.unmount())
  const nodes = ['node-a', 'node-b'].map((name) => objectOf('Node', name, {}, { namespace: undefined }))
  for (const object of [...nodes, ...objects(nodes)]) cluster.put(object as never)
  return view
}

test('among 400 Services the broken one has a place, and the rest are counted', async () => {
  const view = await mapOf(([node]) => [
    podOf('web', node!.metadata.name, {}, { labels: { app: 'web' } }),
    ...Array.from({ length: 400 }, (_, index) =>
      objectOf('Service', `service-${index}`, { spec: { selector: { app: index === 350 ? 'typo' : 'web' } } }),
    ),
  ])
  await expect
    .poll(() => view.find('.other-services').exists() && view.get('.other-services').text(), soon)
    .toBe('389 more Services')
  expect(view.findAll('.service')).toHaveLength(11)
  await expect.poll(() => view.find('[aria-label^="Service service-350"]').exists(), soon).toBe(true)
})

test('a node shows its cordon, own label, taint and its claims, and a selection lights its pods', async () => {
  const view = await mapOf(([first, second]) => {
    const [one, other] = [first!.metadata.name, second!.metadata.name]
    const required = { nodeSelectorTerms: [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [one] }] }] }
    const volume = {
      spec: { nodeAffinity: { required }, claimRef: { namespace: 'default', name: 'unmounted' } },
      status: { phase: 'Bound' },
    }
    const labels = { disk: 'ssd', 'kubernetes.io/os': 'linux' }
    const replicaOf = (name: string): object => ({
      labels: { 'pod-template-hash': 'abc' },
      ownerReferences: [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: `${name}-abc`, uid: name }],
    })
    return [
      { ...first!, metadata: { ...first!.metadata, labels }, spec: { unschedulable: true } },
      { ...second!, spec: { taints: [{ key: 'gpu', effect: 'NoSchedule' }] } },
      objectOf('PersistentVolume', 'local', volume, { namespace: undefined }),
      podOf('db', other, { volumes: [{ name: 'a', persistentVolumeClaim: { claimName: 'data' } }] }),
      podOf('web-1', one, {}, replicaOf('web')),
      podOf('web-admin-1', one, {}, replicaOf('web-admin')),
    ]
  })
  const texts = (selector: string): string[] => view.findAll(selector).map((each) => each.text())
  await expect
    .poll(() => texts('.machine .tag'), soon)
    .toEqual(['cordoned', 'disk=ssd', 'unmounted', 'taint gpu:NoSchedule', 'data'])
  useNavigation().selectObject({ group: 'apps', kind: 'Deployment', namespace: 'default', name: 'web' })
  await expect.poll(() => texts('.lit .name')).toEqual(['web-1'])
  await view.get('[aria-label="PersistentVolumeClaim data"]').trigger('click')
  await expect.poll(() => texts('.lit .name')).toEqual(['db'])
})
