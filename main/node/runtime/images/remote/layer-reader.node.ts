import { createHash } from 'node:crypto'
import { promisify } from 'node:util'
import { gunzip } from 'node:zlib'
import type { TarEntry } from '../../../../kernel/tar/header.ts'
import { tarMembers, type MemberType } from '../../../../kernel/tar/reader.ts'
import { isReleaseBinary } from '../../processes/release-binary.ts'
import { nativeProgram, type LayerEntry } from '../layers.ts'
import type { LayerReader } from './layer-reader.ts'

const pathLengthMax = 4_096
const whiteoutPrefix = '.wh.'
const opaqueName = '.wh..wh..opq'

export const readLayer: LayerReader = async (blob, digest, limits) => {
  if (`sha256:${createHash('sha256').update(blob).digest('hex')}` !== digest) return { problem: 'digest' }
  try {
    const isGzip = blob[0] === 0x1f && blob[1] === 0x8b
    // Each chunk is a round trip to the thread pool.
    const options = { maxOutputLength: Math.max(1, limits.bytes), chunkSize: 2 ** 20 }
    const tar = isGzip ? await promisify(gunzip)(blob, options) : blob
    if (tar.length > limits.bytes) return { problem: 'too-large' }
    const entries: LayerEntry[] = []
    let count = 0
    for (const member of tarMembers(tar)) {
      if (++count > limits.entries) return { problem: 'too-many-entries' }
      const entry = entryOf(member)
      if (entry) entries.push(entry)
    }
    return { entries, unpackedBytes: tar.length }
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    return code === 'ERR_BUFFER_TOO_LARGE' ? { problem: 'too-large' } : { problem: 'damaged', message }
  }
}

/** Undefined for devices and pipes, which an image does not need. */
function entryOf(member: TarEntry<MemberType>): LayerEntry | undefined {
  const { mode, uid = 0, gid = 0, modifiedMs, target = '', bytes: content } = member
  const path = checkedPath(member.name)
  const slash = path.lastIndexOf('/') + 1
  const [directory, name] = [path.slice(0, slash), path.slice(slash)]
  if (name === opaqueName) return { type: 'opaque', path: directory }
  if (name.startsWith(whiteoutPrefix)) {
    const hidden = name.slice(whiteoutPrefix.length)
    if (/^\.{0,2}$/.test(hidden)) throw new Error(`invalid whiteout ${JSON.stringify(path.slice(0, 200))}`)
    return { type: 'whiteout', path: directory + hidden }
  }
  const common = { path, mode: mode & 0o7777, uid: uid >>> 0, gid: gid >>> 0, mtime: modifiedMs }
  switch (member.type) {
    case 'directory':
      return { ...common, type: 'directory' }
    case 'symlink':
      if (target.length > pathLengthMax) throw new Error('file name too long')
      return { ...common, type: 'symlink', target }
    case 'hardlink':
      return { ...common, type: 'hardlink', target: checkedPath(target) }
    case 'file':
      // Copy, so that the archive can be freed. Avoid Buffer, whose `slice` would share the image's bytes.
      return isMachineCode(content) && !isReleaseBinary(content)
        ? { ...common, type: 'program', program: nativeProgram }
        : { ...common, type: 'file', content: new Uint8Array(content) }
    case 'other':
      return undefined
  }
}

const isMachineCode = ([a, b, c, d]: Uint8Array): boolean => a === 0x7f && b === 0x45 && c === 0x4c && d === 0x46

function checkedPath(path: string): string {
  if (path.length > pathLengthMax) throw new Error('file name too long')
  if (path.split('/').includes('..')) throw new Error(`${JSON.stringify(path.slice(0, 200))} leaves the image's root`)
  return path.replace(/(?<!\/)\/+$/, '')
}
