/** An npm registry on loopback. Start a lab with `--mirror https://registry.npmjs.org=URL` to use it. */
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { dirname, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import type { TarEntry } from '../../main/kernel/tar/header.ts'
import { writeTar } from '../../main/kernel/tar/writer.ts'

export const npmRegistry = 'https://registry.npmjs.org'
const repository = join(import.meta.dirname, '../..')

export interface PackageJson {
  readonly name: string
  readonly version: string
  readonly [field: string]: unknown
}

/** Contents by path inside the package, or the fields of a tar entry. */
type Files = Readonly<Record<string, string | Uint8Array | Partial<TarEntry>>>

export class NpmMirror {
  /** The paths that were requested. */
  readonly requests: string[] = []
  /** Answers a path in place of the mirror, given the right body. */
  readonly faults = new Map<string, (response: ServerResponse, body: Buffer) => void>()
  readonly #versions = new Map<string, Record<string, object>>()
  readonly #tarballs = new Map<string, Buffer>()
  readonly #server = createServer((request, response) => this.#answer(decodeURIComponent(request.url!), response))

  static async start(): Promise<NpmMirror> {
    const mirror = new NpmMirror()
    await once(mirror.#server.listen(0, '127.0.0.1'), 'listening')
    return mirror
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`
  }

  /** For the `mirrors` of a download gate. */
  get mirrors(): Record<string, string> {
    return { [npmRegistry]: this.url }
  }

  /** Adds a version, and returns the path of its tarball. The highest release is `latest`. */
  publish(manifest: PackageJson, files: Files = {}): string {
    const { name, version } = manifest
    const entries = Object.entries<Files[string]>({ 'package.json': JSON.stringify(manifest), ...files }).map(
      ([path, content]): TarEntry => ({
        ...{ name: `package/${path}`, type: 'file', mode: 0o644, modifiedMs: 0, bytes: new Uint8Array() },
        ...(typeof content === 'string' || content instanceof Uint8Array ? { bytes: Buffer.from(content) } : content),
      }),
    )
    const tarball = gzipSync(writeTar(entries), { level: 1 })
    const path = `/${name}/-/${name.split('/').at(-1)}-${version}.tgz`
    const integrity = `sha512-${createHash('sha512').update(tarball).digest('base64')}`
    this.#tarballs.set(path, tarball)
    const published = { ...manifest, dist: { tarball: npmRegistry + path, integrity } }
    this.#versions.set(name, { ...this.#versions.get(name), [version]: published })
    return path
  }

  /**
   * Publishes packages of this repository's node_modules with all that they depend on, and returns their versions by
   * real name. `names` are folders, so they may be aliases.
   */
  publishInstalled(...names: readonly string[]): Record<string, string> {
    return Object.fromEntries(
      names.map((folder) => {
        const { name, version } = this.#publishFolder(join(repository, 'node_modules', folder))
        return [name, version]
      }),
    )
  }

  async stop(): Promise<void> {
    this.#server.closeAllConnections()
    await new Promise((resolve) => this.#server.close(resolve))
  }

  #publishFolder(folder: string): PackageJson {
    const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as PackageJson
    if (this.#versions.get(manifest.name)?.[manifest.version]) return manifest
    const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .map((path) => path.replaceAll('\\', '/'))
      .filter((path) => !path.startsWith('node_modules/') && statSync(join(folder, path)).isFile())
    this.publish(manifest, Object.fromEntries(paths.sort().map((path) => [path, readFileSync(join(folder, path))])))
    for (const field of ['dependencies', 'optionalDependencies', 'peerDependencies'])
      for (const name of Object.keys(manifest[field] ?? {})) {
        let parent = folder
        const has = (): boolean => existsSync(join(parent, 'node_modules', name, 'package.json'))
        while (!has() && parent !== repository) parent = dirname(parent)
        if (has()) this.#publishFolder(join(parent, 'node_modules', name))
      }
    return manifest
  }

  #answer(path: string, response: ServerResponse): void {
    this.requests.push(path)
    const name = path.slice(1)
    const versions = this.#versions.get(name)
    const latest = Object.keys(versions ?? {})
      .filter((version) => !version.includes('-'))
      .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
      .at(-1)
    const packument = versions && Buffer.from(JSON.stringify({ name, 'dist-tags': { latest }, versions }))
    const body = packument ?? this.#tarballs.get(path)
    const fault = this.faults.get(path)
    if (!body) response.writeHead(404, { 'content-type': 'application/json' }).end('{"error":"Not found"}')
    else if (fault) fault(response, body)
    else response.writeHead(200, { 'content-type': `application/${packument ? 'json' : 'octet-stream'}` }).end(body)
  }
}
