/** Debian's docker-registry on loopback, with images built by umoci. */
import { execFileSync, spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TarAttributes } from '../../main/kernel/tar/header.ts'
import { writeTar } from '../../main/kernel/tar/writer.ts'

/** A file's text, or any tar entry. */
export type TestFiles = Readonly<Record<string, string | (Partial<TarAttributes> & { readonly content?: Uint8Array })>>

/** A Dockerfile step: one that adds a layer, or one that passes flags to `umoci config`. */
export type Step = { readonly by: string } & (
  { readonly files: TestFiles } | { readonly tar: Uint8Array } | { readonly config: readonly string[] }
)

export interface Pushed {
  readonly mediaType: string
  readonly digest: string
  readonly size: number
  /** The config's digest. */
  readonly id: string
  readonly layers: readonly string[]
}

export const machineCode = { content: Buffer.from('\x7fELF machine code'), mode: 0o755 }

export const alpineSteps: readonly Step[] = [
  { by: 'ADD alpine-minirootfs-3.20.3-x86_64.tar.gz / # buildkit', files: { 'bin/busybox': machineCode } },
  { by: 'CMD ["/bin/sh"]', config: ['--config.cmd=/bin/sh'] },
]

/** The shape of an official image such as node or python. */
export const officialSteps = (variable: string, cmd: readonly string[], config: readonly string[] = []): Step[] => [
  { by: '/bin/sh -c #(nop) ADD file:90b9dd8f in / ', files: { 'bin/bash': machineCode } },
  { by: '/bin/sh -c #(nop)  CMD ["bash"]', config: ['--config.cmd=bash'] },
  { by: `ENV ${variable}`, config: [`--config.env=${variable}`, ...config] },
  { by: 'RUN /bin/sh -c set -x && install # buildkit', files: { [`usr/bin/${cmd[0]}`]: machineCode } },
  command(...cmd),
]

export const nginxSteps = officialSteps(
  'NGINX_VERSION=1.27.2',
  ['nginx', '-g', 'daemon off;'],
  ['--config.entrypoint=/docker-entrypoint.sh', '--config.exposedports=80/tcp'],
)

export function command(...words: string[]): Step {
  return {
    by: `CMD [${words.map((word) => JSON.stringify(word)).join(' ')}]`,
    config: words.map((word) => `--config.cmd=${word}`),
  }
}

export const copy = (files: TestFiles): Step => ({ by: 'COPY . . # buildkit', files })

export function tarOf(files: TestFiles): Uint8Array {
  return writeTar(
    Object.entries(files).map(([name, file]) => {
      const { content = new Uint8Array(), ...attributes } =
        typeof file === 'string' ? { content: Buffer.from(file), mode: file.startsWith('#!') ? 0o755 : 0o644 } : file
      return { type: 'file', mode: 0o644, modifiedMs: Date.now(), ...attributes, name, bytes: content }
    }),
  )
}

export const digestOf = (bytes: Uint8Array): string => `sha256:${createHash('sha256').update(bytes).digest('hex')}`

export class TestRegistry {
  readonly url: string
  readonly stop: () => Promise<void>
  readonly #folder: string

  private constructor(url: string, folder: string, stop: () => Promise<void>) {
    this.url = url
    this.#folder = folder
    this.stop = stop
  }

