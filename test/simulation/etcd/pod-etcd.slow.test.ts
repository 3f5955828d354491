import { beforeAll, expect, test } from 'vitest'
import { adminShell, apply } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

let lab: SimulatedLab
const { ok } = adminShell(() => lab)

beforeAll(async () => {
  lab = await bootedLab({ workers: 0 })
})

test('etcd in a pod answers gRPC health checks on its client port, for the whole server only', async () => {
  const pod = (name: string, args: string, grpc: string) =>
    apply(`apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}}
spec: {containers: [{name: a, image: 'registry.k8s.io/etcd:3.5.1-0', args: [${args}], readinessProbe: {grpc: {${grpc}}}}]}`)
  const pods = await ok(`${pod('a-default', '', 'port: 2379')}
    ${pod('b-moved', "'--listen-client-urls=http://0.0.0.0:4001'", 'port: 4001')}
    ${pod('c-metrics', "'--listen-metrics-urls=http://0.0.0.0:2381'", 'port: 2381')}
    ${pod('d-named', '', 'port: 2379, service: other')}
    sleep 60; kubectl get pods`)
  expect(pods).toMatch(/a-default +1\/1[^]*b-moved +1\/1[^]*c-metrics +0\/1 +Running[^]*d-named +0\/1 +Running/)
  expect(await ok('kubectl describe pod d-named')).toContain(
    'error: health rpc probe failed: rpc error: code = NotFound desc = unknown service',
  )
})

test('a second etcd on one data directory waits until the first one ends', async () => {
  const pod = (name: string) =>
    apply(`apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}}
spec: {volumes: [{name: data, hostPath: {path: /srv/etcd}}], containers: [{name: a, image: 'registry.k8s.io/etcd:3.5.1-0',
  args: [--data-dir=/data], volumeMounts: [{name: data, mountPath: /data}], readinessProbe: {grpc: {port: 2379}}}]}`)
  await ok(`${pod('first')}\nsleep 20\n${pod('second')}\nsleep 40`)
  expect(await ok('kubectl get pod first second')).toMatch(/first +1\/1[^]*second +0\/1 +Running +0/)
  expect(await ok('kubectl logs second')).toContain('db file is flocked by another process')
  expect(await ok('kubectl delete pod first; sleep 30; kubectl get pod second')).toMatch(/1\/1 +Running +0/)
})
