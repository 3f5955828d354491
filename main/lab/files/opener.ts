import { basename } from 'node:path'
import type { FileSummary, OpenedFile, UploadedFile } from '../../../preload/contract/files.ts'
import type { ReplayFile } from '../../../preload/contract/replay-file.ts'
import { fileErrorReason } from '../errors/file-error.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import type { Backup } from '../lessons/backup/format.ts'
import type { FileContents, FileSource } from './contents.ts'
import { topNames, Upload } from './upload.ts'

export interface OpenerHost {
  readonly read: (source: FileSource, signal: AbortSignal) => Promise<FileContents>
  /** Why no file can open now. */
  readonly refusal: () => string | undefined
  /** Throws if a replay cannot open now. Otherwise the replay reports its own progress. */
  readonly openReplay: (file: ReplayFile) => void
}

export interface OpenFile {
  readonly id: number
  readonly name: string
  readonly closed: AbortController
  summary?: FileSummary
  path?: string | undefined
  archive?: Uint8Array | undefined
  lessonId?: string | undefined
  backup?: Backup
  source?: FileSource
  upload?: Upload
  /** Work that needs the uploaded files. */
  inUse?: Promise<unknown>
}

/** Holds the file that the user asked to open until they decide. It outlasts a reload of the window and a lab switch. */
export class Opener {
  readonly #host: OpenerHost
  readonly #listeners = new Set<(file: OpenedFile | null) => void>()
  /** Requests that arrived while no window could show the open file. */
  readonly #waiting: FileSource[] = []
  #file: OpenFile | undefined
  #lastId = 0

  constructor(host: OpenerHost) {
    this.#host = host
  }

  listen(listener: (file: OpenedFile | null) => void): () => void {
    listener(this.#state)
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  open(source: FileSource): void {
    if ('paths' in source && source.paths.length === 0) return
    if (this.#file && this.#listeners.size === 0) return void this.#waiting.push(source)
    const file = this.#begin(
      'text' in source ? source.name : nameOf(source.paths.map((path) => basename(path) || path)),
    )
    if (!file.summary) void this.#read(file, source)
  }

  /** Returns the upload's id, or null if it is refused. */
  beginUpload(files: readonly UploadedFile[]): number | null {
    const file = this.#begin(nameOf(topNames(files)))
    try {
      if (!file.summary) file.upload = new Upload(files)
    } catch (error) {
      this.#refuse(file, fileErrorReason(error))
    }
    return file.upload ? file.id : null
  }

  /** Resolves with whether the upload is still wanted. */
  async upload(id: number, index: number, bytes: Uint8Array): Promise<boolean> {
    const file = this.#uploading(id)
    if (!file) return false
    await (file.inUse = file.upload!.append(index, bytes).catch((error) => this.#refuse(file, fileErrorReason(error))))
    return this.#uploading(id) !== undefined
  }

  finishUpload(id: number): void {
    const file = this.#uploading(id)
    try {
      if (file) void this.#read(file, { paths: file.upload!.finish(), isUpload: true })
    } catch (error) {
      this.#refuse(file!, fileErrorReason(error))
    }
  }

  /** Reads the file again, with the path outside its folder that it needs. */
  allowOutside(id: number): void {
    const [file, { outside }] = this.opened(id, 'outside')
    const source = file.source as Extract<FileSource, { paths: unknown }>
    void this.#read(file, { ...source, allowed: [...(source.allowed ?? []), outside] })
  }

  /** Reads a chart again, for a namespace. */
  placeChart(id: number, namespace: string): void {
    const [file, { chart }] = this.opened(id, 'manifests')
    if (!chart) throw new LabUsageError('this file is not a chart')
    void this.#read(file, { ...(file.source as Extract<FileSource, { paths: unknown }>), namespace })
  }

  /** Throws unless `id` is still open, and of one of the types. */
  opened<T extends FileSummary['type']>(id: number, ...types: T[]): [OpenFile, FileSummary & { type: T }] {
    const file = this.#file
    if (file?.id !== id || !types.includes(file.summary?.type as T))
      throw new LabUsageError('this file is no longer open; open it again')
    return [file, file.summary as FileSummary & { type: T }]
  }

  /** Closes the file once `work` has succeeded. */
  async use<T>(file: OpenFile, work: Promise<T>): Promise<T> {
    file.inUse = work.catch(() => {})
    const result = await work
    this.close(file.id)
    return result
  }

  close(id: number): void {
    if (this.#file?.id !== id) return
    this.#release()
    const next = this.#waiting.shift()
    if (next) this.open(next)
    else this.#notify()
  }

  closeAll(): void {
    this.#waiting.length = 0
    this.#release()
  }

  get #state(): OpenedFile | null {
    const file = this.#file
    return file ? { id: file.id, name: file.name, ...(file.summary ?? { type: 'reading' }) } : null
  }

  #uploading(id: number): OpenFile | undefined {
    const file = this.#file
    return file?.id === id && file.upload && !file.summary && !file.source ? file : undefined
  }

  #begin(name: string): OpenFile {
    this.#release()
    const file: OpenFile = (this.#file = { id: ++this.#lastId, name, closed: new AbortController() })
    const refusal = this.#host.refusal()
    if (refusal) this.#refuse(file, refusal)
    else this.#notify()
    return file
  }

  async #read(file: OpenFile, source: FileSource): Promise<void> {
    file.source = source
    if (file.summary) {
      delete file.summary
      this.#notify()
    }
    try {
      const contents = await this.#host.read(source, file.closed.signal)
      if (this.#file !== file) return
      if ('replay' in contents) {
        this.#host.openReplay(contents.replay)
        return this.close(file.id)
      }
      if ('unzipped' in contents) {
        const upload = await Upload.of(contents.unzipped)
        if (this.#file !== file) return upload.remove()
        file.upload?.remove()
        file.upload = upload
        return await this.#read(file, { paths: upload.finish(), isUpload: true, isUnzipped: true })
      }
      Object.assign(file, contents)
      this.#notify()
    } catch (error) {
      this.#refuse(file, (error as Error).message)
    }
  }

  #refuse(file: OpenFile, problem: string): void {
    file.summary = { type: 'refused', problems: [problem] }
    if (this.#file === file) this.#notify()
  }

  #release(): void {
    const { closed, upload, inUse } = this.#file ?? {}
    this.#file = undefined
    closed?.abort()
    // What cannot be removed now is removed at exit.
    if (upload)
      Promise.resolve(inUse)
        .then(() => upload.remove())
        .catch(() => {})
  }

  #notify(): void {
    for (const listener of this.#listeners) listener(this.#state)
  }
}

const nameOf = (names: readonly string[]): string =>
  names.length > 1 ? `${names.length} files` : (names[0] ?? 'the folder')
