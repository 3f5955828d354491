import type { StorageVersionMigration } from '../../generated/types.ts'
import { hasCondition } from '../../machinery/conditions.ts'
import { decodedEqual } from '../../machinery/equality.ts'
import { fieldInvalid, fieldIsImmutable, fieldPath, fieldRequired } from '../../machinery/field-error.ts'
import type { FieldError } from '../../machinery/field-error.ts'
import { isDns1035Label, isDns1123Subdomain } from '../../machinery/names.ts'
import { column, nameColumn } from '../columns.ts'
import { validateConditions } from '../condition-validation.ts'
import { defineKind } from '../kind.ts'
import { dropStatus, keepStatus, statusSubresource } from '../spec-and-status.ts'

const states = ['Running', 'Failed', 'Succeeded']

function validateMigration({ spec }: StorageVersionMigration): FieldError[] {
  const { group = '', resource = '' } = spec?.resource ?? {}
  const at = fieldPath('spec', 'resource')
  const invalid = (field: string, value: string, messages: string[]): FieldError[] =>
    messages.length > 0 ? [fieldInvalid(at.child(field), value, messages.join(','))] : []
  return [
    ...(resource === ''
      ? [fieldRequired(at.child('resource'), 'resource is required to be set')]
      : invalid('resource', resource, isDns1035Label(resource))),
    ...(group === '' ? [] : invalid('group', group, isDns1123Subdomain(group))),
  ]
}

function validateStatus({ status = {} }: StorageVersionMigration, old: StorageVersionMigration): FieldError[] {
  const { conditions, resourceVersion = '' } = status
  const [versionPath, at] = [fieldPath('status', 'resourceVersion'), fieldPath('status', 'conditions')]
  const errors = validateConditions(conditions, at)
  if (!/^([1-9]\d*)?$/.test(resourceVersion))
    errors.push(fieldInvalid(versionPath, resourceVersion, `resource version is not well formed: ${resourceVersion}`))
  if (old.status?.resourceVersion && old.status.resourceVersion !== resourceVersion)
    errors.push(fieldInvalid(versionPath, resourceVersion, fieldIsImmutable))
  if (hasCondition(conditions, 'Succeeded') && hasCondition(conditions, 'Failed'))
    errors.push(fieldInvalid(at, conditions, 'Both success and failed conditions cannot be true at the same time'))
  for (const [type, name] of Object.entries({ Succeeded: 'Success', Failed: 'Failed' }))
    if (hasCondition(old.status?.conditions, type) && !hasCondition(conditions, type))
      errors.push(fieldInvalid(at, conditions ?? null, `${name} condition cannot be set to false once it is true`))
  return errors
}

export const storageVersionMigrationKind = defineKind<StorageVersionMigration>({
  group: 'storagemigration.k8s.io',
  version: 'v1',
  kind: 'StorageVersionMigration',
  plural: 'storageversionmigrations',
  namespaced: false,
  schema: 'io.k8s.api.storagemigration.v1.StorageVersionMigration',
  storagePrefix: 'storageversionmigrations',
  gate: 'StorageVersionMigrator',
  strategy: {
    validateName: isDns1123Subdomain,
    defaultPropagation: 'Background',
    prepareForCreate: dropStatus<StorageVersionMigration>(() => ({})),
    prepareForUpdate: keepStatus,
    validate: validateMigration,
    validateUpdate: (migration, old) => [
      ...validateMigration(migration),
      ...(decodedEqual(migration.spec, old.spec) ? [] : [fieldInvalid('spec', migration.spec, fieldIsImmutable)]),
    ],
    notSimulated: (_migration, old) =>
      old
        ? []
        : [
            {
              feature: 'a StorageVersionMigration',
              instead: 'it is stored, but no object is rewritten; use kubectl get -o json | kubectl replace -f -',
              manual: 'versions.md#not-simulated',
            },
          ],
  },
  subresources: [statusSubresource(validateStatus)],
  columns: [
    nameColumn(),
    column('Resource', 'The resource to migrate.', ({ spec }) =>
      [spec?.resource?.resource, spec?.resource?.group].filter(Boolean).join('.'),
    ),
    column(
      'Status',
      'The state of the migration.',
      ({ status }) =>
        status?.conditions?.findLast((each) => each.status === 'True' && states.includes(each.type))?.type ?? 'Unknown',
    ),
  ],
})
