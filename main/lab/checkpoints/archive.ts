import { randomUUID } from 'node:crypto'
import { createReadStream, createWriteStream, type Stats } from 'node:fs'
import { lstat, mkdir, rm, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { createGunzip, createGzip } from 'node:zlib'
import { extract, pack, type Header } from 'tar-stream'
import { renamePath } from '../../kernel/busy-files.node.ts'
import { archiveLimits } from '../../../preload/contract/checkpoints.ts'
import { revisionFloorFile } from '../../cluster-thread/storage-layout.ts'
import { privateFolders, walk } from '../store/folders.ts'
import { LabUsageError } from '../errors/usage-error.ts'

const topFiles = ['lab.json', revisionFloorFile]
const topFolders = ['disks', 'workspace']
const topFileBytesMax = 16 * 1024 ** 2
/** Room for an entry's headers and padding. */
const entryOverheadBytes = 4096
/**
 * Names that leave the folder or address a device or stream on some OS, and .git, whose configuration runs commands.
 */
const unsafeName = /^$|[\\:\p{Cc}]|[. ]$|^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)|^(?:\.git|git~\d)$/iu

function isAllowed(path: string, isFile: boolean): boolean {
  const names = path.split('/')
  if (path.length > 1024 || names.length > 40 || names.some((name) => unsafeName.test(name))) return false
  return (isFile && names.length === 1 ? topFiles : topFolders).includes(names[0]!)
}

function checkSize(bytes: number, entries: number): void {
  if (bytes <= archiveLimits.bytes && entries <= archiveLimits.entries) return
  throw new LabUsageError(
    `an exported lab holds at most ${archiveLimits.bytes / 1024 ** 3} GiB in ${archiveLimits.entries} files`,
  )
}

/** Packs a checkpoint as a gzipped tar file. Leaves out, and returns, the paths that an import would refuse. */
export async function writeArchive(folder: string, file: string): Promise<string[]> {
  const skipped: string[] = []
  const entries: [string, Stats][] = []
  let bytes = 0
  for await (const [path] of walk(folder)) {
    if (skipped.length > 0 && path.startsWith(`${skipped.at(-1)}/`)) continue
    const stats = await lstat(join(folder, path))
    if (stats.isSymbolicLink() || !isAllowed(path, stats.isFile())) skipped.push(path)
    else checkSize((bytes += stats.size), entries.push([path, stats]))
  }
  // lab.json comes first, so a reader learns the format version before it meets anything unknown.
  entries.sort(([a], [b]) => Number(b === 'lab.json') - Number(a === 'lab.json'))
  const tar = pack()
  const fill = async (): Promise<void> => {
    for (const [name, stats] of entries) {
      const header = { name, mode: stats.mode & 0o700 }
      if (stats.isDirectory()) tar.entry({ ...header, type: 'directory' }).on('error', () => {})
      else await pipeline(createReadStream(join(folder, name)), writable(tar.entry({ ...header, size: stats.size })))
    }
    tar.finalize()
  }
  const partial = join(dirname(file), `.${randomUUID()}.partial`)
  try {
    fill().catch((error: Error) => tar.destroy(error))
    await pipeline(tar, createGzip(), createWriteStream(partial, { mode: 0o600, flush: true }))
    await renamePath(partial, file)
  } finally {
    await rm(partial, { force: true })
  }
  return skipped
}

/** Unpacks an untrusted archive into an empty folder. Creates plain files and folders only. */
export async function extractArchive(file: string, folder: string): Promise<void> {
  const tar = extract()
  let [bytes, entries] = [0, 0]
  let writing = Promise.resolve()
  const write = async ({ name, type, size, mode }: Header, content: AsyncIterable<Uint8Array>): Promise<void> => {
    const path = name.replace(/\/$/, '')
    const isFile = type === 'file'
    if (!(isFile || (type === 'directory' && size === 0)) || !(size >= 0) || !isAllowed(path, isFile))
      throw new LabUsageError(`the entry ${JSON.stringify(name.slice(0, 200))} is not allowed in an exported lab`)
    checkSize((bytes += size), ++entries)
    if (topFiles.includes(path) && size > topFileBytesMax) throw new LabUsageError(`${path} is too large`)
    const target = join(folder, path)
    await mkdir(isFile ? dirname(target) : target, privateFolders)
    if (isFile) await writeFile(target, content, { flag: 'wx', mode: 0o600 | (mode & 0o100) })
  }
  tar.on('entry', (header, content, next) => {
    // The pipeline reports the same error.
    content.on('error', () => {})
    writing = write(header, content as AsyncIterable<Uint8Array>).then(
      () => next(),
      (error: Error) => void tar.destroy(error),
    )
  })
  /** Padding and extended headers belong to no entry, and must not be endless either. */
  async function* bounded(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    let read = 0
    for await (const chunk of chunks) {
      read += chunk.length
      if (read > bytes + entries * entryOverheadBytes + topFileBytesMax) throw new Error('too much padding')
      yield chunk
    }
  }
  await pipeline(createReadStream(file), createGunzip(), bounded, writable(tar)).finally(() => writing)
}

/** tar-stream's streams work with Node's, but their types differ. */
const writable = (stream: object): NodeJS.WritableStream => stream as NodeJS.WritableStream
