import { gunzipSync, strFromU8 } from 'fflate'
import { decodeBase64 } from '../../../main/api/machinery/codec/base64.ts'
import { parseYaml, splitYamlDocuments } from '../../../main/api/machinery/codec/yaml.ts'
import { groupOf, type ApiObject, type ObjectReference } from '../../../main/explain/objects/object.ts'

const bytesMax = 64 * 2 ** 20

/** One release revision, decoded from Helm's Secret. */
export interface Revision {
  readonly number: number
  readonly status: string
  readonly updated: string
  readonly description: string
  readonly chart: string
  /** The user's values. */
  readonly values: object
  readonly manifest: string
}

export interface Release {
  /** `namespace/name`. */
  readonly key: string
  readonly name: string
  readonly namespace: string
  /** Newest first. */
  readonly revisions: readonly Revision[]
}

interface Stored {
  readonly version: number
  readonly info: { readonly status: string; readonly last_deployed?: string; readonly description?: string }
  readonly chart: {
    readonly metadata: { readonly name: string; readonly version: string }
  }
  readonly config?: object
  readonly manifest?: string
}

const decoded = new WeakMap<ApiObject, Revision>()

function revisionOf(secret: ApiObject): Revision {
  try {
    const packed = decodeBase64(
      strFromU8(decodeBase64((secret as ApiObject & { data: { release: string } }).data.release)),
    )
    // The output buffer is sized from the gzip trailer, so checking the trailer bounds it.
    if (new DataView(packed.slice(-4).buffer).getUint32(0, true) > bytesMax) throw new Error('too large')
    const { version, info, chart, config, manifest } = JSON.parse(strFromU8(gunzipSync(packed))) as Stored
    return {
      number: Number(version),
      status: String(info.status),
      updated: String(info.last_deployed ?? ''),
      description: String(info.description ?? ''),
      chart: `${chart.metadata.name}-${chart.metadata.version}`,
      values: config ?? {},
      manifest: String(manifest ?? ''),
    }
  } catch {
    const number = Number(secret.metadata.labels?.['version']) || 0
    const description = `The Secret ${secret.metadata.name} cannot be read`
    return { number, status: 'unknown', updated: '', description, chart: '', values: {}, manifest: '' }
  }
}

export function releasesOf(secrets: readonly ApiObject[]): Release[] {
  const releases = new Map<string, Release>()
  for (const secret of secrets) {
    const { namespace = '', labels } = secret.metadata
    const name = labels?.['name']
    if (!name || labels['owner'] !== 'helm') continue
    if (!decoded.has(secret)) decoded.set(secret, revisionOf(secret))
    const key = `${namespace}/${name}`
    const revisions = [...(releases.get(key)?.revisions ?? []), decoded.get(secret)!].sort(
      (a, b) => b.number - a.number,
    )
    releases.set(key, { key, name, namespace, revisions })
  }
  return [...releases.values()].sort((a, b) => a.key.localeCompare(b.key))
}

/** The objects of a manifest. Those without a namespace get the release's, even if cluster-scoped. */
export function objectsOf(manifest: string, namespace: string): ObjectReference[] {
  return splitYamlDocuments(manifest).flatMap((text) => {
    try {
      const { apiVersion, kind, metadata } = parseYaml(text, 'last wins') as Required<ApiObject>
      return [{ group: groupOf(apiVersion), kind, namespace: metadata.namespace ?? namespace, name: metadata.name }]
    } catch {
      // Skips a document that does not parse. Helm could not have installed it either.
      return []
    }
  })
}
