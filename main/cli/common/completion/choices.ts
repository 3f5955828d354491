/** Builds the ranked and described choices of Tab's list, for kubectl and Helm alike. */
import { candidate, commonestFirst, type Candidate, type Choices } from '../../../api/machinery/flags/candidate.ts'
import { maskCredentialWords } from '../../../api/machinery/masking/credentials.ts'
import { directives, type Completion } from './protocol.ts'

export const noChoices: Choices = { candidates: [] }
export const anyFile: Choices = { candidates: [], fileEndings: [''] }
export const folders: Choices = { candidates: [], fileEndings: [] }

/** A candidate that more of the word follows, such as `pod/`. */
export const opening = (text: string, description?: string): Candidate => ({
  ...candidate(text, description),
  partial: true,
})

/** Turns words with their descriptions into candidates. One that ends in a separator is an opening. */
export const described = (words: Readonly<Record<string, string>>): Candidate[] =>
  Object.entries(words).map(([text, description]) => (/[=/:]$/.test(text) ? opening : candidate)(text, description))

/** Puts the start of the word, such as `--output=`, before choices for its rest. */
export function after(start: string, { candidates, fileEndings, imagesAfter }: Choices): Choices {
  return {
    candidates: candidates.map((each) => ({
      ...each,
      text: start + each.text,
      aliases: each.aliases?.map((alias) => start + alias),
    })),
    fileEndings,
    imagesAfter: imagesAfter === undefined ? undefined : start + imagesAfter,
  }
}

/** Splits a word after the last of some characters. The start is empty if it has none of them. */
export function splitAfter(word: string, separators: string): [start: string, rest: string] {
  const at = Math.max(...[...separators].map((separator) => word.lastIndexOf(separator))) + 1
  return [word.slice(0, at), word.slice(at)]
}

export function fromCobra({ candidates, directive }: Completion): Candidate[] {
  return candidates.map((line) => {
    const [text = '', description] = line.split('\t')
    return (directive & directives.noSpace ? opening : candidate)(text, description)
  })
}

/** A setting's value as a description may show it. Tab is pressed in passing, also on a shared screen. */
export function maskedValue(key: string, value: string): string {
  const name = splitAfter(key, '/')[1].replace(/[^\w.-]/g, '_')
  return maskCredentialWords([`${name}=${value}`])[0]!.slice(name.length + 1)
}

const lineLength = 80

/** Shortens a help text to its first sentence, and that to its first clause if it is still long. The list cuts the rest. */
export function shortLine(text: string): string {
  let line = text
    .trim()
    .split(/(?<!\b(?:e\.g|i\.e))\.(?:\s|$)|\n\n|More info:/)[0]!
    .replace(/\s+/g, ' ')
    .trim()
  if (line.length > lineLength) line = line.replace(/(?<=.{20})(?:[;:] | \().*/, '')
  return line.charAt(0).toUpperCase() + line.slice(1)
}

export const isSimulated = (help: string): boolean => !/^(?:not simulated|has no effect)/i.test(help)

interface Subcommand {
  readonly name: string
  readonly short: string
  readonly aliases?: readonly string[] | undefined
  readonly hidden?: boolean | undefined
}

export function subcommandChoices(commands: readonly Subcommand[], commonest: readonly string[]): Candidate[] {
  const visible = commands.filter(({ hidden }) => !hidden).sort((a, b) => (a.name < b.name ? -1 : 1))
  return commonestFirst(visible, commonest, ({ name }) => name)
    .sort((a, b) => Number(isSimulated(b.short)) - Number(isSimulated(a.short)))
    .map(({ name, short, aliases }) => ({ ...candidate(name, shortLine(short)), aliases }))
}
