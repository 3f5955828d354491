import { expect, onTestFinished, test, vi } from 'vitest'
import { secretKind } from '../../../main/api/kinds/core/config/secret.ts'
import { replayRun } from '../../../main/experiments/replay/replay.ts'
import { adminShell, apply } from '../support/admin-shell.ts'
import { createLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { StoredLab } from '../support/stored-lab.ts'

const options = { workers: 1, unknownImages: 'placeholder' } as const
const pod = (name: string, spec: object) => ({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec })
const maker = (name: string) => pod(name, { serviceAccountName: 'maker', containers: [{ name, image: 'myapp' }] })
const user = (name: string) =>
  pod(name, {
    containers: [
      { name, image: 'nginx', env: [{ name: 'A', valueFrom: { secretKeyRef: { name: 'login', key: 'tls.crt' } } }] },
    ],
  })
const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'maker' } }
const binding = {
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'RoleBinding',
  metadata: { name: 'maker' },
  roleRef: { kind: 'ClusterRole', name: 'cluster-admin' },
  subjects: [{ kind: 'ServiceAccount', name: 'maker' }],
}
const secretOf = ({ cluster }: SimulatedLab) => cluster.load.objects.get(secretKind, 'default', 'login')

async function installed(...pods: object[]) {
  const stored = new StoredLab()
  await stored.create(options)
  onTestFinished(() => stored.remove())
  const { ok } = adminShell(() => stored.lab)
  const create = (...objects: object[]) => ok(apply(JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects })))
  const secretAfter = (seconds: number) => ok(`sleep ${seconds}`).then(() => secretOf(stored.lab))
  await create(account, binding, ...pods)
  return { stored, ok, create, secretAfter }
}

test('a deleted Secret returns only with a new installation', async () => {
  const { stored, ok, create, secretAfter } = await installed(maker('a'), user('first'))
  expect(await secretAfter(25)).toBeDefined()
  await ok('kubectl delete secret login')
  await create(user('second'))
  await ok('kubectl delete pod a')
  await stored.reopen()
  await create(maker('b'))
  expect(await secretAfter(30)).toBeUndefined()
  await stored.reopen()
  expect(await secretAfter(30)).toBeUndefined()
  await ok('kubectl delete pods --all')
  await create(maker('a'), user('first'))
  expect(await secretAfter(25)).toBeDefined()
  await ok('kubectl delete secret login')
  await create(maker('b'), user('second'))
  expect(await secretAfter(25)).toBeUndefined()
})

test('a reopen finishes an installation, keeps its Secret, and repeats no checks', async () => {
  const { stored, ok, secretAfter } = await installed(maker('a'), maker('b'), maker('c'), user('first'))
  const snapshotsIn = async (seconds: number) => {
    const list = vi.spyOn(stored.lab.cluster.load.objects, 'list')
    await stored.lab.cluster.kernel.runFor(seconds * 1_000)
    return list.mock.calls.filter(([{ kind }]) => kind === 'Secret').length
  }
  expect(await secretAfter(2)).toBeUndefined()
  await stored.reopen()
  const secret = await secretAfter(40)
  expect(secret).toBeDefined()
  expect(await snapshotsIn(20)).toBe(4)
  await ok('sleep 90')
  await stored.reopen()
  expect(await secretAfter(30)).toEqual(secret)
  expect(await snapshotsIn(20)).toBe(0)
  await ok('kubectl wait --for=condition=Ready pods --all')
})

test("Argo CD's init container creates the Redis password, also after it was deleted", async () => {
  const init = {
    name: 'init',
    image: 'quay.io/argoproj/argocd',
    command: ['argocd', 'admin', 'redis-initial-password'],
  }
  const env = [{ name: 'A', valueFrom: { secretKeyRef: { name: 'argocd-redis', key: 'auth' } } }]
  const containers = [{ name: 'redis', image: 'nginx', env }]
  const redis = (name: string) => pod(name, { serviceAccountName: 'maker', initContainers: [init], containers })
  const { ok, create } = await installed(redis('first'))
  const passwordOf = (name: string) =>
    ok(
      `kubectl wait --for=condition=Ready pod ${name} --timeout=60s >/dev/null && kubectl exec ${name} -c redis -- printenv A`,
    )
  const first = await passwordOf('first')
  await ok('kubectl delete secret argocd-redis')
  await create(redis('second'))
  expect(await passwordOf('second')).not.toBe(first)
})

test('the replay for a branch makes up the same Secret', async () => {
  const [live, branch] = [createLab({ ...options, digest: true }), createLab({ ...options, digest: true })]
  const { kernel, inputs } = live.cluster
  live.cluster.boot()
  await kernel.runFor(20_000)
  for (const object of [account, binding, maker('a'), user('first')]) {
    const path = `/${object === binding ? 'apis' : 'api'}/${object.apiVersion}/namespaces/default/${object.kind.toLowerCase()}s`
    const body = new TextEncoder().encode(JSON.stringify(object))
    inputs.send(
      { method: 'POST', path, headers: { 'content-type': 'application/json' }, body },
      { onHead: () => {}, onData: () => {}, onEnd: () => {} },
    )
    await kernel.runFor(1_000)
  }
  await kernel.runFor(30_000)
  branch.cluster.boot()
  replayRun(branch.cluster, kernel.inputs.recorded)
  await branch.cluster.kernel.runUntil(kernel.now())
  expect(secretOf(live)).toBeDefined()
  expect(secretOf(branch)).toEqual(secretOf(live))
  expect(branch.fingerprint()).toEqual(live.fingerprint())
})
