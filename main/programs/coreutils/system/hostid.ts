import type { Program } from '../../../node/runtime/processes/program.ts'
import { readOptions } from '../../lib/options.ts'
import { hostidOptions } from './options.ts'

export const hostid: Program = async (context) => {
  await readOptions(context, hostidOptions)
  const [a = 0, b = 0, c = 0, d = 0] = context.stack.address.split('.').map(Number)
  await context.stdout.write(`${[b, a, d, c].map((byte) => (byte & 255).toString(16).padStart(2, '0')).join('')}\n`)
  return 0
}
