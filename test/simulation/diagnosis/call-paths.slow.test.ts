import { beforeAll, expect, test } from 'vitest'
import { listProblems } from '../../../main/cluster/lab-problems.ts'
import { adminShell, apply } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

let lab: SimulatedLab
const { ok } = adminShell(() => lab)
const problemsIn = (namespace: string) => listProblems(lab.cluster, { namespace }).problems

beforeAll(async () => {
  lab = await bootedLab({ workers: 1, freeze: false, keepsHistory: false })
  await ok('for name in login late claim; do kubectl create namespace $name; done; sleep 2')
})

test('only a change that the failing pod has read is a suspect, without its value or an undo', async () => {
  const k = 'kubectl -n login'
  await ok(`${k} create secret generic login --from-literal=REDISCLI_AUTH=tangerine
    ${k} create configmap theme --from-literal=COLOR=red
    ${k} run cache --image=redis:8 --port=6379 --expose -- --requirepass tangerine
    ${k} create deployment app --image=redis:8 --replicas=0 -- sh -c 'while sleep 6; do redis-cli -h cache ping; done'
    ${k} set env deployment/app --from=secret/login; ${k} set env deployment/app --from=configmap/theme
    ${k} scale deployment app --replicas=1; sleep 30
    ${k} patch secret login -p '{"stringData":{"REDISCLI_AUTH":"clementine"}}'; sleep 3
    ${k} scale deployment app --replicas=2; sleep 5
    ${k} patch configmap theme -p '{"data":{"COLOR":"blue"}}'; sleep 30`)
  const problems = problemsIn('login')
  expect(problems).toMatchObject([
    {
      id: 'login/Deployment/app/Login refused',
      culprit: { target: { kind: 'Secret', name: 'login' } },
      checked: expect.any(Array),
      fix: { type: 'check' },
    },
  ])
  expect(JSON.stringify(problems)).not.toMatch(/theme|tangerine|clementine/)
})

test('a selected pod that does not listen is listed without a call, until it listens', async () => {
  await ok(`kubectl -n late run web --image=nginx -l app=web --port=80 --expose
    kubectl -n late run box --image=busybox -l app=web -- sh -c 'sleep 70; httpd -f'; sleep 30`)
  expect(problemsIn('late')).toEqual([])
  await ok('sleep 30')
  expect(problemsIn('late')).toMatchObject([{ severity: 'warning', culprit: { target: { name: 'box' } } }])
  await ok('sleep 25')
  expect(problemsIn('late')).toEqual([])
})

test('a recreated claim is not blamed for its Released volume', async () => {
  const common = 'accessModes: [ReadWriteOnce], storageClassName: manual'
  const volume = apply(`{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk},
    spec: {${common}, capacity: {storage: 1Gi}, hostPath: {path: /mnt}}}\n`)
  const claim = apply(`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: claim},
    spec: {${common}, resources: {requests: {storage: 1Gi}}}}\n`)
  await ok(`${volume}${claim}sleep 20; kubectl -n claim delete pvc data\n${claim}sleep 35`)
  expect(problemsIn('claim')).toMatchObject([{ culprit: { field: 'spec.claimRef' }, change: undefined }])
})

test('a name that has resolved is not blamed when the Corefile drops it', async () => {
  const corefile = (
    edit: string,
  ): string => `kubectl -n kube-system get configmap coredns -o yaml | sed '${edit}' | kubectl replace -f -
    kubectl -n kube-system delete pod -l k8s-app=kube-dns; sleep 20`
  await ok(`${corefile('s/^\\( *\\)ready$/&\\n\\1rewrite name api.internal kubernetes.default.svc.cluster.local/')}
    kubectl run caller --image=busybox -- sh -c 'while sleep 4; do nc -z api.internal 443; done'; sleep 20
    ${corefile('/rewrite/d')}; sleep 15`)
  expect(problemsIn('default')).toMatchObject([{ culprit: { target: { name: 'coredns' } } }])
})

test('without a change, the field that tells failing pods from working ones is the suspect', async () => {
  const k = 'kubectl -n sides'
  await ok(`kubectl create namespace sides; sleep 2
    ${k} run cache --image=redis:8 --port=6379 --expose -- --requirepass apricot
    ${k} create deployment app --image=redis:8 --replicas=0 -- sh -c 'while sleep 3; do redis-cli -h cache -a $KEY ping; done'
    ${k} set env deployment/app KEY=plum; ${k} scale deployment app --replicas=1; sleep 10
    ${k} patch deployment app -p '{"spec":{"template":{"spec":{"containers":[{"name":"redis","env":[{"name":"KEY","value":"apricot"}],"readinessProbe":{"exec":{"command":["true"]},"initialDelaySeconds":300}}]}}}}'
    sleep 30`)
  expect(problemsIn('sides')).toMatchObject([
    { culprit: { field: 'spec.containers[0].env[0].value' }, checked: expect.any(Array) },
  ])
})
