/** The text that a container is given: its command, variables, mount paths and mounted files. */
import type { Suspect } from '../../../../preload/contract/finding.ts'
import type { KeyToPath, Volume } from '../../../api/generated/types.ts'
import { decodeBase64Text } from '../../../api/machinery/codec/base64.ts'
import { nearestName } from '../../../api/machinery/nearest-name.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { pathText, type FieldPath } from '../../objects/field-path.ts'
import { code } from '../diagnosis.ts'
import type { Stored } from '../snapshot.ts'
import { fieldOf } from '../suspects.ts'
import { containerField, type PodContainer } from './container-subject.ts'

export interface ContainerInput {
  readonly text: string
  /** Such as "`args[1]`" or "key `app.conf` of ConfigMap `web`". */
  readonly place: Prose
  readonly isSecret: boolean
  /** Undefined if the text is in the pod's spec. */
  readonly source?: Source
  /** `shown` is the part of the text that matters. */
  readonly suspect: (shown?: string) => Suspect
}

export interface MountedFile extends ContainerInput {
  readonly path: string
  /** The index in `volumeMounts`. */
  readonly mount: number
}

export interface Occurrence<I extends ContainerInput = ContainerInput> {
  readonly input: I
  readonly line: string
  /** From 1. */
  readonly number: number
}

type Source = Stored<'ConfigMap'> | Stored<'Secret'>

function textOf(source: Source, key: string): string {
  const value = source.data?.[key] ?? ''
  if (source.kind !== 'Secret') return value
  try {
    return decodeBase64Text(value)
  } catch {
    // A real cluster's values are hidden.
    return ''
  }
}

function keyInput(source: Source, key: string): ContainerInput {
  return {
    text: textOf(source, key),
    place: prose`key ${code(key)} of ${source.kind} ${code(source.metadata.name)}`,
    isSecret: source.kind === 'Secret',
    source,
    suspect: (shown) => fieldOf(source, ['data', key], shown),
  }
}

function sourceOf({ object, snapshot }: PodContainer, kind: 'ConfigMap' | 'Secret', name = ''): Source | undefined {
  return snapshot.get(kind, name, object.metadata.namespace)
}

export function volumeFiles(
  subject: PodContainer,
  { configMap, secret, projected }: Volume,
): [string, ContainerInput][] {
  const files = (source: Source | undefined, items: readonly KeyToPath[] = []): [string, ContainerInput][] => {
    if (!source) return []
    const listed = items.length > 0 ? items : Object.keys(source.data ?? {}).map((key) => ({ key, path: key }))
    return listed.map(({ key, path }) => [path, keyInput(source, key)])
  }
  return [
    ...files(sourceOf(subject, 'ConfigMap', configMap?.name), configMap?.items),
    ...files(sourceOf(subject, 'Secret', secret?.secretName), secret?.items),
    ...(projected?.sources ?? []).flatMap((each) => [
      ...files(sourceOf(subject, 'ConfigMap', each.configMap?.name), each.configMap?.items),
      ...files(sourceOf(subject, 'Secret', each.secret?.name), each.secret?.items),
    ]),
  ]
}

export function mountedFiles(subject: PodContainer): MountedFile[] {
  return (subject.spec.volumeMounts ?? []).flatMap(({ name, mountPath, subPath }, mount) => {
    const volume = subject.object.spec?.volumes?.find((each) => each.name === name)
    if (!volume || name.startsWith('kube-api-access-')) return []
    const root = mountPath.replace(/\/$/, '')
    return volumeFiles(subject, volume).flatMap(([path, input]) => {
      if (!subPath) return { ...input, mount, path: `${root}/${path}` }
      return `${path}/`.startsWith(`${subPath}/`) ? { ...input, mount, path: root + path.slice(subPath.length) } : []
    })
  })
}

export function fieldInput(subject: PodContainer, field: FieldPath, text: string): ContainerInput {
  return {
    text,
    place: code(pathText(field)),
    isSecret: false,
    suspect: (shown) => containerField(subject, field, shown),
  }
}

