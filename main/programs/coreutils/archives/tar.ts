import { blockBytes, decodeHeader } from '../../../kernel/tar/header.ts'
import { FileError } from '../../../node/file-error.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { fail, hint, isBusybox, usageError } from '../../lib/distribution.ts'
import { readOptions } from '../../lib/options.ts'
import { openInput, readAll } from '../../lib/text-input.ts'
import { expandedBytesMax, problemLine } from './gzip-problems.ts'
import { isGzip, readGzip } from './gzip.ts'
import { create } from './tar-create.ts'
import { fatal } from './tar-errors.ts'
import { extract, type ExtractOptions } from './tar-extract.ts'

/**
 * tar, with gzip support: modes c, r, x and t, and options f, z, a, C, v, m, k, O, P, -T, --exclude and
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
  const listed = async (letter: string): Promise<string[]> => {
    const path = values.get(letter)
    if (path === undefined) return []
    try {
      return context.files
        .readText(context.path(path))
        .split('\n')
        .filter((line) => line !== '')
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      return fatal(context, `${path}: Cannot stat: ${error.message}`, `can't open '${path}': ${error.message}`)
    }
  }
  if (modes[0] === 'c' || modes[0] === 'r') {
    const names = [...options.operands, ...(await listed('T'))]
    if (names.length === 0)
      return fail(
        context,
        `Cowardly refusing to create an empty archive\n${hint(context).trimEnd()}`,
        'empty archive',
        2,
      )
    const excluded = [...(options.all.get('Ε') ?? []), ...(await listed('X'))]
    if (modes[0] === 'r' && flags.has('z')) return usageError(context, 'Cannot update compressed archives', 2)
    return create(context, base, file, names, {
      verbose: flags.has('v'),
      gzip: flags.has('z') || (flags.has('a') && /\.(?:gz|tgz)$/.test(file)),
      excluded,
      absoluteNames: flags.has('P'),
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
  let gzipFailure: ExtractOptions['gzipFailure']
  if (isGzip(data) || flags.has('z')) {
    const { bytes, problem } = readGzip(data, expandedBytesMax)
    const isLimit = problem === 'too-large' || problem === 'too-many-members'
    // GNU tar pipes the file through gzip.
    const line = problem && problemLine(problem, isLimit && file !== '-' ? file : 'stdin', 'tar', busybox)
    if (line) {
      await context.stderr.write(line)
      gzipFailure = `Child returned status ${problem === 'trailing-garbage' ? 2 : 1}`
      if (bytes.length < blockBytes) return fatal(context, gzipFailure, 'short read')
    }
    data = bytes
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
  return extract(context, data, base, {
    list: flags.has('t'),
    verbose: flags.has('v'),
    toStdout: flags.has('O'),
    keep: flags.has('k'),
    strip: Number(values.get('Σ') ?? 0),
    wanted: options.operands,
    absoluteNames: flags.has('P'),
    gzipFailure,
  })
}
