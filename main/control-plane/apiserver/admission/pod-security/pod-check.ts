import type { Container, EphemeralContainer, Pod, PodSpec } from '../../../../api/generated/types.ts'
import { compareBytes } from '../../../../api/machinery/go-text.ts'
import type { Level } from '../../../../api/kinds/core/cluster/pod-security-labels.ts'

/** A pod or a pod template. */
export interface CheckedPod {
  readonly annotations: Readonly<Record<string, string>>
  readonly spec: PodSpec
}

/** A failed check, with a short reason and the details. */
export interface Violation {
  readonly reason: string
  readonly detail: string
  /** Only hints read them. */
  readonly fields: readonly OffendingField[]
}

export interface OffendingField {
  /** From the pod's root, such as `spec.containers[1].securityContext.privileged`. */
  readonly path: string
  /** The value that the field must have, as YAML. Without it, the field must be removed. */
  readonly needs?: string | undefined
}

/** One of the Pod Security Standards' controls. */
export interface PodCheck {
  readonly id: string
  readonly level: Exclude<Level, 'privileged'>
  /** Versions of the check, each with the first Kubernetes minor version that it applies to, in ascending order. */
  readonly since: readonly (readonly [minor: number, check: (pod: CheckedPod) => Violation | undefined])[]
  /** The baseline checks that this one overrides. */
  readonly overrides?: readonly string[]
}

export type AnyContainer = Container | EphemeralContainer

/** All containers of a pod, in upstream's order. */
export function containersOf({
  initContainers = [],
  containers = [],
  ephemeralContainers = [],
}: PodSpec): AnyContainer[] {
  return [...initContainers, ...containers, ...ephemeralContainers]
}

/** Returns a container's path from the pod's root. */
export function containerPath(spec: PodSpec, container: AnyContainer): string {
  const lists = ['containers', 'initContainers', 'ephemeralContainers'] as const
  const indexIn = (list: readonly AnyContainer[] = []): number => list.indexOf(container)
  const list = lists.find((each) => indexIn(spec[each]) >= 0) ?? 'containers'
  return `spec.${list}[${indexIn(spec[list])}]`
}

/** Names a field of `securityContext` in each of the containers, and in the pod if `byPod` is set. */
export function contextFields(
  spec: PodSpec,
  byPod: boolean,
  containers: readonly AnyContainer[],
  field: string,
  needs?: string,
): OffendingField[] {
  const owners = [...(byPod ? ['spec'] : []), ...containers.map((each) => containerPath(spec, each))]
  return owners.map((owner) => ({ path: `${owner}.securityContext.${field}`, needs }))
}

/** Names the items of a list for which `isBad` holds. `field` is a path inside the item. */
export function itemFields<T>(
  path: string,
  items: readonly T[] | undefined,
  isBad: (item: T) => unknown,
  field = '',
): OffendingField[] {
  return (items ?? []).flatMap((item, index) => (isBad(item) ? { path: `${path}[${index}]${field}` } : []))
}

export function checkedOf({
  metadata,
  spec,
}: {
  readonly metadata?: Partial<Pod['metadata']>
  readonly spec?: PodSpec
}): CheckedPod {
  return { annotations: metadata?.annotations ?? {}, spec: spec ?? { containers: [] } }
}

/** Formats items as `"a", "b"`. */
export function quoted(items: Iterable<string>): string {
  return [...items].map((item) => `"${item}"`).join(', ')
}

export function sorted(items: Iterable<string>): string[] {
  return [...new Set(items)].sort(compareBytes)
}

export function plural(count: number, one: string, many = `${one}s`): string {
  return count === 1 ? one : many
}

/** Formats names as `container "a"` or `containers "a", "b"`. */
export function containersText(containers: readonly { readonly name: string }[]): string {
  return `${plural(containers.length, 'container')} ${quoted(containers.map(({ name }) => name))}`
}

/** Names where a forbidden field is set: on the pod, on its containers, or both. */
export function settersText(byPod: boolean, containers: readonly AnyContainer[]): string {
  return [...(byPod ? ['pod'] : []), ...(containers.length > 0 ? [containersText(containers)] : [])].join(' and ')
}
