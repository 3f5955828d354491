import type { KubeObject } from '../../../api/machinery/object.ts'
import type { ApiServer } from '../../../control-plane/apiserver/server.ts'
import type { ObjectName } from './declaration.ts'
import type { ObjectKey } from './start-state.ts'

export const rbacGroup = 'rbac.authorization.k8s.io'

/** The cluster's present objects. They come from a watch cache, so reading them leaves no trace and takes no time. */
export interface Objects {
  get(key: ObjectKey): KubeObject | undefined
  list<T extends KubeObject>(group: string, resource: string, namespace?: string): T[]
}

/** Undefined unless the server is ready. */
export function objectsOf(server: Pick<ApiServer, 'cacheOf'> | undefined): Objects | undefined {
  const cacheOf = server?.cacheOf
  if (!cacheOf?.('', 'namespaces')) return undefined
  return {
    get: ({ group, resource, namespace, name }) =>
      cacheOf(group, resource)?.get(namespace ? `${namespace}/${name}` : name),
    list<T extends KubeObject>(group: string, resource: string, namespace?: string): T[] {
      const found: T[] = []
      cacheOf(group, resource)?.scan(namespace, (object) => found.push(object as T) > 0)
      return found
    },
  }
}

export function nameOf({ kind = '', metadata: { namespace = '', name = '' } }: KubeObject): ObjectName {
  return { kind, namespace, name }
}

/** `Deployment web in the namespace shop`. */
export function describe(object: KubeObject): string {
  const { kind, namespace, name } = nameOf(object)
  return `${kind} ${name}${namespace && ` in the namespace ${namespace}`}`
}
