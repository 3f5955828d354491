import { readFileSync, statSync } from 'node:fs'
import { basename } from 'node:path'
import { crc32 } from 'node:zlib'
import { unzipSync, type UnzipFileInfo } from 'fflate'
import { fileLimits } from '../../../preload/contract/files.ts'
import { fileErrorReason } from '../errors/file-error.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import type { UnzippedFile } from './contents.ts'
import { decodeUnflaggedName, normalizedPath } from './zip-names.ts'

const directoryHeader = Buffer.from('PK\x01\x02', 'latin1')
const directoryHeaderBytes = 46
const encryptedFlag = 0x1
const utf8Flag = 0x800
const nameLengthMax = 500
const limitText = `the limit of ${fileLimits.uploadBytes / 1024 ** 2} MiB`
/** What macOS and Git add to a folder. */
const ignored = /(^|\/)(__MACOSX|\.git)\/|(^|\/)(\.DS_Store|\._[^/]*)$|\/$/

/** The files of a zip archive, in a folder named after it, without the folders that only wrap them. */
export function readZip(path: string): UnzippedFile[] {
  try {
    if (statSync(path).size > fileLimits.uploadBytes) throw new Error(`it is larger than ${limitText}`)
    const files = unwrapped(unzip(readFileSync(path)))
    return files.map((file) => ({ ...file, path: `${basename(path)}/${file.path}` }))
  } catch (error) {
    throw new LabUsageError(`${path}: ${fileErrorReason(error)}`)
  }
}

function unzip(archive: Buffer): UnzippedFile[] {
  const { checksums, isEncrypted, unflaggedNames } = scanDirectory(archive)
  const pathOf = (name: string): string =>
    normalizedPath(unflaggedNames.has(name) ? decodeUnflaggedName(Buffer.from(name, 'latin1')) : name)
  const unreadable = (): Error =>
    new Error(isEncrypted ? 'it has a password; zip the folder without one' : 'it is damaged, or was not copied whole')
  let entries: [string, Uint8Array][]
  try {
    entries = Object.entries(unzipSync(archive, { filter: entryFilter(pathOf) }))
  } catch (error) {
    throw error instanceof LabUsageError ? error : unreadable()
  }
  if (entries.some(([, bytes]) => !checksums.has(crc32(bytes)))) throw unreadable()
  if (entries.length === 0) throw new Error('it has no files')
  return entries.map(([name, bytes]) => ({ path: pathOf(name), bytes }))
}

/** Refuses by the sizes that the archive declares. fflate never unpacks more than those. */
function entryFilter(pathOf: (name: string) => string): (entry: UnzipFileInfo) => boolean {
  const seen = new Set<string>()
  let bytes = 0
  return ({ name, size, originalSize, compression }) => {
    const path = pathOf(name)
    const refusal = (reason: string): Error => new LabUsageError(`${JSON.stringify(path.slice(0, 100))} ${reason}`)
    if (/^\/|^[a-z]:|(^|\/)\.\.(\/|$)/i.test(path)) throw refusal('leads outside the archive')
    if (path === '' || ignored.test(path)) return false
    if (path.length > nameLengthMax || /\p{Cc}/u.test(path)) throw refusal('is not a valid file name')
    if (seen.has(path.toLowerCase())) throw refusal('is in the archive twice')
    if (seen.add(path.toLowerCase()).size > fileLimits.files)
      throw new LabUsageError(`it has more than ${fileLimits.files} files, which is the limit`)
    if ((bytes += Math.max(size, originalSize)) > fileLimits.uploadBytes)
      throw new LabUsageError(`it unpacks to more than ${limitText}`)
    // 99 stands for AES, which the failure to unpack it reports.
    if (![0, 8, 99].includes(compression)) throw refusal('is not compressed with Deflate, the usual method')
    return true
  }
}

interface Directory {
  readonly checksums: ReadonlySet<number>
  readonly isEncrypted: boolean
  /** The names without the UTF-8 flag, as Latin-1. */
  readonly unflaggedNames: ReadonlySet<string>
}

/** fflate neither verifies checksums nor reports encryption, and it reads a name without the UTF-8 flag as Latin-1. */
function scanDirectory(archive: Buffer): Directory {
  const checksums = new Set<number>()
  const unflaggedNames = new Set<string>()
  let isEncrypted = false
  let at = -1
  while ((at = archive.indexOf(directoryHeader, at + 1)) >= 0 && at + directoryHeaderBytes <= archive.length) {
    const flags = archive.readUInt16LE(at + 8)
    checksums.add(archive.readUInt32LE(at + 16))
    isEncrypted ||= (flags & encryptedFlag) !== 0
    const nameAt = at + directoryHeaderBytes
    const nameBytes = archive.readUInt16LE(at + 28)
    if (!(flags & utf8Flag) && nameBytes <= 4 * nameLengthMax)
      unflaggedNames.add(archive.toString('latin1', nameAt, nameAt + nameBytes))
  }
  return { checksums, isEncrypted, unflaggedNames }
}

function unwrapped(files: readonly UnzippedFile[]): readonly UnzippedFile[] {
  const folder = /^[^/]+\//.exec(files[0]?.path ?? '')?.[0]
  if (!folder || !files.every(({ path }) => path.startsWith(folder))) return files
  return unwrapped(files.map((file) => ({ ...file, path: file.path.slice(folder.length) })))
}
