/** Chooses the reasons that stand under a story's heading, and makes them readable in that place. */
import { kindOfKey, nameOfKey } from '../../../api/machinery/component-record.ts'
import { code, joined, prose, proseOf, type Prose } from '../../../text/marked-text.ts'
import { objectOf } from '../acts/event.ts'
import { wordCount } from './chapters/fit.ts'
import { firstExplanationLength, type Reason } from './headline/reasons.ts'

/** The most sentences of the first explanation that are shown. */
const explanationSentencesMax = 3
/** Another reason follows the first explanation only if both together have at most this many words. */
const wordsMax = 45

/** Keeps the first explanation, and adds the next reason if there is room. */
export function shownReasons(reasons: readonly Reason[]): Reason[] {
  const length = firstExplanationLength(reasons)
  const shown = reasons.slice(0, Math.min(length, explanationSentencesMax))
  const texts = shown.map(({ text }) => text)
  const next = reasons.slice(length).find(({ text }) => !texts.includes(text))
  if (!next || shown.length === explanationSentencesMax) return shown
  const fits = (text: Prose): boolean => wordCount(joined([...texts, text], ' ')) <= wordsMax
  if (fits(next.text)) return [...shown, next]
  // The short form cites no event, so that the chapter still gives the reason.
  if (next.short && fits(next.short)) return [...shown, { text: next.short, isDiagnosis: !!next.isDiagnosis }]
  return shown
}

/** After "the pod" or "the Job", these words make it part of another name. */
const compoundTails = 'template|controller|garbage|network|security|failure|selector|anti|affinity|CIDR|IP|that|`'

/** Replaces the first "the pod" with the pod's name, unless the reader has already seen that name in `before`. */
function withSubjectNamed(reason: Reason, before: Prose): Reason {
  const { text, event, subject = event && objectOf(event) } = reason
  if (!subject) return reason
  const [kind, name] = [kindOfKey(subject), code(nameOfKey(subject))]
  const mention = new RegExp(`\\bthe ${kind}(?![\\w’'-]| (${compoundTails}))`, 'i').exec(proseOf(text))
  if (!mention || (before + text.slice(0, mention.index)).includes(name)) return reason
  const after = text.slice(mention.index + mention[0].length)
  return { ...reason, text: prose`${text.slice(0, mention.index)}${kind} ${name}${after}` }
}

/** Names each object at its first mention. In Problems, a finding stands below its object, and need not name it. */
export function withSubjectsNamed(reasons: readonly Reason[], heading: Prose): Reason[] {
  const named: Reason[] = []
  for (const reason of reasons)
    named.push(withSubjectNamed(reason, joined([heading, ...named.map(({ text }) => text)], ' ')))
  return named
}
