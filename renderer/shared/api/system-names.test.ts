import { expect, test } from 'vitest'
import { effectScope, nextTick, shallowRef } from 'vue'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { isSystemPod, isSystemService, learnSystemNames } from './system-names.ts'

const addon = (kind: string, name: string): ApiObject => ({
  apiVersion: 'v1',
  kind,
  metadata: { namespace: 'registry', name, labels: { 'addonmanager.kubernetes.io/mode': 'EnsureExists' } },
})

test('an add-on’s pods and Services are the system’s, and their neighbours are not', async () => {
  const pods = shallowRef([addon('Pod', 'registry-proxy-vb62n')])
  const scope = effectScope()
  scope.run(() => {
    learnSystemNames('Pod', () => pods.value)
    learnSystemNames('Service', () => [addon('Service', 'registry')])
  })
  const ofSystem = [
    'registry/registry-proxy-vb62n',
    'registry/registry-proxy-862ct',
    'registry/registry-proxy',
    'kube-system/etcd',
  ]
  expect([...ofSystem, 'registry/mine', 'shop/registry-proxy-vb62n', 'worker-1'].filter(isSystemPod)).toEqual(ofSystem)
  const services = ['registry/registry:http', 'default/kubernetes:https', 'kube-system/kube-dns']
  expect([...services, 'registry/registry-proxy', 'default/web'].filter(isSystemService)).toEqual(services)
  pods.value = []
  await nextTick()
  expect(isSystemPod('registry/registry-proxy-vb62n')).toBe(false)
  scope.stop()
})
