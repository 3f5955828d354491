import type { ResourceClaim, ResourceClaimSpec } from '../../generated/types.ts'
import { isDns1123Subdomain } from '../../machinery/names.ts'
import { ageColumn, column, nameColumn } from '../columns.ts'
import { defineKind } from '../kind.ts'
import type { Relation } from '../kind.ts'
import { keepStatus, statusSubresource } from '../spec-and-status.ts'
import { defaultClaimSpec } from './claim-defaults.ts'
import {
  deviceKey,
  validateResourceClaim,
  validateResourceClaimStatusUpdate,
  validateResourceClaimUpdate,
} from './claim-validation.ts'
import { disabledClaimFields } from './disabled-claim-fields.ts'

/** `allocated,reserved`. */
function stateText({ metadata, status }: ResourceClaim): string {
  const states = metadata.deletionTimestamp ? ['deleted'] : []
  if (status?.allocation) states.push('allocated', ...(status.reservedFor?.length ? ['reserved'] : []))
  else if (!metadata.deletionTimestamp) states.push('pending')
  return states.join(',')
}

/** The DeviceClasses that a claim requests. */
export function deviceClassesOf(spec: ResourceClaimSpec | undefined): Relation[] {
  const names = (spec?.devices?.requests ?? []).flatMap(({ exactly, firstAvailable = [] }) =>
    [...(exactly ? [exactly] : []), ...firstAvailable].map(({ deviceClassName }) => deviceClassName),
  )
  return [...new Set(names)]
    .filter((name) => name !== '')
    .map((name) => ({ role: 'device class', group: 'resource.k8s.io', kind: 'DeviceClass', name }))
}

/** Drops the status of deallocated devices, so that the client that deallocates them does not have to. */
function dropFreedDevices({ status }: ResourceClaim, old: ResourceClaim): void {
  if (!status?.devices) return
  const kept = new Set((status.allocation?.devices?.results ?? []).map(deviceKey))
  const freed = new Set((old.status?.allocation?.devices?.results ?? []).map(deviceKey).filter((key) => !kept.has(key)))
  status.devices = status.devices.filter((device) => !freed.has(deviceKey(device)))
  if (status.devices.length === 0) delete status.devices
}

const results = 'status.allocation.devices.results[]'

export const resourceClaimKind = defineKind<ResourceClaim>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'ResourceClaim',
  plural: 'resourceclaims',
  namespaced: true,
  schema: 'io.k8s.api.resource.v1.ResourceClaim',
  storagePrefix: 'resourceclaims',
  resetFields: { status: [['metadata'], ['spec']] },
  strategy: {
    returnsDeleted: true,
    validateName: isDns1123Subdomain,
    rechecksMetadata: true,
    allowUnconditionalUpdate: true,
    defaultPropagation: 'Background',
    disabledFields: [
      ...disabledClaimFields('spec'),
      {
        gate: 'DRAConsumableCapacity',
        fields: [`${results}.shareID`, `${results}.consumedCapacity`, 'status.devices[].shareID'],
      },
      {
        gate: 'DRADeviceBindingConditions',
        fields: [
          `${results}.bindingConditions`,
          `${results}.bindingFailureConditions`,
          'status.allocation.allocationTimestamp',
        ],
      },
    ],
    defaults: ({ spec }) => defaultClaimSpec(spec),
    prepareForCreate(claim) {
      claim.status = {}
    },
    prepareForUpdate: keepStatus,
    validate: validateResourceClaim,
    validateUpdate: validateResourceClaimUpdate,
  },
  subresources: [statusSubresource(validateResourceClaimStatusUpdate, dropFreedDevices)],
  columns: [
    nameColumn(),
    column('State', 'A summary of the current state (allocated, pending, reserved, etc.).', stateText),
    ageColumn(),
  ],
  health(claim) {
    if (claim.metadata.deletionTimestamp) return { mark: 'terminating', sentence: 'terminating' }
    const users = claim.status?.reservedFor?.length ?? 0
    if (!claim.status?.allocation) return { mark: 'pending', sentence: 'no devices allocated' }
    return {
      mark: 'running',
      sentence:
        users === 0
          ? 'its devices are allocated'
          : `its devices are reserved for ${users === 1 ? 'one pod' : `${users} pods`}`,
    }
  },
  relations({ metadata, spec, status }) {
    const namespace = metadata.namespace ? { namespace: metadata.namespace } : {}
    const pods = (status?.reservedFor ?? []).filter(({ apiGroup, resource }) => !apiGroup && resource === 'pods')
    return [
      ...deviceClassesOf(spec),
      ...pods.map(({ name }) => ({ role: 'reserved for', group: '', kind: 'Pod', name, ...namespace })),
    ]
  },
})
