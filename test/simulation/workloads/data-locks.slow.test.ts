import { expect, onTestFinished, test } from 'vitest'
import { adminShell, apply } from '../support/admin-shell.ts'
import { bootedLab } from '../support/simulated-lab.ts'

test('one of two database servers on a volume is ready, also after a power loss', async () => {
  const lab = await bootedLab({ workers: 1 })
  onTestFinished(() => lab.cluster.stop())
  const { ok } = adminShell(() => lab)
  await ok(
    apply(`apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: db}
spec: {replicas: 2, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {
  nodeName: worker-1, volumes: [{name: data, hostPath: {path: /srv/db}}], containers: [{name: a, image: mysql,
  env: [{name: MYSQL_ROOT_PASSWORD, value: x}], volumeMounts: [{name: data, mountPath: /var/lib/mysql}],
  readinessProbe: {tcpSocket: {port: 3306}}}]}}}`),
  )
  expect(await ok('sleep 60; kubectl get deployment db')).toMatch(/db +1\/2/)
  for (const type of ['powerOff', 'powerOn'] as const) lab.cluster.fault({ type, machine: 'worker-1' })
  expect(await ok('sleep 80; kubectl get deployment db')).toMatch(/db +1\/2/)
  expect(await ok('kubectl get pods')).toMatch(/1\/1 +Running +1 /)
})
