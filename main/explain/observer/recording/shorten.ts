import { shortText } from '../../../kernel/short-text.ts'

/** A longer string is cut, and followed by its length. */
const stringMax = 1_000

/** A copy for display, with long strings shortened and without managedFields. */
export function shortened<T extends object>(original: T): T {
  const text = JSON.stringify(original, (name, value: unknown) => {
    if (name === 'managedFields') return undefined
    const isLong = typeof value === 'string' && value.length > stringMax
    return isLong ? `${shortText(value, stringMax)} (${value.length} characters)` : value
  })
  return JSON.parse(text) as T
}
