import type { Manifest } from './kinds.ts'

interface Reference {
  readonly name?: string
  readonly secretName?: string
  readonly key?: string
  readonly items?: readonly { readonly key: string }[]
  readonly optional?: boolean
}

/** The Secrets that the workloads require, with the keys they name. */
export function requiredSecrets(objects: readonly Manifest[]): Map<string, string[]> {
  const found = new Map<string, string[]>()
  const visit = (parent: object): void => {
    for (const [field, value] of Object.entries(parent) as [string, unknown][]) {
      if (typeof value !== 'object' || value === null) continue
      const { secretName, name = secretName, key, items = [], optional } = value as Reference
      if (['secret', 'secretRef', 'secretKeyRef'].includes(field) && name && !optional)
        found.set(name, [...(found.get(name) ?? []), ...(key ? [key] : items.map((item) => item.key))])
      visit(value)
    }
  }
  for (const { spec = {} } of objects) visit(spec)
  return found
}
