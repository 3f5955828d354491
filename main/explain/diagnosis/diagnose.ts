import type { ComponentProblem } from '../../../preload/contract/component-health.ts'
import type { FailingCall, Overwrite } from '../../../preload/contract/evidence.ts'
import { workloadKey } from '../../api/machinery/workloads.ts'
import { prose, type Prose } from '../../text/marked-text.ts'
import { groupOf, keyOf, referenceTo, type ApiObject, gatewayGroup } from '../objects/object.ts'
import type { Context, Diagnosis, Finding } from './diagnosis.ts'
import { createEngine, once, withRefusingRule } from './engine.ts'
import { pastOf, type FindingHistory } from './history/history.ts'
import { revisionsOf, type Revision } from './history/revisions.ts'
import { withWarnings } from './rules/last-error.ts'
import { diagnoseOverwrite } from './rules/overwrite.ts'
import { withImitationGap } from './imitations.ts'
import { lazy } from './lazy.ts'
import { withPlaceholderMaker } from './placeholders.ts'
import { maskOf, withoutSecrets } from './secret-masking.ts'
import type { Snapshot } from './snapshot.ts'
import { workloadOf } from './suspects.ts'
import { deviceGroup } from './rules/devices.ts'

function isGoneIn(snapshot: Snapshot, { call, origin, isUnused, code }: Diagnosis): boolean {
  const engine = createEngine(snapshot)
  const isOfCall = call && call.failure.type !== 'webhook'
  const left = isOfCall ? engine.explainCall(call) : engine.diagnose(snapshot.find(referenceTo(origin)) ?? undefined)
  return !left || (left.code === 'unexplained' && code !== 'unexplained') || (left.isUnused === true && !isUnused)
}

/** A history may repeat its finding's cause, so only findings with an equal cause can share one. */
function historyKey({ origin, call, cause }: Diagnosis): Prose {
  const subject = origin.kind === 'Pod' ? workloadKey(origin.metadata) : keyOf(referenceTo(origin))
  return prose`${call?.id ?? subject} ${cause}`
}

export interface Diagnoser {
  (object: ApiObject | undefined): Diagnosis | undefined
  /** For a component's problem whose culprit is an object, such as its ConfigMap. */
  readonly ofComponent: (problem: ComponentProblem) => Diagnosis | undefined
  readonly ofCall: (call: FailingCall) => Diagnosis | undefined
  readonly ofOverwrite: (overwrite: Overwrite) => Diagnosis | undefined
  /** For a finding from elsewhere. The others come masked. */
  readonly masked: <T extends Finding>(finding: T) => T
}

/** The returned function caches its results, so create a new one when the snapshot changes. */
export function createDiagnoser(snapshot: Snapshot): Diagnoser {
  const engine = createEngine(snapshot)
  const pasts = new Map<Prose, FindingHistory>()
  let revisions: readonly Revision[] | undefined
  const allRevisions = (): readonly Revision[] => (revisions ??= revisionsOf(snapshot.sources.writes(), snapshot))
  const mask = lazy(() => maskOf(snapshot))
  const masked = <T extends Finding>(finding: T): T => withoutSecrets(finding, snapshot, mask())
  /** Replicas that fail in the same way share a history. Their workload picks one, whichever is asked about first. */
  const sampleOf = (diagnosis: Diagnosis): Diagnosis => {
    const { origin, call } = diagnosis
    const ofWorkload = !call && origin.kind === 'Pod' ? engine.diagnose(workloadOf(origin, snapshot)) : undefined
    return ofWorkload && historyKey(ofWorkload) === historyKey(diagnosis)
      ? withWarnings(ofWorkload, snapshot)
      : diagnosis
  }
  const withPast = (found: Diagnosis | undefined): Diagnosis | undefined => {
    if (!found || snapshot.sources.hidesDiagnoses()) return undefined
    const diagnosis = withWarnings(found, snapshot)
    const key = historyKey(diagnosis)
    if (!pasts.has(key)) {
      const sample = sampleOf(diagnosis)
      pasts.set(
        key,
        pastOf(
          sample,
          snapshot,
          allRevisions,
          snapshot.memoized((other) => isGoneIn(other, sample)),
        ),
      )
    }
    const withHistory = { ...diagnosis, ...pasts.get(key) }
    return masked(withImitationGap(withPlaceholderMaker(withHistory, snapshot), snapshot))
  }
  return Object.assign(
    once((object: ApiObject) => withPast(engine.diagnose(object))),
    {
      masked,
      ofCall: (call: FailingCall) => withPast(engine.explainCall(call)),
      ofOverwrite(overwrite: Overwrite) {
        const diagnosis = snapshot.sources.hidesDiagnoses() ? undefined : diagnoseOverwrite(overwrite, snapshot)
        // A single edit that was set back broke nothing, so it has no change to blame.
        return diagnosis?.isConflict ? withPast(diagnosis) : diagnosis && masked(diagnosis)
      },
      ofComponent(problem: ComponentProblem) {
        const target = problem.fault.suspects?.[0]?.target
        const origin = target && 'kind' in target ? snapshot.find(target) : undefined
        return origin ? withPast(withRefusingRule({ ...problem.fault, origin }, engine)) : undefined
      },
    },
  )
}

/**
 * False for an object outside `snapshotKinds` that is healthy whatever happens to other objects, and that no rule reads.
 * Such objects, like an autoscaler with new metrics, can change without a new count of the problems.
 */
export function mayMatter(object: ApiObject, diagnose: Context['diagnose']): boolean {
  const isRead = ['ReplicationController', 'PodDisruptionBudget', 'CSINode'].includes(object.kind)
  return isRead || [gatewayGroup, deviceGroup].includes(groupOf(object.apiVersion)) || !!diagnose(object)
}
