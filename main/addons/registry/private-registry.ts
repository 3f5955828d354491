import type { Container, DaemonSet, Deployment, Volume } from '../../api/generated/types.ts'
import type { KubeObject } from '../../api/machinery/object.ts'

const namespace = 'private-registry'

/** Turns an object of the open registry into one of a second registry, with a password and its own port. */
export function privateRegistry(object: KubeObject): KubeObject {
  if (object.kind === 'Namespace') return { ...object, metadata: { ...object.metadata, name: namespace } }
  const moved = { ...object, metadata: { ...object.metadata, namespace } }
  if (object.kind === 'DaemonSet') return withContainer(moved, () => ({ env: [{ name: 'PORT', value: '5001' }] }))
  if (object.kind !== 'Deployment') return moved
  return withContainer(
    moved,
    ({ env = [], volumeMounts = [] }) => ({
      env: [
        ...env,
        { name: 'REGISTRY_AUTH_HTPASSWD_REALM', value: 'Registry Realm' },
        { name: 'REGISTRY_AUTH_HTPASSWD_PATH', value: '/auth/htpasswd' },
      ],
      volumeMounts: [...volumeMounts, { name: 'auth', mountPath: '/auth', readOnly: true }],
    }),
    [{ name: 'auth', secret: { secretName: 'htpasswd' } }],
  )
}

function withContainer(
  workload: KubeObject,
  change: (container: Container) => Partial<Container>,
  added: readonly Volume[] = [],
): KubeObject {
  const spec = (workload as Deployment | DaemonSet).spec!
  const pod = spec.template.spec!
  const containers = pod.containers.map((container) => ({ ...container, ...change(container) }))
  const template = { ...spec.template, spec: { ...pod, containers, volumes: [...pod.volumes!, ...added] } }
  const changed = { ...workload, spec: { ...spec, template } }
  return changed
}
