/** What a failure is about, for the rules that match it with a setting or an edit. */
import type { CallFailure } from '../../../preload/contract/evidence.ts'
import type { Finding } from './diagnosis.ts'
import { present } from './present.ts'
import { errorsOf } from './rules/last-error.ts'
import type { Snapshot } from './snapshot.ts'

function calledIn(failure: CallFailure): (string | undefined)[] {
  const route =
    'dialed' in failure ? [failure.dialed.address, failure.dialed.port, failure.destination.port].map(String) : []
  if (failure.type === 'http') return [...route, failure.host, failure.path, failure.serverError]
  if (failure.type === 'api') {
    const { verb, group, resource, name } = failure.request
    return [verb, group, resource, name, failure.user?.name.split(':').at(-1)]
  }
  return 'name' in failure ? [...route, failure.name] : route
}

/** Lists the values in a finding's fields, such as the port that was called or the path that was refused. */
export function valuesOf({ values = [], suspects = [], wanted, call, refusal, missing, image }: Finding): string[] {
  const blamed = suspects.map(({ value }) => value)
  const called = call ? calledIn(call.failure) : []
  return present(...values, ...blamed, ...called, wanted, refusal?.refusal.path, missing?.name, image)
}

/** Lists what Kubernetes and the program reported about a failure. */
export function reportsOf(finding: Finding, snapshot: Snapshot): string[] {
  const reported = finding.evidence.filter(({ isReport }) => isReport)
  return [...reported.map(({ text }) => text), ...errorsOf(finding, snapshot)]
}
