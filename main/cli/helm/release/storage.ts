import { StatusError } from '../../../api/machinery/status-error.ts'
import { gzipSync } from 'fflate'
import { decodeBase64, encodeBase64 } from '../../../api/machinery/codec/base64.ts'
import { decodeBytes, encodeBytes } from '../../../kernel/byte-text.ts'
import type { Helm } from '../helm.ts'
import { asJson } from '../values.ts'
import type { Release } from './release.ts'
import { withMistake } from '../../common/mistake.ts'
import { labelled } from '../../common/marks/labelled.ts'

const releaseBytesMax = 64 * 2 ** 20

interface Secret {
  readonly metadata: { readonly name: string; readonly labels?: Readonly<Record<string, string>> }
  readonly data?: { readonly release?: string }
}

const secretName = ({ name, version }: Release): string => `sh.helm.release.v1.${name}.v${version}`
const secretsPath = (namespace: string): string =>
  `/api/v1${namespace && `/namespaces/${encodeURIComponent(namespace)}`}/secrets`

/** Stores revisions in Secrets, in the real Helm's format: JSON, gzipped and base64-encoded. */
export class ReleaseStorage {
  readonly #helm: Helm

  constructor(helm: Helm) {
    this.#helm = helm
  }

  /** Lists revisions, oldest first. An empty namespace means all namespaces. */
  async list(namespace: string, selector = ''): Promise<Release[]> {
    const query = encodeURIComponent(`owner=helm${selector && `,${selector}`}`)
    const { items } = await this.#helm.cluster.request<{ items: Secret[] }>(
      'GET',
      `${secretsPath(namespace)}?labelSelector=${query}`,
    )
    return items.flatMap((secret) => this.#decode(secret)).sort((a, b) => a.version - b.version)
  }

  history(name: string): Promise<Release[]> {
    checkReleaseName(name)
    return this.list(this.#helm.namespace, `name=${name}`)
  }

  /** Returns the given revision, or the latest if `revision` is 0. */
  async get(name: string, revision = 0): Promise<Release> {
    const found = (await this.history(name)).findLast(({ version }) => revision === 0 || version === revision)
    if (!found) throw withMistake(new Error('release: not found'), { reason: 'unknown-release', name })
    return found
  }

  async create(release: Release): Promise<void> {
    await this.#helm.cluster
      .request('POST', `${secretsPath(release.namespace)}?fieldManager=helm`, this.#secret(release, 'createdAt'))
      .catch((error: unknown) => {
        if (!(error instanceof StatusError)) throw error
        throw new StatusError({ ...error.status, message: `create: failed to create: ${error.message}` })
      })
  }

  /** Uses a patch, to preserve labels that the real Helm added with `--labels`. */
  async update(release: Release): Promise<void> {
    const path = `${secretsPath(release.namespace)}/${secretName(release)}?fieldManager=helm`
    await this.#helm.cluster.request('PATCH', path, this.#secret(release, 'modifiedAt'), 'application/merge-patch+json')
  }

  async remove(release: Release): Promise<void> {
    await this.#helm.cluster.request('DELETE', `${secretsPath(release.namespace)}/${secretName(release)}`)
  }

  /** Deletes the oldest revisions so that one more fits within `max`. The deployed revision is always kept. */
  async trim(history: readonly Release[], max: number): Promise<void> {
    const deployed = history.findLast(({ info }) => info.status === 'deployed')
    const surplus = max > 0 ? Math.max(0, history.length + 1 - max) : 0
    for (const release of history.filter((each) => each !== deployed).slice(0, surplus)) await this.remove(release)
  }

  #secret(release: Release, timeLabel: string): object {
    const { name, info, version } = release
    const time = String(Math.floor(this.#helm.environment.now() / 1_000))
    const packed = encodeBase64(gzipSync(encodeBytes(JSON.stringify(asJson(release))), { mtime: 0 }))
    return {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: {
        name: secretName(release),
        labels: { name, owner: 'helm', status: info.status, version: String(version), [timeLabel]: time },
      },
      type: 'helm.sh/release.v1',
      data: { release: encodeBase64(encodeBytes(packed)) },
    }
  }

  #decode({ metadata, data }: Secret): Release[] {
    try {
      const packed = decodeBase64(decodeBytes(decodeBase64(data?.release ?? '')))
      const release = JSON.parse(decodeBytes(this.#helm.machine.gunzip(packed, releaseBytesMax) ?? packed)) as Release
      if (release.info.status && release.chart.metadata.name) return [release]
    } catch {
      // The warning below reports the undecodable Secret.
    }
    this.#helm.streams.err(
      ...labelled(`WARNING: skipping the Secret ${metadata.name}, which does not contain a release\n`),
    )
    return []
  }
}

export function checkReleaseName(name: string): void {
  if (name.length > 53 || !/^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/.test(name))
    throw new Error(
      `release name "${name}": invalid release name, must match regex ` +
        '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$ and the length must not be longer than 53',
    )
}
