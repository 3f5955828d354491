import type { ApiResponse } from '../../../../preload/contract/api.ts'
import type { Bridge } from '../../../../preload/contract/bridge.ts'
import type { CopyReport } from '../../../../preload/contract/remote.ts'
import { defaultSpec } from '../../specs/default-spec.ts'
import { Lab, type LabOptions } from '../../lifecycle/lab.ts'
import { LabStore } from '../../store/lab-store.ts'
import { LabUsageError } from '../../errors/usage-error.ts'
import { validNamespace } from '../client/connection.ts'
import { parseJson } from '../client/http.ts'
import type { RemoteCluster } from '../client/remote-cluster.ts'
import { collectionPath, subjectOf, type Manifest } from './kinds.ts'
import { planCopy } from './plan.ts'
import { readNamespace } from './read-namespace.ts'

/** Creates a stored lab from a real namespace. A copy that fails or is disconnected leaves no lab. */
export async function copyNamespace(
  source: RemoteCluster,
  { namespace, lab: name }: { readonly namespace: string; readonly lab: string },
  { home, product, host }: LabOptions,
): Promise<CopyReport> {
  if (['kube-system', 'kube-public', 'kube-node-lease', 'local-path-storage'].includes(validNamespace(namespace)))
    throw new LabUsageError(`namespace "${namespace}" cannot be copied, because the lab needs its own`)
  const store = new LabStore(home)
  store.checkAvailable(name)
  const contents = await readNamespace(source, namespace)
  const { objects, images, changed, skipped } = planCopy(namespace, contents)
  const spec = { ...defaultSpec(name), images }
  await store.create(name, spec)
  const lab = new Lab({ name, spec, home, product, host, ephemeral: false, port: 0, speed: 1, launchedAt: Date.now() })
  const copied: string[] = []
  try {
    await lab.start()
    const bridge = lab.bridge!
    const metadata = { name: namespace, labels: contents.labels }
    const created = await create(bridge, '/api/v1/namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata })
    if (created.status >= 400) throw new Error(rejection(created))
    for (const object of objects) {
      source.connection.closed.throwIfAborted()
      const subject = subjectOf(object)
      const response = await create(bridge, collectionPath(object.kind, namespace), object)
      if (response.status >= 400) skipped.unshift({ subject, reason: rejection(response) })
      else copied.push(subject)
      const { warning } = response.headers
      if (warning) changed.push({ subject, reason: `Warning: ${warning.replace(/299 - |\\(?=")/g, '')}` })
    }
    await lab.dispose()
  } catch (error) {
    await lab.dispose()
    await store.erase(name)
    throw error
  }
  return { lab: name, copied, changed: changed.filter(({ subject }) => copied.includes(subject)), skipped }
}

/** Merges into what the lab already has, such as the default ServiceAccount. */
async function create(bridge: Bridge, collection: string, object: Manifest): Promise<ApiResponse> {
  const send = (method: 'POST' | 'PATCH', path: string, type: string): Promise<ApiResponse> =>
    bridge.call('api.request', { method, path, headers: { 'content-type': type }, body: JSON.stringify(object) })
  const response = await send('POST', collection, 'application/json')
  if (response.status !== 409) return response
  return send('PATCH', `${collection}/${encodeURIComponent(object.metadata.name)}`, 'application/merge-patch+json')
}

function rejection({ status, body }: ApiResponse): string {
  return `Rejected by the lab: ${parseJson<{ message?: string }>(body)?.message ?? status}`
}
