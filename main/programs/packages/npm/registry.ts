/** The public npm registry, through the download gate. */
import semver from 'semver'
import type { DownloadRequest } from '../../../kernel/downloads.ts'
import { decodeText } from '../../../kernel/text-file.ts'
import { fetchFollowing, parseWebAddress } from '../../network/http-client.ts'
import type { Config } from './config.ts'
import { labelled, notInstalled, NpmError } from './errors.ts'
import { checkName, manifestOf, objectOf, requireRegistrySpec, targetOf, type Json, type Manifest } from './manifest.ts'

export const registryUrl = 'https://registry.npmjs.org'
/** The registry and its public copies, which lock files and Dockerfiles often name. */
const publicRegistry =
  /^https?:\/\/(?:registry\.(?:npmjs\.(?:org|com)|yarnpkg\.com|npmmirror\.com|npm\.taobao\.org|nlark\.com)|r\.cnpmjs\.org)(?:\/|$)/
const abbreviated = 'application/vnd.npm.install-v1+json; q=1.0, application/json; q=0.8, */*'
const concurrentMax = 6
/** The strongest hash first, each with its length in base64. */
const integrityPatterns = Object.entries({ sha512: 86, sha384: 64, sha256: 43, sha1: 27 }).map(
  ([name, length]) => new RegExp(`\\b(${name})-([A-Za-z0-9+/]{${length}})(?![A-Za-z0-9+/])`),
)

const tarballUrl = (name: string, version: string): string =>
  `${registryUrl}/${name}/-/${name.split('/').at(-1)}-${encodeURIComponent(version)}.tgz`
const base64Of = (hex: string): string => btoa(hex.replace(/../g, (byte) => String.fromCharCode(parseInt(byte, 16))))
const hexOf = (base64: string): string =>
  [...atob(base64)].map((byte) => byte.charCodeAt(0).toString(16).padStart(2, '0')).join('')

export class Registry {
  readonly #config: Config
  readonly #packuments = new Map<string, Promise<Json>>()
  readonly #waiting: (() => void)[] = []
  #running = 0

  constructor(config: Config) {
    this.#config = config
  }

  /** The version that npm picks for a dependency: `latest` if it fits, and otherwise the highest that fits. */
  async pick(dependency: string, spec: string): Promise<Manifest> {
    requireRegistrySpec(dependency, spec)
    const [name, wanted] = targetOf(dependency, spec)
    for (const each of [dependency, name]) checkName(each)
    this.#requirePublic(name)
    if (!this.#packuments.has(name)) this.#packuments.set(name, this.#packument(name))
    const packument = await this.#packuments.get(name)!
    const [tags, versions] = [objectOf(packument['dist-tags']), objectOf(packument.versions)]
    const range = semver.validRange(wanted, true)
    const fits = (version: string): boolean =>
      range === null
        ? version === tags[wanted]
        : semver.satisfies(version, range, true) || (range === '*' && version === tags.latest)
    const rank = (version: string): number => {
      const { engines, deprecated } = objectOf(versions[version])
      const score = (this.runsOn(objectOf(engines).node) ? 2 : 0) + (deprecated ? 0 : 1)
      return score === 3 && version === tags.latest ? 4 : score
    }
    const [version] = Object.keys(versions)
      .filter((each) => semver.valid(each, true) && fits(each))
      .sort((one, other) => rank(other) - rank(one) || semver.compare(other, one, true))
    if (version === undefined)
      throw new NpmError('ETARGET', `notarget No matching version found for ${name}@${wanted || '*'}.`)
    const { tarball, integrity, shasum } = objectOf(objectOf(versions[version]).dist)
    return manifestOf({
      ...objectOf(versions[version]),
      name,
      version,
      // A mirror may name its own address.
      resolved: String(tarball).startsWith(`${registryUrl}/`) ? tarball : tarballUrl(name, version),
      integrity: integrity ?? (/^[0-9a-f]{40}$/.test(String(shasum)) && `sha1-${base64Of(String(shasum))}`),
    })
  }

  /** Whether the image's Node fits a package's `engines.node`. */
  runsOn(range: unknown): boolean {
    const { nodeVersion } = this.#config
    return typeof range !== 'string' || !semver.valid(nodeVersion, true) || semver.satisfies(nodeVersion, range, true)
  }

  /** The address of a package's tarball. Throws if it is not in the public registry. */
  addressOf(name: string, { version = '', resolved, link }: Manifest): string {
    checkName(name)
    if (resolved?.startsWith(`${registryUrl}/`)) return resolved
    if (resolved && !publicRegistry.test(resolved)) {
      if (/^https?:.*\/(?:-|download)\//.test(resolved)) throw privateRegistry(resolved)
      requireRegistrySpec(name, link ? 'file:' : resolved)
    }
    this.#requirePublic(name)
    return tarballUrl(name, version)
  }

  /** The gate verifies the integrity, and serves a tarball that it has cached without a request. */
  tarball(name: string, manifest: Manifest): Promise<Uint8Array> {
    const { integrity, version = '' } = manifest
    const [, algorithm, base64] = integrityPatterns.map((pattern) => pattern.exec(integrity ?? '')).find(Boolean) ?? []
    if (integrity && !base64) throw new NpmError('EINTEGRITY', `Invalid integrity for ${name}@${version}: ${integrity}`)
    const digest = base64 && `${algorithm}:${hexOf(base64)}`
    return this.#get(this.addressOf(name, manifest), `${name}@${version}`, '*/*', digest)
  }

  #requirePublic(name: string): void {
    const url = this.#config.get(`${name.split('/')[0]}:registry`) ?? this.#config.get('registry')
    if (url && !publicRegistry.test(url)) throw privateRegistry(url)
  }

  async #packument(name: string): Promise<Json> {
    const url = `${registryUrl}/${name.replace('/', '%2f')}`
    const body = await this.#get(url, name, abbreviated)
    await this.#config.context.work(body.length / 200_000)
    try {
      return objectOf(JSON.parse(decodeText(body)))
    } catch {
      throw new NpmError('FETCH_ERROR', `invalid json response body at ${url}`)
    }
  }

