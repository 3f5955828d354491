import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { isInternetAddress } from '../../../api/machinery/internet.ts'
import { isSystemNamespace } from '../../../api/machinery/system-namespace.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import type { ApiObject } from '../../objects/object.ts'
import { causedBy, condition, evidence, type RuleResult } from '../diagnosis.ts'
import { objectsOn } from '../judges/path.ts'
import { present } from '../present.ts'
import { logStep } from '../wording.ts'
import { podNamed, type JudgedCall } from './call.ts'

// This limit is stated in main/explain/diagnosis/thresholds.md.
const failingMs = 90_000
/** A correction reaches every node and cache within this time. */
const settlesMs = 35_000

/** A call that worked and goes on failing is listed, even if the objects say that it should work. */
export function unexplained(call: JudgedCall, effect: () => Prose): RuleResult {
  const { failure, pod, snapshot, context, since, lastAt, workedAt } = call
  if (!pod || workedAt === undefined || lastAt - since < failingMs) return undefined
  if (isSystemNamespace(pod.metadata.namespace ?? '') || failure.type === 'api' || failure.type === 'url')
    return undefined
  // A lost query is explained with its connection, and the lab has no internet.
  if (failure.type === 'name' && failure.status === 'TIMEOUT') return undefined
  // Its own explanation needs no cause, and holds back only while another call fails.
  if (failure.type === 'http' && failure.outcome === 'no-answer') return undefined
  if ('destination' in failure && isInternetAddress(failure.destination.address)) return undefined
  const name = 'target' in failure ? failure.target : undefined
  const target = podNamed(snapshot, name)
  if (name && (!target || target.metadata.deletionTimestamp)) return undefined
  const service = 'dialed' in failure ? snapshot.serviceAt(failure.dialed.address, failure.dialed.port) : undefined
  const servers = [...present(target), ...(service ? snapshot.podsOf(service) : [])]
  const inherited = causedBy(context, servers, '')
  if (inherited) return inherited
  const readyAt = (each: ApiObject): number => Date.parse(condition(each, 'Ready', 'True')?.lastTransitionTime ?? '')
  if (servers.some((each) => lastAt - readyAt(each) < settlesMs)) return undefined
  const path = objectsOn(call, snapshot)
  const namespaces = new Set(['', ...[pod, ...path].map(({ metadata }) => metadata.namespace)])
  const written = snapshot.sources.writes().findLast((each) => !each.workload && namespaces.has(each.object.namespace))
  if (written && lastAt - written.time < settlesMs) return undefined
  return {
    code: 'unexplained',
    reason: 'Call failing',
    cause: prose`${capitalized(effect())}, although the same call worked before.`,
    checked: ["the objects on the call's path have no known problem"],
    path,
    evidence: evidence('DNS answer', failure.type === 'name' ? failure.status : undefined),
    next: logStep(pod, "Read the error in the pod's log"),
  }
}
