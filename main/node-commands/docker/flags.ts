import { DockerError } from './errors/docker-error.ts'

export interface ParsedArguments {
  /** Every value of each flag, keyed by the flag's first name. */
  readonly flags: ReadonlyMap<string, readonly string[]>
  readonly operands: readonly string[]
}

/** `declared` is like `all|a name=`: names are joined by `|`, and `=` marks a value. Throws DockerError.
 *  With `commandFollows`, flags end at the first operand. */
export function parseArguments(words: readonly string[], declared: string, commandFollows = false): ParsedArguments {
  const known = declared.split(' ').map((flag) => ({ names: flag.replace('=', '').split('|'), valued: /=/.test(flag) }))
  const flags = new Map<string, string[]>()
  const operands: string[] = []
  const rest = [...words]
  /** Returns whether the flag has a value. */
  const take = (name: string, shown: string, attached: string | undefined): boolean => {
    const flag = known.find(({ names }) => name !== '' && names.includes(name))
    if (!flag) throw new DockerError(`unknown flag, or not simulated: ${shown}`, 125)
    const key = flag.names[0]!
    const value = flag.valued ? (attached ?? rest.shift()) : 'true'
    if (value === undefined) throw new DockerError(`flag needs an argument: ${shown}`, 125)
    if (!flag.valued && attached === 'false') flags.delete(key)
    else flags.set(key, [...(flags.get(key) ?? []), value])
    return flag.valued
  }
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word === '--') operands.push(...rest.splice(0))
    else if (!/^-./.test(word)) operands.push(word, ...(commandFollows ? rest.splice(0) : []))
    else if (word.startsWith('--')) {
      const [name = '', value] = word.slice(2).split(/=(.*)/s)
      take(name, `--${name}`, value)
    } else
      for (let at = 1; at < word.length; at++) {
        const tail = word.slice(at + 1)
        if (take(word[at]!, `-${word[at]}`, tail === '' ? undefined : tail.replace(/^=/, '')) || tail[0] === '=') break
      }
  }
  return { flags, operands }
}
