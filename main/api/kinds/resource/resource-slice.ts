import type { ResourceSlice } from '../../generated/types.ts'
import { quote } from '../../machinery/go-text.ts'
import { isDns1123Subdomain } from '../../machinery/names.ts'
import { ageColumn, column, nameColumn } from '../columns.ts'
import { defineKind } from '../kind.ts'
import { validateResourceSlice } from './slice-validation.ts'

/** Defaults each taint's timeAdded to now. Mutates `slice`. */
function stampTaints(slice: ResourceSlice, timestamp: string): void {
  for (const { taints } of slice.spec.devices ?? []) for (const taint of taints ?? []) taint.timeAdded ??= timestamp
}

const selectableFields = {
  'spec.driver': (slice: ResourceSlice) => slice.spec?.driver ?? '',
  'spec.nodeName': (slice: ResourceSlice) => slice.spec?.nodeName ?? '',
}

export const resourceSliceKind = defineKind<ResourceSlice>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'ResourceSlice',
  plural: 'resourceslices',
  namespaced: false,
  schema: 'io.k8s.api.resource.v1.ResourceSlice',
  storagePrefix: 'resourceslices',
  strategy: {
    returnsDeleted: true,
    validateName: isDns1123Subdomain,
    allowUnconditionalUpdate: true,
    defaultPropagation: 'Background',
    generationOf: (slice) => slice.spec,
    disabledFields: [
      'spec.devices[].nodeAllocatableResourceMappings',
      ...['ints', 'bools', 'strings', 'versions'].map((list) => `spec.devices[].attributes[].${list}`),
      { gate: 'DRADeviceTaints', fields: ['spec.devices[].taints'] },
      {
        gate: 'DRAPartitionableDevices',
        fields: [
          'spec.sharedCounters',
          'spec.perDeviceNodeSelection',
          ...['consumesCounters', 'nodeName', 'nodeSelector', 'allNodes'].map((field) => `spec.devices[].${field}`),
        ],
      },
      {
        gate: 'DRADeviceBindingConditions',
        fields: ['bindsToNode', 'bindingConditions', 'bindingFailureConditions'].map(
          (field) => `spec.devices[].${field}`,
        ),
      },
      {
        gate: 'DRAConsumableCapacity',
        fields: ['spec.devices[].allowMultipleAllocations', 'spec.devices[].capacity[].requestPolicy'],
      },
    ],
    warnings: ({ spec }) =>
      spec.driver === spec.driver.toLowerCase()
        ? []
        : [`spec.driver: driver names should be lowercase; ${quote(spec.driver)} contains uppercase characters`],
    prepareForCreate: (slice, { timestamp }) => stampTaints(slice, timestamp),
    prepareForUpdate: (slice, _old, { timestamp }) => stampTaints(slice, timestamp),
    validate: (slice) => validateResourceSlice(slice),
    validateUpdate: validateResourceSlice,
  },
  fieldSelectorError: (field) => `field label not supported for resource.k8s.io/v1, Kind=ResourceSlice: ${field}`,
  selectableFields,
  changes: [
    {
      since: '1.37',
      selectableFields: { ...selectableFields, 'spec.pool.name': (slice) => slice.spec?.pool?.name ?? '' },
    },
  ],
  columns: [
    nameColumn(),
    column('Node', ['io.k8s.api.resource.v1.ResourceSliceSpec', 'nodeName'], (slice) => slice.spec?.nodeName ?? ''),
    column('Driver', ['io.k8s.api.resource.v1.ResourceSliceSpec', 'driver'], (slice) => slice.spec?.driver ?? ''),
    column('Pool', ['io.k8s.api.resource.v1.ResourcePool', 'name'], (slice) => slice.spec?.pool?.name ?? ''),
    ageColumn(),
  ],
  health(slice) {
    const count = slice.spec?.devices?.length ?? 0
    return {
      mark: 'running',
      sentence: `${count} ${count === 1 ? 'device' : 'devices'} of ${slice.spec?.driver ?? 'no driver'}`,
    }
  },
  relations: (slice) =>
    slice.spec?.nodeName ? [{ role: 'node', group: '', kind: 'Node', name: slice.spec.nodeName }] : [],
})
