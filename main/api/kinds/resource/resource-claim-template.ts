import type { ResourceClaimTemplate } from '../../generated/types.ts'
import { decodedEqual } from '../../machinery/equality.ts'
import { fieldInvalid, fieldIsImmutable, fieldPath } from '../../machinery/field-error.ts'
import type { FieldError } from '../../machinery/field-error.ts'
import { internalForm } from '../../machinery/internal-form.ts'
import { isDns1123Subdomain } from '../../machinery/names.ts'
import { templateMetadataErrors } from '../core/pod-template/template-metadata-validation.ts'
import { ageColumn, nameColumn } from '../columns.ts'
import { defineKind } from '../kind.ts'
import { defaultClaimSpec } from './claim-defaults.ts'
import { claimSpecErrors } from './claim-validation.ts'
import { deviceClassesOf } from './resource-claim.ts'
import { disabledClaimFields } from './disabled-claim-fields.ts'

function validateTemplate({ spec }: ResourceClaimTemplate): FieldError[] {
  return [
    ...templateMetadataErrors(spec?.metadata, fieldPath('spec', 'metadata')),
    ...claimSpecErrors(spec?.spec ?? {}, fieldPath('spec', 'spec')),
  ]
}

function changeErrors({ spec }: ResourceClaimTemplate, old: ResourceClaimTemplate): FieldError[] {
  return decodedEqual(spec, old.spec)
    ? []
    : [fieldInvalid('spec', internalForm(spec, 'resource.ResourceClaimTemplateSpec'), fieldIsImmutable)]
}

export const resourceClaimTemplateKind = defineKind<ResourceClaimTemplate>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'ResourceClaimTemplate',
  plural: 'resourceclaimtemplates',
  namespaced: true,
  schema: 'io.k8s.api.resource.v1.ResourceClaimTemplate',
  storagePrefix: 'resourceclaimtemplates',
  strategy: {
    returnsDeleted: true,
    validateName: isDns1123Subdomain,
    rechecksMetadata: true,
    allowUnconditionalUpdate: true,
    defaultPropagation: 'Background',
    disabledFields: disabledClaimFields('spec.spec'),
    defaults: ({ spec }) => defaultClaimSpec(spec?.spec),
    validate: validateTemplate,
    validateUpdate: (template, old) => [...validateTemplate(template), ...changeErrors(template, old)],
  },
  columns: [nameColumn(), ageColumn()],
  health: ({ spec }) => ({
    mark: 'running',
    sentence: `device requests per claim: ${spec?.spec?.devices?.requests?.length ?? 0}`,
  }),
  relations: ({ spec }) => deviceClassesOf(spec?.spec),
})
