import type { StepRead, StepReport, StepWrite, WorkItem } from '../../../preload/contract/debugger.ts'
import { countText, kindCount } from '../../../main/text/number.ts'

const pastTense: Readonly<Record<string, string>> = {
  create: 'Created',
  update: 'Updated',
  patch: 'Patched',
  delete: 'Deleted',
}

/** Equal events share a line. */
export function wakeTexts({ wokenBy }: WorkItem): string[] {
  const counts = new Map<string, number>()
  for (const { text } of wokenBy) counts.set(text, (counts.get(text) ?? 0) + 1)
  return [...counts].map(([text, count]) => (count > 1 ? `${text} ×${count}` : text))
}

export const readText = ({ count, kind, objects }: StepRead): string =>
  count === 0 ? `No ${kind}` : count === 1 && objects[0] ? `${kind} ${objects[0].name}` : kindCount(count, kind)

/** What comes before the object in a sentence about a write. */
export function writeVerb({ verb, subresource, code }: Pick<StepWrite, 'verb' | 'subresource' | 'code'>): string {
  const action = code >= 400 ? `${code} on ${verb} of` : (pastTense[verb] ?? verb)
  return subresource ? `${action} ${subresource} of` : action
}

export interface ReportLine {
  readonly text: string
  readonly failed: boolean
}

/** The step's effects and writes, with one line for like ones, and failures first. */
export function writeSummary({ wrote, writeCount, effects }: StepReport): ReportLine[] {
  const groups = new Map<string, StepWrite[]>()
  for (const write of wrote) {
    const key = `${writeVerb(write)} ${write.object.kind}`
    groups.set(key, [...(groups.get(key) ?? []), write])
  }
  const calls = effects.filter(({ type, error }) => type === 'cri' && !error)
  const methods = [...new Set(calls.map(({ text }) => text.split(' ')[0]))]
  return [
    ...(calls.length > 0 ? [{ text: `CRI: ${methods.join(', ')}`, failed: false }] : []),
    ...effects
      .filter((effect) => !calls.includes(effect))
      .map(({ text, error }) => ({ text: error ? `${text} failed` : text, failed: Boolean(error) })),
    ...[...groups.values()].map((writes) => {
      const { object, code } = writes[0]!
      const count = new Set(writes.map((each) => each.object.name)).size
      const what = count > 1 ? kindCount(count, object.kind) : `${object.kind} ${object.name}`
      return { text: `${writeVerb(writes[0]!)} ${what}`, failed: code >= 400 }
    }),
    ...(writeCount > wrote.length ? [{ text: `${countText(writeCount)} writes in all`, failed: false }] : []),
  ].sort((a, b) => Number(b.failed) - Number(a.failed))
}

export function decisionText({ reason, outcome, writeCount, effects }: StepReport): string {
  if (reason) return reason
  if (outcome === 'running') return 'It is still at work.'
  const acted = writeCount + effects.length > 0 || outcome !== 'done'
  return acted ? 'This controller does not publish its reasons.' : 'It changed nothing.'
}
