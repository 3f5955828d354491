/** Chooses the reasons that stand under a story's heading, and makes them readable in that place. */
import type { Outcome } from '../../../../preload/contract/story.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { kindOfKey, nameOfKey } from '../../../api/machinery/component-record.ts'
import { joined, namesIn, prose, type Prose } from '../../../text/marked-text.ts'
import { paragraph, wordCount } from '../../../text/sentences.ts'
import { objectsText } from '../acts/phrases.ts'
import type { StoryOutcome } from '../outcome/story-outcome.ts'
import { nameOf } from './headline/heading.ts'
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
  // An outcome has one label.
  const next = reasons.slice(length).find(({ text, label }) => !texts.includes(text) && !(label && shown[0]?.label))
  if (!next || shown.length === explanationSentencesMax) return shown
  const fits = (text: Prose): boolean => wordCount(joined([...texts, text], ' ')) <= wordsMax
  if (fits(next.text)) return [...shown, next]
  // The short form cites no event, so that the chapter still gives the reason.
  if (next.short && fits(next.short)) return [...shown, { text: next.short, isDiagnosis: !!next.isDiagnosis }]
  return shown
}

/** Finds a finding's object, unless the reader sees its name or its workload's. In Problems, it stands above the finding. */
function unnamedSubject(
  { subject }: Reason,
  names: readonly string[],
  { familyOf }: StoryOutcome,
): ObjectKey | undefined {
  // A component's finding names its program, which says more than its Lease or its static pod `program-node`.
  if (!subject || kindOfKey(subject) === 'Lease') return undefined
  const known = [...names, ...names.flatMap((program) => names.map((node) => `${program}-${node}`))]
  return [subject, familyOf(subject)].some((each) => known.includes(nameOfKey(each))) ? undefined : subject
}

/** Writes the reasons that hold, and under their label those that have ended. */
export function reasonTexts(
  reasons: readonly Reason[],
  heading: Prose,
  outcome: StoryOutcome,
): Pick<Outcome, 'sentence' | 'ended'> {
  const names = [heading, ...reasons.map(({ text }) => text)].flatMap((text) => namesIn(text))
  const first = reasons.find(({ subject }) => subject)
  const subject = first && unnamedSubject(first, names, outcome)
  const textOf = (reason: Reason): Prose =>
    subject && reason === first && !reason.label ? prose`${nameOf(subject)}: ${reason.text}` : reason.text
  const sentence = paragraph(...reasons.filter(({ label }) => !label).map(textOf))
  const ended = reasons.filter(({ label }) => label)
  if (!ended[0]?.label) return { sentence }
  const label = subject && ended[0] === first ? prose`${ended[0].label}, for ${objectsText([subject])}` : ended[0].label
  return { sentence, ended: { label, sentence: paragraph(...ended.map(textOf)), isFirst: ended[0] === reasons[0] } }
}
