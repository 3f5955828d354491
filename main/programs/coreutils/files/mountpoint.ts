import { readOptions } from '../../lib/options.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { fail, isBusybox, usageError } from '../../lib/distribution.ts'
import { mountpointOptions } from './options.ts'

export const mountpoint: Program = async (context) => {
  const options = await readOptions(context, mountpointOptions)
  const [operand] = options.operands
  if (operand === undefined) return usageError(context, '')
  const path = context.path(operand)
  if (context.files.find(path)?.kind !== 'directory')
    return options.flags.has('q')
      ? 1
      : fail(context, `${operand}: ${context.files.exists(path) ? 'Not a directory' : 'No such file or directory'}`)
  const mounted = path === '/' || context.files.mounts.has(context.files.realPath(path))
  if (!options.flags.has('q')) await context.stdout.write(`${operand} is ${mounted ? '' : 'not '}a mountpoint\n`)
  return mounted ? 0 : isBusybox(context) ? 1 : 32
}
