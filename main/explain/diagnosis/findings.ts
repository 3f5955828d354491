/** What a view asks to learn why something is broken. It gets the finding that Problems lists for the same fault. */
import type { FailingCall } from '../../../preload/contract/evidence.ts'
import { perObject } from '../objects/memo.ts'
import { keyOf, referenceTo, type ApiObject } from '../objects/object.ts'
import { podNamed } from './calls/call.ts'
import { withTimesOf } from './calls/repeated.ts'
import { createDiagnoser, type Diagnoser } from './diagnose.ts'
import type { Diagnosis, Finding } from './diagnosis.ts'
import { explainRefusal, type RefusalInPod } from './judges/refusal/explain.ts'
import { lazy } from './lazy.ts'
import { isExpected, membersOf, problemsOf, recordedFaults, type Member, type Problem } from './problems.ts'
import type { Snapshot } from './snapshot.ts'

/** The findings are masked. There is none while a lesson hides diagnoses. */
export interface Findings {
  /** The findings of the entries that Problems lists. */
  readonly listedFindings: () => readonly Diagnosis[]
  /** Why an object does not work, or else what it breaks as a culprit. */
  readonly findingFor: (object: ApiObject | null | undefined) => Diagnosis | undefined
  /** Why a call failed. Problems waits until a call keeps failing, and this answers after one attempt. */
  readonly findingForCall: (call: FailingCall) => Diagnosis | undefined
  /** Why the runtime refused a command that the user ran in a container. Problems lists no such single attempt. */
  readonly findingForRefusal: (refused: RefusalInPod) => Finding | undefined
}

/** In a larger lab, a pass over every object would delay a hint or a story. */
export const wholePassPodsMax = 300

const webhookKinds = ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'] as const

export interface FindingsOptions {
  readonly diagnose?: Diagnoser
  /** Reads no more kinds than the object's own rules need. For a view that is drawn again whenever its inputs change. */
  readonly isFrugal?: boolean
}

/**
 * The result caches its answers, so create a new one when the snapshot changes. In a small lab it makes the same pass as
 * Problems. Elsewhere it compares a fault only with its suspects and with what the lab has recorded.
 */
export function findingsOf(
  snapshot: Snapshot,
  { diagnose = createDiagnoser(snapshot), isFrugal }: FindingsOptions = {},
): Findings {
  const isWhole = lazy(
    () => !isFrugal && !!snapshot.sources.evidence() && snapshot.list('Pod').length <= wholePassPodsMax,
  )
  const known = lazy(() =>
    (isWhole() ? membersOf : recordedFaults)(snapshot, diagnose).filter(
      ({ diagnosis }) => !isExpected(diagnosis, snapshot),
    ),
  )
  const knownProblems = lazy(() => problemsOf(known(), snapshot))

  const memberOf = (object: ApiObject | null | undefined): Member[] => {
    const diagnosis = diagnose(object ?? undefined)
    return object && diagnosis ? [{ object, diagnosis }] : []
  }

  /** The same fault can show on a failing call or on a suspect, with better evidence. */
  const problemsAround = (member: Member, caller?: ApiObject): Problem[] => {
    if (isWhole()) return problemsOf([...known(), member], snapshot)
    const suspects = (member.diagnosis.suspects ?? []).flatMap(({ target }) =>
      'kind' in target ? memberOf(snapshot.find(target)) : [],
    )
    // Webhooks often share a server, and its fault is an error if any of them fails closed.
    const webhooks = member.object.kind.endsWith('WebhookConfiguration')
      ? webhookKinds.flatMap((kind): readonly ApiObject[] => snapshot.list(kind))
      : []
    return problemsOf([...suspects, ...[...webhooks, caller].flatMap(memberOf), member, ...known()], snapshot)
  }

  return {
    listedFindings: () => knownProblems().map(({ diagnosis }) => diagnosis),
    findingFor(object) {
      if (!object) return undefined
      const listed = isWhole() ? findingAmong(knownProblems(), object) : undefined
      if (listed) return listed
      const [member] = memberOf(object)
      return findingAmong(member ? problemsAround(member) : knownProblems(), object)
    },
    findingForRefusal(refused) {
      const { text: cause, verdict } = explainRefusal(refused, snapshot)
      // Without a reason, the program's own error says as much.
      if (!verdict?.why || snapshot.sources.hidesDiagnoses()) return undefined
      const { title: reason, suspects, fix: next } = verdict
      return diagnose.masked({ code: 'exits', reason, warning: true, cause, suspects, evidence: [], next })
    },
    findingForCall(attempt) {
      const listed = known().flatMap(({ call }) => call ?? [])
      const call = withTimesOf(listed, attempt, snapshot)
      const own = diagnose.ofCall(call)
      if (!own) return undefined
      const caller = call.caller.type === 'pod' ? podNamed(snapshot, call.caller.pod) : undefined
      const member = { object: caller ?? own.origin, diagnosis: own, call, isAttempt: true }
      const entry = problemsAround(member, caller).find(({ members }) => members.some((each) => each.isAttempt))
      return inWordsOf(own, entry?.diagnosis ?? own)
    },
  }
}

/** An entry that words the same failure of a call may name another client, and count that client's attempts. */
function inWordsOf(own: Diagnosis, entry: Diagnosis): Diagnosis {
  const { call, code, suspects, warning = false, next } = entry
  return call && code === own.code ? { ...own, suspects, warning, next } : { ...entry, effect: own.effect }
}

/** An object's part in one entry of Problems. */
interface Role {
  readonly problem: Problem
  /** What the object's own finding says in place of the entry's words. */
  readonly words: Partial<Diagnosis>
  readonly rank: number
}

/** One entry covers all the custom resources of a placeholder operator, but its cause names only one of them. */
function ownWords(own: Diagnosis | undefined): Partial<Diagnosis> {
  if (!own?.remedy?.key) return { effect: own?.effect }
  const { origin, cause, next, effect } = own
  return { origin, cause, next, effect }
}

const keyOfObject = (object: ApiObject): string => keyOf(referenceTo(object))

/** For each object, its most important role: an error first, then the entry that says why it does not work. */
const rolesOf = perObject((problems: readonly Problem[]): ReadonlyMap<string, Role> => {
  const roles = new Map<string, Role>()
  for (const problem of problems) {
    const { diagnosis, culprit = diagnosis.origin, members } = problem
    const add = (object: ApiObject, weight: number, own?: Diagnosis): void => {
      const key = keyOfObject(object)
      const rank = (diagnosis.warning ? 0 : 4) + weight
      if (rank > (roles.get(key)?.rank ?? -1)) roles.set(key, { problem, words: ownWords(own), rank })
    }
    for (const member of members) add(member.object, member.call ? 1 : 3, member.diagnosis)
    add(culprit, 2)
    add(diagnosis.origin, 0)
  }
  return roles
})

/** The finding for an object, from entries that are already known. */
export function findingAmong(problems: readonly Problem[], object: ApiObject): Diagnosis | undefined {
  const role = rolesOf(problems).get(keyOfObject(object))
  return role && { ...role.problem.diagnosis, ...role.words }
}
