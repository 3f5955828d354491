import { maskCredentials } from '../../../main/api/machinery/masking/credentials.ts'
import { asTextMask } from '../../../main/api/machinery/masking/text-mask.ts'
import { maskedData } from '../../../main/explain/objects/secret-mask.ts'

/** Breadcrumbs for a key prefix: each path segment, with the prefix that lists it. */
export function breadcrumbs(prefix: string): { readonly name: string; readonly prefix: string }[] {
  const parts = prefix.split('/').filter(Boolean)
  return parts.map((name, index) => ({ name, prefix: `/${parts.slice(0, index + 1).join('/')}/` }))
}

export interface Folder {
  readonly name: string
  readonly prefix: string
  readonly keys: number
}

/** The direct children of a prefix: folders with their key counts, and leaf keys. */
export function foldersOf<K extends { readonly key: string }>(
  prefix: string,
  keys: readonly K[],
): { readonly folders: Folder[]; readonly own: K[] } {
  const counts = new Map<string, number>()
  const own: K[] = []
  for (const entry of keys) {
    const rest = entry.key.slice(prefix.length)
    const slash = rest.indexOf('/', rest.startsWith('/') ? 1 : 0)
    if (slash < 0) own.push(entry)
    else counts.set(rest.slice(0, slash), (counts.get(rest.slice(0, slash)) ?? 0) + 1)
  }
  return { folders: [...counts].map(([name, count]) => ({ name, prefix: `${prefix}${name}/`, keys: count })), own }
}

/** Pretty-prints JSON with a Secret's values masked, and returns any other value unchanged. */
export function formatValue(value: string): string {
  try {
    return maskCredentials(JSON.stringify(maskedData(JSON.parse(value), asTextMask(maskCredentials)), undefined, 2))
  } catch {
    return value
  }
}
