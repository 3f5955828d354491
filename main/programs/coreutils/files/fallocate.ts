import { each } from '../../lib/file-operands.ts'
import { readOptions, sizeOf } from '../../lib/options.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { fail, usageError } from '../../lib/distribution.ts'
import { fallocateOptions } from './options.ts'

export const fallocate: Program = async (context) => {
  const options = await readOptions(context, fallocateOptions)
  const length = sizeOf(options.values.get('l') ?? '')
  if (options.values.get('l') === undefined) return usageError(context, 'no length argument specified')
  if (!(length > 0))
    return fail(context, `invalid length value specified`, `invalid number '${options.values.get('l')}'`)
  return each(
    context,
    options.operands,
    (operand, error) => `${operand}: ${error.message}`,
    (operand) => {
      const inode = context.files.fileForWriting(context.path(operand), { create: true })
      inode.allocate(length)
    },
  )
}
