import { parseSignal } from '../../../node/runtime/processes/signals.ts'
import { readOptions } from '../../lib/options.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { fail, isBusybox, usageError } from '../../lib/distribution.ts'
import { printError } from '../../lib/text-input.ts'
import { refusal } from '../../lib/option-scan.ts'
import { fuserOptions } from './options.ts'

/** lsof and fuser, which read processes' open files from /proc. */

function openOf(context: ProcessContext, pid: number): { readonly descriptor: string; readonly path: string }[] {
  const found: { descriptor: string; path: string }[] = []
  const linkOf = (path: string): string | undefined => {
    const inode = context.files.find(path, false)
    return inode?.kind === 'link' ? inode.target : undefined
  }
  for (const name of ['cwd', 'root', 'exe']) {
    const path = linkOf(`/proc/${pid}/${name}`)
    if (path !== undefined) found.push({ descriptor: name, path })
  }
  try {
    for (const number of context.files.list(`/proc/${pid}/fd`))
      found.push({ descriptor: number, path: linkOf(`/proc/${pid}/fd/${number}`) ?? '' })
  } catch {
    // The process has exited, so it has no open files.
  }
  return found
}

export const lsof: Program = async (context) => {
  // BusyBox's real lsof ignores its arguments too.
  if (!isBusybox(context) && context.argv.length > 1)
    context.notSimulated("lsof's selection of files", 'the arguments are ignored')
  context.notSimulated("lsof's list of sockets and servers' files", 'they are left out; use netstat or ss')
  for (const entry of context.processes()) {
    for (const { descriptor, path } of openOf(context, entry.pid))
      if (/^\d+$/.test(descriptor))
        await context.stdout.write(
          `${entry.pid}\t${context.files.find(`/proc/${entry.pid}/exe`, false)?.kind === 'link' ? (openOf(context, entry.pid).find((each) => each.descriptor === 'exe')?.path ?? '') : (entry.command[0] ?? '')}\t${descriptor}\t${path}\n`,
        )
  }
  return 0
}

export const fuser: Program = async (context) => {
  const words = context.argv.slice(1)
  const signalWord = words.find((word) => word.startsWith('-') && parseSignal(word.slice(1)) !== undefined)
  const options = await readOptions(context, fuserOptions, { words: words.filter((word) => word !== signalWord) })
  if (options.operands.length === 0) return usageError(context, 'No process specification given')
  let code = 1
  for (const operand of options.operands) {
    if (/^\d+\/(tcp|udp)$/.test(operand)) throw refusal(context, 'for a port')
    const path = context.path(operand)
    if (!context.files.exists(path)) {
      if (isBusybox(context)) return fail(context, '', `can't stat '${operand}': No such file or directory`)
      await printError(context, `Specified filename ${operand} does not exist.`)
      continue
    }
    const holders = context
      .processes()
      .filter((entry) =>
        openOf(context, entry.pid).some(
          (open) => open.path === path || (options.flags.has('m') && open.path.startsWith(`${path}/`)),
        ),
      )
    if (holders.length === 0) continue
    code = 0
    if (!options.flags.has('s')) await context.stdout.write(`${holders.map((entry) => entry.pid).join(' ')}\n`)
    if (options.flags.has('k'))
      for (const entry of holders) context.find(entry.pid)?.kill(parseSignal(signalWord?.slice(1) ?? 'KILL')!)
  }
  return code
}
