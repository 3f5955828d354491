import { FileError } from '../../../node/file-error.ts'
import type { Inode } from '../../../node/runtime/files/inode.ts'
import { absolutePath, baseName, directoryName, joinPath } from '../../../node/runtime/files/path.ts'
import { confirm, each } from '../../lib/file-operands.ts'
import { relativePath } from './file-tools.ts'
import { changedMode } from './mode-tools.ts'
import { readOptions, type ParsedOptions } from '../../lib/options.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { fail, isBusybox, usageError } from '../../lib/distribution.ts'
import { printError, nameOf } from '../../lib/text-input.ts'
import { checkValue } from '../../lib/option-scan.ts'
import { cpOptions, installOptions, linkOptions, lnOptions, mvOptions } from './options.ts'
import { installedCopy } from '../../../node/runtime/processes/downloaded-tool.ts'

/** Programs that copy, move and link files: cp, mv, ln, install and link. */

interface Copying {
  /** Preserves mode, owner and modification time. */
  readonly preserve: boolean
  readonly verbose: boolean
  readonly symbolic: boolean
  readonly hard: boolean
  /** Decides whether the copy may overwrite an existing target. */
  readonly replaces: (source: Inode, shown: string, target: string) => Promise<boolean>
}

/** Copies a file or directory tree. `shown` holds the source and target as the user typed them, for messages. */
async function copyTree(
  context: ProcessContext,
  inode: Inode,
  source: string,
  target: string,
  shown: readonly [string, string],
  how: Copying,
): Promise<void> {
  const { files } = context
  await context.work(0.02 + target.length / 2_000)
  if (inode.kind !== 'directory' && files.find(target, false) && !(await how.replaces(inode, shown[1], target))) return
  if (how.verbose) await context.stdout.write(`'${shown[0]}' -> '${shown[1]}'\n`)
  if (inode.kind === 'directory') {
    if (files.find(target)?.kind !== 'directory') files.makeDirectory(target, { mode: inode.mode & ~context.umask })
    for (const name of files.list(source)) {
      const child = files.find(joinPath(source, name), false)
      if (child)
        await copyTree(
          context,
          child,
          joinPath(source, name),
          joinPath(target, name),
          [joinPath(shown[0], name), joinPath(shown[1], name)],
          how,
        )
    }
  } else if (how.symbolic) files.symbolicLink(shown[0], target, true)
  else if (how.hard) files.hardLink(source, target, true)
  else if (inode.kind === 'link') files.symbolicLink(inode.target, target, true)
  else if (inode.kind === 'file') {
    const copied = installedCopy(context, inode, target)
    if (copied.program !== undefined) files.place(target, copied.copy())
    else {
      const fresh = !files.exists(target)
      const { held, zeros } = inode.parts
      context.charge(held.length / 1_000_000)
      files.write(target, held.slice(), { mode: inode.mode & ~context.umask })
      if (zeros > 0) files.fileForWriting(target, { create: false }).allocate(held.length + zeros)
      if (fresh && (inode.mode & 0o111) !== 0) files.change(target, { mode: inode.mode & 0o777 & ~context.umask })
    }
  }
  if (how.preserve && !how.symbolic && !how.hard)
    files.change(
      target,
      {
        mode: inode.kind === 'link' ? undefined : inode.mode,
        mtime: inode.mtime,
        ...(context.userId === 0 ? { uid: inode.uid, gid: inode.gid } : {}),
      },
      false,
    )
}

interface Destination {
  readonly sources: readonly string[]
  readonly target: string
  /** The target is a directory that the sources go into. */
  readonly into: boolean
}

/** Splits the operands into sources and a target. Exits the program on a usage error. */
async function destination(context: ProcessContext, options: ParsedOptions): Promise<Destination> {
  const sources = [...options.operands]
  const given = options.values.get('t')
  if (sources.length === 0) return usageError(context, 'missing file operand')
  const target = given ?? (sources.length > 1 ? sources.pop()! : undefined)
  if (target === undefined) return usageError(context, `missing destination file operand after '${sources[0]}'`)
  const inode = context.files.find(context.path(target))
  const into = inode?.kind === 'directory' && !options.flags.has('T')
  if (sources.length > 1 && !into) {
    const verb =
      nameOf(context) === 'mv' ? `can't rename '${sources[0]}'` : `can't create '${target}/${baseName(sources[0]!)}'`
    return fail(
      context,
      inode ? `target '${target}': Not a directory` : `target '${target}': No such file or directory`,
      `${verb}: ${inode ? 'Not a directory' : 'No such file or directory'}`,
    )
  }
  return { sources, target, into }
}

