import type { FailingCall, HttpFailure } from '../../../../preload/contract/evidence.ts'
import { prose, unmarked } from '../../../text/marked-text.ts'
import { causedBy, code, condition, type Diagnosis, type RuleResult } from '../diagnosis.ts'
import { isHandshakeFailure, objectsOn } from '../judges/path.ts'
import { containersOf } from '../pod-settings.ts'
import { commandInputs, mountedFiles, nearPath, pathsIn, placeOf } from '../rules/container-inputs.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { explainSymptom } from '../symptoms.ts'
import { callerSetting, podNamed, type PodCall } from './call.ts'
import { editStep, logStep, nameOf, titleOf } from '../wording.ts'
import { workloadOf } from '../suspects.ts'
import { explainProxyAnswer, isForwarded, isRerouted, sentPathText } from './proxy.ts'
import { explainHandshake } from './handshake.ts'
import { explainRefusal } from '../judges/refusal/explain.ts'
import { present } from '../present.ts'

/** A server's own failure and the errors that it causes begin within this time of each other. */
const togetherMs = 60_000

/** An error answer is a symptom. Its cause is the server's own failing call, if there is one. */
export function explainHttp(call: PodCall<HttpFailure>): RuleResult {
  const { failure, snapshot } = call
  const { outcome, dialed, proxied } = failure
  const target = podNamed(snapshot, failure.target)
  if (failure.target && (!target || target.metadata.deletionTimestamp)) return undefined
  const service = snapshot.serviceAt(dialed.address, dialed.port)
  if (target && service?.spec?.selector && !snapshot.podsOf(service).includes(target)) return undefined
  if (target && isRerouted(call, target)) return undefined
  const server = target ? nameOf(target, snapshot) : code(service?.metadata.name ?? dialed.address)
  // A client may give up by design, as on a long poll or a stream.
  const mayBeMeant = outcome === 'no-answer' || failure.hasGivenUp
  if (mayBeMeant && call.workedAt === undefined && call.caller.type === 'pod') return undefined
  if (isHandshakeFailure(outcome)) return explainHandshake(call, target, server)
  if (!target) return undefined
  if (!proxied) return explainAnswer(call, target)
  const wasSent = ['forwarded', 'timeout', 'upstream-failed'].includes(proxied.outcome)
  const upstream = wasSent
    ? upstreamCause(call, target, (each) => isForwarded(each, proxied, snapshot) && each.failure.type !== 'http')
    : undefined
  if (upstream) return upstream
  const backend = podNamed(snapshot, proxied.backend)
  if (proxied.backend && (!backend || backend.metadata.deletionTimestamp)) return undefined
  if (proxied.outcome === 'forwarded' || outcome === 'cut') return explainAnswer(call, backend ?? target)
  return (backend && upstreamCause(call, backend)) ?? explainProxyAnswer(call, proxied, server)
}

function answerText(call: PodCall<HttpFailure>, target: Stored<'Pod'>): Pick<Diagnosis, 'reason' | 'cause'> {
  const { failure, snapshot, who } = call
  const { outcome, path, serverError } = failure
  const server = nameOf(target, snapshot)
  if (outcome === 'no-answer')
    return {
      reason: 'No answer',
      cause: prose`${server} accepts the connection from ${who}, but sends no HTTP response for ${code(path)}.`,
    }
  if (outcome === 'cut')
    return {
      reason: 'Incomplete response',
      cause: prose`${server} starts to answer the request from ${who} for ${code(path)}, but only part of the response arrives.`,
    }
  const title = titleOf(workloadOf(target, snapshot))
  const reports = serverError ? prose` The server reports ${code(serverError.replace(/\.$/, ''))}.` : ''
  return {
    reason: `HTTP ${outcome}`,
    cause: prose`${title} returns HTTP status ${code(outcome)} when ${who} requests ${code(path)}.${reports}${sentPathText(call)}`,
  }
}

function explainAnswer(call: PodCall<HttpFailure>, target: Stored<'Pod'>): RuleResult {
  const { failure, snapshot, context, who } = call
  const { outcome, path } = failure
  const inherited =
    upstreamCause(call, target) ?? (condition(target, 'Ready', 'True') ? undefined : causedBy(context, [target], ''))
  if (inherited) return inherited
  if (outcome === 'no-answer' && mayWaitForAnother(call)) return undefined
  const asked = outcome === 404 && path !== '/' ? callerSetting(call, path) : undefined
  const symptom: Diagnosis = {
    path: objectsOn(call, snapshot),
    origin: target,
    code: 'error-answer',
    values: present(path, failure.serverError),
    ...answerText(call, target),
    // An application may expect a 404 or a 403.
    warning: Number(outcome) < 500 && (call.workedAt === undefined || call.share?.isIntermittent === true),
    evidence: asked?.value ? [{ source: `Where ${unmarked(who)} has the path`, text: asked.value }] : [],
    next: logStep(target, "Read the server's log"),
  }
  const refused = withRefusal(symptom, call, target)
  if (refused) return refused
  return explainSymptom(outcome === 404 ? withNearPath(symptom, path, target, snapshot) : symptom, [target], context)
}