export function commandInputs(subject: PodContainer): ContainerInput[] {
  return (['command', 'args'] as const).flatMap((list) =>
    (subject.spec[list] ?? []).map((text, index) => fieldInput(subject, [list, index], text)),
  )
}

export function mountInputs(subject: PodContainer): ContainerInput[] {
  return (subject.spec.volumeMounts ?? []).flatMap(({ name, mountPath }, index) =>
    name.startsWith('kube-api-access-') ? [] : fieldInput(subject, ['volumeMounts', index, 'mountPath'], mountPath),
  )
}

export interface Variable {
  readonly name: string
  /** Where the name is written. */
  readonly declaration: () => Suspect
  readonly value: ContainerInput | undefined
}

export function variablesOf(subject: PodContainer): Variable[] {
  const { env = [], envFrom = [] } = subject.spec
  const own = env.map(({ name, value = '', valueFrom }, index): Variable => {
    const { configMapKeyRef, secretKeyRef } = valueFrom ?? {}
    const reference = configMapKeyRef ?? secretKeyRef
    const source = reference && sourceOf(subject, configMapKeyRef ? 'ConfigMap' : 'Secret', reference.name)
    const literal = { ...fieldInput(subject, ['env', index, 'value'], value), place: prose`variable ${code(name)}` }
    return {
      name,
      declaration: () => containerField(subject, ['env', index, 'name']),
      value: valueFrom ? source && keyInput(source, reference.key) : literal,
    }
  })
  const imported = envFrom.flatMap(({ configMapRef, secretRef, prefix = '' }) => {
    const source = sourceOf(subject, configMapRef ? 'ConfigMap' : 'Secret', (configMapRef ?? secretRef)?.name)
    if (!source) return []
    return Object.keys(source.data ?? {}).map((key): Variable => {
      const value = keyInput(source, key)
      return { name: prefix + key, declaration: value.suspect, value }
    })
  })
  return [...own, ...imported]
}

/** Finds a `PATH` variable that has none of the directories in which images keep their programs. */
export function narrowPath(subject: PodContainer): ContainerInput | undefined {
  const { value } = variablesOf(subject).find(({ name }) => name === 'PATH') ?? {}
  return value && !value.isSecret && !/(^|:)(\/usr(\/local)?)?\/s?bin\/?(:|$)/.test(value.text) ? value : undefined
}

export function inputsOf(subject: PodContainer): ContainerInput[] {
  const values = variablesOf(subject).flatMap(({ value }) => value ?? [])
  return [...commandInputs(subject), ...values, ...mountInputs(subject), ...mountedFiles(subject)]
}

/** Finds the lines that have `word` as a whole word or option, other than comments. */
export function occurrences<I extends ContainerInput>(word: string, inputs: readonly I[]): Occurrence<I>[] {
  // A word such as `:80` brings its own boundary.
  const start = word.startsWith(':') ? '' : '(?<![\\w.-])-{0,2}'
  const pattern = new RegExp(`${start}${word.replace(/\W/g, '\\$&')}(?![\\w-]|\\.\\w)`)
  return inputs
    .filter(({ text }) => text.includes(word))
    .flatMap((input) => input.text.split('\n').map((line, index) => ({ input, line: line.trim(), number: index + 1 })))
    .filter(({ line }) => pattern.test(line) && !line.startsWith('#'))
}

export function placeOf({ input, number }: Occurrence): Prose {
  return input.text.trim().includes('\n') ? prose`line ${number} of ${input.place}` : input.place
}

export const pathsIn = (text: string): string[] => text.match(/(?<![\w/.:-])(?:\/[\w.-]*[\w-])+/g) ?? []

/** Finds a path in the inputs that is similar to `path`. Secrets are left out, since the finding quotes the text. */
export function nearPath(
  path: string,
  inputs: readonly ContainerInput[],
): (Occurrence & { readonly path: string }) | undefined {
  const open = inputs.filter(({ isSecret }) => !isSecret)
  const near = nearestName(path, new Set(open.flatMap(({ text }) => pathsIn(text))))
  const [found] = near ? occurrences(near, open) : []
  return near && found ? { ...found, path: near } : undefined
}
