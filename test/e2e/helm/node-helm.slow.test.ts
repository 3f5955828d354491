import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createHash } from 'node:crypto'
import { afterAll, beforeAll, expect } from 'vitest'
import { runRealHelm } from '../../parity/helm-pair.ts'
import { realHelm } from '../../parity/real-tools.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { orrery, run, startLab, type LabProcess } from '../support/lab-process.ts'

const test = testThatNeeds('linux-x64')

const folder = mkdtempSync(join(tmpdir(), 'orrery-node-helm-'))
const served = new Map<string, string | Buffer>()
const mirror = createServer((request, response) => {
  const body = served.get(request.url!.split('?')[0]!)
  response.writeHead(body ? 200 : 404).end(body)
})
let lab: LabProcess

const onNode = (script: string) =>
  orrery(['ssh', 'controlplane', `set -e; cd; ${script}`], { ORRERY_HOME: lab.home, ORRERY_LAB: 'charts' })
async function ours(script: string) {
  const { code, stdout, stderr } = await onNode(script)
  expect(code, stdout + stderr).toBe(0)
  return stdout
}
async function real(...args: string[]) {
  const { code, stdout, stderr } = await run(realHelm(), args, { HOME: folder, KUBECONFIG: lab.facts.kubeconfig })
  expect(code, stderr).toBe(0)
  return stdout
}

beforeAll(async () => {
  for (const line of ['create shop', 'package shop', 'repo index .']) runRealHelm(folder, line.split(' '))
  const archive = readFileSync(join(folder, 'shop-0.1.0.tgz'))
  const digest = `sha256:${createHash('sha256').update(archive).digest('hex')}`
  const layers = [{ mediaType: 'application/vnd.cncf.helm.chart.content.v1.tar+gzip', digest, size: archive.length }]
  served
    .set('/index.yaml', readFileSync(join(folder, 'index.yaml')))
    .set('/shop-0.1.0.tgz', archive)
    .set('/v2/team/shop/tags/list', JSON.stringify({ tags: ['0.0.9', '0.1.0', '0.2.0-rc.1'] }))
    .set('/v2/team/shop/manifests/0.1.0', JSON.stringify({ schemaVersion: 2, layers }))
    .set(`/v2/team/shop/blobs/${digest}`, archive)
  await once(mirror.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(mirror.address() as AddressInfo).port}`
  lab = await startLab([
    '--headless',
    '--lab',
    'charts',
    '--spec',
    'single',
    '--speed',
    '20',
    '--mirror',
    `https://charts.example.com=${url}`,
  ])
})
afterAll(async () => {
  await lab?.stop()
  mirror.close()
  rmSync(folder, { recursive: true })
})

test("the node's Helm and the real one upgrade and roll back each other's revisions", async () => {
  const state = () => ours('kubectl get deploy web-shop -o jsonpath={.spec.replicas}; kubectl get hpa -o name')
  await ours('helm repo add team https://charts.example.com; helm install web team/shop --wait')
  expect(await ours('helm search repo sho')).toMatch(/\nteam\/shop\t0.1.0 +\t1.16.0/)
  await real('upgrade', 'web', join(folder, 'shop'), '--set', 'replicaCount=2')
  expect(await state()).toBe('2')
  await ours('helm upgrade web oci://charts.example.com/team/shop --reuse-values --set autoscaling.enabled=true')
  expect(await state()).toContain('horizontalpodautoscaler')
  await ours('helm rollback web 2 --force-conflicts')
  expect(await state()).toBe('2')
  await real('rollback', 'web', '1', '--force-conflicts')
  expect(await state()).toBe('1')
  for (const line of [
    'history web',
    'list',
    'list -o json',
    'get manifest web',
    'get hooks web',
    'get notes web',
    'get values web --revision 3',
    'get values web -a -o json',
  ])
    expect(await ours(`helm ${line}`), line).toBe(await real(...line.split(' ')))
  expect(await ours('helm test web --logs')).toMatch(/Phase: +Succeeded[^]*POD LOGS: web-shop-test-connection/)
  expect(await ours('helm status web')).toMatch(/REVISION: 5\n[^]*==> v1\/Deployment\nNAME +READY/)
  await real('uninstall', 'web')
  expect(await ours('helm list -q; kubectl get deploy,secret -o name')).toBe('')
})

test('the built-in repository works offline, and lookup keeps a password', async () => {
  const password = () => ours('kubectl -n data get secret db-redis -o jsonpath={.data.password}')
  await ours(
    'helm repo add orrery https://charts.orrery.internal; helm install db orrery/redis -n data --create-namespace --wait',
  )
  const first = await password()
  await ours('helm upgrade db orrery/redis -n data')
  expect([first.length, await password()]).toEqual([24, first])
  expect(await ours('helm search repo orrery/nginx -l -o json | jq -r .[].version')).toBe('1.1.0\n1.0.0\n')
  expect(await ours('helm uninstall db -n data --keep-history; helm list -A')).toContain('uninstalled')
})

test('hooks, CRDs, a failed upgrade and objects that the release does not own', async () => {
  await ours(`helm create app; mkdir app/crds
    echo '{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: boxes.a.test}, spec: {group: a.test, scope: Namespaced, names: {plural: boxes, kind: Box}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}' > app/crds/box.yaml
    echo '{apiVersion: a.test/v1, kind: Box, metadata: {name: kept, annotations: {helm.sh/resource-policy: keep}}}' > app/templates/box.yaml
    echo '{apiVersion: v1, kind: Pod, metadata: {name: migrate, annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-delete-policy: "hook-succeeded,hook-failed"}}, spec: {restartPolicy: Never, containers: [{name: a, image: busybox, command: [sh, -c, "exit {{ .Values.exit | default 0 }}"]}]}}' > app/templates/hook.yaml
    helm upgrade --install app ./app --wait`)
  expect((await onNode('helm upgrade app ./app --set exit=1')).stderr).toMatch(
    /UPGRADE FAILED: pre-upgrade hooks failed: .*Pod\/default\/migrate/,
  )
  expect(
    (await onNode('helm upgrade app ./app --set image.tag=nosuch --rollback-on-failure --timeout 20s')).stderr,
  ).toContain('has been rolled back')
  expect(await ours('helm history app -o json | jq -r .[].status')).toBe('superseded\nfailed\nfailed\ndeployed\n')
  expect((await onNode('helm install other ./app')).stderr).toContain(
    'Box "kept" in namespace "default" exists and cannot be imported',
  )
  expect((await onNode('helm install app ./app --verify')).stderr).toContain('helm install --verify is not simulated')
  expect((await onNode('helm repo add x https://other.example.com')).stderr).toContain(
    '--allow-downloads https://other.example.com',
  )
  expect(await ours('helm uninstall app --wait; kubectl get box,deploy -o name')).toMatch(
    /\[Box\] kept\n\nrelease "app" uninstalled\nbox.a.test\/kept\n$/,
  )
})
