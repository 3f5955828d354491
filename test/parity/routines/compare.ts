import { stripVTControlCharacters } from 'node:util'
import { printYaml } from '../../../main/cli/kubectl/printing/go-yaml.ts'
import { normalise } from '../normalise.ts'
import { withoutAccepted } from './accepted.ts'
import { unfinished, type Observation, type Outcome } from './compared-cluster.ts'

/** Something that the two tools printed or left differently. */
export interface Difference {
  /** A line after `$ `, a file's path or an object's name. */
  readonly place: string
  readonly real: string
  readonly builtIn: string
}

/** What an editor or a pager shows. It is the same program on both sides. */
const fullScreen = /\x1b\[\?1049h.*?\x1b\[\?1049l/gs

/** Rows that are in the order of their generated names. */
const generatedRows = /(?:^(?:\S+ +)?\S+-(?:RAND|UID)\b.*\n){2,}/gm

/** Also masks what depends on the clock or on chance in a lesson or a release. */
function masked(text: string): string {
  const shown = stripVTControlCharacters(text.replace(fullScreen, '[screen]\n')).replaceAll('\r', '')
  // These come first, because `normalise` would take a part such as `404d` for an age.
  const named = shown
    .replace(/kubectl-edit-\w+/g, 'kubectl-edit-0')
    .replace(/[0-9a-f-]{36}(?=_)|(?<=gw-[\w-]+-|\bdisk-)[0-9a-f]{8}\b/g, 'UID')
  return normalise(named, '$NS', '$FILES')
    .replace(/\w{3} \w{3} [ \d]\d \d\d:\d\d:\d\d \d{4}/g, 'DATE')
    .replace(/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(\.\d+)?( \+0000( UTC)?)? */g, 'TIME ')
    .replace(/((?:created|modified)At: )"\d+"/g, '$1TIME')
    .replace(/[\w+/.-]{120,}=*/g, 'ENCODED')
    .replace(/-[bcdfghjklmnpqrstvwxz2456789]{5}\b/g, '-RAND')
    .replace(/\b3[0-2]\d{3}\b/g, 'NODEPORT')
    .replace(/(?<=^  expiration: ).*/m, 'TIME')
    .replace(/(127\.0\.0\.1|\[::1\]):\d{5}\b/g, '$1:PORT')
    .replace(/(?<=\S)[ \t]{2,}|\t/g, '  ')
}

function outcomeText({ exitCode, output, errors }: Outcome): string {
  const end = exitCode === unfinished ? 'did not end' : `exit code ${exitCode}`
  return masked(`${output}${errors ? `\n[standard error]\n${errors}` : ''}\n[${end}]`).replace(generatedRows, (rows) =>
    rows.split(/^/m).sort().join(''),
  )
}

/** An observation as texts by their place. A line that a script repeats while it waits counts with its last run. */
function textsOf({ outcomes, files, objects }: Observation): Map<string, string> {
  const texts = new Map<string, string>()
  const add = (place: string, text: string): void => {
    let key = place
    for (let count = 2; texts.has(key); count++) key = `${place} (${count})`
    texts.set(key, text)
  }
  for (const [at, outcome] of outcomes.entries())
    if (outcome.errors === undefined) add(`$ ${outcome.line}`, outcomeText(outcome))
    else if (outcome.line !== outcomes[at + 1]?.line) add(`$ ${masked(outcome.line)}`, outcomeText(outcome))
  const left = [
    ...Object.entries(files),
    ...Object.entries(objects).map(([name, json]) => [name, json && printYaml(JSON.parse(json))] as const),
  ].map(([name, text]) => [masked(name), masked(text ?? '[deleted]')] as const)
  // Sorted, because generated names are all alike once they are masked.
  for (const [name, text] of left.sort()) add(name, text)
  return texts
}

/** The differences that `accepted.ts` does not list. A line that ends with neither tool is one too. */
export function differences(real: Observation, builtIn: Observation, accepted = withoutAccepted): Difference[] {
  const [reals, builtIns] = [textsOf(real), textsOf(builtIn)]
  return [...new Set([...reals.keys(), ...builtIns.keys()])].flatMap((place) => {
    const [one, other] = [reals, builtIns].map((texts) => accepted(place, texts.get(place) ?? '[absent]'))
    return one === other && !one!.endsWith('[did not end]') ? [] : [{ place, real: one!, builtIn: other! }]
  })
}
