import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { isBusybox, usageError } from '../../lib/distribution.ts'
import { printError, readText } from '../../lib/text-input.ts'
import { readOptions } from '../../lib/options.ts'
import { factorOptions } from './options.ts'

async function factorsOf(context: ProcessContext, value: bigint): Promise<bigint[]> {
  const factors: bigint[] = []
  let rest = value
  if (rest <= BigInt(Number.MAX_SAFE_INTEGER)) {
    let left = Number(rest)
    for (let divisor = 2; divisor * divisor <= left; divisor += divisor === 2 ? 1 : 2) {
      if (divisor % 100_000 === 1) await context.work(1)
      while (left % divisor === 0) {
        factors.push(BigInt(divisor))
        left /= divisor
      }
    }
    return left > 1 ? [...factors, BigInt(left)] : factors
  }
  for (let divisor = 2n; divisor * divisor <= rest && divisor < 10_000_000n; divisor += divisor === 2n ? 1n : 2n) {
    if (divisor % 10_000n === 1n) await context.work(1)
    while (rest % divisor === 0n) {
      factors.push(divisor)
      rest /= divisor
    }
    if (rest <= BigInt(Number.MAX_SAFE_INTEGER)) return [...factors, ...(await factorsOf(context, rest))]
  }
  return rest > 1n ? [...factors, rest] : factors
}

export const factor: Program = async (context) => {
  const given = (await readOptions(context, factorOptions)).operands
  const words = given.length > 0 ? given : (await readText(context.stdin)).split(/\s+/).filter((word) => word !== '')
  let code = 0
  for (const word of words) {
    if (!/^\+?\d+$/.test(word)) {
      if (isBusybox(context)) return usageError(context, '')
      await printError(context, `'${word}' is not a valid positive integer`)
      code = 1
      continue
    }
    const pause = context.work(1)
    if (pause) await pause
    await context.stdout.write(
      `${BigInt(word)}:${(await factorsOf(context, BigInt(word))).map((each) => ` ${each}`).join('')}\n`,
    )
  }
  return code
}
