import { shallowRef } from 'vue'
import { trashLimits } from '../../../preload/contract/trash.ts'
import type { Prose } from '../../../main/text/marked-text.ts'
import { callUnasked, type call } from '../bridge/bridge.ts'
import { undoableAction } from './undo.ts'

export interface Question {
  /** Such as `Reset the lab?`. */
  readonly title: string
  /** The label of the button that confirms. */
  readonly action: string
  /** What will happen, and what will go. */
  readonly text: Prose
  /** The equivalent commands. */
  readonly commands?: readonly string[] | undefined
  /** How to get back what goes. Set for every action that destroys work. */
  readonly wayBack?: string | undefined
}

/** What the confirm dialog hands over. A call that destroys work is made only through it. */
export interface Confirmed {
  /** Calls the lab, and then offers to undo what the answer's calls moved to Recently deleted. */
  readonly call: typeof call
}

/** Only the confirm dialog calls this. */
export function newConfirmed(): Confirmed {
  const withUndo = undoableAction()
  return { call: (name, argument) => withUndo(() => callUnasked(name, argument)) }
}

export const waysBack = {
  trash: `You can bring it back for ${trashLimits.days} days, from Recently deleted in Labs.`,
  state: `You can bring back the lab’s present state for ${trashLimits.days} days, from Recently deleted in Labs.`,
  none: 'This cannot be undone.',
} as const

interface OpenQuestion {
  readonly question: Question
  readonly answer: (answer?: Confirmed) => void
}

/** The question that the window shows. */
export const openQuestion = shallowRef<OpenQuestion>()

/** Asks in the confirm dialog. Resolves with undefined if the user cancels, or if another question is open. */
export function askFirst(question: Question): Promise<Confirmed | undefined> {
  if (openQuestion.value) return Promise.resolve(undefined)
  return new Promise((resolve) => {
    const asked: OpenQuestion = {
      question,
      answer(answer) {
        if (openQuestion.value === asked) openQuestion.value = undefined
        resolve(answer)
      },
    }
    openQuestion.value = asked
  })
}
