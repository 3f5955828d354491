import type { Suspect } from '../../../preload/contract/finding.ts'
import type { Container } from '../../../main/api/generated/types.ts'
import type { FieldPath } from '../../shared/api/field-path.ts'
import type { ApiObject } from '../../shared/api/object.ts'
import { dependenciesOf } from '../relations/references.ts'
import type { Snapshot, Stored } from './snapshot.ts'
import { fieldOf, podField, workloadOf } from './suspects.ts'

type Pod = Stored<'Pod'>

export interface PlacedContainer {
  readonly container: Container
  readonly path: FieldPath
}

/** Text that a container reads: an argument, a variable, or a key of a ConfigMap or Secret. */
interface Setting {
  readonly text: string
  readonly suspect: (line: string) => Suspect
}

export function containersOf({ spec }: Pod): PlacedContainer[] {
  return (['containers', 'initContainers'] as const).flatMap((list) =>
    (spec?.[list] ?? []).map((container, index) => ({ container, path: ['spec', list, index] })),
  )
}

/** The pod's workload, and the ConfigMaps, Secrets, claims and service account that it uses. */
export function partsOf(pod: Pod, snapshot: Snapshot): ApiObject[] {
  const { namespace } = pod.metadata
  return [
    workloadOf(pod, snapshot),
    ...dependenciesOf(pod).flatMap(({ kind, name }) => snapshot.get(kind, name, namespace) ?? []),
    ...[snapshot.get('ServiceAccount', pod.spec?.serviceAccountName ?? '', namespace) ?? []].flat(),
  ]
}

function decoded(base64: string): string {
  try {
    return atob(base64)
  } catch {
    return ''
  }
}

function settingsOf(pod: Pod, { container, path }: PlacedContainer, snapshot: Snapshot): Setting[] {
  const own = (text: string | undefined, ...field: FieldPath): Setting[] =>
    text ? [{ text, suspect: (line) => podField(pod, [...path, ...field], snapshot, line) }] : []
  const keys = (kind: 'ConfigMap' | 'Secret', name = '', only?: string): Setting[] => {
    const object = snapshot.get(kind, name, pod.metadata.namespace)
    if (!object) return []
    return Object.entries(object.data ?? {})
      .filter(([key]) => only === undefined || key === only)
      .map(([key, text]) => ({
        text: kind === 'Secret' ? decoded(text) : text,
        suspect: (line) => fieldOf(object, ['data', key], line),
      }))
  }
  const volumes = (pod.spec?.volumes ?? []).filter(
    ({ name }) => !name.startsWith('kube-api-access-') && container.volumeMounts?.some((mount) => mount.name === name),
  )
  return [
    ...(container.env ?? []).flatMap(({ value, valueFrom }, index) => [
      ...own(value, 'env', index, 'value'),
      ...keys('ConfigMap', valueFrom?.configMapKeyRef?.name, valueFrom?.configMapKeyRef?.key),
      ...keys('Secret', valueFrom?.secretKeyRef?.name, valueFrom?.secretKeyRef?.key),
    ]),
    ...(['command', 'args'] as const).flatMap((list) =>
      (container[list] ?? []).flatMap((word, index) => own(word, list, index)),
    ),
    ...(container.envFrom ?? []).flatMap(({ configMapRef, secretRef }) => [
      ...keys('ConfigMap', configMapRef?.name),
      ...keys('Secret', secretRef?.name),
    ]),
    ...volumes.flatMap(({ configMap, secret, projected }) => [
      ...keys('ConfigMap', configMap?.name),
      ...keys('Secret', secret?.secretName),
      ...(projected?.sources ?? []).flatMap((source) => keys('ConfigMap', source.configMap?.name)),
    ]),
  ]
}

const escaped = (text: string): string => text.replace(/[^\w]/g, '\\$&')

/**
 * The setting from which a pod has a value, such as a host name or a port. Of several `words`, the first that occurs
 * counts, so pass the most specific first. Without `container`, every container is searched.
 */
export function settingWith(
  pod: Pod,
  words: readonly (string | number)[],
  snapshot: Snapshot,
  container?: string,
): Suspect | undefined {
  const settings = containersOf(pod)
    .filter((each) => container === undefined || each.container.name === container)
    .flatMap((each) => settingsOf(pod, each, snapshot))
  for (const word of words.map(String).filter(Boolean)) {
    const before = /^\w/.test(word) ? '(?<![\\w.-])' : ''
    const pattern = new RegExp(`${before}${escaped(word)}(?![\\w-]|\\.\\w)`)
    for (const { text, suspect } of settings) {
      const line = text.includes(word) && text.split('\n').find((each) => pattern.test(each) && !/^\s*#/.test(each))
      if (line) return suspect(around(line.trim(), word))
    }
  }
  return undefined
}

const lineMax = 90

function around(line: string, word: string): string {
  if (line.length <= lineMax) return line
  const start = Math.max(0, line.indexOf(word) - lineMax / 3)
  return `${start > 0 ? '…' : ''}${line.slice(start, start + lineMax)}${start + lineMax < line.length ? '…' : ''}`
}
