/** Calls whose connection succeeds, and that still get nothing of use. */
import { beforeAll, expect, test } from 'vitest'
import { labSnapshot } from '../../../main/cluster/lab-snapshot.ts'
import { findProblems } from '../../../main/explain/diagnosis/problems.ts'
import { adminShell } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

let lab: SimulatedLab
const { ok } = adminShell(() => lab)
const loop = (name: string, image: string, line: string): string =>
  `kubectl create deployment ${name} --image=${image} -- sh -c 'while true; do ${line}; sleep 5; done'`
const about = (name: string) =>
  findProblems(labSnapshot(lab.cluster))
    .filter(({ members }) => members.some(({ object }) => object.metadata.name.startsWith(name)))
    .map(({ diagnosis }) => diagnosis)

beforeAll(async () => {
  lab = await bootedLab({ workers: 1, freeze: false, keepsHistory: false })
  await ok(`kubectl run web --image=nginx --port=80 --expose
    kubectl run api --image=ghcr.io/stefanprodan/podinfo:6.7.1 --port=9898 --expose
    kubectl run hangs --image=busybox --port=80 --expose -- sh -c 'touch /tmp/index.html; httpd -f -h /tmp & sleep 60; kill $!; sleep 1; tail -f /dev/null | nc -lk -p 80'
    sleep 15
    ${loop('cache-client', 'redis:8', 'timeout 3 redis-cli -h web -p 80 ping')}
    ${loop('poller', 'curlimages/curl', 'curl -m 2 api:9898/delay/30')}
    ${loop('reader', 'curlimages/curl', 'curl -m 2 hangs')}
    sleep 200`)
})

test('a client that sends another protocol to a web server is listed', () => {
  expect(about('cache-client')).toMatchObject([{ call: { failure: { reason: 'not-http' } } }])
})

test('a server that has stopped answering is listed, and a long poll is not', () => {
  expect(about('reader')).toMatchObject([{ call: { failure: { outcome: 'no-answer' } } }])
  expect(lab.cluster.observer.evidence.view().calls).toContainEqual(
    expect.objectContaining({ failure: expect.objectContaining({ outcome: 'no-answer', path: '/delay/30' }) }),
  )
  expect(about('poller')).toEqual([])
})

test('a young client is not blamed for a name that it has resolved', async () => {
  const certificates =
    '--cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key'
  await ok(`kubectl expose pod web --name=front; ${loop('visitor', 'curlimages/curl', 'curl -m 2 front')}; sleep 40
    kubectl -n kube-system exec etcd-controlplane -- etcdctl ${certificates} del /registry/services/specs/default/front
    sleep 100`)
  expect(about('visitor')).toMatchObject([{ code: 'unknown-host', suspects: undefined, checked: expect.any(Array) }])
})
