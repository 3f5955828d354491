import type { Program } from '../../../node/runtime/processes/program.ts'
import { fail } from '../../lib/distribution.ts'
import { forEachInput, readText } from '../../lib/text-input.ts'
import { readOptions } from '../../lib/options.ts'
import { tsortOptions } from './options.ts'

/** tsort: sorts pairs topologically. */
export const tsort: Program = async (context) => {
  const { operands } = await readOptions(context, tsortOptions)
  const words: string[] = []
  const code = await forEachInput(
    context,
    operands.slice(0, 1),
    async (reader) => void words.push(...(await readText(reader)).split(/\s+/).filter((word) => word !== '')),
  )
  if (code !== 0) return code
  if (words.length % 2 !== 0)
    return fail(context, `${operands[0] ?? '-'}: input contains an odd number of tokens`, 'odd input')
  const followers = new Map<string, string[]>()
  const waits = new Map<string, number>()
  for (const word of words) {
    followers.set(word, followers.get(word) ?? [])
    waits.set(word, waits.get(word) ?? 0)
  }
  for (let at = 0; at < words.length; at += 2) {
    if (words[at] === words[at + 1]) continue
    followers.get(words[at]!)!.push(words[at + 1]!)
    waits.set(words[at + 1]!, waits.get(words[at + 1]!)! + 1)
  }
  const ready = [...waits.keys()].filter((word) => waits.get(word) === 0)
  let done = 0
  for (let word = ready.shift(); word !== undefined; word = ready.shift()) {
    done++
    await context.stdout.write(`${word}\n`)
    for (const next of followers.get(word)!) {
      waits.set(next, waits.get(next)! - 1)
      if (waits.get(next) === 0) ready.push(next)
    }
  }
  return done === waits.size ? 0 : fail(context, `${operands[0] ?? '-'}: input contains a loop:`, 'cycle at input')
}
