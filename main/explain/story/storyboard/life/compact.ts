/** A life for the inspector's width, where a row has room for two or three short words. */
import type { BoardRow, BoardState, Storyboard } from '../../../../../preload/contract/storyboard.ts'
import { isLasting } from '../drawing.ts'
import { layOut } from '../layout.ts'
import { textWidth } from '../text-width.ts'

/** A pod that starts or stops within this time has nothing to tell. */
const passingMs = 10_000
const wordsWidthMax = 72
/** The inspector's, at its narrowest. */
const width = 300
const elision = ['…']

const isPassing = ({ tone, from = -Infinity, until = Infinity }: BoardState): boolean =>
  (tone === 'pending' || tone === 'ending') && until - from < passingMs

function shortened(state: BoardState): BoardState {
  const texts = state.texts.filter((text, index, all) => textWidth(text) <= wordsWidthMax || index === all.length - 1)
  return { ...state, texts }
}

/** Its last states, after one that stands for the others. A count needs less room than a word. */
function compactRow(row: BoardRow, isSparse: boolean): BoardRow {
  const lasting = row.states.filter((state) => !isPassing(state))
  const states = (lasting.length > 0 ? lasting : row.states).map(shortened)
  const room = isSparse ? 1 : states.every(({ texts }) => texts.at(-1)!.length <= 2) ? 4 : row.isChild ? 1 : 2
  const rest = states.slice(0, -room)
  const elided: BoardState[] =
    rest.length > 0 ? [{ from: rest[0]!.from, until: rest.at(-1)!.until, tone: 'plain', texts: elision }] : []
  // The bare kind would not tell pods apart.
  const labels = row.isChild && row.object ? row.labels.slice(0, -1) : row.labels
  return { ...row, labels, states: [...elided, ...states.slice(-room)] }
}

/** Leaves out what ended before the first row's shown states, so that nothing stands under a state that came after it. */
function sinceShown(rows: readonly BoardRow[]): BoardRow[] {
  const [first, shown] = rows[0]?.states ?? []
  const since = rows.length > 1 && first?.texts === elision ? shown?.from : undefined
  if (since === undefined) return [...rows]
  return rows.flatMap((row) => {
    const states = row.states
      .filter((state) => state.from! >= since || isLasting({ ...state, from: since }))
      .map((state) => ({ ...state, from: state.from! <= since ? undefined : state.from }))
    return states.length > 0 ? { ...row, states } : []
  })
}

/** Earlier states give way if what holds now would have no words. */
export function compacted(board: Storyboard): Storyboard {
  const boardOf = (isSparse: boolean): Storyboard => ({
    ...board,
    rows: sinceShown(board.rows.map((row) => compactRow(row, isSparse))),
  })
  const detailed = boardOf(false)
  const isNamed = layOut(detailed, { width, height: 0 }).rows.every(
    ({ row, states }) => row.states.at(-1)?.until !== undefined || states.at(-1)?.label,
  )
  return isNamed ? detailed : boardOf(true)
}
