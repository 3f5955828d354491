/** Reads packages' tarballs into memory, so that a refused one leaves node_modules as it was. */
import { TarError, tarMembers } from '../../../kernel/tar/reader.ts'
import { decodeText } from '../../../kernel/text-file.ts'
import { absolutePath, directoryName } from '../../../node/runtime/files/path.ts'
import { inodeBytes } from '../../../node/runtime/processes/budget/file-budget.ts'
import { isGzip, readGzip } from '../../coreutils/archives/gzip.ts'
import { NpmError } from './errors.ts'
import { manifestOf, type Manifest } from './manifest.ts'

export interface PackageFile {
  readonly mode: number
  /** Unset for machine code, which cannot run and is often large. */
  readonly bytes: Uint8Array | undefined
}

export interface Unpacked {
  readonly manifest: Manifest
  /** By path inside the package. */
  readonly files: ReadonlyMap<string, PackageFile>
  /** What the files count against a container's quota. */
  readonly size: number
  readonly isAddon: boolean
}

const isMachineCode = ([a, b, c, d]: Uint8Array): boolean => a === 0x7f && b === 0x45 && c === 0x4c && d === 0x46
const leavesFolder = (path: string): boolean => path.startsWith('/') || path.split(/[/\\]/).includes('..')

/** Returns undefined if the package is larger than `sizeMax`. Like npm, it drops the top folder and all links. */
export function unpack(label: string, tarball: Uint8Array, sizeMax: number): Unpacked | undefined {
  const damaged = (why: string): NpmError => new NpmError('TAR_BAD_ARCHIVE', `TAR_BAD_ARCHIVE: ${label}: ${why}`)
  const { bytes: tar, problem } = isGzip(tarball) ? readGzip(tarball, sizeMax) : { bytes: tarball, problem: undefined }
  if (problem === 'too-large') return undefined
  if (problem && problem !== 'trailing-garbage') throw damaged('Unrecognized archive format')
  const files = new Map<string, PackageFile>()
  const folders = new Set<string>()
  let size = 0
  try {
    for (const { name, type, mode, bytes, target = '' } of tarMembers(tar)) {
      const path = absolutePath('/', name.split('/').slice(1).join('/')).slice(1)
      const linked = type === 'symlink' && !target.startsWith('/') && absolutePath(`/\0/${path}`, `../${target}`)
      if (leavesFolder(name) || (linked ? !`${linked}/`.startsWith('/\0/') : leavesFolder(target)))
        throw new NpmError('TAR_ENTRY_ERROR', `${label}: ${JSON.stringify(name)} leads outside the package's folder`)
      if (type !== 'file' || path === '') continue
      const kept = isMachineCode(bytes) ? undefined : bytes.slice()
      files.set(path, { mode: mode & 0o111 ? 0o755 : 0o644, bytes: kept })
      for (let at = `/${path}`; !folders.has((at = directoryName(at)));) folders.add(at)
      size += inodeBytes + (kept?.length ?? 0)
      if (size + folders.size * inodeBytes > sizeMax) return undefined
    }
    const paths = [...files.keys()]
    const clash = paths.find((path) => folders.has(`/${path}`))
    if (clash) throw damaged(`${JSON.stringify(clash)} is both a file and a folder`)
    const isAddon = paths.some((path) => path === 'binding.gyp' || path.endsWith('.node'))
    const json = files.get('package.json')?.bytes
    return {
      manifest: manifestOf(json && JSON.parse(decodeText(json))),
      files,
      isAddon,
      size: size + folders.size * inodeBytes,
    }
  } catch (error) {
    throw error instanceof TarError || error instanceof SyntaxError ? damaged(error.message) : error
  }
}
