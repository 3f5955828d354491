import { stringify } from 'yaml'

/** One field that differs between two versions of an object. */
export interface Change {
  /** The field path, such as `spec.template.spec.containers[nginx].image`. */
  readonly path: string
  /** The old value as YAML. Absent if the field was added. */
  readonly before?: string
  /** The new value as YAML. Absent if the field was removed. */
  readonly after?: string
}

/** Fields that identify a list element, most reliable first. */
const identities = ['uid', 'name', 'type', 'key', 'ip', 'containerPort', 'port', 'topologyKey', 'mountPath'] as const

/** Omitted from diffs: every write changes them, and the revision list already shows them. */
const ignoredPaths = new Set(['metadata.managedFields', 'metadata.resourceVersion'])

/** Diffs two versions of an object, with spec changes first. List elements are matched by their identifying field. */
export function differences(before: unknown, after: unknown): Change[] {
  const changes: Change[] = []
  compare(before, after, '', changes)
  return changes
    .map((change, index) => ({ change, index }))
    .sort((a, b) => weightOf(a.change.path) - weightOf(b.change.path) || a.index - b.index)
    .map(({ change }) => change)
}

/** Sort order: spec, metadata, status, then timestamps and generation counters. */
function weightOf(path: string): number {
  if (/(Time|Timestamp|[oO]bservedGeneration)$|^metadata\.generation$/.test(path)) return 3
  return path.startsWith('status.') || path === 'status' ? 2 : path.startsWith('metadata.') ? 1 : 0
}

function compare(before: unknown, after: unknown, path: string, changes: Change[]): void {
  if (ignoredPaths.has(path) || before === after) return
  if (isRecord(before) && isRecord(after)) {
    for (const key of new Set([...Object.keys(after), ...Object.keys(before)]))
      compare(before[key], after[key], childPath(path, key), changes)
    return
  }
  if (Array.isArray(before) && Array.isArray(after)) return compareLists(before, after, path, changes)
  changes.push({
    path,
    ...(before !== undefined && { before: textOf(before) }),
    ...(after !== undefined && { after: textOf(after) }),
  })
}

function compareLists(before: readonly unknown[], after: readonly unknown[], path: string, changes: Change[]): void {
  const identity = identities.find((field) => [before, after].every((list) => isKeyedBy(list, field)))
  if (identity) {
    const named = (list: readonly unknown[]): Map<string, unknown> =>
      new Map(list.map((item) => [String((item as Record<string, unknown>)[identity]), item]))
    const [old, now] = [named(before), named(after)]
    for (const name of new Set([...now.keys(), ...old.keys()]))
      compare(old.get(name), now.get(name), `${path}[${name}]`, changes)
  } else if ([...before, ...after].some(isRecord)) {
    for (let index = 0; index < Math.max(before.length, after.length); index++)
      compare(before[index], after[index], `${path}[${index}]`, changes)
  } else if (JSON.stringify(before) !== JSON.stringify(after))
    changes.push({ path, before: textOf(before), after: textOf(after) })
}

function isKeyedBy(list: readonly unknown[], field: string): boolean {
  const values = list.map((item) => (isRecord(item) ? item[field] : undefined))
  return values.every((value) => value !== undefined) && new Set(values).size === values.length
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

function childPath(path: string, key: string): string {
  if (/^[\w-]+$/.test(key)) return path === '' ? key : `${path}.${key}`
  return `${path}[${JSON.stringify(key)}]`
}

function textOf(value: unknown): string {
  if (typeof value === 'string') return value === '' ? '""' : value
  if (Array.isArray(value) && !value.some((item) => typeof item === 'object')) return JSON.stringify(value)
  return stringify(value, { lineWidth: 0, aliasDuplicateObjects: false }).trimEnd()
}
