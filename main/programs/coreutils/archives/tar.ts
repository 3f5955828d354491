import { blockBytes, decodeHeader, paddingBytes, type TarEntry } from '../../../kernel/tar/header.ts'
import { appendOffset, TarError, tarMembers, type MemberType } from '../../../kernel/tar/reader.ts'
import { endOfArchive, headerBlocks, padding } from '../../../kernel/tar/writer.ts'
import { inSharedFolder } from '../../../node/runtime/files/shared-folder.ts'
import { joinBytes } from '../../../kernel/bytes.ts'
import { FileError } from '../../../node/file-error.ts'
import type { Inode } from '../../../node/runtime/files/inode.ts'
import { directoryName, joinPath } from '../../../node/runtime/files/path.ts'
import { openPath } from '../../../node/runtime/processes/open-path.ts'
import { accountName, modeText } from '../files/ls.ts'
import { gunzip, GzipWriter, isGzip } from './gzip.ts'
import { readOptions } from '../../lib/options.ts'
import { matchGlob } from '../../shell/glob.ts'
import { fail, hint, isBusybox, usageError } from '../../lib/distribution.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { printError, openInput, readAll } from '../../lib/text-input.ts'

const unzippedMax = 256 * 1024 * 1024

/**
 * tar, with gzip support: modes c, r, x and t, and options f, z, a, C, v, m, k, O, -T, --exclude and
 * --strip-components. `kubectl cp` depends on it.
 */
export const tar: Program = async (context) => {
  const busybox = isBusybox(context)
  const given = context.argv.slice(1)
  const words = given[0] !== undefined && !given[0].startsWith('-') ? [`-${given[0]}`, ...given.slice(1)] : given
  const options = await readOptions(
    context,
    busybox ? 'cxtvOmzjJZaf:C:T:X:kphoΕ:Σ:Ω' : 'cxtrf:C:vmOpzjJahkoT:X:SPΕ:Σ:Ω',
    {
      create: 'c',
      append: 'r',
      extract: 'x',
      get: 'x',
      list: 't',
      file: 'f',
      directory: 'C',
      verbose: 'v',
      exclude: 'Ε',
      'exclude-from': 'X',
      'files-from': 'T',
      'strip-components': 'Σ',
      'no-same-owner': 'o',
      'no-same-permissions': 'o',
      'same-permissions': 'p',
      'preserve-permissions': 'p',
      gzip: 'z',
      'auto-compress': 'a',
      touch: 'm',
      'to-stdout': 'O',
      overwrite: 'Ω',
      'keep-old-files': 'k',
      dereference: 'h',
      'numeric-owner': 'o',
      'absolute-names': 'P',
    },
    false,
    words,
  )
  if (!options) return busybox ? 1 : 2
  const { flags, values } = options
  const modes = ['c', 'r', 'x', 't'].filter((letter) => flags.has(letter))
  if (modes.length !== 1) {
    return usageError(
      context,
      modes.length === 0
        ? "You must specify one of the '-Acdtrux', '--delete' or '--test-label' options"
        : "You may not specify more than one '-Acdtrux', '--delete' or  '--test-label' option",
      2,
    )
  }
  if (flags.has('j') || flags.has('J'))
    return fail(
      context,
      `${flags.has('j') ? 'bzip2' : 'xz'}: Cannot exec: No such file or directory`,
      'no gzip magic',
      2,
    )
  const base = values.has('C') ? context.path(values.get('C')!) : context.cwd
  if (context.files.find(base)?.kind !== 'directory')
    return fail(
      context,
      `${values.get('C')}: Cannot open: No such file or directory\ntar: Error is not recoverable: exiting now`,
      `can't change directory to '${values.get('C')}': No such file or directory`,
      2,
    )
  const file = values.get('f') ?? '-'
  const listed = (path: string): string[] =>
    context.files
      .readText(context.path(path))
      .split('\n')
      .filter((line) => line !== '')
  if (modes[0] === 'c' || modes[0] === 'r') {
    const names = [...options.operands, ...(values.has('T') ? listed(values.get('T')!) : [])]
    if (names.length === 0)
      return fail(
        context,
        `Cowardly refusing to create an empty archive\n${hint(context).trimEnd()}`,
        'empty archive',
        2,
      )
    const excluded = [...(options.all.get('Ε') ?? []), ...(values.has('X') ? listed(values.get('X')!) : [])]
    return create(context, base, file, names, {
      verbose: flags.has('v'),
      gzip: flags.has('z') || (flags.has('a') && /\.(?:gz|tgz)$/.test(file)),
      excluded,
      append: modes[0] === 'r',
    })
  }
  let data: Uint8Array
  try {
    data = await readAll(openInput(context, file))
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    const why = `${file}: Cannot open: ${error.message}`
    return fail(
      context,
      flags.has('z') ? `(child): ${why}` : `${why}\ntar: Error is not recoverable: exiting now`,
      `can't open '${file}': ${error.message}`,
      2,
    )
  }
  if (isGzip(data)) {
    const plain = gunzip(data, unzippedMax)
    if (!plain)
      return fail(context, 'Child returned status 1\ntar: Error is not recoverable: exiting now', 'short read', 2)
    data = plain
  }
  if (data.length < blockBytes)
    return fail(
      context,
      'This does not look like a tar archive\ntar: Exiting with failure status due to previous errors',
      'short read',
      2,
    )
  if (data[0] !== 0 && !decodeHeader(data.subarray(0, blockBytes)))
    return fail(
      context,
      'This does not look like a tar archive\ntar: Skipping to next header\ntar: Exiting with failure status due to previous errors',
      'invalid tar magic',
      2,
    )
  return unpack(context, data, base, {
    list: flags.has('t'),
    verbose: flags.has('v'),
    toStdout: flags.has('O'),
    keep: flags.has('k'),
    strip: Number(values.get('Σ') ?? 0),
    wanted: options.operands,
  })
}

