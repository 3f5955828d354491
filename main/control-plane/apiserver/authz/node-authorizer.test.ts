import { describe, expect, it } from 'vitest'
import { startServer } from '../testing/start-server.ts'

const kubelet = { commonName: 'system:node:worker-1', organizations: ['system:nodes'] }
const strategic = { 'content-type': 'application/strategic-merge-patch+json' }

async function start() {
  const started = await startServer()
  const { call } = started
  const send = async (method: string, path: string, body?: object, headers = {}) => {
    const { status, json } = await call(method, path, body, headers, kubelet)
    return status < 300 ? status : (json.message as string)
  }
  await call('POST', '/api/v1/namespaces/default/serviceaccounts', {
    apiVersion: 'v1',
    kind: 'ServiceAccount',
    metadata: { name: 'default' },
  })
  await call('POST', '/api/v1/namespaces/default/serviceaccounts', {
    apiVersion: 'v1',
    kind: 'ServiceAccount',
    metadata: { name: 'other' },
  })
  for (const name of ['used', 'unused', 'of-volume']) {
    await call('POST', '/api/v1/namespaces/default/configmaps', {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name },
    })
    await call('POST', '/api/v1/namespaces/default/secrets', { apiVersion: 'v1', kind: 'Secret', metadata: { name } })
  }
  await call('POST', '/api/v1/persistentvolumes', {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: 'pv' },
    spec: {
      capacity: { storage: '1Gi' },
      accessModes: ['ReadWriteOnce'],
      claimRef: { namespace: 'default', name: 'data' },
      csi: { driver: 'd', volumeHandle: 'h', nodePublishSecretRef: { namespace: 'default', name: 'of-volume' } },
    },
  })
  const made = await call('POST', '/api/v1/namespaces/default/pods', {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web' },
    spec: {
      nodeName: 'worker-1',
      volumes: [
        { name: 'v', persistentVolumeClaim: { claimName: 'data' } },
        { name: 't', projected: { sources: [{ serviceAccountToken: { audience: 'vault', path: 't' } }] } },
      ],
      containers: [
        { name: 'c', image: 'i', envFrom: [{ configMapRef: { name: 'used' } }, { secretRef: { name: 'used' } }] },
      ],
    },
  })
  await call('POST', '/api/v1/namespaces/default/pods', {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'elsewhere' },
    spec: { nodeName: 'worker-2', containers: [{ name: 'c', image: 'i' }] },
  })
  await started.run(10)
  return { ...started, send, uid: made.json.metadata.uid as string }
}

const denied = (what: string, rest: string, reason = '') =>
  `${what} is forbidden: User "system:node:worker-1" cannot ${rest}${reason ? `: ${reason}` : ''}`
const unrelated = "no relationship found between node 'worker-1' and this object"

describe("a kubelet's read access", () => {
  it('includes the objects that its pods reference', async () => {
    const { send } = await start()
    expect(await send('GET', '/api/v1/namespaces/default/configmaps/used')).toBe(200)
    expect(await send('GET', '/api/v1/namespaces/default/secrets/used')).toBe(200)
    expect(await send('GET', '/api/v1/namespaces/default/secrets/of-volume')).toBe(200)
    expect(await send('GET', '/api/v1/namespaces/default/secrets?fieldSelector=metadata.name%3Dused')).toBe(200)
    expect(await send('GET', '/api/v1/persistentvolumes/pv')).toBe(200)
    expect(await send('GET', '/api/v1/namespaces/default/pods/web')).toBe(200)
    expect(await send('GET', '/api/v1/pods?fieldSelector=spec.nodeName%3Dworker-1')).toBe(200)
    expect(await send('GET', '/api/v1/nodes?fieldSelector=metadata.name%3Dworker-1')).toBe(200)
  })

  it.each([
    [
      '/api/v1/namespaces/default/configmaps/unused',
      denied('configmaps "unused"', 'get resource "configmaps" in API group "" in the namespace "default"', unrelated),
    ],
    [
      '/api/v1/namespaces/default/secrets/unused',
      denied('secrets "unused"', 'get resource "secrets" in API group "" in the namespace "default"', unrelated),
    ],
    [
      '/api/v1/namespaces/default/secrets',
      denied('secrets', 'list resource "secrets" in API group "" in the namespace "default"', 'No Object name found'),
    ],
    [
      '/api/v1/secrets',
      denied(
        'secrets',
        'list resource "secrets" in API group "" at the cluster scope',
        'can only read namespaced object of this type',
      ),
    ],
    [
      '/api/v1/namespaces/default/persistentvolumeclaims',
      denied(
        'persistentvolumeclaims',
        'list resource "persistentvolumeclaims" in API group "" in the namespace "default"',
        'can only get individual resources of this type',
      ),
    ],
    [
      '/api/v1/namespaces/default/pods/elsewhere',
      denied('pods "elsewhere"', 'get resource "pods" in API group "" in the namespace "default"', unrelated),
    ],
    [
      '/api/v1/pods',
      denied(
        'pods',
        'list resource "pods" in API group "" at the cluster scope',
        'can only list/watch pods with spec.nodeName field selector',
      ),
    ],
    [
      '/api/v1/nodes',
      denied(
        'nodes',
        'list resource "nodes" in API group "" at the cluster scope',
        "node 'worker-1' cannot read all nodes, only its own Node object",
      ),
    ],
    [
      '/api/v1/nodes/worker-2',
      denied(
        'nodes "worker-2"',
        'get resource "nodes" in API group "" at the cluster scope',
        "node 'worker-1' cannot read 'worker-2', only its own Node object",
      ),
    ],
    [
      '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/x',
      denied(
        'leases.coordination.k8s.io "x"',
        'get resource "leases" in API group "coordination.k8s.io" in the namespace "kube-system"',
        'can only access leases in the "kube-node-lease" system namespace',
      ),
    ],
    [
      '/api/v1/namespaces/default/endpoints',
      denied('endpoints', 'list resource "endpoints" in API group "" in the namespace "default"'),
    ],
  ])('excludes %s', async (path, message) => {
    const { send } = await start()
    expect(await send('GET', path)).toBe(message)
  })
})

