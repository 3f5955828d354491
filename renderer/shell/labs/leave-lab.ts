import { hasUnsavedWork } from '../../../preload/contract/lessons.ts'
import { prose } from '../../../main/text/marked-text.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { hostHas } from '../../shared/bridge/host.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { askFirst, waysBack, type Confirmed, type Question } from '../../shared/stores/confirmation.ts'
import { useLesson } from '../../shared/stores/lessons.ts'

/** Names an unsaved lesson in the same question, since a confirmed call does not ask about it again. */
function askWithLesson(question: Question): Promise<Confirmed | undefined> {
  if (!hasUnsavedWork(useLesson().state)) return askFirst(question)
  const lesson = 'The open lesson is not saved, so its cluster is also deleted, and cannot be brought back.'
  return askFirst({ ...question, text: prose`${question.text} ${lesson}` })
}

/** Asks before another lab opens, if that discards the user's lab. Undefined if the user cancels. */
export async function askToLeaveLab(): Promise<Confirmed | undefined> {
  if (!useLab().state?.ownIsEphemeral) return { call }
  return askWithLesson({
    title: 'Discard the current lab?',
    action: 'Discard and open',
    text: 'Your lab is ephemeral. Opening another lab discards its cluster and its workspace.',
    wayBack: waysBack.none,
  })
}

/** Like `askToLeaveLab`, for a new lab. A browser keeps one lab, which the new one replaces. */
export function askToCreateLab(): Promise<Confirmed | undefined> {
  if (hostHas('savedLabs')) return askToLeaveLab()
  return askWithLesson({
    title: 'Replace the lab?',
    action: 'Replace',
    text: 'This browser keeps one lab, so the new lab erases your lab’s cluster. Workspace files stay.',
    wayBack: useLab().state?.ownIsEphemeral ? waysBack.none : waysBack.trash,
  })
}
