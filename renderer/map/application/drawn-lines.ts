import type { Application, Call, Card } from '../../../main/explain/application/application.ts'
import { callText, labelForms, summed, type LabelForm } from './call-words.ts'
import { cardColour } from './card-colour.ts'
import type { Layout, PlacedLine } from './layout/layout.ts'

export interface DrawnLine {
  readonly line: PlacedLine
  readonly call: Call
  readonly colour: string
  readonly text: string
  readonly label: LabelForm | undefined
}

/** The layout's lines with their present calls. The layout may be a moment older. */
export function drawnLines(layout: Layout, { calls }: Application, cards: ReadonlyMap<string, Card>): DrawnLine[] {
  const callById = new Map(calls.map((call) => [call.id, call]))
  const endOf = (id: string): Pick<Card, 'name'> => cards.get(id) ?? { name: `Namespace ${id.split('/')[0]}` }
  return layout.lines.flatMap((line) => {
    const call = summed(line.calls.flatMap((id) => callById.get(id) ?? []))
    if (!call) return []
    const label = line.label && labelForms(call)[line.label.form]
    return {
      line,
      call,
      label,
      colour: call.correction === 'added' ? 'var(--text)' : cardColour(cards.get(line.from)),
      text: callText(call, endOf(line.from), endOf(line.to)),
    }
  })
}
