import type { Pod } from '../../../../main/api/generated/types.ts'
import { isPodTerminal } from '../../../../main/api/machinery/pod.ts'
import { valueAt } from '../../../../main/explain/objects/field-path.ts'
import { groupBy } from '../../../../main/explain/objects/group-by.ts'
import { type ApiObject } from '../../../../main/explain/objects/object.ts'
import { condition } from '../../../../main/explain/diagnosis/diagnosis.ts'
import { typeOf, type TypeName } from '../../../../main/explain/objects/relations/object-reader.ts'
import { podOf } from '../../../../main/explain/objects/relations/pod-template.ts'
import { dataLossOf } from '../frame/data-use.ts'
import type { Effect } from '../frame/effects.ts'

export interface Impact extends Effect {
  /** For the verdict, if it does harm. Takes the affected objects' names. */
  readonly harm?: ((who: string) => string) | undefined
  /** It applies only while the object is missing, so not to one that comes back at once. */
  readonly whileMissing?: boolean | undefined
}

const running = (text: string, harm?: Impact['harm']): Impact => ({ label: 'Running pods', text, harm })
const restarting = (text: string, harm?: Impact['harm']): Impact => ({
  label: 'Restarting containers',
  text,
  harm,
  whileMissing: true,
})
const starting = (text: string, harm?: Impact['harm']): Impact => ({
  label: 'New pods',
  text,
  harm,
  whileMissing: true,
})
/** Only a workload has pods of its own. */
const newPods = (who: string): string => `New ${/^(Pod |\d)/.test(who) ? 'copies' : 'pods'} of ${who}`
const cannotStart = (who: string): string => `${newPods(who)} cannot start.`
const refused = starting('The API server refuses to create them.', (who) => `${newPods(who)} are refused.`)

/** In the order in which they would show. */
const dataImpacts = {
  variables: { kept: running('Keep their variables, which were read when the container started.') },
  files: {
    kept: running('Keep the mounted files as they are. The kubelet can no longer update them.'),
    removed: {
      ...running(
        'The volume is optional, so the kubelet removes its files at the next sync, within about 90 seconds.',
        (who) => `The mounted files disappear from ${who}.`,
      ),
      whileMissing: true,
    },
  },
  restart: {
    fails: restarting(
      'Stay down until it exists again, because variables are read at each start. Each attempt fails with CreateContainerConfigError.',
      (who) => `A container that restarts in ${who} stays down.`,
    ),
    without: restarting('Start without its values, because it is optional.'),
    'old-files': restarting('Start with the old files, because the volume stays mounted.'),
  },
  start: {
    'mount-fails': starting('Stay Pending with FailedMount events until it exists again.', cannotStart),
    'config-fails': starting('Wait with CreateContainerConfigError until it exists again.', cannotStart),
    without: starting('Start without its values, because it is optional.'),
  },
} as const
const pullImpact = starting('Pull without these credentials, so a private image fails with ImagePullBackOff.')

interface PodImpacts {
  readonly running: readonly (Impact | undefined)[]
  readonly starting: readonly (Impact | undefined)[]
}

function onData(pod: Pod, { kind, metadata: { name } }: ApiObject): PodImpacts {
  const { variables, files, restart, start } = dataLossOf(pod, { kind, name })
  const pulls = kind === 'Secret' && pod.spec?.imagePullSecrets?.some((each) => each.name === name)
  return {
    running: [
      variables && dataImpacts.variables[variables],
      files && dataImpacts.files[files],
      restart && dataImpacts.restart[restart],
    ],
    starting: [start && dataImpacts.start[start], pulls ? pullImpact : undefined],
  }
}

const fixed = (now: Impact, later: Impact) => (): PodImpacts => ({ running: [now], starting: [later] })

/** By the deleted object's kind. */
const onPods: Readonly<Record<TypeName, (pod: Pod, deleted: ApiObject) => PodImpacts>> = {
  ConfigMap: onData,
  Secret: onData,
  ServiceAccount: fixed(
    running(
      'Keep running, but the API server rejects their tokens with 401 within seconds. A new account of the same name does not revive a token.',
      (who) => `The API tokens of ${who} stop working.`,
    ),
    refused,
  ),
  PersistentVolumeClaim: fixed(
    running('Keep the volume and its data for as long as they exist.'),
    starting('Stay Pending, because the scheduler needs a claim that exists and is not being deleted.', cannotStart),
  ),
  'PriorityClass.scheduling.k8s.io': fixed(running('Keep the priority that they got when they were created.'), refused),
  'RuntimeClass.node.k8s.io': fixed(running('Keep running.'), refused),
}

type Rule = readonly [deleted: string, user: string, text: string, harm?: string]

