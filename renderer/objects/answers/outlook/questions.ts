import type { Node, Pod, Secret } from '../../../../main/api/generated/types.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { typeOf } from '../../../../main/explain/objects/relations/object-reader.ts'

interface Question {
  readonly question: string
  readonly appliesTo: (object: ApiObject) => boolean
  readonly pressing?: (object: ApiObject) => boolean
}

const is =
  (...types: readonly string[]) =>
  (object: ApiObject): boolean =>
    types.includes(typeOf(object))
const admission = (kind: string): string => `${kind}.admissionregistration.k8s.io`
const isToken = (object: ApiObject): boolean =>
  is('Secret')(object) && (object as Secret).type === 'kubernetes.io/service-account-token'
const has = (object: ApiObject, type: string, status: string): boolean =>
  (object as Node).status?.conditions?.some((each) => each.type === type && each.status === status) ?? false

/** The questions that `outlooks.ts` answers in words, by id. */
export const outlookQuestions = {
  'node-failure': {
    question: 'When are its pods evicted?',
    appliesTo: is('Node'),
    pressing: (node) =>
      !has(node, 'Ready', 'True') || Boolean((node as Node).spec?.taints?.some(({ effect }) => effect === 'NoExecute')),
  },
  'pod-node-failure': {
    question: 'What if its node fails?',
    appliesTo: (pod) =>
      is('Pod')(pod) &&
      Boolean((pod as Pod).spec?.nodeName) &&
      !pod.metadata.deletionTimestamp &&
      !['Succeeded', 'Failed'].includes((pod as Pod).status?.phase ?? ''),
  },
  retries: {
    question: 'Will it retry, and when is it removed?',
    appliesTo: is('Job.batch'),
    pressing: (job) => has(job, 'Failed', 'True'),
  },
  lease: { question: 'Who holds it, and until when?', appliesTo: is('Lease.coordination.k8s.io') },
  signing: {
    question: 'Why is it issued, or not?',
    appliesTo: is('CertificateSigningRequest.certificates.k8s.io'),
    pressing: ({ status }) => !(status as { certificate?: string } | undefined)?.certificate,
  },
  webhooks: {
    question: 'Which requests does it affect?',
    appliesTo: is(admission('ValidatingWebhookConfiguration'), admission('MutatingWebhookConfiguration')),
  },
  enforcement: { question: 'Is it enforced?', appliesTo: is(admission('ValidatingAdmissionPolicy')) },
  'default-class': {
    question: 'Who gets this class?',
    appliesTo: is('StorageClass.storage.k8s.io', 'IngressClass.networking.k8s.io'),
  },
  priority: { question: 'Who gets it, and whom can they preempt?', appliesTo: is('PriorityClass.scheduling.k8s.io') },
  'claim-class': { question: 'Why this storage class?', appliesTo: is('PersistentVolumeClaim') },
  reclaim: { question: 'What happens to its data?', appliesTo: is('PersistentVolume') },
  ingress: { question: 'Who serves it, with which certificate?', appliesTo: is('Ingress.networking.k8s.io') },
  tokens: {
    question: 'When do its tokens expire?',
    appliesTo: (object) => is('ServiceAccount')(object) || isToken(object),
  },
  'data-change': { question: 'When do pods see a change?', appliesTo: is('ConfigMap', 'Secret') },
} as const satisfies Readonly<Record<string, Question>>

export type OutlookId = keyof typeof outlookQuestions
