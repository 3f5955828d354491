import { readOptions } from '../../lib/options.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { getoptOptions } from './options.ts'

const shellQuoted = (word: string): string => `'${word.replaceAll("'", "'\\''")}'`

/** getopt: parses and normalizes the options of a shell script. */
export const getopt: Program = async (context) => {
  const words = context.argv.slice(1)
  let letters = ''
  const long: string[] = []
  let program = 'getopt'
  let quoted = true
  let quiet = false
  let rest: string[]
  if (!words[0]?.startsWith('-')) {
    // Traditional getopt syntax: the first argument is the option string, and the output is not quoted.
    letters = words[0] ?? ''
    rest = words.slice(words[1] === '--' ? 2 : 1)
    quoted = false
  } else {
    const options = await readOptions(context, getoptOptions, { stop: true })
    if (options.flags.has('T')) return 4
    letters = options.values.get('o') ?? ''
    long.push(...(options.all.get('l') ?? []).flatMap((list) => list.split(/[,\s]+/)))
    program = options.values.get('n') ?? program
    quoted = !options.flags.has('u')
    quiet = options.flags.has('q')
    rest = [...options.operands]
  }
  const value = (word: string): string => (quoted ? shellQuoted(word) : word)
  const stops = letters.startsWith('+')
  const found: string[] = []
  const operands: string[] = []
  let code = 0
  const wrong = async (text: string): Promise<void> => {
    code = 1
    if (!quiet) await context.stderr.write(`${program}: ${text}\n`)
  }
  while (rest.length > 0) {
    const word = rest.shift()!
    if (word === '--' || (stops && !/^-./.test(word))) {
      operands.push(...(word === '--' ? [] : [word]), ...rest.splice(0))
      break
    }
    if (word.startsWith('--')) {
      const [name = '', ...given] = word.slice(2).split('=')
      const known = long.find((each) => each.replace(/:+$/, '') === name) ?? long.find((each) => each.startsWith(name))
      if (known === undefined) await wrong(`unrecognized option '--${name}'`)
      else if (known.endsWith('::')) found.push(`--${known.slice(0, -2)}`, value(given.join('=')))
      else if (known.endsWith(':')) {
        const argument = given.length > 0 ? given.join('=') : rest.shift()
        if (argument === undefined) await wrong(`option '--${name}' requires an argument`)
        else found.push(`--${known.slice(0, -1)}`, value(argument))
      } else found.push(`--${known}`)
    } else if (/^-./.test(word)) {
      for (let at = 1; at < word.length; at++) {
        const letter = word[at]!
        const place = letter === ':' ? -1 : letters.indexOf(letter)
        if (place < 0) await wrong(`invalid option -- '${letter}'`)
        else if (letters[place + 1] !== ':') found.push(`-${letter}`)
        else {
          const optional = letters[place + 2] === ':'
          const argument = at + 1 < word.length ? word.slice(at + 1) : optional ? '' : rest.shift()
          if (argument === undefined) await wrong(`option requires an argument -- '${letter}'`)
          else found.push(`-${letter}`, value(argument))
          break
        }
      }
    } else operands.push(word)
  }
  await context.stdout.write(`${['', ...found, '--', ...operands.map(value)].join(' ')}\n`)
  return code
}
