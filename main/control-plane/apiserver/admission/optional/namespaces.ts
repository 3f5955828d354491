/** Namespace admission plugins that are disabled by default. */
import { namespaceKind } from '../../../../api/kinds/core/cluster/namespace.ts'
import { notFound } from '../../../../api/machinery/status-error.ts'
import type { KubeObject } from '../../../../api/machinery/object.ts'
import type { OwnObjects } from '../../bootstrap/own-objects.ts'
import type { AdmissionAttributes, AdmissionPlugin } from '../admission.ts'

function isInside({ kind, namespace }: AdmissionAttributes): boolean {
  return namespace !== '' && !(kind.group === '' && kind.plural === 'namespaces')
}

/** Creates an object's namespace if it does not exist. */
export function namespaceAutoProvision(own: OwnObjects): AdmissionPlugin {
  return {
    name: 'NamespaceAutoProvision',
    handles: (attributes) => attributes.operation === 'CREATE' && !attributes.dryRun && isInside(attributes),
    admit: ({ namespace }) =>
      own.ensure(namespaceKind, { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } }),
  }
}

/** Rejects writes to a namespace that does not exist. `read` reads from etcd. */
export function namespaceExists(parts: {
  readonly cached: (name: string) => KubeObject | undefined
  readonly read: (name: string) => Promise<KubeObject | undefined>
}): AdmissionPlugin {
  return {
    name: 'NamespaceExists',
    handles: (attributes) => attributes.operation !== 'CONNECT' && isInside(attributes),
    validate({ namespace }) {
      if (parts.cached(namespace)) return
      return parts.read(namespace).then((found) => {
        if (!found) throw notFound({ group: '', resource: 'namespaces' }, namespace)
      })
    },
  }
}
