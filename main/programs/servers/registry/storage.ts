import type { FileSystem } from '../../../node/runtime/files/file-system.ts'
import { sha256Digest } from '../../../node/runtime/images/image.ts'
import { isDigest } from '../../../node/runtime/images/remote/oci-documents.ts'
import { RegistryError } from './registry-error.ts'

export const blobBytesMax = 32 * 1024 ** 2

/** The directories in which a repository links to shared blobs: one for layers and one for manifests. */
export type LinkKind = '_layers' | '_manifests/revisions'

/** A registry's files, in the layout of the real one's filesystem driver. Callers validate names, tags and digests. */
export class RegistryStorage {
  readonly #files: FileSystem
  readonly #root: string

  constructor(files: FileSystem, rootDirectory: string) {
    this.#files = files
    this.#root = `${rootDirectory}/docker/registry/v2`
  }

  read(name: string, kind: LinkKind, digest: string): Uint8Array | undefined {
    const present = this.#files.exists(`${this.#link(name, kind, digest)}/link`)
    return present && this.#files.exists(this.#data(digest)) ? this.#files.read(this.#data(digest)) : undefined
  }

  add(name: string, kind: LinkKind, digest: string, content: Uint8Array): void {
    const path = this.#data(digest)
    if (!this.#files.exists(path)) {
      // Write to a temporary file and rename it, so that a full disk cannot leave a partial blob under the digest.
      this.#write(`${path}.new`, content)
      this.#files.rename(`${path}.new`, path)
    }
    this.#write(`${this.#link(name, kind, digest)}/link`, digest)
  }

  /** Removes a repository's link to a blob. As in the real registry, the blob itself stays on the volume. */
  unlink(name: string, kind: LinkKind, digest: string): void {
    this.#files.remove(this.#link(name, kind, digest), { recursive: true })
  }

  /** Returns a repository's sorted tags, or undefined if the repository does not exist. */
  tags(name: string): string[] | undefined {
    return this.#files.exists(this.#tags(name)) ? this.#files.list(this.#tags(name)).sort() : undefined
  }

  digestOf(name: string, tag: string): string | undefined {
    const path = `${this.#tags(name)}/${tag}/current/link`
    const digest = this.#files.exists(path) && this.#files.readText(path)
    return isDigest(digest) ? digest : undefined
  }

  tag(name: string, tag: string, digest: string): void {
    this.#write(`${this.#tags(name)}/${tag}/current/link`, digest)
  }

  untag(name: string, tag: string): void {
    this.#files.remove(`${this.#tags(name)}/${tag}`, { recursive: true })
  }

  repositories(prefix = ''): string[] {
    const folder = this.#repository(prefix)
    if (this.#files.find(folder.replace(/\/$/, ''), false)?.kind !== 'directory') return []
    return this.#files
      .list(folder)
      .flatMap((entry) => {
        if (entry === '_manifests') return [prefix.slice(0, -1)]
        return entry.startsWith('_') ? [] : this.repositories(`${prefix}${entry}/`)
      })
      .sort()
  }

  startUpload(name: string, id: string): void {
    this.#write(this.#upload(name, id), '')
  }

  uploaded(name: string, id: string): Uint8Array {
    if (!this.#files.exists(this.#upload(name, id))) throw new RegistryError('BLOB_UPLOAD_UNKNOWN')
    return this.#files.read(this.#upload(name, id))
  }

  /** Appends a chunk to an upload. A failure cancels the upload to free its disk space. */
  append(name: string, id: string, chunk: Uint8Array): void {
    const size = this.uploaded(name, id).length + chunk.length
    try {
      if (size > blobBytesMax)
        throw new RegistryError('SIZE_INVALID', `the simulation's limit is ${blobBytesMax / 1024 ** 2} MiB`)
      this.#files.write(this.#upload(name, id), chunk, { append: true })
    } catch (error) {
      this.cancelUpload(name, id)
      throw error
    }
  }

  finishUpload(name: string, id: string, digest: string): void {
    const content = this.uploaded(name, id)
    this.cancelUpload(name, id)
    if (sha256Digest(content) !== digest) throw new RegistryError('DIGEST_INVALID')
    this.add(name, '_layers', digest, content)
  }

  cancelUpload(name: string, id: string): void {
    this.#files.remove(`${this.#repository(name)}/_uploads/${id}`, { recursive: true })
  }

  #write(path: string, content: Uint8Array | string): void {
    this.#files.makeDirectory(path.slice(0, path.lastIndexOf('/')), { parents: true })
    this.#files.write(path, content)
  }

  #repository(name: string): string {
    return `${this.#root}/repositories/${name}`
  }

  #tags(name: string): string {
    return `${this.#repository(name)}/_manifests/tags`
  }

  #upload(name: string, id: string): string {
    return `${this.#repository(name)}/_uploads/${id}/data`
  }

  #link(name: string, kind: LinkKind, digest: string): string {
    return `${this.#repository(name)}/${kind}/${digest.replace(':', '/')}`
  }

  #data(digest: string): string {
    const hex = digest.slice('sha256:'.length)
    return `${this.#root}/blobs/sha256/${hex.slice(0, 2)}/${hex}/data`
  }
}
