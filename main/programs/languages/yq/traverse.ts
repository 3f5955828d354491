import { matchesWildcard } from '../../lib/wildcard.ts'
import { integerOf, mergedItems, nothing, YqError, type YamlNode } from './node.ts'

/**
 * Looks up a map's value or a sequence's item. With `creates`, a missing one is added as null, ready for assignment.
 */
export function child(of: YamlNode, key: YamlNode, creates: boolean, optional = false): YamlNode[] {
  const node = of.resolved
  if (node.isNull && creates)
    Object.assign(node, key.tag === '!!int' ? { kind: 'seq', tag: '!!seq' } : { kind: 'map', tag: '!!map' }, {
      value: '',
    })
  if (node.kind === 'map') {
    const found = (key.value === '<<' ? node.items : mergedItems(node)).filter((item) =>
      matchesWildcard(item.key!.value, key.value),
    )
    if (found.length > 0 || !creates) return key.value.includes('*') ? found : found.slice(-1)
    if (node.items.length === 0) node.style = ''
    return [node.adopt(nothing(), key.copy())]
  }
  if (node.kind !== 'seq') return []
  if (!/^-?\d+$/.test(key.value)) {
    if (optional) return []
    throw new YqError(
      `cannot index array with '${key.value}' (strconv.ParseInt: parsing "${key.value}": invalid syntax)`,
    )
  }
  const index = Number(integerOf(key))
  if (index < -node.items.length) throw new YqError(`index [${index}] out of range, array size is ${node.items.length}`)
  if (index >= node.items.length && !creates) return [nothing()]
  if (node.items.length === 0) node.style = ''
  while (node.items.length <= index) node.adopt(nothing())
  return [node.items.at(index)!]
}

/** `.[]`: a map's values or a sequence's items. */
export function children({ resolved }: YamlNode): YamlNode[] {
  return resolved.kind === 'map' ? mergedItems(resolved) : resolved.items
}

/** Removes nodes from their collections. Removing a map key removes the whole entry. */
export function remove(nodes: readonly YamlNode[]): void {
  const toDelete = new Set(nodes)
  for (const parent of new Set(nodes.map((node) => node.parent))) {
    if (!parent) continue
    parent.items = parent.items.filter((item) => !toDelete.has(item) && !toDelete.has(item.key!))
    if (parent.kind === 'seq') parent.items.forEach((item, at) => (item.key!.value = String(at)))
  }
}
