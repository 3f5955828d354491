/** Labels the words of a program that has an option table, but no descriptions. */
import type { CommandPart } from '../../../../../preload/contract/anatomy.ts'
import { sshOptions } from '../../../../node-commands/ssh/options.ts'
import * as system from '../../../../node-commands/system/options.ts'
import * as files from '../../../../programs/coreutils/files/options.ts'
import * as processes from '../../../../programs/coreutils/processes/options.ts'
import * as text from '../../../../programs/coreutils/text/options.ts'
import * as languages from '../../../../programs/languages/tool-options.ts'
import { matchOption, type OptionName, type OptionTable } from '../../../../programs/lib/option-table.ts'
import { curlOptions } from '../../../../programs/network/curl-options.ts'
import { wgetOptions } from '../../../../programs/network/wget/options.ts'

const tables = new Map<string, unknown>(
  Object.entries({ ...files, ...processes, ...text, ...languages, ...system, curlOptions, sshOptions, wgetOptions }),
)
/** These read words that begin with a dash by rules of their own. */
const ownSyntax = /^(?:ps|kill|pkill|killall|chmod|seq|xxd|nice|renice)$/

function tableOf(program: string): OptionTable | undefined {
  const table = tables.get(`${program}Options`) as OptionTable | undefined
  return table?.syntax || ownSyntax.test(program) ? undefined : table
}

/** The options in one word, up to the first that is unknown or takes the rest of the word as its value. */
function optionsIn(table: OptionTable, word: string): { found: (OptionName | undefined)[]; hasValue: boolean } {
  if (word.startsWith('--')) {
    const [only, other] = matchOption(table, word.split('=')[0] ?? '')
    return { found: [other ? undefined : only], hasValue: word.includes('=') }
  }
  const found: (OptionName | undefined)[] = []
  for (const letter of word.slice(1)) {
    found.push(matchOption(table, `-${letter}`)[0])
    if (found.at(-1)?.values !== 0) break
  }
  return { found, hasValue: found.length < word.length - 1 }
}

/** The option that begins at `words[0]`, with its value. */
export function optionPart(program: string, words: readonly string[]): CommandPart {
  const [word = ''] = words
  const table = /^-\d/.test(word) ? undefined : tableOf(program)
  const part = { words: [word], role: 'flag', label: '', help: `An option of ${program}` } as const
  if (!table) return part
  const { found, hasValue } = optionsIn(table, word)
  const last = found.at(-1)
  if (!last) return { ...part, help: '', problem: `not an option of ${program}` }
  const count = hasValue || last.values === 'optional' ? 0 : last.values
  const refused = found.find((option) => option?.class === 'notSimulated')
  return {
    ...part,
    words: words.slice(0, 1 + count),
    label: found.flatMap((option) => option?.names.find((name) => name.startsWith('--')) ?? []).join(' '),
    problem: refused ? `${refused.name} is not simulated` : words.length <= count ? 'needs a value' : undefined,
  }
}
