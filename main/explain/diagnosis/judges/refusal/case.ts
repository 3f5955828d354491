/** What the judge of refusals works with: one refusal, and the pod's fields around it. */
import type { Suspect } from '../../../../../preload/contract/finding.ts'
import type { Refusal, RefusalReason } from '../../../../api/machinery/refusal.ts'
import type { Container, PodSpec, Volume, VolumeMount } from '../../../../api/generated/types.ts'
import { volumeSourceOf } from '../../../../api/machinery/pod.ts'
import { prose, type Prose } from '../../../../text/marked-text.ts'
import type { FieldPath } from '../../../objects/field-path.ts'
import { code } from '../../diagnosis.ts'
import { withoutValue } from '../../rules/advice.ts'
import { inputsOf, occurrences } from '../../rules/container-inputs.ts'
import { containerField, securityField, type PodContainer } from '../../rules/container-subject.ts'
import { podField } from '../../suspects.ts'

export type ReasonOf<T extends RefusalReason['type']> = Extract<RefusalReason, { type: T }>

/** The pod's volume that holds the refused path. */
export interface Mounted {
  readonly mount: VolumeMount
  readonly volume: Volume
  /** Such as "ConfigMap `site`". */
  readonly title: Prose
  /** The kubelet writes its files, and no container can. */
  readonly isProjected: boolean
  readonly mountField: (name?: string) => Suspect
  readonly volumeField: (...path: FieldPath) => Suspect
}

export interface Case<R extends RefusalReason = RefusalReason> extends Refusal<R> {
  readonly subject: PodContainer
  readonly path: string
  readonly mounted: Mounted | undefined
}

/** A strategic merge patch of a pod's spec. */
export type SpecPatch = { readonly [K in keyof PodSpec]?: unknown }

export interface Ruling {
  readonly title: string
  /** Whole sentences. */
  readonly why: Prose
  /** Empty if no field is known to be at fault. */
  readonly suspects: readonly Suspect[]
  readonly advice: Prose
  /** Set if the suspects are only likely: what was ruled out. */
  readonly checked?: readonly string[]
  /** What the advice changes, if that is not the first suspect. `image` if no edit of an object can follow it. */
  readonly edited?: Suspect | 'image'
  /** Only if it repairs the fault. */
  readonly patch?: SpecPatch | undefined
}

export function volumeTitle(volume: Volume): Prose {
  const { type, name, isUnnamed } = volumeSourceOf(volume)
  return prose`${isUnnamed && !volume.emptyDir ? 'volume' : type} ${code(name)}`
}

export function mountedAt(subject: PodContainer, mountPath: string | undefined): Mounted | undefined {
  const { object: pod, spec, snapshot } = subject
  const at = spec.volumeMounts?.findLastIndex((each) => each.mountPath === mountPath) ?? -1
  const mount = spec.volumeMounts?.[at]
  const index = pod.spec?.volumes?.findIndex(({ name }) => name === mount?.name) ?? -1
  const volume = pod.spec?.volumes?.[index]
  if (!mount || !volume) return undefined
  return {
    mount,
    volume,
    title: volumeTitle(volume),
    isProjected: !!(volume.configMap ?? volume.secret ?? volume.projected ?? volume.downwardAPI),
    mountField: (name = 'mountPath') => containerField(subject, ['volumeMounts', at, name]),
    volumeField: (...path) => podField(pod, ['spec', 'volumes', index, ...path], snapshot),
  }
}

export const containerTitle = ({ path, spec }: PodContainer): Prose =>
  prose`${path[1] === 'initContainers' ? 'init container' : 'container'} ${code(spec.name)}`

export function containerPatch({ path, spec }: PodContainer, fields: { [K in keyof Container]?: unknown }): SpecPatch {
  return { [path[1]!]: [{ name: spec.name, ...fields }] }
}

/** What sets the container's user: `runAsUser`, or else its image. */
export function userFields(subject: PodContainer): Suspect[] {
  const field = securityField(subject, 'runAsUser')
  return field.value === undefined ? [containerField(subject, ['image']), field] : [field]
}

export const mountsField = (subject: PodContainer): Suspect => withoutValue(containerField(subject, ['volumeMounts']))

/** Where the container is given the path: the other end of a mismatch. */
export function askedAt({ subject, path }: Case): Suspect[] {
  const inputs = inputsOf(subject).filter(
    ({ text }) => !subject.spec.volumeMounts?.some((each) => each.mountPath === text),
  )
  return occurrences(path, inputs)
    .slice(0, 1)
    .map(({ input, line }) => input.suspect(line))
}

/** A name for a new volume at this path, which the pod does not use yet. */
export function volumeNameFor({ object }: PodContainer, path: string): string {
  const base =
    path
      .toLowerCase()
      .replace(/[^a-z\d]+/g, '-')
      .slice(-40)
      .replace(/^-|-$/g, '') || 'scratch'
  let name = base
  for (let count = 2; object.spec?.volumes?.some((each) => each.name === name); count++) name = `${base}-${count}`
  return name
}

export const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1)
export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/'
export const isBelow = (path: string, directory: string): boolean =>
  `${path}/`.startsWith(directory.replace(/\/?$/, '/'))
