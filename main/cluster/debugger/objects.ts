import type { ObjectRef } from '../../../preload/contract/debugger.ts'
import type { KindName } from '../../api/client/loop/registry.ts'
import { parseGroupVersion, type KubeObject } from '../../api/machinery/object.ts'

export function refOf(object: KubeObject, kind?: KindName): ObjectRef {
  return {
    group: kind?.group ?? parseGroupVersion(object.apiVersion ?? '').group,
    kind: kind?.kind ?? object.kind ?? '',
    namespace: object.metadata.namespace ?? '',
    name: object.metadata.name,
  }
}

export const refText = ({ kind, name }: ObjectRef): string => `${kind} ${name}`.trim()
