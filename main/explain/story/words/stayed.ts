/** What a write leaves as it was, and why. No component records that, since none has anything to do. */
import { changesOf } from '../../objects/change-words.ts'
import { gone } from '../../observer/history/standing.ts'
import { isRemoval, type WriteFacts } from '../../observer/history/write-facts.ts'
import { outageText } from '../../observer/recording/outage-text.ts'
import { isEviction, isHelmRecord, isUsers } from '../acts/event.ts'
import { objectsText } from '../acts/phrases.ts'
import { isWorkload, type Ending } from '../outcome/ending.ts'

const onLaterRequests = 'The API server checks this on later requests only, so existing pods stay as they are.'

/** By `KIND created`, `KIND deleted` or `KIND changed FIELD`, with a boolean's new value. The first match counts. */
const scopes: readonly (readonly [RegExp, string])[] = [
  [/^(LimitRange|ResourceQuota|\w+AdmissionPolicyBinding|\w+WebhookConfiguration) c/, onLaterRequests],
  [/^Namespace changed metadata.labels.pod-security/, onLaterRequests],
  [/^\w+AdmissionPolicy c/, 'It applies only through a binding that names it.'],
  [/^(Cluster)?Role c/, 'Its rules count only for the subjects of bindings that name it.'],
  [/^(Cluster)?RoleBinding c/, 'From their next request on, its subjects may do what its role allows.'],
  [/^(Cluster)?Role(Binding)? deleted/, 'Each request is authorized anew, so the rights that it gave end at once.'],
  [/^PriorityClass /, 'A pod gets its priority when it is created, so existing pods keep theirs.'],
  [
    /^StorageClass changed metadata.*is-default-class/,
    'The default class is only for claims that have none, so bound claims stay as they are.',
  ],
  [/^StorageClass created/, 'No volume is made until a claim asks for one.'],
  [/^StorageClass deleted/, 'A class is needed to make volumes, so those that exist stay.'],
  [
    /^PersistentVolume changed spec.persistentVolumeReclaimPolicy/,
    'The policy decides what happens to the data once the claim is deleted.',
  ],
  [/^(ConfigMap|Secret) changed (.* )?immutable=true/, 'From now on, the API server refuses every change to its data.'],
  [
    /^(ConfigMap|Secret) deleted/,
    'A running container would keep what it got from it, but a new one that needs it cannot start.',
  ],
  [
    /^ServiceAccount changed/,
    'A pod takes its account’s settings when it is created, so existing pods stay as they are.',
  ],
  [/^ServiceAccount deleted/, 'Its pods keep running, but their tokens are no longer valid.'],
  [/^Service deleted/, 'A Service does not own the pods that it selects, so they keep running.'],
  [/^HorizontalPodAutoscaler deleted/, 'Its target keeps the number of replicas that it has.'],
  [
    /^CustomResourceDefinition created/,
    'The API server stores objects of this kind, but only a controller would act on them.',
  ],
  [/^CustomResourceDefinition deleted/, 'Every object of its kind is deleted with it.'],
  [
    /^Node changed metadata.labels/,
    'The scheduler reads a node’s labels only when it places a pod, so running pods stay where they are.',
  ],
  [
    /^Replica(Set|tionController) changed spec.template/,
    'It only counts its pods and rolls nothing out, so the template applies to pods that it creates later.',
  ],
  [/^CronJob changed spec.jobTemplate/, 'The template applies to later runs, so existing Jobs stay as they are.'],
  [
    /^(Deployment|StatefulSet|DaemonSet) changed (?!.*spec.(template|replicas|paused))/,
    'The pod template is the same, so no pod is replaced.',
  ],
]

function scopeOf({ kind, effect, change, sentFields }: WriteFacts): string | undefined {
  const fields = (): string[] =>
    changesOf(change?.before, change?.after, sentFields).map(
      ({ path, after }) => `${path.join('.')}${typeof after === 'boolean' ? `=${after}` : ''}`,
    )
  const isDeleted = isRemoval(effect.type)
  if (!isDeleted && effect.type !== 'created' && !change) return undefined
  const key = `${kind} ${isDeleted ? 'deleted' : effect.type === 'created' ? 'created' : `changed ${fields().join(' ')}`}`
  return scopes.find(([pattern]) => pattern.test(key))?.[1]
}

const touchesPods = ({ events }: Ending): boolean =>
  events.some(
    ({ act, write }) =>
      (write?.kind === 'Pod' && /^(created|terminating|deleted|exited|bound)$/.test(act.type)) ||
      (act.type === 'called' && act.isRestart),
  )

/** Why the user's last write reaches no further. */
export function scopeText(ending: Ending): string | undefined {
  const last = ending.edits.at(-1)
  if (last?.object === 'DaemonSet/kube-system/kube-proxy' && last.effect.type === 'deleted')
    return outageText(last.name, true)
  const hasSpread = ending.events.some(
    (event) => event.write && event.weight === 'main' && !isUsers(event) && event.write.kind === last?.kind,
  )
  const isBack =
    last?.effect.type === 'deleted' &&
    ending.targets.some(({ object, standing }) => object === last.object && standing !== gone)
  return last && !hasSpread && !isBack && !touchesPods(ending) ? scopeOf(last) : undefined
}

/** A budget that counted fewer pods, although none was evicted. */
export function budgetText({ events, edits }: Ending): string | undefined {
  const budget = events.find(({ write }) => write?.kind === 'PodDisruptionBudget')?.write
  const isDeletion = events.some(({ act, write }) => act.type === 'terminating' && write!.kind === 'Pod')
  if (!budget || !isDeletion || edits.includes(budget) || events.some(({ record }) => isEviction(record)))
    return undefined
  return `Budget ${budget.name} does not prevent this, because it limits only requests to the Eviction API.`
}

export function stayedTexts(ending: Ending): (string | false | undefined)[] {
  const { edits, events, turnover, familyOf, results, standing } = ending
  const alone = [...turnover].flatMap(([family, { stopped, created }]) =>
    stopped.has(family) && created.size === 0 && familyOf(family) === family ? family : [],
  )
  const mayRestart =
    results.some(isWorkload) ||
    edits.some(({ kind, effect }) => /^(updated|tainted)$/.test(effect.type) && /^(ConfigMap|Secret|Node)$/.test(kind))
  const rest =
    mayRestart &&
    !touchesPods(ending) &&
    !events.some(({ act }) => act.type === 'unattended') &&
    'No pod is restarted or replaced because of it.'
  return [
    alone.length > 0 &&
      `${objectsText(alone)} had no controller, so nothing replaces ${alone.length > 1 ? 'them' : 'it'}.`,
    edits.length === 0 && events.some(isHelmRecord) && 'None of its objects has changed.',
    standing.length === 0 && (scopeText(ending) ?? rest),
  ]
}
