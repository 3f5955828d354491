import type { DisabledField } from '../../machinery/disabled-fields.ts'

/** The claim spec fields behind feature gates. `spec` is the path to the spec. */
export function disabledClaimFields(spec: string): readonly DisabledField[] {
  const inRequests = (field: string): string[] =>
    ['exactly', 'firstAvailable[]'].map((request) => `${spec}.devices.requests[].${request}.${field}`)
  return [
    { gate: 'DRADeviceTaints', fields: inRequests('tolerations') },
    {
      gate: 'DRAConsumableCapacity',
      fields: [...inRequests('capacity'), `${spec}.devices.constraints[].distinctAttribute`],
    },
  ]
}
