import { stringify } from 'yaml'
import { byIdentity, changesBetween, isBookkeeping } from '../../../../main/api/machinery/object-changes.ts'
import type { FieldPath } from '../../../../main/explain/objects/field-path.ts'

/** One field that differs between two versions of an object. */
export interface Change {
  /** The field path, such as `spec.template.spec.containers[nginx].image`. */
  readonly path: string
  /** The old value as YAML. Absent if the field was added. */
  readonly before?: string
  /** The new value as YAML. Absent if the field was removed. */
  readonly after?: string
}

/** Diffs two versions of an object, with spec changes first. List elements are matched by their identifying field. */
export function differences(before: unknown, after: unknown): Change[] {
  return changesBetween(before, after, { pairing: byIdentity, isIgnored: (path) => isBookkeeping(path, 'version') })
    .sort((a, b) => weightOf(a.path) - weightOf(b.path))
    .map((change) => ({
      path: change.path.reduce(childPath, ''),
      ...(change.before !== undefined && { before: textOf(change.before) }),
      ...(change.after !== undefined && { after: textOf(change.after) }),
    }))
}

/** Sort order: spec, metadata, status, then timestamps and bookkeeping. */
function weightOf(path: FieldPath): number {
  if (isBookkeeping(path) || /Time(stamp)?$/.test(String(path.at(-1)))) return 3
  return ['metadata', 'status'].indexOf(String(path[0])) + 1
}

function childPath(path: string, key: string | number): string {
  if (typeof key === 'number') return `${path}[${key}]`
  if (key.startsWith('[')) return path + key
  if (/^[\w-]+$/.test(key)) return path === '' ? key : `${path}.${key}`
  return `${path}[${JSON.stringify(key)}]`
}

function textOf(value: unknown): string {
  if (typeof value === 'string') return value === '' ? '""' : value
  if (Array.isArray(value) && !value.some((item) => typeof item === 'object')) return JSON.stringify(value)
  return stringify(value, { lineWidth: 0, aliasDuplicateObjects: false }).trimEnd()
}
