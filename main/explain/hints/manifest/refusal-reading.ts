/** Gives the editor one view of a refusal, from a lab's typed error or else from the Status alone. */
import type { ManifestRefusal } from '../../../../preload/contract/manifest-check.ts'
import type { AdmissionRefusal } from '../../../../preload/contract/object-failure.ts'
import type { Status } from '../../../api/generated/types.ts'
import { isObject } from '../../../api/machinery/json-value.ts'
import { failureIn } from '../../../api/machinery/typed-failure.ts'
import { rejectedWriteOf, type RejectedWrite } from '../../../control-plane/apiserver/registry/rejected-write.ts'
import { causeOf } from '../../../kernel/failure-cause.ts'
import { admissionRefusalIn, deniedAccessIn } from '../../diagnosis/rules/failure-messages.ts'

export interface ReadRefusal {
  readonly status: Status
  readonly admission: AdmissionRefusal | undefined
  /** The request that the user is not allowed to make. */
  readonly access: { readonly user: string; readonly verb: string; readonly resource: string } | undefined
  readonly write: RejectedWrite | undefined
}

/** An aggregated server or a proxy may answer with anything. */
function statusIn(body: unknown): Status {
  const { message, reason, code, details } = isObject(body) ? body : { message: body }
  const { kind, name, causes } = isObject(details) ? details : {}
  const text = (value: unknown): string => (typeof value === 'string' ? value : '')
  return {
    message: text(message),
    reason: text(reason),
    code: Number(code) || 0,
    details: {
      kind: text(kind),
      name: text(name),
      causes: (Array.isArray(causes) ? causes : []).filter(isObject).map((cause) => ({
        field: text(cause['field']),
        reason: text(cause['reason']),
        message: text(cause['message']),
      })),
    },
  }
}

/** `error` is what a lab's API server threw, if it is still known. */
export function readRefusal(refusal: ManifestRefusal, error: unknown): ReadRefusal {
  const status = statusIn(refusal.status)
  if (error !== undefined) {
    const cause = causeOf(error)
    const access = cause?.reason === 'forbidden' ? cause : undefined
    return { status, admission: failureIn(error, 'admission'), access, write: rejectedWriteOf(error) }
  }
  const { message = '' } = status
  // A validation or decoding error repeats the user's values, which may look like any other message.
  const quotesObject = /^(?:\S* )?"[^"]*" is invalid: |^\S+ in version "/.test(message)
  const admission = quotesObject ? undefined : admissionRefusalIn(message)
  const isAdmission = admission && admission.reason !== 'other' && admission.reason !== 'invalid'
  const access = status.code === 403 && !isAdmission ? deniedAccessIn(message) : undefined
  return { status, admission: isAdmission ? admission : undefined, access, write: undefined }
}
