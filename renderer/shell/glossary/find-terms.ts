import { capitalized } from '../../../preload/contract/letter-case.ts'
import { terms, type Term } from './terms.ts'

export interface Mention {
  readonly term: Term
  readonly from: number
  readonly to: number
}

const byForm = new Map(
  terms.flatMap((term) =>
    (term.forms ?? [term.name]).flatMap((form) => [form, capitalized(form)].map((each) => [each, term] as const)),
  ),
)
const longestFirst = [...byForm.keys()].sort((a, b) => b.length - a.length)
/** A word inside a name or a path, such as `node-1` or `/etc/cni`, is no term. */
const pattern = new RegExp(`(?<![\\w/.=-])(${longestFirst.join('|')})s?(?![\\w/=-]|\\.\\w)`, 'g')

/** The glossary's terms in `text`, in order. Where two overlap, the longer counts. */
export function mentionsIn(text: string): Mention[] {
  return [...text.matchAll(pattern)].flatMap(({ 0: written, 1: form = '', index }) => {
    const term = byForm.get(form)
    return term ? { term, from: index, to: index + written.length } : []
  })
}
