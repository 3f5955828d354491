import { joinBytes } from '../../../kernel/bytes.ts'
import { blockBytes } from '../../../kernel/tar/header.ts'
import { appendOffset, TarError } from '../../../kernel/tar/reader.ts'
import { endOfArchive, headerBlocks, padding } from '../../../kernel/tar/writer.ts'
import { FileError } from '../../../node/file-error.ts'
import type { Inode } from '../../../node/runtime/files/inode.ts'
import { absolutePath, joinPath } from '../../../node/runtime/files/path.ts'
import type { OpenFile } from '../../../node/runtime/processes/open-file.ts'
import { openPath } from '../../../node/runtime/processes/open-path.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { fail, isBusybox } from '../../lib/distribution.ts'
import { printError } from '../../lib/text-input.ts'
import { matchGlob } from '../../shell/expansion/glob.ts'
import { accountName } from '../files/ls.ts'
import { GzipWriter, isGzip } from './gzip.ts'
import { prefixRemover } from './name-prefixes.ts'
import { fatal } from './tar-errors.ts'

/** Whether a pattern of --exclude matches the name, or any run of its components. */
export function isExcluded(name: string, patterns: readonly string[]): boolean {
  if (patterns.length === 0) return false
  const parts = name.replace(/\/$/, '').split('/')
  return parts.some((_, from) =>
    parts
      .slice(from)
      .some((_, count) =>
        patterns.some((pattern) => matchGlob(pattern, parts.slice(from, from + count + 1).join('/'))),
      ),
  )
}

/** Modes c and r. Returns the exit code. */
export async function create(
  context: ProcessContext,
  base: string,
  file: string,
  names: readonly string[],
  {
    verbose,
    gzip,
    excluded,
    append,
    absoluteNames,
    dereference,
  }: {
    readonly verbose: boolean
    readonly gzip: boolean
    readonly excluded: readonly string[]
    readonly append: boolean
    readonly absoluteNames: boolean
    readonly dereference: boolean
  },
): Promise<number> {
  const busybox = isBusybox(context)
  const itself = file === '-' ? undefined : context.path(file)
  const output = file === '-' ? context.descriptors[1] : await openArchive(context, file, append)
  const relative = prefixRemover(context)
  let code = 0
  const zipped = gzip ? new GzipWriter() : undefined
  const write = async (bytes: Uint8Array): Promise<void> => {
    try {
      const room = output?.write(bytes)
      if (room) await room
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      await fatal(context, `${file}: Cannot write: ${error.message}`, `write error: ${error.message}`)
    }
  }
  const put = async (plain: Uint8Array): Promise<void> => {
    const bytes = zipped ? zipped.wrap(plain) : plain
    await write(bytes)
    const pause = context.work(0.005 + bytes.length / 500_000)
    if (pause) await pause
  }
  if (zipped) await write(zipped.begin())
  const add = async (name: string): Promise<void> => {
    if (isExcluded(name, excluded)) return
    const path = name.startsWith('/') ? name : joinPath(base, name)
    const inode = context.files.get(path.replace(/(.)\/+$/, '$1'), dereference)
    if (inode.kind === 'file' && absolutePath('/', path) === itself)
      return printError(context, `${name}: file is the archive; ${busybox ? 'skipping' : 'not dumped'}`)
    if (!['file', 'directory', 'link'].includes(inode.kind))
      context.notSimulated('a device, pipe or socket in a tar archive', 'it is stored as an empty file')
    const stored = absoluteNames ? name : await relative(name)
    if (stored !== '') {
      if (verbose) await (file === '-' ? context.stderr : context.stdout).write(`${stored}\n`)
      for (const bytes of entry(context, stored, inode)) await put(bytes)
    }
    if (inode.kind === 'directory')
      for (const child of context.files.list(path)) await add(name === '.' ? `./${child}` : joinPath(name, child))
  }
  for (const name of names) {
    try {
      await add(name)
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      await printError(
        context,
        `${name}: ${error.code === 'ENOENT' && !busybox ? 'Cannot stat: No such file or directory' : error.message}`,
      )
      code = busybox ? 1 : 2
    }
  }
  await put(endOfArchive())
  if (zipped) await write(zipped.end())
  if (code !== 0)
    await printError(
      context,
      busybox ? 'error exit delayed from previous errors' : 'Exiting with failure status due to previous errors',
    )
  return code
}

/** To append, the end marker is cut off first. An archive that is damaged or compressed is left as it is. */
async function openArchive(context: ProcessContext, file: string, append: boolean): Promise<OpenFile> {
  const { files } = context
  const path = context.path(file)
  try {
    if (append && files.exists(path)) {
      const bytes = files.read(path)
      if (isGzip(bytes)) return await fatal(context, 'Cannot update compressed archives')
      files.fileForWriting(path, { create: false }).truncate(appendOffset(bytes))
    }
    return openPath(context, file, append ? 'append' : 'write')
  } catch (error) {
    if (error instanceof TarError)
      return error.problem === 'truncated-content' && error.offset >= blockBytes
        ? fatal(context, 'Unexpected EOF in archive')
        : fail(context, 'This does not look like a tar archive', 'invalid tar magic', 2)
    if (!(error instanceof FileError)) throw error
    return fatal(context, `${file}: Cannot open: ${error.message}`, `can't open '${file}': ${error.message}`)
  }
}

/** The header and the padded content of one member. */
function entry(context: ProcessContext, name: string, inode: Inode): Uint8Array[] {
  const content = inode.kind === 'file' && inode.program === undefined ? inode.bytes() : new Uint8Array()
  const header = headerBlocks({
    name: inode.kind === 'directory' ? `${name.replace(/\/$/, '')}/` : name,
    type: inode.kind === 'directory' ? 'directory' : inode.kind === 'link' ? 'symlink' : 'file',
    mode: inode.mode,
    uid: inode.uid,
    gid: inode.gid,
    user: accountName(context, '/etc/passwd', inode.uid),
    group: accountName(context, '/etc/group', inode.gid),
    modifiedMs: inode.mtime,
    size: content.length,
    target: inode.kind === 'link' ? inode.target : undefined,
  })
  return content.length > 0 ? [...header, joinBytes([content, padding(content.length)])] : header
}
