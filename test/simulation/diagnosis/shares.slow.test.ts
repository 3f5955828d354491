import { beforeAll, expect, test } from 'vitest'
import { labSnapshot } from '../../../main/cluster/lab-snapshot.ts'
import { parseSpec } from '../../../main/cluster/spec/spec.ts'
import { findProblems } from '../../../main/explain/diagnosis/problems.ts'
import { adminShell } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

let lab: SimulatedLab
const { ok } = adminShell(() => lab)
const loop = (name: string, image: string, line: string): string =>
  `kubectl create deployment ${name} --image=${image} -- sh -c 'while true; do ${line}; sleep 3; done'`
const about = (name: string) =>
  findProblems(labSnapshot(lab.cluster))
    .filter(({ members }) => members.some(({ object }) => object.metadata.name === name))
    .map(({ diagnosis }) => diagnosis)

beforeAll(async () => {
  lab = await bootedLab({
    spec: parseSpec({ controlPlanes: 2, nodes: 1 }, 'test', 1),
    freeze: false,
    keepsHistory: false,
  })
  const token =
    'D=/var/run/secrets/kubernetes.io/serviceaccount; curl --cacert $D/ca.crt -H "Authorization: Bearer $(cat $D/token)"'
  await ok(`${loop('lister', 'curlimages/curl', `${token} https://kubernetes.default.svc/version`)}
    ${loop('stub', 'busybox', 'nslookup -timeout=9 db.corp.test')}
    ${loop('patient', 'busybox', 'nslookup db.slow.test')}
    ${loop('hasty', 'busybox', 'nslookup -type=SRV _http._tcp.kubernetes.default.svc.cluster.local')}
    sleep 20
    kubectl -n kube-system get configmap coredns -o json |
      jq '.data.Corefile += "\\ncorp.test:53 {\\n errors\\n forward . 10.96.0.1:54\\n}\\nslow.test:53 {\\n forward . 10.96.0.1:55 10.96.0.1:56 10.96.0.1:57\\n}\\n"' | kubectl apply -f -`)
  await ok(
    'sed -i "s#--service-account-issuer=.*#--service-account-issuer=https://other.test#" /etc/kubernetes/manifests/kube-apiserver.yaml',
    'controlplane-2',
  )
  await lab.cluster.kernel.runFor(200_000)
})

test('a lab without history reports API requests of which only some are refused', () => {
  const call = lab.cluster.observer.evidence.view().calls.find(({ failure }) => failure.type === 'api')
  expect(call).toMatchObject({ failure: { reason: 'Unauthorized' }, share: { isIntermittent: true } })
  expect(about('lister')).toMatchObject([{ warning: false }])
})

test('a lookup that CoreDNS cannot forward leads to the Corefile', () => {
  expect(about('stub')).toMatchObject([{ code: 'no-answer' }])
})

test('a lookup that gets no reply counts', () => {
  expect(about('patient')).toMatchObject([{ code: 'no-answer', call: { failure: { status: 'TIMEOUT' } } }])
})

test('a failed SRV lookup counts', () => {
  expect(about('hasty')).toMatchObject([{ code: 'unknown-host' }])
})
