import { isObject } from '../../../api/machinery/json-value.ts'

/** Most lists of the API are sets or maps. In these, the position of an item has an effect. */
const orderedFields = new Set(
  'args clusterIPs command envFrom filters initContainers ipFamilies mutations nameservers searches variables'.split(
    ' ',
  ),
)

function isOrdered(field: string, list: readonly unknown[]): boolean {
  // A variable can refer only to an earlier one, and the first rule of a failure policy that matches decides.
  if (field === 'env') return JSON.stringify(list).includes('$(')
  return orderedFields.has(field) || list.some((item) => isObject(item) && 'action' in item)
}

function canonical(field: string, value: unknown): string {
  if (Array.isArray(value)) {
    const items = value.map((item) => canonical('', item))
    return `[${(isOrdered(field, value) ? items : items.sort()).join()}]`
  }
  if (!isObject(value)) return String(JSON.stringify(value))
  const entries = Object.entries(value).map(([key, part]) => `${JSON.stringify(key)}:${canonical(key, part)}`)
  return `{${entries.sort().join()}}`
}

/** Whether two values of a field are equal, apart from an order that has no effect. */
export function equalInAnyOrder(field: string, a: unknown, b: unknown): boolean {
  return canonical(field, a) === canonical(field, b)
}

export function itemName(item: unknown): unknown {
  return isObject(item) ? item.name : undefined
}

/** The value, with its lists in the model's order wherever the order has no effect. New items come last. */
export function inOrderOf<T>(model: unknown, value: T, field = ''): T {
  if (equalInAnyOrder(field, model, value)) return model as T
  if (isObject(model) && isObject(value))
    return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, inOrderOf(model[key], part, key)])) as T
  if (!Array.isArray(model) || !Array.isArray(value)) return value
  const placed = value.map((item: unknown) => {
    const same = model.findIndex((known) => equalInAnyOrder('', known, item))
    const index = same < 0 && itemName(item) ? model.findIndex((known) => itemName(known) === itemName(item)) : same
    return { item: inOrderOf(model[index], item), index: index < 0 ? model.length : index }
  })
  if (!isOrdered(field, value)) placed.sort((a, b) => a.index - b.index)
  return placed.map(({ item }) => item) as T
}
