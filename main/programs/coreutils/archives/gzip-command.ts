import { joinBytes } from '../../../kernel/bytes.ts'
import { FileError } from '../../../node/file-error.ts'
import { replaceFile } from '../../../node/runtime/files/write-whole.ts'
import { expandedBytesMax, problemLine } from './gzip-problems.ts'
import { GzipWriter, isGzip, readGzip, type Expanded } from './gzip.ts'
import { readOptions } from '../../lib/options.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { isBusybox } from '../../lib/distribution.ts'
import { printError, nameOf, openInput, readAll } from '../../lib/text-input.ts'
import { refusal } from '../../lib/option-scan.ts'
import { gzipOptions } from './options.ts'

function zipped(bytes: Uint8Array): Uint8Array {
  const writer = new GzipWriter()
  return joinBytes([writer.begin(), writer.wrap(bytes), writer.end()])
}

/** gzip, gunzip and zcat. */
export const gzip: Program = async (context) => {
  const busybox = isBusybox(context)
  const called = nameOf(context)
  const options = await readOptions(context, gzipOptions)
  const { flags } = options
  const unpacks = called !== 'gzip' || flags.has('d') || flags.has('t') || flags.has('l')
  const toOutput = called === 'zcat' || flags.has('c')
  // GNU's gunzip is a wrapper script around gzip, so its errors start with "gzip:".
  const print = (text: string): Promise<void> =>
    busybox ? printError(context, text) : context.stderr.write(`gzip: ${text}\n`)
  const warn = (text: string): Promise<void> => (flags.has('q') ? Promise.resolve() : print(text))
  if (unpacks && flags.has('S')) throw refusal(context, '-d -S')
  let code = 0
  for (const operand of options.operands.length > 0 ? options.operands : ['-']) {
    let writing: string | undefined
    try {
      let path = operand
      if (
        unpacks &&
        operand !== '-' &&
        !busybox &&
        !context.files.exists(context.path(operand)) &&
        !operand.endsWith('.gz')
      )
        path = `${operand}.gz`
      if (operand !== '-' && context.files.find(context.path(path))?.kind === 'directory' && !busybox) {
        await warn(`${path} is a directory -- ignored`)
        code = 2
        continue
      }
      if (
        operand !== '-' &&
        !toOutput &&
        !flags.has('t') &&
        !flags.has('l') &&
        unpacks &&
        !/\.(?:gz|tgz|z)$/i.test(path) &&
        context.files.exists(context.path(path))
      ) {
        await warn(busybox ? `${path}: unknown suffix - ignored` : `${path}: unknown suffix -- ignored`)
        code = busybox ? 1 : 2
        continue
      }
      if (!unpacks && operand.endsWith('.gz') && !flags.has('f') && !toOutput && !busybox) {
        await warn(`${path} already has .gz suffix -- unchanged`)
        continue
      }
      const bytes = await readAll(openInput(context, path))
      const isCopied = !isGzip(bytes) && flags.has('f') && toOutput
      const { bytes: result, problem }: Expanded = !unpacks
        ? { bytes: zipped(bytes) }
        : isCopied
          ? { bytes }
          : readGzip(bytes, expandedBytesMax)
      const isDamaged = problem !== undefined && problem !== 'trailing-garbage'
      const reportProblem = async (): Promise<void> => {
        const seen = busybox && bytes.length === 0 && problem ? 'not-gzip' : problem
        const line = seen && problemLine(seen, path === '-' ? 'stdin' : path, called, busybox)
        if (!line) return
        await context.stderr.write(line)
        code = isDamaged ? 1 : code || 2
      }
      const pause = context.work(0.05 + bytes.length / 50_000)
      if (pause) await pause
      const isRefused = !isGzip(bytes) || problem === 'too-large' || problem === 'too-many-members'
      if (flags.has('t') || (isDamaged && (isRefused || flags.has('l')))) {
        await reportProblem()
        continue
      }
      if (flags.has('l')) {
        await context.stdout.write(
          `         compressed        uncompressed  ratio uncompressed_name\n${String(bytes.length).padStart(19)} ${String(result.length).padStart(19)} ${`${((1 - bytes.length / Math.max(1, result.length)) * 100).toFixed(1)}%`.padStart(6)} ${path.replace(/\.gz$/, '')}\n`,
        )
        continue
      }
      if (path === '-' || toOutput) {
        await context.stdout.write(result)
        await reportProblem()
        continue
      }
      const target = unpacks
        ? path.replace(/\.tgz$/i, '.tar').replace(/\.(?:gz|z)$/i, '')
        : path + (options.values.get('S') ?? '.gz')
      if (target === path) {
        await print("invalid suffix ''")
        return 1
      }
      const existing = context.files.find(context.path(target), false)
      if (existing && !flags.has('f')) {
        await print(busybox ? `can't open '${target}': File exists` : `${target} already exists;\tnot overwritten`)
        code = busybox ? 1 : 2
        continue
      }
      await reportProblem()
      const { mode, mtime } = context.files.get(context.path(path))
      writing = target
      if (isDamaged) {
        // With -f, gzip has removed the old file before it meets the damage.
        if (existing) context.files.remove(context.path(target))
        continue
      }
      replaceFile(context.files, context.path(target), result, { mode, mtime })
      writing = undefined
      if (!flags.has('k')) context.files.remove(context.path(path))
      if (flags.has('v'))
        await context.stderr.write(
          `${path}:\t${((1 - result.length / Math.max(1, bytes.length)) * 100).toFixed(1).padStart(5)}% -- replaced with ${target}\n`,
        )
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      const isGuessed = unpacks && !busybox && error.code === 'ENOENT' && !operand.endsWith('.gz')
      const shown = writing ?? (isGuessed ? `${operand}.gz` : operand)
      await print(
        busybox && error.code === 'EISDIR' && writing === undefined
          ? `can't remove file '${operand}': ${error.message}`
          : `${shown}: ${error.message}`,
      )
      code = 1
    }
  }
  return code
}