describe("a kubelet's write access", () => {
  const node = (name: string, labels = {}) => ({ apiVersion: 'v1', kind: 'Node', metadata: { name, labels } })
  const forbidden = (what: string, reason: string) => `${what} is forbidden: ${reason}`

  it('includes its own Node, except for taints and restricted labels', async () => {
    const { send } = await start()
    expect(await send('POST', '/api/v1/nodes', node('worker-2'))).toBe(
      forbidden('nodes "worker-2"', 'node "worker-1" is not allowed to modify node "worker-2"'),
    )
    expect(
      await send(
        'POST',
        '/api/v1/nodes',
        node('worker-1', { 'node-role.kubernetes.io/master': '', 'a.node-restriction.kubernetes.io/x': 'y' }),
      ),
    ).toBe(
      forbidden(
        'nodes "worker-1"',
        'node "worker-1" is not allowed to set the following labels: a.node-restriction.kubernetes.io/x, node-role.kubernetes.io/master',
      ),
    )
    expect(
      await send(
        'POST',
        '/api/v1/nodes',
        node('worker-1', { 'kubernetes.io/os': 'linux', 'node.kubernetes.io/x': 'y', mine: 'yes' }),
      ),
    ).toBe(201)
    expect(
      await send(
        'PATCH',
        '/api/v1/nodes/worker-1',
        { spec: { taints: [{ key: 'k', effect: 'NoSchedule' }] } },
        strategic,
      ),
    ).toBe(forbidden('nodes "worker-1"', 'node "worker-1" is not allowed to modify taints'))
    expect(
      await send('PATCH', '/api/v1/nodes/worker-1', { metadata: { labels: { 'kubernetes.io/evil': 'x' } } }, strategic),
    ).toBe(forbidden('nodes "worker-1"', 'is not allowed to modify labels: kubernetes.io/evil'))
    expect(
      await send(
        'PATCH',
        '/api/v1/nodes/worker-1',
        { metadata: { ownerReferences: [{ apiVersion: 'v1', kind: 'ConfigMap', name: 'x', uid: 'y' }] } },
        strategic,
      ),
    ).toBe(forbidden('nodes "worker-1"', 'node "worker-1" is not allowed to modify ownerReferences'))
  })

  it('includes the status of its own pods', async () => {
    const { send } = await start()
    expect(
      await send('PATCH', '/api/v1/namespaces/default/pods/web/status', { status: { phase: 'Running' } }, strategic),
    ).toBe(200)
    expect(
      await send(
        'PATCH',
        '/api/v1/namespaces/default/pods/web/status',
        { metadata: { labels: { a: 'b' } } },
        strategic,
      ),
    ).toBe(forbidden('pods "web"', 'node "worker-1" cannot update labels through pod status'))
    expect(
      await send(
        'PATCH',
        '/api/v1/namespaces/default/pods/elsewhere/status',
        { status: { phase: 'Failed' } },
        strategic,
      ),
    ).toBe(
      forbidden(
        'pods "elsewhere"',
        'node "worker-1" can only update pod status for pods with spec.nodeName set to itself',
      ),
    )
    expect(await send('DELETE', '/api/v1/namespaces/default/pods/elsewhere')).toBe(
      forbidden('pods "elsewhere"', 'node "worker-1" can only delete pods with spec.nodeName set to itself'),
    )
  })

  it.each(['x', ''])('includes creating mirror pods with the annotation %j, but no other pods', async (mirror) => {
    const { send, call } = await start()
    const { json } = await call('POST', '/api/v1/nodes', node('worker-1'), {}, kubelet)
    await call('POST', '/api/v1/namespaces/kube-system/serviceaccounts', {
      apiVersion: 'v1',
      kind: 'ServiceAccount',
      metadata: { name: 'default' },
    })
    const pod = (more: object, spec: object = {}) => ({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'm', annotations: { 'kubernetes.io/config.mirror': mirror }, ...more },
      spec: { nodeName: 'worker-1', containers: [{ name: 'c', image: 'i' }], ...spec },
    })
    const owner = { apiVersion: 'v1', kind: 'Node', name: 'worker-1', uid: json.metadata.uid, controller: true }
    const path = '/api/v1/namespaces/kube-system/pods'
    expect(await send('POST', path, pod({ annotations: {} }))).toBe(
      forbidden(
        'pods "m"',
        'pod does not have "kubernetes.io/config.mirror" annotation, node "worker-1" can only create mirror pods',
      ),
    )
    expect(await send('POST', path, pod({}))).toBe(
      forbidden('pods "m"', 'node "worker-1" can only create pods with an owner reference set to itself'),
    )
    expect(await send('POST', path, pod({ ownerReferences: [{ ...owner, uid: 'wrong' }] }))).toBe(
      forbidden('pods "m"', `node worker-1 UID mismatch: expected wrong got ${owner.uid}`),
    )
    expect(
      await send(
        'POST',
        path,
        pod({ ownerReferences: [owner] }, { volumes: [{ name: 's', secret: { secretName: 's' } }] }),
      ),
    ).toBe(forbidden('pods "m"', 'a mirror pod may not reference secrets'))
    expect(await send('POST', path, pod({ ownerReferences: [owner] }))).toBe(201)
    expect((await call('GET', `${path}/m`)).json.spec.serviceAccountName).toBeUndefined()
  })

  it.each(['x', ''])('excludes what a mirror pod with the annotation %j refers to', async (mirror) => {
    const { call } = await start()
    const made = await call('POST', '/api/v1/namespaces/default/pods', {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'm', annotations: { 'kubernetes.io/config.mirror': mirror } },
      spec: {
        nodeName: 'worker-1',
        containers: [{ name: 'c', image: 'i' }],
        volumes: [{ name: 'v', configMap: { name: 'unused' } }],
      },
    })
    expect(made.status).toBe(201)
    expect((await call('GET', '/api/v1/namespaces/default/configmaps/unused', undefined, {}, kubelet)).status).toBe(403)
  })

  it('includes tokens for its own pods, for the audiences that they request', async () => {
    const { send, uid } = await start()
    const request = (spec: object) => ({ apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec })
    const path = '/api/v1/namespaces/default/serviceaccounts/default/token'
    const pod = { apiVersion: 'v1', kind: 'Pod', name: 'web', uid }
    expect(await send('POST', path, request({}))).toBe(
      forbidden('serviceaccounts "default"', 'node requested token not bound to a pod'),
    )
    expect(await send('POST', path, request({ boundObjectRef: { ...pod, uid: undefined } }))).toBe(
      forbidden('serviceaccounts "default"', 'node requested token with a pod binding without a uid'),
    )
    expect(await send('POST', path, request({ boundObjectRef: pod }))).toBe(201)
    expect(await send('POST', path, request({ audiences: ['vault'], boundObjectRef: pod }))).toBe(201)
    expect(await send('POST', path, request({ audiences: ['elsewhere'], boundObjectRef: pod }))).toBe(
      forbidden('serviceaccounts "default"', 'audience "elsewhere" not found in pod spec volume'),
    )
    expect(
      await send('POST', '/api/v1/namespaces/default/serviceaccounts/other/token', request({ boundObjectRef: pod })),
    ).toBe(
      denied(
        'serviceaccounts "other"',
        'create resource "serviceaccounts/token" in API group "" in the namespace "default"',
        unrelated,
      ),
    )
  })
})
