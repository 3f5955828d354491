import { createReadStream } from 'node:fs'
import { mkdir, open, writeFile, type FileHandle } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { pipeline as pipeStreams } from 'node:stream'
import { createGunzip, createGzip } from 'node:zlib'
import type { TarHeader } from '../../kernel/tar/header.ts'
import { isHeader, TarError, TarParser, type MemberType } from '../../kernel/tar/reader.ts'
import { endOfArchive, headerBlocks, padding } from '../../kernel/tar/writer.ts'
import { saveFile } from '../host/save-file.ts'
import { privateFolders } from '../store/folders.ts'
import { partialNote } from '../store/leftovers.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import { checkSize, isAllowed, isReadWhole, selectEntries, type ArchiveEntry } from './archive-entries.ts'

type SavedTimes = ReadonlyMap<string, number>

const topFileBytesMax = 16 * 1024 ** 2
/** Room for an entry's headers and padding. */
const entryOverheadBytes = 4096

export const isLabEntry = (name: string): boolean => isAllowed(name.replace(/\/$/, ''), !name.endsWith('/'))

/**
 * Packs a state as a gzipped tar file, with the folders of its `checkpoints` by name. Leaves out, and returns, the
 * paths that an import would refuse.
 */
export async function writeArchive(
  folder: string,
  file: string,
  signal?: AbortSignal,
  checkpoints: ReadonlyMap<string, string> = new Map(),
): Promise<readonly string[]> {
  const { entries, skipped } = await selectEntries(folder, checkpoints)
  // Errors of both streams surface where the chunks are read.
  const chunks = pipeStreams(packed(entries), createGzip(), () => {})
  const onPartial = (partial: string): Promise<void> => writeFile(join(folder, partialNote), partial)
  await saveFile(file, chunks, { isPrivate: true, signal, onPartial }).finally(() => chunks.destroy())
  return skipped
}

async function* packed(entries: readonly ArchiveEntry[]): AsyncGenerator<Uint8Array> {
  for (const { content, ...header } of entries) {
    yield* headerBlocks(header)
    if (header.type === 'directory') continue
    if (typeof content === 'string') {
      const stream = createReadStream(content)
      yield* stream as AsyncIterable<Uint8Array>
      if (stream.bytesRead !== header.size) throw new Error(`${header.name} changed during the export`)
    } else yield content
    yield padding(header.size)
  }
  yield endOfArchive()
}

/**
 * Unpacks an untrusted archive into an empty folder. Creates plain files and folders only. Returns when each
 * checkpoint was saved, by its path.
 */
export async function extractArchive(file: string, folder: string): Promise<SavedTimes> {
  // Creating files is slow, so a first pass checks every entry. It keeps lab.json, whose version may explain a failure.
  await extractEntries(file, folder, (path) => path === 'lab.json')
  return extractEntries(file, folder, (path) => path !== 'lab.json')
}

async function extractEntries(file: string, folder: string, isWanted: (path: string) => boolean): Promise<SavedTimes> {
  let [bytes, entries] = [0, 0]
  const times = new Map<string, number>()
  const create = async ({
    name,
    type,
    size,
    mode,
    modifiedMs,
  }: TarHeader<MemberType>): Promise<FileHandle | undefined> => {
    const path = name.replace(/\/$/, '')
    const isFile = type === 'file'
    if (!(isFile || (type === 'directory' && size === 0)) || !isAllowed(path, isFile))
      throw new LabUsageError(`the entry ${JSON.stringify(name.slice(0, 200))} is not allowed in an exported lab`)
    checkSize((bytes += size), ++entries)
    if (isReadWhole(path) && size > topFileBytesMax) throw new LabUsageError(`${path} is too large`)
    if (/^checkpoints\/[^/]+$/.test(path)) times.set(path, modifiedMs)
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
  return times
}