/** The runtime refused the server a file. One that the pod has nowhere is only the path that was asked for. */
function withRefusal(symptom: Diagnosis, call: PodCall<HttpFailure>, server: Stored<'Pod'>): Diagnosis | undefined {
  const { failure, snapshot } = call
  if (!failure.refusal) return undefined
  const { text, verdict } = explainRefusal({ pod: server.metadata, ...failure.refusal }, snapshot, 'the server')
  if (!verdict) return undefined
  const cause = prose`In ${titleOf(workloadOf(server, snapshot))}, ${text}`
  const { suspects, fix: next } = verdict
  const checked = ['the server is ready, and none of its own calls explains the error']
  return suspects.length > 0 ? { ...symptom, cause, suspects, next } : { ...symptom, cause, next, checked }
}

/** The server's configuration may have nearly the path that was asked for, or nearly its first folder. */
function withNearPath(symptom: Diagnosis, asked: string, server: Stored<'Pod'>, snapshot: Snapshot): Diagnosis {
  const inputs = containersOf(server).flatMap(({ container: spec, path }) => {
    const subject = { object: server, snapshot, spec, path }
    return [...mountedFiles(subject), ...commandInputs(subject)]
  })
  const known = new Set(inputs.flatMap(({ text }) => pathsIn(text)))
  const wanted = [asked, asked.split('/', 2).join('/')]
  if (wanted.some((each) => known.has(each))) return symptom
  const [near] = wanted.flatMap((each) => nearPath(each, inputs) ?? [])
  if (!near) return symptom
  const suspect = near.input.suspect(near.line)
  return {
    ...symptom,
    cause: prose`${symptom.cause} The server has a similar path, ${code(near.path)}, in ${placeOf(near)}.`,
    suspects: [suspect],
    checked: ['the server is ready, and none of its own calls explains the error'],
    next: editStep(suspect, server, snapshot, 'Use the same path in the caller and in the server'),
  }
}

/** A request that still waits has left no record, so the server may be waiting for a call that is listed already. */
function mayWaitForAnother({ snapshot, context, since, lastAt }: PodCall<HttpFailure>): boolean {
  return (snapshot.sources.evidence()?.calls ?? []).some((other) => {
    const pod = other.caller.type === 'pod' && !other.caller.isSession && podNamed(snapshot, other.caller.pod)
    const isTogether = Math.abs(other.since - since) < togetherMs && Math.abs(other.lastAt - lastAt) < togetherMs
    const isDropped = other.failure.type === 'connection' || other.failure.type === 'name'
    return !!pod && isTogether && isDropped && context.failingCalls(pod, (each) => each === other).length > 0
  })
}

/** Lists the pods whose connections or lookups failed while they served the request. */
function innerCallers({ failure: { inner = [] }, snapshot }: PodCall<HttpFailure>): Stored<'Pod'>[] {
  const calls = inner.length > 0 ? (snapshot.sources.evidence()?.calls ?? []) : []
  return calls.flatMap(({ id, caller, failure }) =>
    caller.type === 'pod' && failure.type !== 'http' && inner.includes(id)
      ? (podNamed(snapshot, caller.pod) ?? [])
      : [],
  )
}

function upstreamCause(
  call: PodCall<HttpFailure>,
  server: Stored<'Pod'>,
  matches: (call: FailingCall) => boolean = () => true,
): Diagnosis | undefined {
  const { outcome } = call.failure
  const isServersFault = outcome === 'no-answer' || outcome === 'cut' || Number(outcome) >= 500
  const isRelated = ({ caller, failure, since, lastAt }: FailingCall): boolean => {
    if (caller.type === 'pod' && caller.isSession) return false
    // The server answered well while this call already failed.
    if ((call.workedAt ?? 0) > since + togetherMs || since > call.since + togetherMs) return false
    if (lastAt < call.lastAt - togetherMs) return false
    // A proxy passes its backend's status on.
    return failure.type !== 'http' || failure.outcome === outcome || isServersFault
  }
  const among = (holds: (each: FailingCall) => boolean, pod = server): readonly Diagnosis[] =>
    call.context.failingCalls(pod, (each) => holds(each) && isRelated(each) && matches(each))
  // A server may also fail for a call that it made by itself, such as its connection to a database.
  const isInner = ({ id }: FailingCall): boolean => call.failure.inner?.includes(id) ?? false
  let causes = among(isInner)
  // A server between the two may have left no record, because the client gave up while it still waited.
  if (causes.length === 0 && isServersFault) causes = innerCallers(call).flatMap((pod) => among(isInner, pod))
  if (causes.length === 0) causes = among(() => true)
  const cause = causes.find(({ checked }) => !checked) ?? causes[0]
  // An error answer shows that the failure does harm, so a denial is no longer only a warning.
  return cause && { ...cause, warning: cause.warning === true && !isServersFault && call.workedAt === undefined }
}
