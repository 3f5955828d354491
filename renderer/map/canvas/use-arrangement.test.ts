import { expect, onTestFinished, test } from 'vitest'
import { reactive } from 'vue'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { isPictureSqueezed } from '../../shared/stores/picture-room.ts'
import { useArrangement } from './use-arrangement.ts'

const agents = ['kubelet', 'kube-proxy', 'containerd']
const workers = ['w-0', 'w-1', 'w-2']
const machines = [
  { name: 'cp', components: ['kube-apiserver', 'etcd', 'kube-scheduler', 'kube-controller-manager'], agents },
  ...workers.map((name) => ({ name, components: [], agents })),
]
const pods = ['a', 'b', 'c'].map((name) => ({ metadata: { namespace: 'default', name: `nginx-deployment-${name}` } }))

test('the map returns to its arrangement when the terminal gives its room back', () => {
  onTestFinished(() => void (isPictureSqueezed.value = false))
  let changes = 0
  for (let height = 380; height <= 560; height += 10) {
    const view = reactive({ width: 910, height })
    const { arrangement } = useArrangement(
      view,
      () => ({ machines, services: 2 }),
      () => new Map(workers.map((name) => [name, pods as ApiObject[]])),
    )
    const usual = arrangement.value
    isPictureSqueezed.value = true
    view.height -= 68
    if (arrangement.value !== usual) changes++
    view.height = height
    isPictureSqueezed.value = false
    expect(arrangement.value, `${height} px`).toBe(usual)
  }
  expect(changes).toBeGreaterThan(0)
})
