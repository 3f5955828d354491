/** Explains a client that cannot read its URL, and so makes no call. */
import type { UrlFailure } from '../../../../preload/contract/evidence.ts'
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { timeOr0 } from '../../../api/machinery/time.ts'
import { prose } from '../../../text/marked-text.ts'
import { code, type Diagnosis } from '../diagnosis.ts'
import { editStep } from '../wording.ts'
import { callerSetting, type PodCall } from './call.ts'
import { explainEmptyValue } from './empty-value.ts'

/** Status times have whole seconds. */
const roundingMs = 1_000

/** A container that is not ready, or has ended since, has a finding of its own, which quotes the client's error. */
function looksHealthy({ pod, caller, since }: PodCall): boolean {
  const status = pod.status?.containerStatuses?.find(({ name }) => caller.type === 'pod' && name === caller.container)
  return !!status?.ready && timeOr0(status.lastState?.terminated?.finishedAt) + roundingMs < since
}

export function explainUrl(call: PodCall<UrlFailure>): Diagnosis | undefined {
  if (!looksHealthy(call)) return undefined
  const { failure, pod, snapshot, who } = call
  const { program, isEmpty, scheme, expected } = failure
  const given = prose`${capitalized(who)} runs ${code(program)}`
  if (isEmpty) return explainEmptyValue(call, 'No URL', prose`${given} without a URL, so no request is sent.`)
  // The URL may come from a Secret, so the sentence quotes no part of it.
  const flaw = scheme ? prose`does not start with ${code(`${expected}://`)}` : 'is not valid'
  const cause = prose`${given} with a URL that ${flaw}, so no request is sent.`
  const found = explainEmptyValue(call, 'Wrong URL', cause)
  const setting = found.checked && scheme && callerSetting(call, scheme)
  if (!setting) return found
  const next = editStep(setting, pod, snapshot, prose`Start the URL with ${code(`${expected}://`)}`)
  return { ...found, cause, checked: undefined, suspects: [setting], next }
}
