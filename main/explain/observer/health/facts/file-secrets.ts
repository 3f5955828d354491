/** Keeps the keys, tokens and passwords of a node's files out of what is shown. */
import type { FieldChange } from '../../../../../preload/contract/finding.ts'
import { namesCredential } from '../../../../api/machinery/masking/credential-names.ts'
import { spansByPattern } from '../../../../api/machinery/masking/credential-patterns.ts'
import { memoize } from '../../../../api/machinery/memoize.ts'

const valueMax = 200
const assignment = /(?<![\w.-])([\w.-]+)["']?\s*[:=](?=\s*["']?([^\s"',]*))/g
const switchOrPath = /^(?:true|false|(?:\/[a-z\d._-]+){2,})$/
const credentialsIn = memoize((file: string) => spansByPattern(file).map((span) => file.slice(...span)), 100)

/** The last word counts as a variable's name would, because an EncryptionConfiguration's `secret` holds a key. */
const setsCredential = ([, name = '', value = '']: RegExpMatchArray): boolean =>
  [name, name.split(/[.-]/).at(-1)!.toUpperCase()].some(namesCredential) && !switchOrPath.test(value)

/** `file` has the text in it. It may be a key as a whole, or name the credential on another line. */
export const isSecret = (text: string, file = text): boolean =>
  file.includes('PRIVATE KEY') ||
  text.includes('key-data') ||
  [...text.matchAll(assignment)].some(setsCredential) ||
  credentialsIn(file).some((credential) => text.includes(credential))

/** Without keys and long values. `text` is the file. */
export function shown({ path, before, after }: FieldChange, text: string): FieldChange {
  const isHidden = [before, after].some((value) => value !== undefined && isSecret(`${path}: ${value}`, text))
  const short = (value: string): string => {
    if (isHidden) return '(hidden)'
    return value.length > valueMax ? `${value.slice(0, valueMax)}…` : value
  }
  return {
    path,
    ...(before !== undefined && { before: short(before) }),
    ...(after !== undefined && { after: short(after) }),
  }
}
