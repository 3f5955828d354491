import { isObject } from '../../../api/machinery/json-value.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { compareBytes } from '../../../api/machinery/go-text.ts'
import { plainText } from '../printing/plain-text.ts'
import { Description } from './description.ts'
import type { DescribeContext } from './describer.ts'
import { describeEvents, eventsOf } from './events.ts'
import { describeAnnotations, describeLabels } from './labels.ts'

/** The fallback describer for kinds without their own. It prints every field, labelled from the field's name. */
export async function describeGeneric(object: KubeObject, describing: DescribeContext): Promise<Description> {
  const events = await eventsOf(object, describing)
  const out = new Description()
  out.write(0, `Name:\t${object.metadata.name}\n`)
  out.write(0, `Namespace:\t${object.metadata.namespace ?? ''}\n`)
  describeLabels(out, 'Labels', object.metadata.labels)
  describeAnnotations(out, 'Annotations', object.metadata.annotations)
  describeFields(out, 0, object as unknown as Readonly<Record<string, unknown>>, '')
  describeEvents(out, events, describing.now)
  return out
}

const shownAbove = [
  '.metadata.managedFields',
  '.metadata.name',
  '.metadata.namespace',
  '.metadata.labels',
  '.metadata.annotations',
]

function describeFields(
  out: Description,
  level: number,
  fields: Readonly<Record<string, unknown>>,
  above: string,
): void {
  for (const name of Object.keys(fields).sort(compareBytes)) {
    const path = `${above}.${name}`
    const value = fields[name]
    if (shownAbove.includes(path)) continue
    const label = labelFor(name)
    if (Array.isArray(value)) {
      out.write(level, `${label}:\n`)
      for (const item of value as unknown[]) {
        if (isObject(item)) describeFields(out, level + 1, item, path)
        else out.data(level + 1, `${plainText(item)}\n`)
      }
    } else if (isObject(value)) {
      out.write(level, `${label}:\n`)
      describeFields(out, level + 1, value, path)
    } else out.write(level, `${label}:\t${plainText(value)}\n`)
  }
}

const acronyms = ['API', 'URL', 'UID', 'GUID']

/**
 * Turns `lastTransitionTime` into `Last Transition Time`. Names with characters other than letters and dashes are
 * unchanged.
 */
function labelFor(field: string): string {
  if (/[^\p{L}-]/u.test(field)) return field
  return mergeAcronyms(camelWords(field))
    .map((word) =>
      acronyms.includes(word.toUpperCase()) ? word.toUpperCase() : word.toLowerCase() === word ? titleCase(word) : word,
    )
    .join(' ')
}

/** Splits a camelCase name into words. The last capital of an upper-case run starts the next word. */
function camelWords(text: string): string[] {
  return text.match(/\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}+|[^\p{Lu}\p{Ll}]+/gu) ?? []
}

/** Joins an upper-case word with the capitalized word after it, so that names like `CIDRs` stay whole, as upstream. */
function mergeAcronyms(words: readonly string[]): string[] {
  const merged: string[] = []
  for (let index = 0; index < words.length; index++) {
    const [word, next] = [words[index]!, words[index + 1]]
    if (next && word.length >= 2 && word === word.toUpperCase() && /^\p{Lu}/u.test(next)) {
      merged.push(word + next)
      index++
    } else merged.push(word)
  }
  return merged
}

function titleCase(word: string): string {
  return word.charAt(0).toUpperCase() + word.slice(1)
}