  async #get(url: string, what: string, accept: string, digest?: DownloadRequest['digest']): Promise<Uint8Array> {
    if (this.#running < concurrentMax) this.#running++
    else await new Promise<void>((resolve) => this.#waiting.push(resolve))
    const options = { digest, waitsIfBusy: true, decode: digest ? undefined : (['gzip'] as const) }
    const { result } = await fetchFollowing(this.#config.context, parseWebAddress(url)!, { accept }, options)
    const next = this.#waiting.shift()
    if (next) next()
    else this.#running--
    if (result.ok) {
      const { status } = result.response
      if (!result.downloaded) throw privateRegistry(result.address.address)
      if (status === 200) return result.body
      const text = `Not Found - GET ${url}\n\n '${what}' is not in this registry.`
      throw new NpmError(`E${status}`, labelled(String(status), status === 404 ? text : `GET ${url}`))
    }
    const { refusal, failure } = result
    if (refusal?.reason === 'unavailable') throw notInstalled('installing npm packages in a browser', refusal.message)
    if (refusal?.reason === 'too-large') throw notInstalled(`a package as large as ${what}`, 'it cannot be downloaded')
    if (refusal?.digest) {
      const [wanted, got] = [digest!, refusal.digest].map((each) =>
        each.replace(/:(.*)/, (_, hex) => `-${base64Of(hex)}`),
      )
      const text = `${wanted} integrity checksum failed when using ${digest!.split(':')[0]}: wanted ${wanted} but got ${got}.`
      throw new NpmError('EINTEGRITY', `${text}\ntarball data for ${what} (${url}) seems to be corrupted.`)
    }
    const codes: Partial<Record<string, string>> = { timeout: 'ETIMEDOUT', lost: 'ECONNRESET', refused: 'ECONNREFUSED' }
    const lookupCode = failure.kind === 'unresolved' && (failure.again ? 'EAI_AGAIN' : 'ENOTFOUND')
    const code = lookupCode || (codes[failure.kind] ?? 'ENETUNREACH')
    const reason = `${lookupCode ? 'getaddrinfo' : 'connect'} ${code} ${failure.host}`
    throw new NpmError(code, `network request to ${url} failed, reason: ${reason}`, { refusal })
  }
}

/** Names only the host, since the address may hold a password. */
function privateRegistry(url: string): Error {
  const feature = `the private registry ${parseWebAddress(url)?.host ?? 'in the settings'}`
  return notInstalled(feature, 'npm can download only from the public registry')
}
