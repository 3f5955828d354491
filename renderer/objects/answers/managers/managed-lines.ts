import type { JsonObject } from '../../../../main/api/machinery/json-value.ts'
import { childNode, managedFieldsOf } from '../../../../main/explain/objects/field-managers.ts'
import type { FieldPath } from '../../../../main/explain/objects/field-path.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { typeOf } from '../../../../main/explain/objects/relations/object-reader.ts'
import { scalarText } from '../../parts/scalar-text.ts'
import { yamlFields } from '../../parts/yaml-fields.ts'

export interface ManagedLine {
  readonly text: string
  readonly path: string
  /** The path with its list indexes. */
  readonly steps: FieldPath
  /** Indexes into `managedFields`. Several managers can share a field. */
  readonly managers: readonly number[]
  /** Undefined if the line is only the key of nested fields. */
  readonly value?: string
}

/** A manager's FieldsV1 node at the field that is being visited. */
interface Claim {
  readonly manager: number
  readonly node: JsonObject
}

/** A map or list around the field that is being visited. `inherited` are the managers that own it whole. */
interface Parent {
  readonly claims: readonly Claim[]
  readonly inherited: readonly number[]
}

const valueLengthMax = 60
/** Further lines are not shown. */
export const managedLinesMax = 5_000

/**
 * An object's YAML, with each line's managers. FieldsV1 writes an atomic map, which is owned whole, like a map that was
 * sent empty and then defaulted. `isAtomic` tells them apart.
 */
export function managedLines(object: ApiObject, isAtomic: (path: readonly string[]) => boolean): ManagedLine[] {
  const result: ManagedLine[] = []
  const isSecret = typeOf(object) === 'Secret'
  const rootClaims = managedFieldsOf(object).map(({ fieldsV1 }, manager) => ({
    manager,
    node: (fieldsV1 ?? {}) as JsonObject,
  }))
  const parents: Parent[] = [{ claims: rootClaims, inherited: [] }]
  for (const { steps, value, start, isLeaf, isItem } of yamlFields(trackedFields(object), valueLengthMax)) {
    if (result.length >= managedLinesMax) break
    const { claims, inherited } = parents[steps.length - 1]!
    const last = steps.at(-1)!
    const keys = steps.filter((step) => typeof step === 'string')
    const own = claims.flatMap(({ manager, node }) => {
      const child = childNode(node, last, value)
      return child ? [{ manager, node: child }] : []
    })
    const whole = own.filter(({ node }) => Object.keys(node).length === 0).map(({ manager }) => manager)
    const line = { path: keys.join('.'), steps, managers: [...inherited, ...whole] }
    if (isLeaf) {
      const isHidden = isSecret && /^(data|metadata\.annotations)\./.test(line.path)
      const shown = isHidden ? '(hidden)' : scalarText(value, valueLengthMax)
      result.push({ ...line, text: `${start} ${shown}`, value: shown })
      continue
    }
    const isWhole =
      whole.length > 0 && whole.length === own.length && (isItem || Array.isArray(value) || isAtomic(keys))
    if (!isItem) result.push({ ...line, text: start })
    parents[steps.length] = { claims: own, inherited: isWhole ? line.managers : inherited }
  }
  return result
}

function trackedFields(object: ApiObject): object {
  // The server owns these, and tracks no manager for them.
  const untracked = ['name', 'namespace', 'uid', 'resourceVersion', 'generation', 'creationTimestamp', 'managedFields']
  const metadata = Object.fromEntries(Object.entries(object.metadata).filter(([key]) => !untracked.includes(key)))
  // The spec comes first, because it is what users ask about.
  const body = Object.entries(object).filter(([key]) => !['apiVersion', 'kind', 'metadata'].includes(key))
  return { ...Object.fromEntries(body), ...(Object.keys(metadata).length > 0 && { metadata }) }
}
