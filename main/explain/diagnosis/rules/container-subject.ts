import type { Suspect } from '../../../../preload/contract/finding.ts'
import type { Container, ContainerStatus } from '../../../api/generated/types.ts'
import type { Prose } from '../../../text/marked-text.ts'
import type { FieldPath } from '../../objects/field-path.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { podField } from '../suspects.ts'

/** A container of a pod. */
export interface PodContainer {
  readonly object: Stored<'Pod'>
  readonly snapshot: Snapshot
  readonly spec: Container
  /** Where `spec` is in the pod. */
  readonly path: FieldPath
}

/** A container that is being diagnosed. */
export interface ContainerSubject extends PodContainer {
  readonly container: string
  readonly status: ContainerStatus
  /** "Container `web`" or "Init container `setup`". */
  readonly title: Prose
}

/** What to edit, if that is known, and why. */
export interface Explanation {
  /** Whole sentences. */
  readonly why: Prose
  readonly suspects: readonly [Suspect, ...Suspect[]]
  /** The purpose of the next step. */
  readonly fix: Prose
}

/** Finds an init, regular or ephemeral container of the pod. */
export function containerNamed(
  { object, snapshot }: Pick<PodContainer, 'object' | 'snapshot'>,
  name: string | undefined,
): PodContainer | undefined {
  for (const list of ['initContainers', 'containers', 'ephemeralContainers'] as const) {
    const index = object.spec?.[list]?.findIndex((each) => each.name === name) ?? -1
    const spec = object.spec?.[list]?.[index]
    if (spec) return { object, snapshot, spec, path: ['spec', list, index] }
  }
  return undefined
}

export function containerField({ object, path, snapshot }: PodContainer, field: FieldPath, shown?: string): Suspect {
  return podField(object, [...path, ...field], snapshot, shown)
}

/** Returns a security setting of the container, or else of its pod. */
export function securityField(subject: PodContainer, name: 'runAsUser' | 'runAsNonRoot'): Suspect {
  const { object: pod, spec, snapshot } = subject
  return spec.securityContext?.[name] === undefined && pod.spec?.securityContext?.[name] !== undefined
    ? podField(pod, ['spec', 'securityContext', name], snapshot)
    : containerField(subject, ['securityContext', name])
}
