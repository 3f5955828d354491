/** Checks a manifest for a real cluster, with that server's schemas. None of our own version's validation marks a line. */
import type { ManifestCalls, ManifestMistake } from '../../../../preload/contract/manifest-check.ts'
import { kindFor } from '../../../api/kinds/registry.ts'
import { defaultRelease } from '../../../api/machinery/releases.ts'
import { groupVersionOf } from '../../../cli/common/connection/mapper.ts'
import { Snapshot, snapshotKinds, type KindName } from '../../diagnosis/snapshot.ts'
import type { ApiObject } from '../../objects/object.ts'
import { typeFrom } from '../../objects/relations/object-reader.ts'
import { ClusterState, type DiscoveredResource } from '../base/cluster-state.ts'
import { checkManifest } from './check.ts'
import type { Document } from './document.ts'
import { nameIn, namespaceOf } from './manifests.ts'
import { publishedResources, type Discovery, type OpenApi } from './published-schemas.ts'
import { readRefusal, type ReadRefusal } from './refusal-reading.ts'
import { placeRefusal, sentObjects } from './refusals.ts'

type Question<N extends keyof ManifestCalls> = ManifestCalls[N]['argument']

export interface RealServer {
  /** Sends a GET. Returns undefined if it fails, or takes too long for someone who is typing. */
  read<T extends object>(path: string): Promise<T | undefined>
  /** Like `read`, but the answer may be a few seconds old. A path with a hash never changes its answer. */
  readKept<T extends object>(path: string): Promise<T | undefined>
}

/** Has only the API versions that a text names, and the objects that explain one refusal. */
class RealClusterState extends ClusterState {
  readonly #served: readonly DiscoveredResource[]

  constructor(served: readonly DiscoveredResource[], lists: ReadonlyMap<string, readonly ApiObject[]> = new Map()) {
    const other = { types: () => [], isNamespaced: () => true, list: (type: string) => lists.get(typeFrom(type).kind) }
    const source = (kind: KindName): readonly ApiObject[] | undefined => lists.get(kind)
    super(new Snapshot(source, () => 0, {}, other), defaultRelease, [], '')
    this.#served = served
  }

  override get resources(): readonly DiscoveredResource[] {
    return this.#served
  }
}

const versionsMax = 20
const rootOf = (apiVersion: string): string => `${apiVersion.includes('/') ? 'apis' : 'api'}/${apiVersion}`

/** Asks only for versions that the server lists, so a half-typed `apiVersion` sends no request. */
async function resourcesFor(server: RealServer, text: string): Promise<DiscoveredResource[]> {
  const index = await server.readKept<{ paths?: Record<string, { serverRelativeURL?: string } | undefined> }>(
    '/openapi/v3',
  )
  const named = new Set(Array.from(text.matchAll(/apiVersion["']?\s*:\s*["']?([\w./-]+)/g), ([, each = '']) => each))
  const urlOf = (apiVersion: string): string | undefined => index?.paths?.[rootOf(apiVersion)]?.serverRelativeURL
  const lists = [...named]
    .filter(urlOf)
    .slice(0, versionsMax)
    .map(async (apiVersion) => {
      // A proxy may put its own prefix before the path.
      const query = /\?.*/.exec(urlOf(apiVersion)!)?.[0] ?? ''
      const [discovery, schemas] = await Promise.all([
        server.readKept<Discovery>(`/${rootOf(apiVersion)}`),
        server.readKept<OpenApi>(`/openapi/v3/${rootOf(apiVersion)}${query}`),
      ])
      return discovery && schemas ? publishedResources(apiVersion, discovery, schemas) : []
    })
  return (await Promise.all(lists)).flat()
}

/** The other mistakes come from validation, or from the list of all kinds, and neither is known for this server. */
const isCertain = ({ type }: ManifestMistake): boolean => ['syntax', 'unknown-field', 'wrong-type'].includes(type)

export async function checkOnRealCluster(
  server: RealServer,
  question: Question<'manifest.check'>,
): Promise<ManifestMistake[]> {
  const resources = question.syntaxOnly ? [] : await resourcesFor(server, question.text)
  return checkManifest(new RealClusterState(resources), question).filter(isCertain)
}

/** The kinds whose objects explain a refusal. */
function explainingKinds({ admission, status }: ReadRefusal): KindName[] {
  if (admission?.reason === 'missing-object') return [admission.kind]
  if (admission) return /^(?:quota-|limit-range)/.test(admission.reason) ? ['ResourceQuota', 'LimitRange'] : []
  return status.reason === 'NotFound' ? ['Namespace'] : []
}

/** Reads the objects that explain a refusal, by kind. A kind that the user may not read is left out. */
async function listsFor(
  server: RealServer,
  document: Document,
  question: Question<'manifest.placeRefusal'>,
): Promise<Map<string, readonly ApiObject[]>> {
  const lists = new Map<string, readonly ApiObject[]>()
  const namespace = namespaceOf(document, question.namespace)
  const scope = namespace && `/namespaces/${encodeURIComponent(namespace)}`
  const refusal = readRefusal(question.refusal, undefined)
  const list = async (kind: KindName): Promise<void> => {
    const [group, plural] = snapshotKinds[kind]
    const root = rootOf(group ? `${group}/v1` : 'v1')
    const page = await server.read<{ items?: ApiObject[] }>(
      `/${root}${kindFor(group, kind)?.namespaced ? scope : ''}/${plural}`,
    )
    if (page?.items) lists.set(kind, page.items)
  }
  const get = async (kind: string, collection: string, name: string): Promise<void> => {
    const object = await server.read<ApiObject>(`${collection}/${encodeURIComponent(name)}`)
    if (object) lists.set(kind, [object])
  }
  await Promise.all(explainingKinds(refusal).map(list))
  const { admission, status } = refusal
  const { resource } = document
  if (admission?.reason === 'policy' && !admission.isMutating)
    await get(
      'ValidatingAdmissionPolicy',
      '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies',
      admission.policy,
    )
  // A Secret would come without its values, so every one of them would seem to have changed.
  else if (status.reason === 'Invalid' && resource && resource.kind !== 'Secret')
    await get(
      resource.kind,
      `/${rootOf(groupVersionOf(resource))}${scope}/${resource.plural}`,
      String(nameIn(document)),
    )
  return lists
}

export async function placeOnRealCluster(
  server: RealServer,
  question: Question<'manifest.placeRefusal'>,
): Promise<ManifestMistake[]> {
  const resources = await resourcesFor(server, question.text)
  const document = sentObjects(new RealClusterState(resources), question.text)[question.refusal.object]
  if (!document) return []
  const cluster = new RealClusterState(resources, await listsFor(server, document, question))
  return placeRefusal(cluster, question, checkManifest(cluster, question).filter(isCertain))
}
