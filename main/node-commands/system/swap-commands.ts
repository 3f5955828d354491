import { FileError } from '../../node/file-error.ts'
import { pageBytes, swapSignature } from '../../node/runtime/node-kernel.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { readOptions } from '../../programs/lib/options.ts'
import { printError } from '../../programs/lib/text-input.ts'
import type { Host } from '../host/host.ts'
import { mkswapOptions, swaponOptions, swapoffOptions } from './options.ts'
import { refusal } from '../../programs/lib/option-scan.ts'

export function mkswap({ state }: Host): Program {
  return async (context) => {
    const options = await readOptions(context, mkswapOptions)
    if (options.operands.length !== 1) return usage(context, 'FILE')
    const path = context.path(options.operands[0]!)
    if (state.kernel.swaps.has(path)) throw new FileError('EBUSY', path)
    const file = state.files.fileForWriting(path, { create: false })
    const { size } = file
    if (size < 10 * pageBytes) throw new FileError('EINVAL', path, 'a swap area needs at least 40 KiB')
    // Replace the file instead of writing in place, which would keep all of its zeros in memory.
    state.files.write(path, swapSignature.padStart(pageBytes, '\0'))
    file.allocate(size)
    if (!options.flags.has('q'))
      await context.stdout.write(`Setting up swapspace version 1, size = ${size - pageBytes} bytes\n`)
    return 0
  }
}

export function swapon({ state }: Host): Program {
  return async (context) => {
    const options = await readOptions(context, swaponOptions)
    if (options.values.has('show')) throw refusal(context, '--show with columns')
    const { kernel } = state
    const paths = options.operands.map((operand) => context.path(operand))
    if (options.flags.has('a')) paths.push(...kernel.swapsInFstab().filter((path) => !kernel.swaps.has(path)))
    else if (paths.length === 0 && kernel.swaps.size > 0) await context.stdout.write(kernel.swapTable)
    for (const path of new Set(paths)) kernel.swapOn(path)
    return 0
  }
}

export function swapoff({ state }: Host): Program {
  return async (context) => {
    const options = await readOptions(context, swapoffOptions)
    for (const path of options.operands)
      if (!state.kernel.swaps.delete(context.path(path))) throw new FileError('EINVAL', path, 'not in use as swap')
    if (options.flags.has('a')) state.kernel.swaps.clear()
    else if (options.operands.length === 0) return usage(context, '-a | FILE...')
    return 0
  }
}

async function usage(context: ProcessContext, operands: string): Promise<number> {
  await printError(context, `usage: ${context.argv[0]} ${operands}`)
  return 1
}
