import { createReadStream, type Stats } from 'node:fs'
import { lstat, mkdir, open, writeFile, type FileHandle } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { pipeline as pipeStreams } from 'node:stream'
import { createGunzip, createGzip } from 'node:zlib'
import { archiveLimits } from '../../../preload/contract/checkpoints.ts'
import { revisionFloorFile } from '../../cluster-thread/storage-layout.ts'
import type { TarHeader } from '../../kernel/tar/header.ts'
import { isHeader, TarError, TarParser, type MemberType } from '../../kernel/tar/reader.ts'
import { endOfArchive, headerBlocks, padding } from '../../kernel/tar/writer.ts'
import { saveFile } from '../host/save-file.ts'
import { privateFolders, walk } from '../store/folders.ts'
import { partialNote } from '../store/leftovers.ts'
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

export const isLabEntry = (name: string): boolean => isAllowed(name.replace(/\/$/, ''), !name.endsWith('/'))

function checkSize(bytes: number, entries: number): void {
  if (bytes <= archiveLimits.bytes && entries <= archiveLimits.entries) return
  throw new LabUsageError(
    `an exported lab holds at most ${archiveLimits.bytes / 1024 ** 3} GiB in ${archiveLimits.entries} files`,
  )
}

/** Packs a checkpoint as a gzipped tar file. Leaves out, and returns, the paths that an import would refuse. */
export async function writeArchive(folder: string, file: string, signal?: AbortSignal): Promise<string[]> {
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
  // Errors of both streams surface where the chunks are read.
  const chunks = pipeStreams(packed(folder, entries), createGzip(), () => {})
  const onPartial = (partial: string): Promise<void> => writeFile(join(folder, partialNote), partial)
  await saveFile(file, chunks, { isPrivate: true, signal, onPartial }).finally(() => chunks.destroy())
  return skipped
}

async function* packed(folder: string, entries: readonly [string, Stats][]): AsyncGenerator<Uint8Array> {
  const modifiedMs = Date.now()
  for (const [name, stats] of entries) {
    const common = { name, mode: stats.mode & 0o700, modifiedMs }
    if (stats.isDirectory()) {
      yield* headerBlocks({ ...common, type: 'directory', size: 0 })
      continue
    }
    yield* headerBlocks({ ...common, type: 'file', size: stats.size })
    const content = createReadStream(join(folder, name))
    yield* content as AsyncIterable<Uint8Array>
    if (content.bytesRead !== stats.size) throw new Error(`${name} changed during the export`)
    yield padding(stats.size)
  }
  yield endOfArchive()
}

/** Unpacks an untrusted archive into an empty folder. Creates plain files and folders only. */
export async function extractArchive(file: string, folder: string): Promise<void> {
  // Creating files is slow, so a first pass checks every entry. It keeps lab.json, whose version may explain a failure.
  await extractEntries(file, folder, (path) => path === 'lab.json')
  await extractEntries(file, folder, (path) => path !== 'lab.json')
}

async function extractEntries(file: string, folder: string, isWanted: (path: string) => boolean): Promise<void> {
  let [bytes, entries] = [0, 0]
  const create = async ({ name, type, size, mode }: TarHeader<MemberType>): Promise<FileHandle | undefined> => {
    const path = name.replace(/\/$/, '')
    const isFile = type === 'file'
    if (!(isFile || (type === 'directory' && size === 0)) || !isAllowed(path, isFile))
      throw new LabUsageError(`the entry ${JSON.stringify(name.slice(0, 200))} is not allowed in an exported lab`)
    checkSize((bytes += size), ++entries)
    if (topFiles.includes(path) && size > topFileBytesMax) throw new LabUsageError(`${path} is too large`)
    if (!isWanted(path)) return undefined
    const target = join(folder, path)
    await mkdir(isFile ? dirname(target) : target, privateFolders)
    return isFile ? open(target, 'wx', 0o600 | (mode & 0o100)) : undefined
  }
  const parser = new TarParser()
  let output: FileHandle | undefined
  let read = 0
  // Errors of both streams surface in the loop.
  const chunks: AsyncIterable<Buffer> = pipeStreams(
    createReadStream(file),
    createGunzip({ chunkSize: 256 * 1024 }),
    () => {},
  )
  try {
    for await (const chunk of chunks) {
      // Padding and extended headers belong to no entry, and must not be endless either.
      read += chunk.length
      if (read > bytes + entries * entryOverheadBytes + topFileBytesMax) throw new Error('too much padding')
      for (const part of parser.push(chunk)) {
        if (isHeader(part)) {
          await output?.close()
          output = await create(part)
        } else await output?.writeFile(part)
      }
    }
  } finally {
    await output?.close()
  }
  if (!parser.hasEnded) throw new TarError('truncated-content', parser.offset)
}
