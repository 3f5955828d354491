import type { PodSpec } from '../../../api/generated/types.ts'
import { cpuMillis, quantityValue } from '../../../api/machinery/quantity.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'
import { leavesOf, type FieldPath } from '../../objects/field-path.ts'

export type Side = 'requests' | 'limits'

export const amountOf = (resource: string, quantity: string | undefined): number =>
  resource === 'cpu' ? cpuMillis(quantity) : quantityValue(quantity)

const resourceNouns = new Map([
  ['cpu', 'CPU'],
  ['memory', 'memory'],
  ['storage', 'storage'],
  ['ephemeral-storage', 'ephemeral storage'],
  ['pids', 'process IDs'],
])

export const resourceText = (resource: string): Prose => resourceNouns.get(resource) ?? code(resource)

const isBareNumber = (quantity: string): boolean => /^[\d.]+$/.test(quantity)
const isInBytes = (resource: string): boolean => /^(memory|storage|ephemeral-storage)$/.test(resource)

/** Formats a quantity as it is written, and adds the unit to a bare number: "2 CPUs", "128 bytes", "`500m`". */
export function quantityText(resource: string, quantity = '0'): Prose {
  const plural = quantity === '1' ? '' : 's'
  if (!isBareNumber(quantity)) return code(quantity)
  if (resource === 'cpu') return `${quantity} CPU${plural}`
  return isInBytes(resource) ? `${quantity} byte${plural}` : quantity
}

/** Formats a quantity with its resource: "2 CPUs", "`500m` of CPU", "`1Gi` of memory". */
export function amountText(resource: string, quantity = '0'): Prose {
  const text = quantityText(resource, quantity)
  if (resource === 'cpu' && isBareNumber(quantity)) return text
  const unit = quantity === '1' ? 'unit' : 'units'
  return isBareNumber(quantity) && !isInBytes(resource)
    ? prose`${text} ${unit} of ${resourceText(resource)}`
    : prose`${text} of ${resourceText(resource)}`
}

/** Lists each container's field for a resource, from the smallest amount to the largest. Unset ones come first. */
export function resourceFields(
  spec: PodSpec | undefined,
  side: Side,
  resource: string,
): { readonly path: FieldPath; readonly quantity: string | undefined }[] {
  const shared = spec?.resources?.[side]?.[resource]
  if (shared) return [{ path: ['spec', 'resources', side, resource], quantity: shared }]
  return (['containers', 'initContainers'] as const)
    .flatMap((list) =>
      (spec?.[list] ?? []).map(({ resources }, index) => {
        // A request defaults to the limit.
        const written = resources?.[side]?.[resource] === undefined && resources?.limits?.[resource] ? 'limits' : side
        return {
          path: ['spec', list, index, 'resources', written, resource],
          quantity: resources?.[written]?.[resource],
        }
      }),
    )
    .sort((a, b) => amountOf(resource, a.quantity) - amountOf(resource, b.quantity))
}

export function largestField(spec: PodSpec | undefined, side: Side, resource: string): FieldPath {
  return resourceFields(spec, side, resource).at(-1)?.path ?? ['spec']
}

/** The runtime's own start-up in a container needs about this much. */
const startMemoryBytes = 4 * 2 ** 20

/** Finds a memory limit under which no container can start, as when `Ki` or `m` is written for `Mi`. */
export function tinyMemoryLimit(spec: PodSpec | undefined): FieldPath | undefined {
  const smallest = resourceFields(spec, 'limits', 'memory').find(({ quantity }) => amountOf('memory', quantity) > 0)
  return smallest && amountOf('memory', smallest.quantity) < startMemoryBytes ? smallest.path : undefined
}

export function hostPortField(spec: PodSpec | undefined, port?: number): FieldPath {
  return (
    leavesOf(spec, ['spec']).find(({ path, value }) => path.at(-1) === 'hostPort' && value === (port ?? value))
      ?.path ?? ['spec', 'hostNetwork']
  )
}
