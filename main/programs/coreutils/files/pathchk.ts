import type { Program } from '../../../node/runtime/processes/program.ts'
import { fail } from '../../lib/distribution.ts'
import { readOptions } from '../../lib/options.ts'
import { pathchkOptions } from './options.ts'

export const pathchk: Program = async (context) => {
  for (const path of (await readOptions(context, pathchkOptions)).operands) {
    const long = path.split('/').find((part) => part.length > 255)
    if (long !== undefined)
      return fail(context, `limit 255 exceeded by length ${long.length} of file name component '${long}'`)
  }
  return 0
}
