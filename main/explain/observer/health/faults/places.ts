/** Finds the line that gives an instance a setting, so that a fault can name what to edit. */
import type { NodeFile, ObjectId, Suspect } from '../../../../../preload/contract/finding.ts'
import { formatYaml } from '../../../../api/machinery/codec/yaml-format.ts'
import type { ObservedNode } from '../facts/cluster.ts'
import { fileFields, isField, type FileField } from '../facts/file-fields.ts'
import { isSecret } from '../facts/file-secrets.ts'
import { findFile, namesIn } from '../facts/files.ts'
import { isOnHost, type Instance } from '../facts/instances.ts'
import { isNodeFile, sourcesOf, systemObject, type Source } from '../facts/sources.ts'
import { code, withCause, type HealthContext, type Fault } from './fault.ts'
import type { Deployment } from '../../../../api/generated/types.ts'
import { nearestName } from '../../../../api/machinery/nearest-name.ts'
import { prose, type Prose } from '../../../../text/marked-text.ts'

const valueMax = 120

export interface SettingPlace {
  readonly suspect: Suspect
  readonly name: string
  readonly value: string
  /** A clause such as "`/a.yaml` on worker-1 has `--v=2`". */
  readonly says: Prose
}

/** What to edit, and why. */
export interface Blame {
  readonly headline: Prose
  readonly suspects: readonly Suspect[]
  /** The value that the first suspect needs, if that is known. */
  readonly wanted?: string | undefined
}

/** What to edit becomes the cause, and the symptom its consequence. Without a blame, the fault lists what was `checked`. */
export function blamed(fault: Fault, blame: Blame | undefined, checked?: readonly string[]): Fault {
  if (!blame) return checked ? { ...fault, checked } : fault
  const { headline, suspects, wanted } = blame
  return { ...withCause(fault, headline), suspects, wanted }
}

export const suspectsOf = (...places: (Pick<SettingPlace, 'suspect'> | undefined)[]): Suspect[] =>
  places.flatMap((place) => place?.suspect ?? [])

export function titleOf({ target, key }: Pick<Source, 'target' | 'key'>): Prose {
  if (isNodeFile(target)) return prose`${code(target.path)} on ${code(target.machine)}`
  const object = prose`${target.kind} ${code(target.name)}`
  return key === undefined ? object : prose`${code(key)} in ${object}`
}

const dataField = (key: string): string => (/^[\w-]+$/.test(key) ? `data.${key}` : `data[${JSON.stringify(key)}]`)

export const wholeFile = ({ target, key }: Source): Suspect =>
  key === undefined ? { target } : { target, field: dataField(key) }

function settingText({ name, value }: FileField): string {
  if (name.startsWith('--')) return `${name}=${value}`
  return name.startsWith('line ') ? value : `${name.replace(/^spec\.containers\[0\]\./, '')}: ${value}`
}

function placeOf(source: Source, field: FileField): SettingPlace {
  const { target, key, text = '' } = source
  const { name, value, line } = field
  const written = text.split('\n')[line - 1]?.trim() ?? ''
  const isShown = !isSecret(written, text) && value.length <= valueMax
  const shown = (what: string): string | undefined => (isShown ? what : undefined)
  const start = `${/^[^\s:=]{0,40}/.exec(written.replace(/^- +/, ''))?.[0]} …`
  if (key !== undefined) {
    const says = prose`Line ${line} of ${titleOf(source)} has ${code(shown(written) ?? start)}`
    return { name, value, says, suspect: { target, field: dataField(key), value: shown(written) } }
  }
  const says = prose`${titleOf(source)} has ${code(shown(settingText(field)) ?? (name.startsWith('line ') ? start : name))}`
  return { name, value, says, suspect: { target, field: name, value: shown(value) } }
}

export function lineOf(source: Source, line: number): SettingPlace {
  const value = source.text?.split('\n')[line - 1]?.trim() ?? ''
  const place = placeOf(source, { name: `line ${line}`, value, line })
  return source.key === undefined ? { ...place, says: prose`Line ${line} of ${place.says}` } : place
}

export function workloadOf(instance: Instance): ObjectId | undefined {
  if (instance.manifest || isOnHost(instance)) return undefined
  return instance.component === 'dns' ? systemObject('Deployment', 'coredns') : systemObject('DaemonSet', 'kube-proxy')
}

/** The settings of a pod's template, as fields of its workload. */
function templatePlaces(
  { cluster }: HealthContext,
  instance: Instance,
  test: (field: FileField) => boolean,
): SettingPlace[] {
  const target = workloadOf(instance)
  const workload = target && cluster.objects.get<Deployment>(target, target.namespace, target.name)
  if (!target || !workload?.spec?.template) return []
  return fileFields(formatYaml(workload.spec.template))
    .filter(test)
    .map((field) => {
      const { name, value } = field
      const words = instance.pod?.spec?.containers[0]?.command ? 'command' : 'args'
      const isFlag = name.startsWith('--')
      const path = `spec.template.${isFlag ? `spec.containers[0].${words}` : name}`
      const suspect = { target, field: path, value: isFlag ? settingText(field) : value }
      return { name, value, suspect, says: prose`${titleOf({ target })} has ${code(settingText(field))}` }
    })
}

export function findPlaces(
  context: HealthContext,
  instance: Instance,
  test: (field: FileField) => boolean,
): SettingPlace[] {
  return [
    ...templatePlaces(context, instance, test),
    ...sourcesOf(context.cluster, instance).flatMap((source) => placesIn(source, test)),
  ]
}

export const placesIn = (source: Source, test: (field: FileField) => boolean): SettingPlace[] =>
  fileFields(source.text ?? '')
    .filter(test)
    .map((field) => placeOf(source, field))

/** Finds the line that sets one of these flags or fields, trying them in order. */
export function findSetting(context: HealthContext, instance: Instance, ...names: string[]): SettingPlace | undefined {
  for (const name of names) {
    const places = findPlaces(context, instance, (field) => isField(field, name))
    const place = name.startsWith('--') ? places.at(-1) : (places.find((each) => each.name === name) ?? places[0])
    if (place) return place
  }
  return undefined
}

/** Finds the file or workload in which a missing flag belongs. */
function flagsTarget(context: HealthContext, instance: Instance): NodeFile | ObjectId | undefined {
  const anyFlag = findPlaces(context, instance, ({ name }) => name.startsWith('--'))[0]
  return anyFlag?.suspect.target ?? workloadOf(instance) ?? sourcesOf(context.cluster, instance)[0]?.target
}

/** Finds the line that sets a flag, or else the file in which the flag belongs. */
export function flagPlace(context: HealthContext, instance: Instance, name: string): SettingPlace | undefined {
  const found = findSetting(context, instance, name)
  const target = found ? undefined : flagsTarget(context, instance)
  if (!target) return found
  const suspect = isNodeFile(target) ? { target, field: name } : { target }
  return { name, value: '', suspect, says: prose`${titleOf({ target })} does not set ${code(name)}` }
}

/** Finds an existing path that differs from `path` by a typo in one of its names. */
export function nearestPath(node: ObservedNode, path: string): string | undefined {
  const parts = path.split('/')
  for (const [index, part] of parts.entries()) {
    const siblings = index === 0 ? [] : namesIn(node, parts.slice(0, index).join('/') || '/')
    const name = nearestName(part, siblings)
    const candidate = name && parts.with(index, name).join('/')
    if (candidate && findFile(node, candidate)) return candidate
  }
  return undefined
}

export const suggestion = (name: string | undefined): Prose => (name ? prose` Did you mean ${code(name)}?` : '')
