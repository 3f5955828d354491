import type { Kind } from '../../../api/kinds/kind.ts'
import { largeIntegerNote, largeIntegerPath } from '../../../api/machinery/codec/large-integers.ts'
import { fieldForbidden, type FieldError } from '../../../api/machinery/field-error.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { noteText } from '../../../kernel/not-simulated.ts'
import type { RequestContext } from '../pipeline/request-context.ts'

/** The built-in controllers copy numbers that are already stored, as from a template into its pods. */
const controllerUser = /^system:(?:kube-controller-manager|serviceaccount:kube-system:[\w-]+-controller)$/

/** Refuses an integer that could only be stored rounded. */
export function largeIntegerErrors(
  { user, process }: RequestContext,
  { kind }: Kind,
  object: KubeObject,
  old?: KubeObject,
): FieldError[] {
  const path = largeIntegerPath(kind, object, old)
  if (path === undefined || controllerUser.test(user.name)) return []
  const { feature, instead, manual } = largeIntegerNote
  process.notSimulated(feature, instead, { manual, silent: true })
  return [fieldForbidden(path, noteText(largeIntegerNote))]
}