function checkBackup(context: ProcessContext, { values }: ParsedOptions): Promise<string> {
  return checkValue(context, '--backup', values.get('b') ?? 'simple', {
    simulated: 'simple never existing nil',
    notSimulated: 'numbered t none off',
  })
}

/** A copy of a simulated executable still runs the same program. */
export const cp: Program = async (context) => {
  const options = await readOptions(context, cpOptions)
  await checkBackup(context, options)
  const kept = options.values.get('preserve')?.split(',')
  if (kept && !kept.includes('all') && !['mode', 'ownership', 'timestamps'].every((name) => kept.includes(name)))
    context.notSimulated('cp --preserve with a list', 'the mode, owner and times are all preserved')
  const busybox = isBusybox(context)
  const { flags } = options
  const { sources, target, into } = await destination(context, options)
  const recursive = flags.has('r') || flags.has('R') || flags.has('a')
  const asLinks = flags.has('P') || flags.has('d') || (recursive && !flags.has('L') && !flags.has('H'))
  const how: Copying = {
    preserve: flags.has('p') || flags.has('a') || flags.has('preserve'),
    verbose: flags.has('v'),
    symbolic: flags.has('s'),
    hard: flags.has('l'),
    replaces: async (source, shown, path) => {
      const there = context.files.find(path, false)!
      if (
        flags.has('n') ||
        options.values.get('u')?.startsWith('none') ||
        (flags.has('u') && there.mtime >= source.mtime)
      )
        return false
      if (flags.has('i') && !(await confirm(context, `cp: overwrite '${shown}'? `))) return false
      if (flags.has('b')) context.files.rename(path, `${path}~`)
      else if ((flags.has('s') || flags.has('l')) && !flags.has('f')) throw new FileError('EEXIST', path)
      return true
    },
  }
  return each(
    context,
    sources,
    (operand, error) => {
      if (error.path === context.path(operand))
        return error.code === 'EISDIR' && !recursive
          ? busybox
            ? `omitting directory '${operand}'`
            : `-r not specified; omitting directory '${operand}'`
          : `${busybox ? "can't" : 'cannot'} ${error.code === 'EACCES' ? 'open' : 'stat'} '${operand}'${error.code === 'EACCES' && !busybox ? ' for reading' : ''}: ${error.message}`
      const shown = into ? joinPath(target, baseName(operand)) : target
      return busybox
        ? `can't create '${shown}': ${error.message}`
        : error.code === 'EEXIST'
          ? `cannot create ${flags.has('s') ? 'symbolic' : 'hard'} link '${shown}': ${error.message}`
          : `cannot create regular file '${shown}': ${error.message}`
    },
    async (operand) => {
      const path = context.path(operand)
      const inode = context.files.get(path, !asLinks)
      if (inode.kind === 'directory' && !recursive) throw new FileError('EISDIR', path)
      // Check read permission before creating the target.
      if (inode.kind === 'file' && inode.program === undefined && !context.files.permits(inode, 4))
        throw new FileError('EACCES', path)
      const contents = /(?:^|\/)\.\/?$/.test(operand)
      const name = flags.has('parents') ? operand : baseName(operand)
      if (flags.has('parents'))
        context.files.makeDirectory(directoryName(joinPath(context.path(target), operand)), { parents: true })
      const shown = into && !contents ? joinPath(target, name) : target
      const place = context.path(shown)
      if (inode.kind !== 'directory' && overwritesItself(context, path, place, inode.kind !== 'link')) {
        await printError(context, `'${operand}' and '${shown}' are the same file`)
        throw new AlreadyReported()
      }
      if (inode.kind === 'directory' && `${place}/`.startsWith(`${path}/`)) {
        await printError(
          context,
          busybox
            ? `recursion detected, omitting directory '${shown}'`
            : `cannot copy a directory, '${operand}', into itself, '${shown}'`,
        )
        throw new AlreadyReported()
      }
      await copyTree(context, inode, path, place, [operand, shown], how)
    },
  ).catch(exitCodeIfReported)
}