/** By kind. `*` is any kind, and the first match applies. `harm` follows the users' names. */
const rules: readonly Rule[] = [
  ['Secret', 'Ingress', "Its hosts get the controller's default certificate, which clients reject.", 'would lose TLS'],
  ['Secret', 'Gateway', 'The listener has no certificate, and stops serving HTTPS.', 'would lose TLS'],
  ['Secret', 'Certificate', 'cert-manager issues a new certificate into a new Secret.'],
  ['Secret', 'ServiceAccount', 'Keeps the name in its list, and still passes a pull Secret on to new pods.'],
  ['Service', 'Ingress', 'Requests for its paths fail, with 503 from ingress-nginx.', 'would lose a backend'],
  ['Service', 'HTTPRoute', 'Requests for this backend get 500.', 'would lose a backend'],
  ['Service', 'StatefulSet', 'Its pods keep running, but lose their DNS names.', 'would lose DNS names'],
  [
    'Service',
    'APIService',
    'The API becomes unavailable, which also holds up the deletion of namespaces.',
    'would be unavailable',
  ],
  ...['Validating', 'Mutating'].map((type): Rule => [
    'Service',
    `${type}WebhookConfiguration`,
    'The webhook cannot be called. With failurePolicy Fail, every request that it matches is refused.',
    'could not be called',
  ]),
  ['ServiceAccount', '*', 'Stays, and grants its role to any new account of this name.'],
  ...['Role', 'ClusterRole'].map((kind): Rule => [
    kind,
    '*',
    'Stays, but grants nothing from that moment. Its subjects get 403, unless another binding allows the request.',
    'would grant nothing',
  ]),
  [
    'PersistentVolume',
    'PersistentVolumeClaim',
    'Stays Bound, and its pods keep their data, until the claim is deleted.',
  ],
  ['StorageClass', 'PersistentVolume', 'Keeps its data and its reclaim policy.'],
  ['StorageClass', 'StatefulSet', 'The claims of new replicas are not provisioned.', 'would get no new volumes'],
  [
    'IngressClass',
    'Ingress',
    'No controller is named for it any more, so it may no longer be served.',
    'may stop being served',
  ],
  ['GatewayClass', 'Gateway', 'No controller is responsible for it any more.', 'would have no controller'],
  ['Gateway', '*', 'Stays, but gets no requests through this Gateway.', 'would get no traffic'],
  ['Issuer', 'Certificate', 'Its Secret keeps working until it expires, but is not renewed.', 'would not be renewed'],
  [
    'ClusterIssuer',
    'Certificate',
    'Its Secret keeps working until it expires, but is not renewed.',
    'would not be renewed',
  ],
  ['ValidatingAdmissionPolicy', '*', 'Stays, but enforces nothing.'],
  ['*', 'HorizontalPodAutoscaler', 'Stays, and reports FailedGetScale until its target exists again.'],
]

const isKnownGroup = (object: ApiObject): boolean =>
  /^[^.]+(\.(apps|batch|autoscaling|cert-manager\.io|.*\.k8s\.io))?$/.test(typeOf(object))

function onOther(user: ApiObject, deleted: ApiObject): Impact {
  const label = user.kind
  if (deleted.kind === 'StorageClass' && user.kind === 'PersistentVolumeClaim')
    return valueAt(user, 'spec.volumeName')
      ? { label, text: 'Keeps its volume, but can no longer be expanded.' }
      : {
          label,
          text: 'Gets no new volume. It stays Pending, unless a free volume has this class name.',
          harm: (who) => `${who} would not be provisioned.`,
        }
  const [, , text = 'Stays, and still names it.', harm] =
    rules.find(
      ([from, to]) =>
        (from === '*' || (from === deleted.kind && isKnownGroup(deleted))) && [user.kind, '*'].includes(to),
    ) ?? []
  return { label, text, whileMissing: true, harm: harm ? (who) => `${who} ${harm}.` : undefined }
}

/** A controller's own template stands for those of the objects that it controls. */
const isControlled = ({ metadata }: ApiObject): boolean =>
  metadata.ownerReferences?.some(
    (each) =>
      each.controller &&
      ['Deployment', 'CronJob', 'ReplicaSet', 'ReplicationController', 'StatefulSet', 'DaemonSet', 'Job'].includes(
        each.kind,
      ),
  ) ?? false
const hasFinished = (job: ApiObject): boolean =>
  job.kind === 'Job' && ['Complete', 'Failed'].some((type) => condition(job, type, 'True'))

function impactsOn(user: ApiObject, deleted: ApiObject): readonly (Impact | undefined)[] {
  const pod = podOf(user)
  const impacts = pod && onPods[typeOf(deleted)]?.(pod, deleted)
  if (!pod || !impacts) return [onOther(user, deleted)]
  if (pod !== user) return isControlled(user) || hasFinished(user) ? [] : impacts.starting
  if (isPodTerminal(pod)) return []
  // A bare pod has no template, but the user may create it again.
  const own = isControlled(pod) ? [] : impacts.starting
  return pod.status?.phase === 'Running' ? [...impacts.running, ...own] : own
}

const order = ['Running pods', 'Restarting containers', 'New pods']

/** What deleting an object does to the objects that name it. One entry for each distinct effect. */
export function userImpacts(deleted: ApiObject, users: readonly ApiObject[]): (Impact & { objects: ApiObject[] })[] {
  const all = users.flatMap((user) => impactsOn(user, deleted).flatMap((impact) => (impact ? [{ impact, user }] : [])))
  const rank = ({ label }: Impact): number => (order.includes(label) ? order.indexOf(label) : order.length)
  return [...groupBy(all, ({ impact }) => [impact.label + impact.text]).values()]
    .map((group) => {
      const { impact } = group[0]!
      return { ...impact, mark: impact.harm && ('failed' as const), objects: group.map(({ user }) => user) }
    })
    .sort((a, b) => rank(a) - rank(b))
}
