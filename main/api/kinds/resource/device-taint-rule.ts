import type { DeviceTaintRule } from '../../generated/types.ts'
import { fieldPath, fieldTooMany, type FieldError } from '../../machinery/field-error.ts'
import { isDns1123Subdomain } from '../../machinery/names.ts'
import { ageOf } from '../../machinery/time.ts'
import { ageColumn, column, nameColumn } from '../columns.ts'
import { validateConditions } from '../condition-validation.ts'
import { defineKind } from '../kind.ts'
import { isRewritten, keepStatus, statusSubresource } from '../spec-and-status.ts'
import { driverNameErrors, labelErrors, poolNameErrors, taintErrors } from './device-names.ts'

const conditionsMax = 8

function validateRule({ spec }: DeviceTaintRule): FieldError[] {
  const { driver, pool, device } = spec.deviceSelector ?? {}
  const at = fieldPath('spec', 'deviceSelector')
  return [
    ...(driver === undefined ? [] : driverNameErrors(driver, at.child('driver'))),
    ...(pool === undefined ? [] : poolNameErrors(pool, at.child('pool'))),
    ...(device === undefined ? [] : labelErrors(device, at.child('device'))),
    ...taintErrors(spec.taint, fieldPath('spec', 'taint')),
  ]
}

function validateStatus({ status }: DeviceTaintRule): FieldError[] {
  const { conditions = [] } = status ?? {}
  const at = fieldPath('status', 'conditions')
  return conditions.length > conditionsMax
    ? [fieldTooMany(at, conditions.length, conditionsMax)]
    : validateConditions(conditions, at)
}

export const deviceTaintRuleKind = defineKind<DeviceTaintRule>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'DeviceTaintRule',
  plural: 'devicetaintrules',
  namespaced: false,
  schema: 'io.k8s.api.resource.v1.DeviceTaintRule',
  storagePrefix: 'devicetaintrules',
  gate: 'DRADeviceTaintRules',
  resetFields: { status: [['metadata'], ['spec']] },
  strategy: {
    validateName: isDns1123Subdomain,
    returnsDeleted: true,
    allowUnconditionalUpdate: true,
    defaultPropagation: 'Background',
    generationOf: ({ spec }) => spec,
    prepareForCreate(rule, { timestamp }) {
      rule.status = {}
      rule.spec.taint.timeAdded ??= timestamp
    },
    prepareForUpdate(rule, old, { timestamp }) {
      keepStatus(rule, old)
      const [taint, was] = [rule.spec.taint, old.spec.taint]
      if (!taint.timeAdded || (taint.effect !== was.effect && taint.timeAdded === was.timeAdded))
        taint.timeAdded = timestamp
    },
    validate: validateRule,
    validateUpdate: validateRule,
    notSimulated: (rule, old) =>
      isRewritten(rule, old)
        ? [
            {
              feature: 'a DeviceTaintRule',
              instead: 'it is stored, but only the taints in ResourceSlices affect scheduling and eviction',
              manual: 'versions.md#not-simulated',
            },
          ]
        : [],
  },
  subresources: [statusSubresource(validateStatus)],
  columns: [
    nameColumn(),
    column('Key', "The taint's key.", ({ spec }) => spec.taint.key),
    column('Value', "The taint's value.", ({ spec }) => spec.taint.value ?? ''),
    column('Effect', "The taint's effect.", ({ spec }) => spec.taint.effect),
    column('TimeAdded', 'When the taint was added.', ({ spec }, now) =>
      spec.taint.timeAdded ? ageOf(spec.taint.timeAdded, now) : '',
    ),
    ageColumn(),
  ],
})
