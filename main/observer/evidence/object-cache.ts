import type { KubeObject } from '../../api/machinery/object.ts'

interface KindName {
  readonly group: string
  readonly kind: string
}

/** The objects as an API server last saw them. */
export interface ObjectCache {
  get<T extends KubeObject>(kind: KindName, namespace: string | undefined, name: string): T | undefined
  list<T extends KubeObject>(kind: KindName, namespace?: string): T[]
}
