import { code, prose } from '../../../main/text/marked-text.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { hostHas } from '../../shared/bridge/host.ts'
import { askFirst, waysBack, type Question } from '../../shared/stores/confirmation.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useToasts } from '../../shared/stores/toasts.ts'

const notStarted = (error: unknown): void => useToasts().failure('The lab did not start', error)

/** Starts a lab that has stopped or hangs. */
export function restartLab(how: 'lab.restart' | 'lab.recover' | 'lab.safeStart'): void {
  call(how, null).catch(notStarted)
}

/** Restarts a running lab. An ephemeral lab has no disk to start from, so that is a reset. */
export async function restartRunningLab(): Promise<void> {
  if (useLab().state?.ephemeral) await resetLab()
  else await call('lab.restart', null).catch(notStarted)
}

export function resetQuestion(): Question {
  const { state } = useLab()
  const kept = hostHas('savedLabs') ? 'Workspace files and checkpoints stay.' : 'Workspace files stay.'
  return {
    title: 'Reset the lab?',
    action: 'Reset',
    text: prose`This erases the cluster of ${code(state?.name)}, with all objects, node files and certificates. ${kept}`,
    wayBack: state?.ephemeral ? waysBack.none : waysBack.trash,
  }
}

/** Asks, and then erases the shown cluster. */
export async function resetLab(): Promise<void> {
  const lesson = useLesson()
  if (lesson.state) return lesson.restart()
  const confirmed = await askFirst(resetQuestion())
  await confirmed?.call('lab.reset', null).catch(notStarted)
}
