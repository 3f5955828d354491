import type { Caller, CallFailure, FailingCall } from '../../../../preload/contract/evidence.ts'
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { isSystemNamespace } from '../../../api/machinery/system-namespace.ts'
import { workloadKey } from '../../../api/machinery/workloads.ts'
import { groupBy } from '../../objects/group-by.ts'
import { counted } from '../../../text/number.ts'
import { clockText } from '../../../text/time.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code, evidence, type Context, type Diagnosis, type Finding, type RuleResult } from '../diagnosis.ts'
import { partsOf } from '../pod-settings.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { explainApiFailure } from './api.ts'
import { callingPod, isCommand, podNamed, type JudgedCall, type PodCall } from './call.ts'
import { nameOf } from '../wording.ts'
import { explainConnection } from './connection.ts'
import { explainEviction } from './eviction.ts'
import { explainHttp } from './http.ts'
import { explainLogin } from './login.ts'
import { explainName } from './name.ts'
import { withWorkingBackends } from './backends.ts'
import { unexplained } from './unexplained.ts'
import { isApiServerCall } from '../rules/backend.ts'
import { isReportedByClient } from './proxy.ts'
import { computerName, trafficName, withoutClient } from './traffic.ts'
import { explainUrl } from './url.ts'
import { detourText } from './detours.ts'

// These limits are stated in main/explain/diagnosis/thresholds.md.
const attemptsMin = 3
const spanMinMs = 10_000

const byWorkload = new WeakMap<readonly FailingCall[], Map<string, FailingCall[]>>()
/** Remembered, so that old calls do not make every tick of the clock a reason to diagnose again. */
const expired = new WeakSet<FailingCall>()

/** Every recorded call of a pod and its replicas, also one that failed only once. */
export function callsOf({ metadata }: Stored<'Pod'>, snapshot: Snapshot): readonly FailingCall[] {
  const calls = snapshot.sources.evidence()?.calls
  if (!calls?.length) return []
  const keysOf = ({ caller }: FailingCall): string[] => (caller.type === 'pod' ? [caller.workload] : [])
  if (!byWorkload.has(calls)) byWorkload.set(calls, groupBy(calls, keysOf))
  return byWorkload.get(calls)?.get(workloadKey(metadata)) ?? []
}

/** A component that may not record an Event still does its work. */
export const isAboutEvents = ({ failure }: FailingCall): boolean =>
  failure.type === 'api' && failure.request.resource === 'events'

/** Those that matter most come first. */
export function refusalsOf(user: string, snapshot: Snapshot): readonly FailingCall[] {
  return (snapshot.sources.evidence()?.calls ?? [])
    .filter(({ failure }) => failure.type === 'api' && failure.reason === 'Forbidden' && failure.user?.name === user)
    .sort((a, b) => Number(isAboutEvents(a)) - Number(isAboutEvents(b)))
}

export function keepsFailing(call: FailingCall, snapshot: Snapshot): boolean {
  if (call.count < attemptsMin || call.lastAt - call.since < spanMinMs || expired.has(call)) return false
  if (snapshot.now() > call.expiresAt) expired.add(call)
  return !expired.has(call)
}

/** A failure stands until a success. One that successes do not end stands only while it goes on. */
export const stands = (call: FailingCall, snapshot: Snapshot): boolean =>
  !call.share?.isIntermittent || keepsFailing(call, snapshot)

/** Finds the cause of a failing call. Undefined if the objects have changed so that it should work, or soon will. */
export function explainCall(failing: FailingCall, context: Context): Diagnosis | undefined {
  const { snapshot } = context
  const { caller, failure, count, since, lastAt, share } = failing
  const pod = callingPod(caller, snapshot)
  if (caller.type === 'pod' && (!pod || pod.metadata.deletionTimestamp)) return undefined
  const { who, from } = namesOf(caller, pod, snapshot)
  const call = { ...failing, context, snapshot, pod, who }
  const effect = (): Prose => prose`${who} ${effectOf(failure, snapshot)}`
  const result = withWorkingBackends(call, explain(call)) ?? unexplained(call, effect)
  const origin = result && ('origin' in result ? result.origin : pod)
  if (!result || !origin) return undefined
  const isSession = caller.type === 'pod' && caller.isSession
  const attempts = `${counted(count, 'attempt')} since ${clockText(since)}, the last at ${clockText(lastAt)}`
  const isInherited = 'effect' in result
  if (!isInherited && result.checked && isReportedByClient(call, (each) => keepsFailing(each, snapshot)))
    return undefined
  const { failsAnyCaller, ...rest }: Finding & Partial<Diagnosis> = result
  const found: Diagnosis = {
    ...rest,
    origin,
    ...(!isInherited && 'dialed' in failure && { cause: prose`${result.cause}${detourText(call, failure)}` }),
    effect: prose`${isSession ? prose`A command in ${effect()}` : capitalized(effect())}${share ? ` in ${share.failed} of its last ${share.total} attempts` : ''}.`,
    evidence: [...result.evidence, ...evidence(`Calls from ${from}${isSession ? ', by kubectl exec' : ''}`, attempts)],
    // A command that the user tried may have a typo, and does not show that the application is broken.
    warning: result.warning === true || (isCommand(caller) && !isInherited && !failsAnyCaller),
    ...(!isInherited && { call: failing, path: [...(result.path ?? []), ...(pod ? partsOf(pod, snapshot) : [])] }),
  }
  const hasStandIn = caller.type === 'traffic' || caller.type === 'machine'
  return hasStandIn && pod ? withoutClient(found, caller, pod, snapshot) : found
}

