import type { BridgeError } from '../../../../preload/contract/bridge.ts'
import type { CopyNote } from '../../../../preload/contract/remote.ts'
import { LabUsageError } from '../../errors/usage-error.ts'
import type { RemoteCluster } from '../client/remote-cluster.ts'
import { collectionPath, copiedKinds, type Manifest } from './kinds.ts'

export interface NamespaceContents {
  readonly labels?: Record<string, string>
  readonly objects: readonly Manifest[]
  readonly skipped: readonly CopyNote[]
}

interface List {
  readonly apiVersion: string
  readonly metadata?: { readonly continue?: string }
  readonly items?: readonly Manifest[]
}

interface Discovery {
  readonly items?: readonly {
    readonly metadata?: { readonly name?: string }
    readonly versions?: readonly {
      readonly version: string
      readonly resources?: readonly { readonly resource: string; readonly scope: string; readonly verbs?: string[] }[]
    }[]
  }[]
}

type Source = Pick<RemoteCluster, 'read' | 'readUnredacted'>

const objectsMax = 5_000
const parallelReads = 8
const discoveryType = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'

export async function readNamespace(source: Source, namespace: string): Promise<NamespaceContents> {
  const own = await source.read<Manifest>(`/api/v1/namespaces/${namespace}`).catch((error: BridgeError) => {
    if (error.status?.code === 404) throw new LabUsageError(`namespace "${namespace}" does not exist`)
    if (error.status?.code !== 403) throw error
  })
  const objects: Manifest[] = []
  const skipped: CopyNote[] = []
  for (const kind of Object.keys(copiedKinds)) {
    try {
      let next = ''
      do {
        const page = await source.readUnredacted<List>(
          `${collectionPath(kind, namespace)}?continue=${encodeURIComponent(next)}`,
        )
        for (const item of page.items ?? []) objects.push({ ...item, kind, apiVersion: page.apiVersion })
        if (objects.length > objectsMax) throw new LabUsageError(`the namespace has more than ${objectsMax} objects`)
        next = page.metadata?.continue ?? ''
      } while (next)
    } catch (error) {
      // Any other failure would leave a partial copy.
      if (![403, 404].includes((error as BridgeError).status?.code ?? 0)) throw error
      skipped.push({ subject: kind, reason: unreadable(error as BridgeError) })
    }
  }
  if (objects.length === 0) throw new LabUsageError(`namespace "${namespace}" has nothing that this user may read`)
  return { labels: own?.metadata.labels, objects, skipped: [...skipped, ...(await otherResources(source, namespace))] }
}

/** Names the resources that are in use in the namespace but not copied. */
async function otherResources(source: Source, namespace: string): Promise<CopyNote[]> {
  const paths = new Map<string, string>()
  for (const root of ['/api', '/apis'])
    for (const { metadata, versions = [] } of (await source.read<Discovery>(root, discoveryType)).items ?? [])
      for (const { version, resources = [] } of versions)
        for (const { resource, scope, verbs } of resources) {
          const group = metadata?.name ? [metadata.name] : []
          const name = [resource, ...group].join('.')
          if (scope === 'Namespaced' && verbs?.includes('list') && verbs.includes('create') && !paths.has(name))
            paths.set(name, [root, ...group, version, 'namespaces', namespace, resource].join('/'))
        }
  const copied = Object.keys(copiedKinds).map((kind) => collectionPath(kind, namespace))
  const notes: CopyNote[] = []
  const queue = [...paths].filter(([, path]) => !copied.includes(path)).values()
  const work = async (): Promise<void> => {
    for (const [subject, path] of queue) {
      const reason = await source
        .read<List>(`${path}?limit=1`)
        .then(({ items }) => items?.length && 'This kind is not copied', unreadable)
      if (reason) notes.push({ subject, reason })
    }
  }
  await Promise.all(Array.from({ length: parallelReads }, work))
  return notes.sort((a, b) => a.subject.localeCompare(b.subject))
}

function unreadable({ status, message }: BridgeError): string {
  return status?.code === 403 ? 'You may not list this kind' : `Could not be listed: ${message}`
}
