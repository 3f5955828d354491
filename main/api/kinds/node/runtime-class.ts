import type { RuntimeClass, Toleration } from '../../generated/types.ts'
import { decodedEqual } from '../../machinery/equality.ts'
import {
  fieldDuplicate,
  fieldInvalid,
  fieldIsImmutable,
  fieldPath,
  fieldRequired,
} from '../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../machinery/field-error.ts'
import { internalForm } from '../../machinery/internal-form.ts'
import { isDns1123Label, isDns1123Subdomain } from '../../machinery/names.ts'
import { ageColumn, column, nameColumn } from '../columns.ts'
import { validateLabels } from '../core/fields/label-validation.ts'
import { resourceErrors } from '../core/resources/resource-validation.ts'
import { validateTolerations } from '../core/pod/toleration-validation.ts'
import { defineKind } from '../kind.ts'
import { labelKeyWarnings } from '../storage/node-label-warnings.ts'

const schema = 'io.k8s.api.node.v1.RuntimeClass'

export const runtimeClassKind = defineKind<RuntimeClass>({
  group: 'node.k8s.io',
  version: 'v1',
  kind: 'RuntimeClass',
  plural: 'runtimeclasses',
  namespaced: false,
  schema,
  storagePrefix: 'runtimeclasses',
  strategy: {
    validateName: isDns1123Subdomain,
    rechecksMetadata: true,
    anyFinalizer: true,
    allowCreateOnUpdate: true,
    defaultPropagation: 'Background',
    validate: validateRuntimeClass,
    validateUpdate(runtimeClass, old) {
      const errors = validateRuntimeClass(runtimeClass)
      if (runtimeClass.handler !== old.handler)
        errors.push(fieldInvalid(fieldPath('handler'), runtimeClass.handler, fieldIsImmutable))
      return errors
    },
    warnings: ({ scheduling }) =>
      Object.keys(scheduling?.nodeSelector ?? {}).flatMap((key) => labelKeyWarnings(key, 'scheduling.nodeSelector')),
  },
  columns: [nameColumn(), column('Handler', [schema, 'handler'], (runtimeClass) => runtimeClass.handler), ageColumn()],
  health: (runtimeClass) => ({ mark: 'running', sentence: `runtime handler ${runtimeClass.handler}` }),
})

/** Tolerations must be valid and unique. */
function tolerationErrors(tolerations: readonly Toleration[], path: FieldPath): FieldError[] {
  return tolerations.flatMap((toleration, index) => [
    ...validateTolerations([toleration], path).map((error) => ({
      ...error,
      field: error.field.replace('[0]', `[${index}]`),
    })),
    ...(tolerations.slice(0, index).some((other) => decodedEqual(other, toleration))
      ? [fieldDuplicate(path.index(index), internalForm(toleration, 'core.Toleration'))]
      : []),
  ])
}

function validateRuntimeClass(runtimeClass: RuntimeClass): FieldError[] {
  const { handler = '', overhead, scheduling } = runtimeClass
  const errors = handler
    ? isDns1123Label(handler).map((message) => fieldInvalid(fieldPath('handler'), handler, message))
    : [fieldRequired('handler')]
  if (overhead?.podFixed) errors.push(...resourceErrors({ limits: overhead.podFixed }, fieldPath('overhead')))
  if (scheduling) {
    const at = fieldPath('scheduling')
    errors.push(
      ...validateLabels(scheduling.nodeSelector, at.child('nodeSelector')),
      ...tolerationErrors(scheduling.tolerations ?? [], at.child('tolerations')),
    )
  }
  return errors
}
