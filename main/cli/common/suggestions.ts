import { editDistance } from '../../api/machinery/edit-distance.ts'

interface Named {
  readonly name: string
  readonly hidden?: boolean
  readonly suggestFor?: readonly string[]
}

/** The text that cobra appends to "unknown command", or '' if no command has a similar name. */
export function suggestions(commands: readonly Named[], word: string): string {
  const close = commands.filter(
    ({ name, hidden, suggestFor }) =>
      !hidden &&
      (editDistance(name, word.toLowerCase()) <= 2 ||
        name.startsWith(word.toLowerCase()) ||
        suggestFor?.includes(word)),
  )
  return close.length > 0 ? `\n\nDid you mean this?\n${close.map(({ name }) => `\t${name}\n`).join('')}` : ''
}
