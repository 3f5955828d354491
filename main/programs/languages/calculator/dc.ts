import type { Program } from '../../../node/runtime/processes/program.ts'
import { printError, openInput, readText } from '../../lib/text-input.ts'
import {
  add,
  compare,
  decimalText,
  divide,
  isZero,
  multiply,
  negative,
  parseDecimal,
  raise,
  remainder,
  squareRoot,
  toScale,
  whole,
  type Decimal,
} from './decimal.ts'
import { HeapMeter } from '../../../node/runtime/processes/budget/heap-meter.ts'
import { bigintBytes } from '../../../node/runtime/processes/budget/reachable-size.ts'
import { checkedWords } from '../../lib/option-scan.ts'
import { dcOptions } from '../tool-options.ts'

type Item = Decimal | string

class Stop extends Error {}

/** dc: a calculator with a stack, registers and macros. */
export const dc: Program = async (context) => {
  const words = await checkedWords(context, dcOptions)
  const stack: Item[] = []
  const registers = new Map<string, Item[]>()
  let [scale, input, output] = [0, 10, 10]
  let depth = 0
  const heap = new HeapMeter(context, () => [stack, registers])
  const shown = (item: Item): string => (typeof item === 'string' ? item : decimalText(item, output))
  const empty = async (): Promise<undefined> => {
    await printError(context, 'stack empty')
    return undefined
  }
  const run = async (source: string): Promise<void> => {
    for (let at = 0; at < source.length; at++) {
      const pause = context.work(0.002)
      if (pause) await pause
      const newest = stack.at(-1)
      heap.allocate(128 + (typeof newest === 'object' ? bigintBytes(newest.value) : 0))
      const char = source[at]!
      const number = /^_?(?:[0-9A-F]+\.?[0-9A-F]*|\.[0-9A-F]+)/.exec(source.slice(at))
      if (number) {
        const value = parseDecimal(number[0].replace('_', ''), input)
        stack.push(number[0].startsWith('_') ? negative(value) : value)
        at += number[0].length - 1
        continue
      }
      if ('+-*/%^'.includes(char)) {
        const [a, b] = stack.slice(-2)
        if (a === undefined || b === undefined) {
          await empty()
          continue
        }
        if (typeof a === 'string' || typeof b === 'string') {
          await printError(context, 'non-numeric value')
          continue
        }
        if ((char === '/' || char === '%') && isZero(b)) {
          await printError(context, 'divide by zero')
          continue
        }
        stack.splice(
          -2,
          2,
          char === '+'
            ? add(a, b)
            : char === '-'
              ? add(a, negative(b))
              : char === '*'
                ? multiply(a, b, scale)
                : char === '/'
                  ? divide(a, b, scale)
                  : char === '%'
                    ? remainder(a, b, scale)
                    : raise(a, toScale(b, 0).value, scale),
        )
        continue
      }
      const top = stack.at(-1)
      const small = (): number => (typeof top === 'object' ? Number(toScale(top, 0).value) : 0)
      switch (char) {
        case '[': {
          let level = 1
          let end = at + 1
          for (; end < source.length; end++) {
            if (source[end] === '[') level++
            if (source[end] === ']' && --level === 0) break
          }
          stack.push(source.slice(at + 1, end))
          at = end
          break
        }
        case '#':
          while (at < source.length && source[at] !== '\n') at++
          break
        case 'p':
        case 'n':
        case 'P':
          if (top === undefined) await empty()
          else {
            await context.stdout.write(shown(top) + (char === 'p' ? '\n' : ''))
            if (char !== 'p') stack.pop()
          }
          break
        case 'f':
          for (const item of [...stack].reverse()) await context.stdout.write(`${shown(item)}\n`)
          break
        case 'c':
          stack.length = 0
          break
        case 'd':
          if (top === undefined) await empty()
          else stack.push(top)
          break
        case 'r':
          if (stack.length < 2) await empty()
          else stack.push(...stack.splice(-2).reverse())
          break
        case 'v':
          if (typeof top === 'object') stack.splice(-1, 1, squareRoot(top, scale))
          break
        case 'k':
          scale = small()
          stack.pop()
          break
        case 'i':
          input = Math.min(16, Math.max(2, small()))
          stack.pop()
          break
        case 'o':
          output = Math.max(2, small())
          stack.pop()
          break
        case 'K':
          stack.push(whole(scale))
          break
        case 'I':
          stack.push(whole(input))
          break
        case 'O':
          stack.push(whole(output))
          break
        case 'z':
          stack.push(whole(stack.length))
          break
        case 'Z':
          stack.splice(
            -1,
            1,
            whole(
              typeof top === 'string' ? top.length : top === undefined ? 0 : String(top.value).replace('-', '').length,
            ),
          )
          break
        case 's':
        case 'S':
          if (top !== undefined)
            registers.set(
              source[++at]!,
              char === 's' ? [stack.pop()!] : [...(registers.get(source[at]!) ?? []), stack.pop()!],
            )
          break
        case 'l':
          stack.push(registers.get(source[++at]!)?.at(-1) ?? whole(0))
          break
        case 'L':
          stack.push(registers.get(source[++at]!)?.pop() ?? whole(0))
          break
        case 'x':
          if (typeof top === 'string') await call(stack.pop() as string)
          break
        case '<':
        case '>':
        case '=':
        case '!': {
          const negated = char === '!'
          const operator = negated ? source[++at]! : char
          const register = source[++at]!
          const [b, a] = [stack.pop(), stack.pop()]
          if (typeof a !== 'object' || typeof b !== 'object') break
          const order = compare(b, a)
          const macro = registers.get(register)?.at(-1)
          if (
            (operator === '<' ? order < 0 : operator === '>' ? order > 0 : order === 0) !== negated &&
            typeof macro === 'string'
          )
            await call(macro)
          break
        }
        case 'q':
          throw new Stop()
        default:
          if (!/\s/.test(char))
            await printError(context, `'${char}' (0${char.charCodeAt(0).toString(8)}) unimplemented`)
      }
    }
  }
  const call = async (source: string): Promise<void> => {
    if (++depth > 2000) throw new Stop()
    await run(source)
    depth--
  }
  try {
    let given = false
    for (let at = 0; at < words.length; at++) {
      const word = words[at]!
      given = true
      if (word === '-e') await run(words[++at] ?? '')
      else if (word === '-f') await run(await readText(openInput(context, words[++at] ?? '-')))
      else await run(await readText(openInput(context, word)))
    }
    if (!given) await run(await readText(context.stdin))
  } catch (error) {
    if (!(error instanceof Stop)) throw error
  }
  return 0
}
