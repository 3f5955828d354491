import { onScopeDispose, watch } from 'vue'
import { useCommands } from '../../../shared/stores/commands.ts'
import { useLesson } from '../../../shared/stores/lessons.ts'
import { useNavigation } from '../../../shared/stores/navigation.ts'
import { useSubject } from '../../../shared/stores/subject.ts'
import { useTerminalRoom } from './store.ts'

const picture = 'main, .captions, .filled > .window-panel'

/** Gives the terminal's room back when the user turns to the picture. The inspector has its own, so it does not count. */
export function useTurnToPicture(): void {
  const commands = useCommands()
  const lesson = useLesson()
  const navigation = useNavigation()
  const room = useTerminalRoom()
  const subject = useSubject()

  const lastFault = (): string | undefined => commands.everything.find(({ origin }) => origin === 'fault')?.id
  watch([() => navigation.visits, () => lesson.state?.pageIndex, lastFault], () => room.turnToPicture())
  watch([() => subject.isOpen, () => navigation.filled], ([isOpen, filled], [wasOpen, wasFilled]) => {
    if ((isOpen && !wasOpen) || (filled && filled !== wasFilled)) room.turnToPicture()
  })

  const listening = new AbortController()
  for (const type of ['pointerdown', 'focusin'])
    window.addEventListener(
      type,
      ({ target }) => target instanceof Element && target.closest(picture) && room.turnToPicture(),
      { capture: true, signal: listening.signal },
    )
  onScopeDispose(() => listening.abort())
}
