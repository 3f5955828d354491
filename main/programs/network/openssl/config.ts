/** OpenSSL's configuration files, as in config(5). */
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { decodeTextStrictly, EncodingError } from '../../../kernel/text-file.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { input, OpenSslError } from './arguments.ts'

/** Entries before the first section are in `default`. */
export type Sections = ReadonlyMap<string, ReadonlyMap<string, string>>

const valueLengthMax = 65_536

/** A section inherits the entries of `default`. */
export const settingOf = (sections: Sections, section: string, name: string): string | undefined =>
  sections.get(section)?.get(name) ?? sections.get('default')?.get(name)

export async function readConfig(context: ProcessContext, path: string | undefined): Promise<Sections> {
  if (path === undefined) return new Map()
  try {
    const text = decodeTextStrictly(await input(context, path, 'config'), { lenientComments: true })
    return parseConfig(text, path, context.env)
  } catch (error) {
    throw error instanceof EncodingError ? new OpenSslError(`Can't read "${path}": ${error.message}`) : error
  }
}

function parseConfig(text: string, path: string, env: ReadonlyMap<string, string>): Sections {
  const sections = new Map([['default', new Map<string, string>()]])
  let section = 'default'
  let pending = ''
  for (const [index, part] of [...text.split(/\r\n?|\n/), ''].entries()) {
    if (/(?<!\\)\\$/.test(part)) {
      pending += part.slice(0, -1)
      continue
    }
    const line = (pending + part).replace(/"[^"]*"|'[^']*'|\\.|#.*/g, (token) => (token[0] === '#' ? '' : token)).trim()
    pending = ''
    const fail = (reason: string): never => {
      throw new OpenSslError(`Error on line ${index + 1} of config file "${path}"\n${reason}`)
    }
    if (/^\.(?:include|pragma)\b/.test(line))
      throw new NotSimulatedError(`${line.split(/[\s=]/)[0]} in openssl's configuration`, 'the command fails')
    if (line.startsWith('[')) {
      section = /^\[([^\]]*)\]/.exec(line)?.[1]!.trim() ?? fail('missing close square bracket')
      if (!sections.has(section)) sections.set(section, new Map())
    } else if (line !== '') {
      const [, name = '', written = ''] = /^([^\s=]+)\s*=\s*(.*)$/s.exec(line) ?? fail('missing equal sign')
      let length = 0
      const value = written.replace(/"(?:[^"\\]|\\.)*"|'[^']*'|\\.|\$(?:[{(][\w:]*[})]|\w*(?:::\w+)?)/g, (token) => {
        if (token[0] !== '$') return (token[0] === '\\' ? token : token.slice(1, -1)).replace(/\\(.)/g, '$1')
        const [key = '', from = section] = token
          .replace(/[${}()]/g, '')
          .split('::')
          .reverse()
        const found =
          (from === 'ENV' ? env.get(key) : undefined) ?? settingOf(sections, from, key) ?? fail('variable has no value')
        return (length += found.length) > valueLengthMax ? fail('variable expansion too long') : found
      })
      sections.get(section)!.delete(name)
      sections.get(section)!.set(name, value)
    }
  }
  return sections
}
