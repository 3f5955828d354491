import type { Wait } from '../../../../preload/contract/debugger.ts'
import { referenceTo, type ApiObject, keyOf } from '../../objects/object.ts'
import { buildCommand } from '../../../text/build-command.ts'
import { clockText } from '../../../text/time.ts'
import { prose } from '../../../text/marked-text.ts'
import { evidence, type Context, type Finding, type RuleResult } from '../diagnosis.ts'
import { isKind } from '../snapshot.ts'
import { groupBy } from '../../objects/group-by.ts'
import { titleOf } from '../wording.ts'

const indexes = new WeakMap<readonly Wait[], Map<string, Wait[]>>()

/** Names the debugger's hold or delay that an object waits for. An error that a release would not fix comes first. */
export function withWait(object: ApiObject, own: RuleResult, context: Context): RuleResult {
  const waits = context.snapshot.sources.waits()
  if (waits.length === 0) return own
  if (!indexes.has(waits))
    indexes.set(
      waits,
      groupBy(waits, (wait) => [keyOf(wait.object)]),
    )
  const [wait] = indexes.get(waits)!.get(keyOf(referenceTo(object))) ?? []
  const isNext = wait?.type === 'hold' && (wait.target.component === 'scheduler' || wait.target.component === 'kubelet')
  if (wait && (!own || own.warning || isNext || isUnobserved(object))) return findingOf(wait)
  return own && (waitForPods(object, context) ?? own)
}

function isUnobserved(object: ApiObject): boolean {
  const { status } = object as { status?: { observedGeneration?: number } }
  return (status?.observedGeneration ?? Infinity) < (object.metadata.generation ?? 0)
}

/** Passes a workload's wait on to a Service that selects nothing, because the workload has not created its pods yet. */
function waitForPods(service: ApiObject, { snapshot, diagnose }: Context): RuleResult {
  if (!isKind(service, 'Service') || !service.spec?.selector) return undefined
  const { namespace } = service.metadata
  const { selector } = service.spec
  if (snapshot.withLabels('Pod', namespace, selector).length > 0) return undefined
  for (const kind of ['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet'] as const)
    for (const workload of snapshot.withLabels(kind, namespace, selector)) {
      const found = diagnose(workload)
      if (found?.waitsFor) return { ...found, effect: prose`${titleOf(service)} has no pods yet.` }
    }
  return undefined
}

function findingOf({ type, target, object, since }: Wait): Finding {
  const { id, title } = target
  const common = { warning: true, waitsFor: { type, target }, evidence: evidence('Waiting since', clockText(since)) }
  return type === 'hold'
    ? {
        ...common,
        code: 'debugger',
        reason: 'Held',
        cause: `The ${title} is held, so this ${object.kind} waits in its queue.`,
        next: {
          type: 'repair',
          purpose: `You can also release the ${title} from a terminal`,
          command: buildCommand('orrery-debug release', [id]),
        },
      }
    : {
        ...common,
        code: 'debugger',
        reason: 'Watch delayed',
        cause: `The ${title}'s watch is delayed, so it has not seen the latest change to this ${object.kind}.`,
        next: {
          type: 'repair',
          purpose: 'You can also end the delay from a terminal',
          command: buildCommand('orrery-debug delay', [id, '0']),
        },
      }
}