/**
 * Whether writing `target` would destroy `source`, as when `source` is a link to `target`. With `follows`, a symbolic
 * link at `target` is dereferenced.
 */
function overwritesItself({ files }: ProcessContext, source: string, target: string, follows: boolean): boolean {
  const there = files.find(target, false)
  if (!there) return false
  return source === target || ((follows || there.kind !== 'link') && files.isSameFile(source, target))
}

/** Signals a failure whose error message has already been printed. */
class AlreadyReported extends Error {}
const exitCodeIfReported = (error: unknown): number => {
  if (error instanceof AlreadyReported) return 1
  throw error
}

export const mv: Program = async (context) => {
  const options = await readOptions(context, mvOptions)
  await checkBackup(context, options)
  const busybox = isBusybox(context)
  const { flags } = options
  const { sources, target, into } = await destination(context, options)
  return each(
    context,
    sources,
    (operand, error) => {
      if (busybox)
        return error.code === 'EISDIR' ? `'${target}' is a directory` : `can't rename '${operand}': ${error.message}`
      const shown = into ? joinPath(target, baseName(operand)) : target
      if (error.code === 'ENOENT' && !context.files.find(context.path(operand), false))
        return `cannot stat '${operand}': ${error.message}`
      if (error.code === 'ENOTDIR') return `cannot overwrite non-directory '${shown}' with directory '${operand}'`
      if (error.code === 'EISDIR') return `cannot overwrite directory '${shown}' with non-directory`
      if (error.code === 'EINVAL') return `cannot move '${operand}' to a subdirectory of itself, '${shown}'`
      return `cannot move '${operand}' to '${shown}': ${error.message}`
    },
    async (operand) => {
      const from = context.path(operand)
      const shown = into ? joinPath(target, baseName(operand)) : target
      const to = context.path(shown)
      const there = context.files.find(to, false)
      const moved = context.files.get(from, false)
      if (overwritesItself(context, from, to, false)) {
        if (busybox && moved.kind !== 'link') return
        await printError(context, `'${operand}' and '${shown}' are the same file`)
        throw new AlreadyReported()
      }
      if (there && (flags.has('n') || (flags.has('u') && there.mtime >= moved.mtime))) return
      if (there && flags.has('i') && !(await confirm(context, `mv: overwrite '${shown}'? `))) return
      if (there && flags.has('b')) context.files.rename(to, `${to}~`)
      context.files.rename(from, to)
      if (flags.has('v')) await context.stdout.write(`${busybox ? '' : 'renamed '}'${operand}' -> '${shown}'\n`)
    },
  ).catch(exitCodeIfReported)
}

export const ln: Program = async (context) => {
  const busybox = isBusybox(context)
  const options = await readOptions(context, lnOptions)
  await checkBackup(context, options)
  const { flags } = options
  const targets = [...options.operands]
  if (targets.length === 0) return usageError(context, 'missing file operand')
  const last = options.values.get('t') ?? (targets.length > 1 ? targets.pop()! : '.')
  const place = context.files.find(context.path(last), !flags.has('n'))
  const into = place?.kind === 'directory' && !flags.has('T')
  if (targets.length > 1 && !into) return fail(context, `target '${last}' is not a directory`)
  const nameFor = (target: string): string =>
    into ? (last === '.' && options.operands.length === 1 ? baseName(target) : joinPath(last, baseName(target))) : last
  return each(
    context,
    targets,
    (target, error) => {
      const name = nameFor(target)
      const missing = !flags.has('s') && !context.files.exists(context.path(target))
      if (busybox) return `${missing ? target : name}: ${error.message}`
      if (missing) return `failed to access '${target}': ${error.message}`
      if (error.code === 'EPERM' && !flags.has('s')) return `${target}: hard link not allowed for directory`
      return `failed to create ${flags.has('s') ? 'symbolic' : 'hard'} link '${name}': ${error.message}`
    },
    async (target) => {
      const name = nameFor(target)
      const path = context.path(name)
      const pointsAt =
        flags.has('s') && !flags.has('r') ? absolutePath(directoryName(path), target) : context.path(target)
      const there = context.files.find(path, false)
      if (
        flags.has('f') &&
        there?.kind === 'file' &&
        context.files.exists(pointsAt) &&
        context.files.realPath(pointsAt) === context.files.realPath(path)
      ) {
        await printError(context, `'${target}' and '${name}' are the same file`)
        throw new AlreadyReported()
      }
      if (there && flags.has('b')) context.files.rename(path, path + (options.values.get('S') ?? '~'))
      if (flags.has('s'))
        context.files.symbolicLink(
          flags.has('r') ? relativePath(context.files.realPath(directoryName(path)), context.path(target)) : target,
          path,
          flags.has('f'),
        )
      else context.files.hardLink(context.path(target), path, flags.has('f'))
      if (flags.has('v'))
        await context.stdout.write(`'${name}' ${flags.has('s') || busybox ? '->' : '=>'} '${target}'\n`)
    },
  ).catch(exitCodeIfReported)
}

