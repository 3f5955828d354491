import type { CoreEvent } from '../../../generated/types.ts'
import { fieldInvalid, fieldRequired } from '../../../machinery/field-error.ts'
import type { FieldError } from '../../../machinery/field-error.ts'
import { byteLength } from '../../../machinery/go-text.ts'
import { isQualifiedName } from '../../../machinery/names.ts'

const textLengthMax = 128
const noteLengthMax = 1024

/**
 * An event must be in its involved object's namespace, or in `default` for cluster-scoped objects. Events with an
 * eventTime are new-style and need a reporter and an action.
 */
export function validateCoreEvent(event: CoreEvent): FieldError[] {
  return eventErrors(event, 'reportingComponent')
}

/** `reporter` is the field's name in the requested API version. */
export function eventErrors(event: CoreEvent, reporter: 'reportingComponent' | 'reportingController'): FieldError[] {
  const namespace = event.metadata.namespace ?? ''
  const involved = event.involvedObject?.namespace ?? ''
  const isNewStyle = Boolean(event.eventTime)
  const matches =
    involved === ''
      ? ['default', isNewStyle ? 'kube-system' : ''].includes(namespace)
      : isNewStyle || involved === namespace
  const errors = matches ? [] : [fieldInvalid('involvedObject.namespace', involved, 'does not match event.namespace')]
  return isNewStyle ? [...errors, ...newStyleErrors(event, reporter)] : errors
}

function newStyleErrors(event: CoreEvent, reporter: string): FieldError[] {
  const errors: FieldError[] = []
  const controller = event.reportingComponent ?? ''
  if (controller === '') errors.push(fieldRequired(reporter))
  for (const message of isQualifiedName(controller)) errors.push(fieldInvalid(reporter, controller, message))
  for (const field of ['reportingInstance', 'action', 'reason'] as const) {
    const text = event[field] ?? ''
    if (text === '') errors.push(fieldRequired(field))
    if (byteLength(text) > textLengthMax)
      errors.push(fieldInvalid(field, '', `can have at most ${textLengthMax} characters`))
  }
  if (byteLength(event.message ?? '') > noteLengthMax)
    errors.push(fieldInvalid('message', '', `can have at most ${noteLengthMax} characters`))
  return errors
}
