import { blockBytes, decodeHeader, paddingBytes, type TarEntry } from '../../../kernel/tar/header.ts'
import { hasParentComponent } from '../../../kernel/tar/member-name.ts'
import { TarError, tarMembers, type MemberType } from '../../../kernel/tar/reader.ts'
import type { Inode } from '../../../node/runtime/files/inode.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { fail, isBusybox } from '../../lib/distribution.ts'
import { printError } from '../../lib/text-input.ts'
import { modeText } from '../files/ls.ts'
import { prefixRemover } from './name-prefixes.ts'
import { matchGlob } from '../../shell/expansion/glob.ts'
import { isExcluded } from './tar-create.ts'
import { fatal } from './tar-errors.ts'
import { BusyboxTarget, GnuTarget, MemberError } from './tar-target.ts'

export interface ExtractOptions {
  readonly list: boolean
  readonly verbose: boolean
  readonly toStdout: boolean
  readonly keep: boolean
  readonly strip: number
  readonly wanted: readonly string[]
  readonly excluded: readonly string[]
  /** `wanted` holds patterns. */
  readonly wildcards: boolean
  /** Files get the current time. */
  readonly touch: boolean
  readonly absoluteNames: boolean
  /** GNU tar's last error, if the data is what gzip could read of a damaged file. */
  readonly gzipFailure: string | undefined
}

type Member = TarEntry<MemberType>

/** Modes x and t. Returns the exit code. */
export async function extract(
  context: ProcessContext,
  data: Uint8Array,
  base: string,
  options: ExtractOptions,
): Promise<number> {
  const busybox = isBusybox(context)
  const target = busybox ? new BusyboxTarget(context.files, base, options) : new GnuTarget(context.files, base, options)
  const relative = prefixRemover(context)
  const stripped = (name: string): string => name.split('/').slice(options.strip).join('/')
  const missing = new Set(options.wanted)
  let code = 0
  const report = async (text: string): Promise<void> => {
    await printError(context, text)
    code = busybox ? 1 : 2
  }
  const attempt = async (change: () => void): Promise<void> => {
    try {
      change()
    } catch (error) {
      if (!(error instanceof MemberError)) throw error
      if (busybox) await fail(context, error.message)
      if (error.isFatal) await stop(error.message)
      await report(error.message)
    }
  }
  const stop = async (gnu: string, busyboxText?: string): Promise<never> => {
    if (!busybox) for (const link of target.delayedLinks()) await attempt(link)
    return fatal(context, gnu, busyboxText)
  }

  /** Returns whether the member was unpacked. */
  const handle = async (member: Member): Promise<boolean> => {
    const safe = options.absoluteNames ? member.name : await relative(member.name)
    // BusyBox goes by the shortened name. GNU tar selects and lists the stored one, and refuses to unpack it.
    const shown = busybox ? safe : member.name
    const isHardLink = member.type === 'hardlink'
    let link = member.target ?? ''
    if (isHardLink && !busybox && !options.absoluteNames) link = await relative(link, 'hard link targets')
    const matches = options.wanted.filter(
      (each) =>
        shown === each ||
        shown.startsWith(`${each.replace(/\/$/, '')}/`) ||
        (options.wildcards && matchGlob(each, shown)),
    )
    if (options.wanted.length > 0 && matches.length === 0) return false
    for (const each of matches) missing.delete(each)
    if (isExcluded(shown, options.excluded)) return false
    if (options.list) {
      await context.stdout.write(`${options.verbose ? details(member, busybox) : ''}${shown}\n`)
      return false
    }
    if (!options.absoluteNames && hasParentComponent(shown)) {
      await report(`${shown}: Member name contains '..'`)
      return false
    }
    const name = stripped(safe)
    if (isHardLink) link = stripped(link)
    if (name === '' || name === './' || name === '.') return false
    if (options.verbose) await context.stdout.write(`${name}\n`)
    if (options.toStdout) await context.stdout.write(member.bytes.slice())
    else if (member.type === 'other') {
      context.notSimulated('a device, pipe or sparse file in a tar archive', 'it is skipped, and tar fails', {
        fatal: true,
      })
      await report(`${name}: Cannot mknod: Operation not permitted`)
    } else
      await attempt(() =>
        target.add({
          ...member,
          name: name.replace(/(?<=[^/])\/+$/, ''),
          target: link,
          modifiedMs: options.touch ? context.clock.now() : member.modifiedMs,
        }),
      )
    const pause = context.work(0.02 + member.bytes.length / 200_000)
    if (pause) await pause
    return true
  }

  for (const member of membersOrErrors(data)) {
    if (!(member instanceof TarError)) {
      await handle(member)
      continue
    }
    const { problem, cutEntry } = member
    if (cutEntry) {
      // GNU tar reads whole blocks only.
      const { length } = cutEntry.bytes
      const bytes = busybox ? cutEntry.bytes : cutEntry.bytes.subarray(0, length - (length % blockBytes))
      if ((await handle({ ...cutEntry, bytes })) && !busybox) await printError(context, 'Unexpected EOF in archive')
    }
    if (problem === 'truncated-content' || (problem === 'truncated-header' && busybox))
      await stop('Unexpected EOF in archive', 'short read')
    if (busybox) await fail(context, 'invalid tar header checksum')
    if (problem !== 'truncated-header') await report('Skipping to next header')
  }
  for (const link of target.delayedLinks()) await attempt(link)
  if (options.gzipFailure) return busybox ? 1 : fatal(context, options.gzipFailure)
  for (const wanted of missing) await report(`${wanted}: ${busybox ? 'not' : 'Not'} found in archive`)
  if (code === 2) await printError(context, 'Exiting with failure status due to previous errors')
  return code
}

/** The columns of `tar tv` before the name. */
function details({ type, mode, modifiedMs, bytes }: Member, busybox: boolean): string {
  const kind = type === 'directory' ? 'directory' : type === 'symlink' ? 'link' : 'file'
  const time = new Date(modifiedMs).toISOString().slice(0, busybox ? 19 : 16)
  return `${modeText({ kind, mode } as Inode)} root/root ${String(bytes.length).padStart(9)} ${time.replace('T', ' ')} `
}

/**
 * Yields the archive's members, and an error for each corrupt part. After an invalid header it resumes at the next
 * valid one.
 */
function* membersOrErrors(data: Uint8Array): Generator<Member | TarError> {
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
