import type { ContainerPort, Pod } from '../../../api/generated/types.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import type { Labels } from '../../../api/machinery/labels.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { isSystemNamespace } from '../../../api/machinery/system-namespace.ts'
import { restoredAt, valueAt, type FieldChange } from './fields.ts'
import { isRead, possibleReaders, someField } from './metadata-readers.ts'
import type { Objects } from './objects.ts'

/** Fields that only describe an object, or say how much of its past is kept and reported. */
const cosmetic =
  /^(description|spec\.(revisionHistoryLimit|progressDeadlineSeconds|(successful|failed)JobsHistoryLimit))$|ontainers\.[^.]+\.terminationMessage(Path|Policy)$/
/** The kinds that templates create, by the template's key. */
const templateKinds: Readonly<Record<string, string>> = { template: 'Pod', jobTemplate: 'Job' }

/**
 * Decides whether a change can alter what runs, what is served or who may do what, or loses data. A field that is not
 * known to be harmless counts as harm.
 */
export class Harm {
  readonly #objects: Objects
  #listed: KubeObject[] | undefined

  constructor(objects: Objects) {
    this.#objects = objects
  }

  /** Most checks find no change, and must not pay for this list. */
  get #readers(): readonly KubeObject[] {
    return (this.#listed ??= possibleReaders(this.#objects))
  }

  isHarmless(change: FieldChange, before: KubeObject, now: KubeObject): boolean {
    const { keys, path } = change
    const [metadata, field, key = ''] = keys.slice(-3)
    if (metadata === 'metadata' && (field === 'labels' || field === 'annotations')) {
      const [old, after] = [before, now].map((object) => (valueAt(object, keys.slice(0, -1)) ?? {}) as Labels)
      const carrier = carrierOf(now, keys.slice(0, -3))
      return carrier !== undefined && !isRead({ carrier, field, key, before: old!, after: after! }, this.#readers)
    }
    const ports = portListOf(keys)
    if (ports) return this.#onlyDocument(valueAt(before, ports), valueAt(now, ports), now)
    if (/^(data|binaryData)\./.test(path)) return change.before === undefined && !this.#isKeyRead(now, keys[1] ?? '')
    return cosmetic.test(path)
  }

  /** A container's ports only document it, unless one is published on the node or used by its name. */
  #onlyDocument(before: unknown, after: unknown, workload: KubeObject): boolean {
    const [old = [], now = []] = [before, after] as (ContainerPort[] | undefined)[]
    const missingFrom = (list: ContainerPort[]) => (port: ContainerPort) => !list.some((it) => jsonEqual(it, port))
    const differing = [...old.filter(missingFrom(now)), ...now.filter(missingFrom(old))]
    const names: unknown[] = differing.flatMap(({ name }) => name ?? [])
    const usesName = (reader: KubeObject): boolean =>
      someField(reader, ({ name, value }) => /^(port|targetPort)$/.test(name) && names.includes(value))
    const neighbours = this.#readers.filter(({ metadata }) => metadata.namespace === workload.metadata.namespace)
    return !differing.some(({ hostPort }) => hostPort) && !neighbours.some(usesName)
  }

  /** Whether anything would see a new key of a ConfigMap or Secret. */
  #isKeyRead(source: KubeObject, key: string): boolean {
    const { name: own = '', namespace = '' } = source.metadata
    const { type = 'Opaque' } = source as { type?: string }
    const isPlain = source.kind === 'ConfigMap' || (source.kind === 'Secret' && type === 'Opaque')
    // Components read these by names that no object gives.
    if (!isPlain || isSystemNamespace(namespace)) return true
    return this.#readers.some((reader) => {
      const isInReach = (reader.metadata.namespace ?? namespace) === namespace
      return someField(reader, ({ path, value, parent }) => {
        if (typeof value !== 'string' || path === '.metadata.name') return false
        if (/\.(args|command)$|\.annotations\./.test(path))
          return value.endsWith(`/${own}`) || (isInReach && (value === own || value.endsWith(`=${own}`)))
        if (value !== own || !/(configMap|secret|ref|refs|parameters)\w*(\.name)?$/i.test(path)) return false
        if (path.includes('.ownerReferences.') || !(isInReach || parent.namespace === namespace)) return false
        const chosen = (parent.items as { key?: string }[] | undefined) ?? (parent.key ? [parent] : undefined)
        return !Array.isArray(chosen) || chosen.some((item) => item.key === key)
      })
    })
  }
}

/** `now` without these harmless changes. */
export const restored = (changes: readonly FieldChange[], before: KubeObject, now: KubeObject): KubeObject =>
  changes.reduce((object, { keys }) => restoredAt(portListOf(keys) ?? keys, before, object) as KubeObject, now)

/** The keys of the container's list of ports that the field is part of, if any. */
function portListOf(keys: readonly string[]): string[] | undefined {
  const index = keys.findIndex((key, at) => key === 'ports' && /^(initC|c)ontainers$/.test(keys[at - 2] ?? ''))
  return index < 0 ? undefined : keys.slice(0, index + 1)
}

/** The object itself, or what its template at these keys creates. */
function carrierOf(object: KubeObject, keys: readonly string[]): KubeObject | undefined {
  if (keys.length === 0) return object
  const kind = templateKinds[keys.at(-1) ?? '']
  const { spec } = (valueAt(object, keys) ?? {}) as Pod
  return kind
    ? ({ apiVersion: '', kind, metadata: { name: '', namespace: object.metadata.namespace }, spec } as KubeObject)
    : undefined
}
