import { beforeAll, expect, it } from 'vitest'
import type { Certificate } from '../../../main/api/machinery/x509/certificate.ts'
import type { ScalingDecision } from '../../../preload/contract/topics/scaling.ts'
import { loadKinds } from '../../shared/api/kinds.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { objectOf, readerOf } from '../../testing/object-reader.ts'
import { expiryOf } from './certificate/expiry.ts'
import { previewOf } from './deletion/preview.ts'
import { waitsOf, waitVerdict } from './deletion/waiting.ts'
import { outlooks } from './outlook/outlooks.ts'
import type { OutlookId } from './outlook/questions.ts'
import { windowText } from './scaling/follow-through.ts'

beforeAll(loadKinds)

const now = Date.UTC(2026, 0, 1, 9)
const after = (seconds: number): string => new Date(now + seconds * 1_000).toISOString()
const deleted = (...finalizers: string[]): object => ({ deletionTimestamp: after(-60), finalizers })
const node = (status: string): ApiObject =>
  objectOf('Node', 'n1', { status: { conditions: [{ type: 'Ready', status }] } })
const pod = (spec: object, metadata: object = {}): ApiObject =>
  objectOf('Pod', 'web', { spec: { nodeName: 'n1', containers: [], ...spec }, status: { phase: 'Running' } }, metadata)
const mounting = { volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }] }
const stopping = { deletionTimestamp: after(20), deletionGracePeriodSeconds: 30 }
const claim = objectOf('PersistentVolumeClaim', 'data', {}, deleted('kubernetes.io/pvc-protection'))
const policy = (name: string): ApiObject =>
  objectOf('NetworkPolicy.networking.k8s.io', name, { spec: { podSelector: {}, policyTypes: ['Ingress'] } })
const storageClass = (name: string, created: number): ApiObject => {
  const annotations = { 'storageclass.kubernetes.io/is-default-class': 'true' }
  return objectOf('StorageClass.storage.k8s.io', name, {}, { annotations, creationTimestamp: after(created) })
}

it.each<[string, ApiObject[]]>([
  ['waits for Pod web, which is not being deleted', [claim, pod(mounting)]],
  ['kills what still runs at 09:00:20 (in 20s)', [claim, pod(mounting, stopping), node('True')]],
  ['Pod web waits for the kubelet on n1, which is not Ready', [claim, pod(mounting, stopping), node('Unknown')]],
  ['Pod web is held by the finalizer example.com/x', [claim, pod(mounting, deleted('example.com/x'))]],
  ['n1, which no longer exists', [pod({}, stopping)]],
])('follows a deletion to its last link: %s', (text, objects) => {
  expect(waitVerdict(waitsOf(objects[0]!, readerOf(objects)), now)).toContain(text)
})

it.each<[string, ApiObject[]]>([
  [
    'Running pods keep running. New copies of Pod web cannot start. A container that restarts in Pod web stays down.',
    [objectOf('ConfigMap', 'env'), pod({ containers: [{ name: 'c', envFrom: [{ configMapRef: { name: 'env' } }] }] })],
  ],
  [
    'It stays Terminating until Pod web is gone.',
    [objectOf(claim.kind, 'data', {}, { finalizers: ['kubernetes.io/pvc-protection'] }), pod(mounting)],
  ],
  ['1 pod would be open to all ingress', [policy('a'), pod({})]],
  ['1 pod would stay isolated', [policy('a'), policy('b'), pod({})]],
  ['new claims that name no class would get old.', [storageClass('new', -1), storageClass('old', -9)]],
  ['No controller owns it, so nothing replaces it.', [pod({})]],
])('previews a deletion: %s', (text, objects) => {
  expect(previewOf(objects[0]!, readerOf(objects), 'Background').verdict).toContain(text)
})

it('opens a chain with its earliest expiry, what stops then, and who renews it', () => {
  const found = [90, 3, 400].map((days, index) => ({
    key: 'tls.crt',
    title: `tls.crt, ${index + 1} of 3`,
    certificate: { notBefore: 0, notAfter: now + days * 86_400_000, subject: [] } as unknown as Certificate,
  }))
  const secret = objectOf('Secret', 'tls')
  const ingress = objectOf('Ingress.networking.k8s.io', 'shop', { spec: { tls: [{ secretName: 'tls' }] } })
  const managed = objectOf('Certificate.cert-manager.io', 'shop', {
    spec: { secretName: 'tls' },
    status: { renewalTime: after(60) },
  })
  expect(expiryOf(secret, found, readerOf([ingress]), now)?.verdict).toMatch(
    /2 of 3.*on 2026-01-04 .*\(in 3 days\)\. Then HTTPS clients of Ingress shop reject .* Nothing known renews it/,
  )
  expect(expiryOf(secret, found, readerOf([managed]), now)?.verdict).toContain('cert-manager renews it at 09:01:00')
})

it('says when a stabilization window ends', () => {
  const stabilized = { replicas: 4, windowMs: 300_000, until: now + 90_000 }
  const decision = { current: 4, recommended: 1, min: 2, max: 9, stabilized } as ScalingDecision
  expect(windowText(decision, objectOf('HorizontalPodAutoscaler.autoscaling', 'web'), now)).toMatch(
    /5m \(the controller manager's default\) ends at 09:01:30 \(in 90s\).* toward 2\.$/,
  )
})

const request = (status: object): ApiObject =>
  objectOf('CertificateSigningRequest.certificates.k8s.io', 'jane', {
    spec: { signerName: 'example.com/own', request: '' },
    status,
  })
const lease = (renewed: number): ApiObject =>
  objectOf('Lease.coordination.k8s.io', 'leader', {
    spec: { holderIdentity: 'a', renewTime: after(renewed), leaseDurationSeconds: 15 },
  })
const failed = {
  failed: 3,
  conditions: [{ type: 'Failed', status: 'True', reason: 'BackoffLimitExceeded', lastTransitionTime: after(-10) }],
}

it.each<[OutlookId, RegExp, ApiObject[]]>([
  ['lease', /^a holds it.* 09:00:10/, [lease(-5)]],
  ['lease', /expired at 08:59:45/, [lease(-30)]],
  ['signing', /^It waits for an administrator/, [request({})]],
  [
    'signing',
    /Nothing in Kubernetes signs for example/,
    [request({ conditions: [{ type: 'Approved', status: 'True' }] })],
  ],
  ['default-class', /so is new, and the newest wins/, [storageClass('old', -9), storageClass('new', -1)]],
  [
    'claim-class',
    /empty storageClassName/,
    [objectOf('PersistentVolumeClaim', 'a', { spec: { storageClassName: '' } })],
  ],
  ['node-failure', /not Ready, but has no NoExecute taint yet/, [node('Unknown')]],
  ['enforcement', /^No\./, [objectOf('ValidatingAdmissionPolicy.admissionregistration.k8s.io', 'a')]],
  [
    'retries',
    /3 pods failed, which exceeds its backoffLimit of 2\. It is deleted with its pods at 09:00:50/,
    [objectOf('Job.batch', 'a', { spec: { backoffLimit: 2, ttlSecondsAfterFinished: 60 }, status: failed })],
  ],
  [
    'ingress',
    /IngressClass gone does not exist.* Secret tls does not exist/,
    [
      objectOf('Ingress.networking.k8s.io', 'a', {
        spec: { ingressClassName: 'gone', tls: [{ hosts: ['a.example'], secretName: 'tls' }] },
      }),
    ],
  ],
])('answers %s with %s', (id, text, objects) => {
  expect(outlooks[id](objects[0] as never, readerOf(objects), () => now).verdict).toMatch(text)
})
