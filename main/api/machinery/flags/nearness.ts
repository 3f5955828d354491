/** Scores how well a half-remembered word fits the name of a flag, a field or a value. */
import { isNear } from '../nearest-name.ts'

/** By a name or one part of it, what people call it when they do not remember it. */
const otherWords: Readonly<Record<string, string>> = {
  address: 'ip host bind',
  'all-namespaces': 'every',
  allocatable: 'available free cpu memory',
  always: 'yes true',
  as: 'user impersonate',
  backoffLimit: 'retries retry attempts',
  capacity: 'size total cpu memory storage',
  client: 'true yes local',
  command: 'entrypoint exec run',
  container: 'sidecar',
  creationTimestamp: 'age created date',
  deadline: 'timeout',
  'dry-run': 'simulate test generate preview',
  duration: 'expiry expiration lifetime ttl',
  env: 'environment variable',
  false: 'no off',
  filename: 'manifest path',
  follow: 'stream watch live',
  force: 'kill',
  'from-literal': 'key string value data',
  'grace-period': 'immediately timeout',
  image: 'tag version',
  ip: 'address',
  labels: 'tag',
  limits: 'maximum cpu memory resources',
  namespace: 'ns',
  never: 'no false off none',
  none: 'no false off never',
  NoSchedule: 'never block',
  output: 'format',
  overwrite: 'force replace update',
  phase: 'state status',
  previous: 'crashed old last',
  probe: 'healthcheck check',
  replicas: 'count instances scale size pods number',
  requests: 'minimum cpu memory resources',
  resources: 'cpu memory size storage',
  revision: 'version rollback',
  rm: 'remove temporary delete',
  schedule: 'time cron',
  selector: 'filter label',
  serviceaccount: 'sa',
  since: 'from time',
  'sort-by': 'order',
  stdin: 'interactive',
  tail: 'last lines',
  'target-port': 'container pod',
  true: 'yes on',
  undo: 'rollback revert',
  verb: 'action permission',
  watch: 'follow live',
}

/** Splits at punctuation and at the humps of camelCase, and drops the `s` of a plural. */
function partsOf(text: string): string[] {
  const spaced = text.replace(/(?<=[\p{Ll}\p{N}])(?=\p{Lu})|(?<=\p{Lu})(?=\p{Lu}\p{Ll}{2})/gu, ' ')
  return (spaced.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).map((part) =>
    part.replace(/(?<=..[^s])s$|(?<=ss)es$/, ''),
  )
}

const synonyms = new Map(Object.entries(otherWords).map(([name, words]) => [partsOf(name).join(''), partsOf(words)]))

/** Checks whether the term is the word with letters left out after the first, as `cmd` is for `command`. */
function abbreviates(term: string, word: string): boolean {
  let found = 0
  for (const letter of word) if (letter === term[found]) found++
  return term[0] === word[0] && found === term.length
}

/** Scores one term against one word, from 0 to 1. */
function fit(term: string, word: string): number {
  if (term === word) return 1
  if (word.startsWith(term)) return 0.85
  if (term.length > 3 && isNear(term, word)) return 0.75
  if (term.length > 2 && word.includes(term)) return 0.6
  if (word.length > 2 && term.includes(word)) return 0.55
  // A long name has the letters of many a whole word by chance.
  const share = term.length / word.length
  return (term.length < 5 || share > 0.5) && abbreviates(term, word) ? 0.35 + 0.4 * share : 0
}

export interface Named {
  readonly name: string
  /** The fields that lead to a nested field. */
  readonly parents?: readonly string[]
  readonly description?: string
}

/** Returns a function that scores names for the guess, from 0 for nothing in common to 1 for the same words. */
export function nearnessTo(guess: string): (named: Named) => number {
  const terms = partsOf(guess)
  const best = (term: string, words: readonly string[]): number => Math.max(0, ...words.map((word) => fit(term, word)))
  return ({ name, parents = [], description = '' }) => {
    const parts = partsOf(name)
    if (terms.length === 0 || parts.length === 0) return 0
    const whole = parts.join('')
    const others = [whole, ...parts].flatMap((part) => synonyms.get(part) ?? [])
    const [above, described] = [parents.flatMap(partsOf), partsOf(description)]
    const scores = terms.map((term) =>
      Math.max(
        best(term, parts),
        others.some((word) => word === term || (term.length > 2 && word.startsWith(term))) ? 0.8 : 0,
        0.7 * best(term, above),
        described.some((word) => word.startsWith(term)) ? 0.4 : 0,
      ),
    )
    // The guess may be split in other places than the name, as `dryrun` is.
    const score = Math.max(scores.reduce((sum, each) => sum + each) / terms.length, fit(terms.join(''), whole))
    // Of two names that fit alike, the one with fewer other words wins, and so does the less deeply nested.
    const covered = parts.filter((part) => terms.some((term) => fit(term, part) > 0)).length / parts.length
    return score * (0.85 + 0.15 * covered) * 0.92 ** parents.length
  }
}
