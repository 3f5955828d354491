import type { Suspect } from '../../../preload/contract/finding.ts'
import type { Container } from '../../api/generated/types.ts'
import { decodeBase64Text } from '../../api/machinery/codec/base64.ts'
import type { FieldPath } from '../objects/field-path.ts'
import type { ApiObject } from '../objects/object.ts'
import { dependenciesOf } from '../objects/relations/references.ts'
import { inputsOf, mountedFiles, occurrences } from './rules/container-inputs.ts'
import type { Snapshot, Stored } from './snapshot.ts'
import { fieldOf, podField, workloadOf } from './suspects.ts'

type Pod = Stored<'Pod'>

export interface PlacedContainer {
  readonly container: Container
  readonly path: FieldPath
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
  const inputs = containersOf(pod)
    .filter((each) => container === undefined || each.container.name === container)
    .flatMap(({ container: spec, path }) => inputsOf({ object: pod, snapshot, spec, path }))
  for (const word of words.map(String).filter(Boolean)) {
    const [found] = occurrences(word, inputs)
    if (found) return found.input.suspect(around(found.line, word))
  }
  return undefined
}

/** Finds the ConfigMap or Secret behind a line of a mounted file. `place` is `path:line`. */
export function mountedLine(pod: Pod, place: string, line: string, snapshot: Snapshot): Suspect | undefined {
  return containersOf(pod)
    .flatMap(({ container: spec, path }) => mountedFiles({ object: pod, snapshot, spec, path }))
    .find(({ path }) => place.startsWith(`${path}:`))
    ?.suspect(line)
}

interface Password {
  readonly variable: Suspect
  /** The key that holds it, if it comes from a Secret. */
  readonly stored: Suspect | undefined
  readonly secret: string
  readonly value: string
}

export const passwordNames = /PASS|PWD|AUTH/

export function passwordsOf(pod: Stored<'Pod'>, snapshot: Snapshot): Password[] {
  return containersOf(pod).flatMap(({ container, path }) =>
    (container.env ?? []).flatMap(({ name, value = '', valueFrom }, index): Password[] => {
      if (!passwordNames.test(name)) return []
      const { name: secret = '', key = '' } = valueFrom?.secretKeyRef ?? {}
      const source = snapshot.get('Secret', secret, pod.metadata.namespace)
      const variable = podField(pod, [...path, 'env', index], snapshot, source ? `${name}, from key ${key}` : name)
      const stored = source && fieldOf(source, ['data', key])
      return [{ variable, stored, secret, value: source ? decodeBase64Text(source.data?.[key] ?? '') : value }]
    }),
  )
}

const lineMax = 90

function around(line: string, word: string): string {
  if (line.length <= lineMax) return line
  const start = Math.max(0, line.indexOf(word) - lineMax / 3)
  return `${start > 0 ? '…' : ''}${line.slice(start, start + lineMax)}${start + lineMax < line.length ? '…' : ''}`
}
