import type { Program } from '../../../node/runtime/processes/program.ts'
import { busyboxWget } from './busybox.ts'
import { gnuWget } from './gnu.ts'
import { readOptions } from '../../lib/options.ts'
import { isApplet } from '../../lib/distribution.ts'
import { wgetOptions } from './options.ts'

export const wget: Program = async (context) => {
  const options = await readOptions(context, wgetOptions)
  return isApplet(context) ? busyboxWget(context, options) : gnuWget(context, options)
}