/** link: creates one hard link. */
export const link: Program = async (context) => {
  const [from, to, more] = (await readOptions(context, linkOptions)).operands
  if (from === undefined || to === undefined || more !== undefined)
    return usageError(
      context,
      from === undefined
        ? 'missing operand'
        : to === undefined
          ? `missing operand after '${from}'`
          : `extra operand '${more}'`,
    )
  return each(
    context,
    [to],
    (_, error) =>
      isBusybox(context)
        ? `can't create link '${to}' to '${from}': ${error.message}`
        : `cannot create link '${to}' to '${from}': ${error.message}`,
    () => context.files.hardLink(context.path(from), context.path(to)),
  )
}

/** install: copies files and sets their mode and owner, or creates directories. */
export const install: Program = async (context) => {
  const options = await readOptions(context, installOptions)
  const { flags, values } = options
  const given = values.get('m') ?? '755'
  const mode = changedMode(given, 0)
  if (Number.isNaN(mode)) return fail(context, `invalid mode '${given}'`)
  const number = (file: '/etc/passwd' | '/etc/group', name: string | undefined): number | undefined =>
    name === undefined
      ? undefined
      : /^\d+$/.test(name)
        ? Number(name)
        : Number(
            context.files
              .readText(file)
              .split('\n')
              .find((row) => row.split(':')[0] === name)
              ?.split(':')[2],
          )
  const [uid, gid] = [number('/etc/passwd', values.get('o')), number('/etc/group', values.get('g'))]
  if (Number.isNaN(uid)) return fail(context, `invalid user '${values.get('o')}'`, `unknown user ${values.get('o')}`)
  if (Number.isNaN(gid)) return fail(context, `invalid group '${values.get('g')}'`, `unknown group ${values.get('g')}`)
  if (flags.has('d')) {
    if (options.operands.length === 0) return usageError(context, 'missing file operand')
    return each(
      context,
      options.operands,
      (operand, error) => `cannot create directory '${operand}': ${error.message}`,
      (operand) => {
        context.files.makeDirectory(context.path(operand), { parents: true })
        context.files.change(context.path(operand), { mode, uid, gid })
      },
    )
  }
  if (flags.has('D') && values.has('t')) context.files.makeDirectory(context.path(values.get('t')!), { parents: true })
  else if (flags.has('D') && options.operands.length > 1)
    context.files.makeDirectory(directoryName(context.path(options.operands.at(-1)!)), { parents: true })
  const { sources, target, into } = await destination(context, options)
  return each(
    context,
    sources,
    (operand, error) =>
      error.path === context.path(operand)
        ? isBusybox(context)
          ? `can't stat '${operand}': ${error.message}`
          : `cannot stat '${operand}': ${error.message}`
        : `cannot create regular file '${target}': ${error.message}`,
    async (operand) => {
      const path = context.path(operand)
      const inode = context.files.get(path)
      if (inode.kind === 'directory') return printError(context, `omitting directory '${operand}'`)
      const place = context.path(into ? joinPath(target, baseName(operand)) : target)
      if (!isBusybox(context) && overwritesItself(context, path, place, false))
        return fail(
          context,
          `'${operand}' and '${into ? joinPath(target, baseName(operand)) : target}' are the same file`,
        )
      await copyTree(context, inode, path, place, [operand, place], {
        preserve: flags.has('p'),
        verbose: flags.has('v'),
        symbolic: false,
        hard: false,
        replaces: () => Promise.resolve(true),
      })
      context.files.change(place, { mode, uid, gid })
    },
  )
}
