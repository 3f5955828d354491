import { stemmer } from 'stemmer'
import { parse } from 'yaml'
import { builtInKinds } from '../../api/kinds/registry.ts'
import source from './words.yaml?raw'

type WordList = 'dropped' | 'weak' | 'ambiguous' | 'compounds' | 'unstemmed'
const lists = parse(source) as Record<WordList, string> & { synonyms: string[]; kinds: Record<string, string> }
const setOf = (name: WordList): ReadonlySet<string> => new Set(lists[name].split(' '))
const [dropped, ambiguous, unstemmed] = [setOf('dropped'), setOf('ambiguous'), setOf('unstemmed')]

const stemOf = (word: string): string => (unstemmed.has(word) ? word : stemmer(word))
const standardStems = new Map(
  lists.synonyms.map((line) => line.split(' ').map(stemOf)).flatMap((all) => all.map((stem) => [stem, all[0]!])),
)

/** A kind is not stemmed, so that "deployment" differs from "deploy". */
export const kindTerm = (kind: string): string => kind.toLowerCase()

/** By each name that kubectl accepts. */
export const kindsByName: ReadonlyMap<string, string> = new Map(
  builtInKinds.flatMap(({ kind, plural, shortNames }) =>
    [kindTerm(kind), plural, ...shortNames.flatMap((name) => [name, `${name}s`])].map((word) => [word, kindTerm(kind)]),
  ),
)
const kindTerms = new Map([...kindsByName].filter(([word]) => !ambiguous.has(word)))
const everydayKinds = Object.entries(lists.kinds).flatMap(([kind, words]) =>
  words.split(' ').map((word) => [word, kindTerm(kind)] as const),
)
const knownTerms = new Map([...kindTerms, ...everydayKinds])

/** What a word is indexed and searched as. */
export function termOf(word: string): string {
  if (!knownTerms.has(word)) knownTerms.set(word, standardStems.get(stemOf(word)) ?? stemOf(word))
  return knownTerms.get(word)!
}

const weak = new Set([...setOf('weak')].map(termOf))
/** Short names are left out: "p vs" is no PersistentVolume. */
const compounds = new Set([
  ...[...setOf('compounds')].flatMap((word) => [word, `${word}s`]),
  // "The api service" is more often the user's own.
  ...builtInKinds.flatMap(({ kind, plural }) => (kind === 'APIService' ? [] : [kindTerm(kind), plural])),
])
const compoundStarts = new Set([...compounds].flatMap((word) => Array.from(word, (_, end) => word.slice(0, end))))

export const isKind = (word: string): boolean => kindTerms.has(word)
export const isDropped = (word: string): boolean => dropped.has(word)
/** Larger numbers are status and exit codes. */
export const isCount = (term: string): boolean => /^\d\d?$/.test(term)
export const isWeak = (term: string): boolean => weak.has(term) || isCount(term)

const rewrites: readonly (readonly [RegExp, string])[] = [
  [/\b(\w+n['’]t|(ca|wo|do|does|did|is|are)nt|cannot|unable|never|no|nothing|none)\b/g, 'not'],
  [/\b(what|how|who|where)s\b/g, '$1'],
  [/\bwhat(?: will| would)?(?: happens?)? (?:if|when)\b|\bwhat would\b/g, 'whatif'],
  [/\bhow come\b/g, 'why'],
  [/\bget rid of\b/g, 'delete'],
  [/\blog (into|on to|onto)\b/g, 'login'],
  [/\bnew (to|here)\b|\bi(['’]?m| am) new\b/g, 'beginner'],
  [/\b(mess|screw)(ed)? (\w+ )?up\b/g, 'broke $3'],
  [/\bkube-?(?=apiserver|scheduler|controller)/g, ''],
  [/\bweb ?servers?\b/g, 'web app'],
  // A question often names the release that it arose on.
  [/(?<![\w.-])v?\d+(\.\d+)+\b/g, ''],
  // The stem of these symptoms would be that of a request.
  [/\b(restart|crash)(?<!(?:\bbe |(?:whatif|simulate|pretend).*)\w+)(?:ing|ed|e?s)\b/g, 'keep $1'],
]

/** In lower case and without accents. In a script that is written without spaces, each character is a word. */
export function wordsOf(text: string): string[] {
  const plain = text.normalize('NFKD').replace(/[\u0300-\u036f]/g, '')
  const spaced = plain.replace(/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]/gu, ' $& ')
  return spaced.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
}

/** The terms of a text. Documents and wishes are read alike. */
export function termsOf(text: string): string[] {
  const words = wordsOf(rewrites.reduce((each, [from, to]) => each.replace(from, to), text.toLowerCase()))
  const terms: string[] = []
  for (let at = 0; at < words.length; at++) {
    const joined = (count: number): string => words.slice(at, at + count).join('')
    const length = (compoundStarts.has(words[at]!) && [4, 3, 2].find((count) => compounds.has(joined(count)))) || 1
    if (!isDropped(joined(length))) terms.push(termOf(joined(length)))
    at += length - 1
  }
  return terms
}

/** The parts of camel-case names such as NetworkPolicy. */
export function partsOf(text: string): string[] {
  return (text.match(/\b\w+[a-z][A-Z]\w*/g) ?? []).flatMap((name) => name.split(/(?<=[a-z])(?=[A-Z])/).flatMap(wordsOf))
}

const kinds = new Set(kindTerms.values())
export const isKindTerm = (term: string): boolean => kinds.has(term)

/** The terms that say what is asked. Weak ones do so only where the rest just name objects, as in "show all pods". */
export function keyTermsOf(terms: readonly string[], names: readonly string[] = []): readonly string[] {
  const strong = terms.filter((term) => !isWeak(term))
  return strong.every((term) => isKindTerm(term) || names.includes(term)) ? terms : strong
}