/** Names the caller for a sentence, and for the evidence. */
function namesOf(caller: Caller, pod: Stored<'Pod'> | undefined, snapshot: Snapshot): { who: Prose; from: string } {
  if (caller.type === 'traffic') return { who: trafficName, from: trafficName }
  if (caller.type === 'machine') {
    const program = caller.program ? prose`${code(caller.program)} on ` : ''
    return {
      who: caller.node ? prose`${program}${code(caller.node)}` : computerName,
      from: caller.node ?? computerName,
    }
  }
  if (caller.type === 'client') return { who: code(caller.program || caller.user), from: caller.user }
  return { who: nameOf(pod!, snapshot), from: [caller.pod.name, caller.container].filter(Boolean).join('/') }
}

function explain(call: JudgedCall): RuleResult {
  const { failure, pod } = call
  if (failure.type === 'api') return explainApiFailure({ ...call, failure })
  if (failure.type === 'eviction') return explainEviction({ ...call, failure })
  // A webhook's failure is diagnosed on its configuration.
  if (failure.type === 'webhook' || !pod) return undefined
  const isDenial = failure.type === 'connection' && failure.obstacle.type === 'policy'
  // The cluster's own pods have dashboards, whose findings know their flags and files.
  const isSystem = call.caller.type === 'pod' && isSystemNamespace(call.caller.pod.namespace)
  if (isSystem && !isDenial && !isCommand(call.caller) && !isApiServerCall(call)) return undefined
  const typed = <F extends CallFailure>(narrowed: F): PodCall<F> => ({ ...call, pod, failure: narrowed })
  switch (failure.type) {
    case 'connection':
      return explainConnection(typed(failure))
    case 'name':
      return explainName(typed(failure))
    case 'http':
      return explainHttp(typed(failure))
    case 'login':
      return explainLogin(typed(failure))
    case 'url':
      return explainUrl(typed(failure))
  }
}

function effectOf(failure: CallFailure, snapshot: Snapshot): Prose {
  const pod = 'target' in failure ? podNamed(snapshot, failure.target) : undefined
  const server = pod && nameOf(pod, snapshot)
  switch (failure.type) {
    case 'connection': {
      const { address, port } = failure.dialed
      const service = snapshot.serviceAt(address)?.metadata.name
      if (port === 53) return 'cannot reach the DNS server'
      return prose`cannot connect to ${service ? prose`Service ${code(service)}` : (server ?? code(address))}`
    }
    case 'name':
      return prose`cannot resolve the name ${code(failure.name)}`
    case 'http':
      if (failure.outcome === 'no-answer') return prose`gets no answer from ${server ?? 'its server'}`
      if (failure.outcome === 'cut')
        return prose`gets an incomplete response for ${code(failure.path)} from ${server ?? 'its server'}`
      if (typeof failure.outcome !== 'number')
        return prose`cannot set up TLS with ${server ?? code(failure.dialed.address)}`
      return prose`gets HTTP status ${failure.outcome} for ${code(failure.path)} from ${server ?? 'its server'}`
    case 'login':
      return prose`cannot ${failure.reason === 'not-http' ? 'talk' : 'log in'} to ${server ?? 'its server'}`
    case 'url':
      return prose`cannot send its request with ${code(failure.program)}`
    case 'api':
      return failure.request.verb
        ? prose`cannot ${failure.request.verb} ${code(failure.request.resource || failure.request.path)}`
        : 'cannot use the Kubernetes API'
    case 'eviction':
      return prose`cannot evict pod ${code(failure.pod.name)}`
    case 'webhook':
      return prose`cannot call webhook ${code(failure.webhook)}`
  }
}