  /** With a `realm`, the registry demands a bearer token from there, and accepts any. */
  static async start(realm?: string): Promise<TestRegistry> {
    const folder = mkdtempSync(join(tmpdir(), 'orrery-registry-'))
    const config = {
      version: '0.1',
      log: { accesslog: { disabled: true } },
      storage: { filesystem: { rootdirectory: folder } },
      http: { addr: '127.0.0.1:0', relativeurls: true },
      ...(realm && { auth: { silly: { realm, service: 'test-registry' } } }),
    }
    writeFileSync(join(folder, 'config.yml'), JSON.stringify(config))
    const child = spawn('docker-registry', ['serve', join(folder, 'config.yml')], {
      stdio: ['ignore', 'ignore', 'pipe'],
    })
    const address = await new Promise<string>((resolve, reject) => {
      let log = ''
      const read = (chunk: Buffer): void => {
        const found = /listening on (127\.0\.0\.1:\d+)\D/.exec((log += chunk.toString()))?.[1]
        if (!found) return
        child.stderr.off('data', read).resume()
        resolve(found)
      }
      child.stderr.on('data', read)
      child.on('error', reject).on('exit', () => reject(new Error(`docker-registry ended: ${log}`)))
    })
    return new TestRegistry(`http://${address}`, folder, async () => {
      if (child.kill()) await once(child, 'exit')
      rmSync(folder, { recursive: true, force: true })
    })
  }

  /** `name` is `path:tag`. */
  async push(name: string, steps: readonly Step[]): Promise<Pushed> {
    const layout = join(mkdtempSync(join(this.#folder, 'build-')), 'oci')
    const umoci = (...words: string[]): unknown => execFileSync('umoci', words)
    const image = `--image=${layout}:build`
    umoci('init', `--layout=${layout}`)
    umoci('new', image)
    for (const step of steps) {
      const history = `--history.created_by=${step.by}`
      if ('config' in step) umoci('config', image, history, ...step.config)
      else {
        writeFileSync(`${layout}.tar`, 'tar' in step ? step.tar : tarOf(step.files))
        umoci('raw', 'add-layer', image, history, `${layout}.tar`)
      }
    }
    const read = (digest: string): Buffer => readFileSync(join(layout, 'blobs', ...digest.split(':')))
    const { manifests } = JSON.parse(readFileSync(join(layout, 'index.json'), 'utf8')) as { manifests: [Pushed] }
    const [{ mediaType, digest, size }] = manifests
    const { config, layers } = JSON.parse(read(digest).toString()) as Record<'config', { digest: string }> & {
      layers: { digest: string }[]
    }
    for (const blob of [config, ...layers]) {
      const upload = await this.#send('POST', `/v2/${name.split(':')[0]}/blobs/uploads/`)
      await this.#send('PUT', `${upload.headers.get('location')}&digest=${blob.digest}`, read(blob.digest))
    }
    await this.#send('PUT', `/v2/${name.replace(':', '/manifests/')}`, read(digest), mediaType)
    return { mediaType, digest, size, id: config.digest, layers: layers.map((layer) => layer.digest) }
  }

  /** A multi-platform index of images that were pushed to the same repository. Returns its digest. */
  async pushIndex(name: string, byArchitecture: Readonly<Record<string, Pushed>>): Promise<string> {
    const mediaType = 'application/vnd.oci.image.index.v1+json'
    const manifests = Object.entries(byArchitecture).map(([architecture, { mediaType, digest, size }]) => {
      return { mediaType, digest, size, platform: { os: 'linux', architecture } }
    })
    const index = Buffer.from(JSON.stringify({ schemaVersion: 2, mediaType, manifests }))
    await this.#send('PUT', `/v2/${name.replace(':', '/manifests/')}`, index, mediaType)
    return digestOf(index)
  }

  /** Changes a blob in the registry's storage, which it then serves unchecked. */
  damage(digest: string, change: (bytes: Buffer) => Uint8Array): void {
    const hex = digest.slice('sha256:'.length)
    const file = join(this.#folder, 'docker/registry/v2/blobs/sha256', hex.slice(0, 2), hex, 'data')
    writeFileSync(file, change(readFileSync(file)))
  }

  async #send(method: string, path: string, body?: Buffer, type = 'application/octet-stream'): Promise<Response> {
    const headers = { authorization: 'Bearer push', 'content-type': type }
    const response = await fetch(this.url + path, { method, headers, ...(body && { body: new Uint8Array(body) }) })
    const text = await response.text()
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`)
    return response
  }
}
