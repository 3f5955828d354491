import { readOptions } from '../lib/options.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import { usageError } from '../lib/distribution.ts'
import { ipcalcOptions } from './options.ts'

export const ipcalc: Program = async (context) => {
  const options = await readOptions(context, ipcalcOptions)
  const found = /^(\d+)\.(\d+)\.(\d+)\.(\d+)(?:\/(\d+))?$/.exec(options.operands[0] ?? '')
  if (!found || options.flags.size === 0) return usageError(context, '')
  const address = found.slice(1, 5).reduce((sum, part) => sum * 256 + Number(part), 0)
  const given = options.operands[1]?.split('.').reduce((sum, part) => sum * 256 + Number(part), 0)
  const prefix =
    found[5] !== undefined
      ? Number(found[5])
      : given !== undefined
        ? given.toString(2).replace(/0/g, '').length
        : address >= 0xc0000000
          ? 24
          : address >= 0x80000000
            ? 16
            : 8
  const mask = 2 ** 32 - 2 ** (32 - prefix)
  const dotted = (value: number): string =>
    [24, 16, 8, 0].map((shift) => Math.floor(value / 2 ** shift) % 256).join('.')
  const network = address - (address % 2 ** (32 - prefix))
  for (const [letter, line] of [
    ['m', `NETMASK=${dotted(mask)}`],
    ['b', `BROADCAST=${dotted(network + 2 ** (32 - prefix) - 1)}`],
    ['n', `NETWORK=${dotted(network)}`],
    ['p', `PREFIX=${prefix}`],
  ] as const)
    if (options.flags.has(letter)) await context.stdout.write(`${line}\n`)
  return 0
}