async function create(
  context: ProcessContext,
  base: string,
  file: string,
  names: readonly string[],
  {
    verbose,
    gzip,
    excluded,
    append,
  }: {
    readonly verbose: boolean
    readonly gzip: boolean
    readonly excluded: readonly string[]
    readonly append: boolean
  },
): Promise<number> {
  const busybox = isBusybox(context)
  const itself = file === '-' ? undefined : context.path(file)
  if (append && itself !== undefined && context.files.exists(itself)) {
    const inode = context.files.fileForWriting(itself, { create: false })
    try {
      inode.truncate(appendOffset(inode.bytes()))
    } catch (error) {
      if (!(error instanceof TarError)) throw error
      return fail(context, 'This does not look like a tar archive', 'invalid tar magic', 2)
    }
  }
  const output = file === '-' ? context.descriptors[1] : openPath(context, file, append ? 'append' : 'write')
  let code = 0
  const zipped = gzip ? new GzipWriter() : undefined
  const put = async (plain: Uint8Array): Promise<void> => {
    const bytes = zipped ? zipped.wrap(plain) : plain
    const room = output?.write(bytes)
    if (room) await room
    const pause = context.work(0.005 + bytes.length / 500_000)
    if (pause) await pause
  }
  if (zipped) await output?.write(zipped.begin())
  const add = async (name: string): Promise<void> => {
    if (
      excluded.some(
        (pattern) =>
          name === pattern ||
          name.endsWith(`/${pattern}`) ||
          matchGlob(pattern, name) ||
          matchGlob(pattern, name.split('/').at(-1)!),
      )
    )
      return
    const path = name.startsWith('/') ? name : joinPath(base, name)
    const inode = context.files.get(path.replace(/(.)\/+$/, '$1'), false)
    if (path === itself)
      return printError(context, `${name}: file is the archive; ${busybox ? 'skipping' : 'not dumped'}`)
    const stored = name.replace(/^\/+/, '')
    if (stored !== '') {
      if (verbose) await (file === '-' ? context.stderr : context.stdout).write(`${stored}\n`)
      for (const bytes of entry(context, stored, inode)) await put(bytes)
    }
    if (inode.kind === 'directory')
      for (const child of context.files.list(path)) await add(name === '.' ? `./${child}` : joinPath(name, child))
  }
  if (names.some((name) => name.startsWith('/')))
    await printError(
      context,
      context.files.find('/bin/busybox')
        ? "removing leading '/' from member names"
        : "Removing leading `/' from member names",
    )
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
  if (zipped) await output?.write(zipped.end())
  if (code !== 0)
    await printError(
      context,
      busybox ? 'error exit delayed from previous errors' : 'Exiting with failure status due to previous errors',
    )
  return code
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

/**
 * Yields the archive's members, and an error for each corrupt part. After an invalid header it resumes at the next
 * valid one.
 */
function* membersOrErrors(data: Uint8Array): Generator<TarEntry<MemberType> | TarError> {
  for (let at = 0; at < data.length;) {
    try {
      return yield* tarMembers(data.subarray(at))
    } catch (error) {
      if (!(error instanceof TarError)) throw error
      yield error
      at += error.offset + paddingBytes(error.offset)
      while (at < data.length && !decodeHeader(data.subarray(at, at + blockBytes))) at += blockBytes
    }
  }
}

/** Reports a corrupt archive, and returns the exit code unless the error is fatal. In BusyBox it always is. */
async function reportDamage(context: ProcessContext, { problem }: TarError): Promise<number> {
  const isTruncated = problem === 'truncated-content' || problem === 'truncated-header'
  if (isBusybox(context)) return fail(context, isTruncated ? 'short read' : 'invalid tar header checksum')
  if (problem === 'truncated-header') return 0
  if (isTruncated) return fail(context, 'Unexpected EOF in archive\ntar: Error is not recoverable: exiting now', '', 2)
  await printError(context, 'Skipping to next header')
  return 2
}

async function unpack(
  context: ProcessContext,
  data: Uint8Array,
  base: string,
  options: {
    readonly list: boolean
    readonly verbose: boolean
    readonly toStdout: boolean
    readonly keep: boolean
    readonly strip: number
    readonly wanted: readonly string[]
  },
): Promise<number> {
  const busybox = isBusybox(context)
  const missing = new Set(options.wanted)
  let code = 0
  for (const member of membersOrErrors(data)) {
    if (member instanceof TarError) {
      code = Math.max(code, await reportDamage(context, member))
      continue
    }
    const { type, mode, modifiedMs, bytes: content } = member
    const size = content.length
    let { name } = member
    if (
      options.wanted.length > 0 &&
      !options.wanted.some((wanted) => name === wanted || name.startsWith(`${wanted.replace(/\/$/, '')}/`))
    )
      continue
    for (const wanted of missing)
      if (name === wanted || name.startsWith(`${wanted.replace(/\/$/, '')}/`)) missing.delete(wanted)
    if (options.list) {
      await context.stdout.write(
        options.verbose
          ? `${modeText({ kind: type === 'directory' ? 'directory' : type === 'symlink' ? 'link' : 'file', mode } as Inode)} root/root ${String(size).padStart(9)} ${new Date(
              modifiedMs,
            )
              .toISOString()
              .slice(0, busybox ? 19 : 16)
              .replace('T', ' ')} ${name}\n`
          : `${name}\n`,
      )
      continue
    }
    name = name.replace(/^\/+/, '').split('/').slice(options.strip).join('/')
    if (name === '' || name === './' || name === '.') continue
    if (options.verbose) await context.stdout.write(`${name}\n`)
    if (options.toStdout) {
      await context.stdout.write(content.slice())
      continue
    }
    try {
      if (options.keep && context.files.find(joinPath(base, name), false)?.kind === 'file')
        throw new FileError('EEXIST', name)
      extract(context, joinPath(base, name.replace(/^\.\//, '').replace(/\/$/, '')), member)
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      await printError(
        context,
        context.files.find('/bin/busybox')
          ? `can't open '${name}': ${error.message}`
          : `${name}: Cannot open: ${error.message}`,
      )
      code = context.files.find('/bin/busybox') ? 1 : 2
    }
    const pause = context.work(0.02 + size / 200_000)
    if (pause) await pause
  }
  for (const wanted of missing) {
    await printError(context, busybox ? `${wanted}: not found in archive` : `${wanted}: Not found in archive`)
    code = busybox ? 1 : 2
  }
  if (code === 2) await printError(context, 'Exiting with failure status due to previous errors')
  return code
}

function extract(
  context: ProcessContext,
  path: string,
  { type, bytes, mode, modifiedMs: mtime, target = '' }: TarEntry<MemberType>,
): void {
  const { files } = context
  const parent = directoryName(path)
  if (!files.exists(parent)) files.makeDirectory(parent, { parents: true })
  if (type === 'directory') {
    if (files.find(path)?.kind !== 'directory') files.makeDirectory(path, { mode })
    return
  }
  const existing = files.find(path, false)
  // A workspace file is overwritten in one step instead of being removed first, so that a failed write does not lose
  // it.
  if (existing && existing.kind !== 'directory' && !inSharedFolder(existing)) files.remove(path)
  if (type === 'symlink') files.symbolicLink(target, path, true)
  else if (type === 'hardlink') files.hardLink(context.path(target), path)
  else {
    files.write(path, bytes.slice(), { mode })
    files.change(path, { mode, mtime })
  }
}
