import type { ObjectRef, Wake, WorkItem } from '../../../preload/contract/debugger.ts'
import type { Loop, Trigger } from '../../api/client/loop/loop.ts'
import type { Pod } from '../../api/generated/types.ts'
import { serviceNameLabel } from '../../api/kinds/discovery/endpoint-slice.ts'
import { controllerOf, keyOf, splitKey } from '../../api/machinery/object.ts'
import { refOf, refText } from './objects.ts'

export interface QueuedKey {
  readonly loop: Loop
  readonly key: string
}

const wakes: Readonly<Record<Extract<Trigger['source'], string>, Wake>> = {
  timer: { type: 'timer', text: 'A timer' },
  retry: { type: 'retry', text: 'A retry after a failure' },
  runtime: { type: 'runtime', text: 'The runtime reported a change' },
  probe: { type: 'probe', text: 'A probe’s result changed' },
  local: { type: 'modified', text: 'A change in the component’s own state' },
}
const earlier: Wake = { type: 'earlier', text: 'Queued before the hold' }

function urgency({ source, byUser }: Trigger): number {
  if (source === 'timer') return 0
  return !byUser ? 1 : typeof source === 'string' ? 2 : 3
}

/** The user's items first, then other changes, then resyncs. The scheduler's order decides placement, so it stays. */
export function queuedKeys(loops: readonly Loop[]): QueuedKey[] {
  return loops
    .flatMap((loop) =>
      [...(loop.driver?.keys() ?? [])].map((key) => {
        const triggers = loop.triggersOf(key)
        const rank = triggers.length === 0 ? 1 : Math.max(...triggers.map(urgency))
        return {
          loop,
          key,
          rank: loop.component === 'scheduler' ? 0 : 2 * rank - Number(key.startsWith('kube-system/')),
        }
      }),
    )
    .sort((a, b) => b.rank - a.rank)
}

export function itemOf({ loop, key }: QueuedKey, heldSince: number): WorkItem {
  const triggers = loop.triggersOf(key)
  const object = objectOf(loop, key)
  return {
    key,
    ...(object && { object }),
    wokenBy: triggers.length === 0 ? [earlier] : triggers.map(wakeOf),
    since: triggers[0]?.time ?? heldSince,
    byUser: loop.causeOf(key) !== 0,
  }
}

function wakeOf({ source, writer }: Trigger): Wake {
  if (typeof source === 'string') return wakes[source]
  const { type } = source
  const object = refOf(source.object, source.kind)
  return { type, object, ...(writer && { writer }), text: `${refText(object)} ${type}${writer ? ` by ${writer}` : ''}` }
}

const mainInformer = (loop: Loop): Loop['informers'][number] | undefined =>
  loop.informers.find(({ kind }) => kind.kind.toLowerCase() === loop.driver?.noun)

/** Most keys are `namespace/name`. Some have a prefix, and the garbage collector's are `action Kind key uid`. */
function objectOf(loop: Loop, key: string): ObjectRef | undefined {
  const [, kind, own = key] = key.split(' ')
  const informer = own === key ? mainInformer(loop) : loop.informers.find((each) => each.kind.kind === kind)
  if (informer && (own !== key || informer.store.getByKey(key))) {
    const { namespace = '', name } = splitKey(own)
    return { group: informer.kind.group, kind: informer.kind.kind, namespace, name }
  }
  for (const { source } of loop.triggersOf(key))
    if (typeof source !== 'string' && key.endsWith(keyOf(source.object))) return refOf(source.object, source.kind)
  return undefined
}

/** False for periodic checks, and for the nodes' status reports. */
export function isAwaited({ object, wokenBy, byUser }: WorkItem): boolean {
  if (!object || object.kind === 'Node') return byUser
  return object.kind !== 'Pod' || wokenBy.some(({ type }) => type !== 'timer')
}

/** The objects that a loop would work on if its delayed events had arrived. */
export function* delayedObjects(loop: Loop): Iterable<{ readonly object: ObjectRef; readonly since: number }> {
  const own = mainInformer(loop)?.kind
  if (!own || own.kind === 'Node') return
  for (const { event, arrivedAt } of loop.delay?.undelivered ?? []) {
    const { kind, object } = event
    if (loop.component === 'scheduler' && (object as Pod).spec?.nodeName) continue
    const owner = controllerOf(object)
    const service = own.kind === 'Service' ? object.metadata.labels?.[serviceNameLabel] : undefined
    const name = kind.kind === own.kind ? object.metadata.name : owner?.kind === own.kind ? owner.name : service
    if (name) yield { object: { ...refOf(object, own), name }, since: arrivedAt }
  }
}
