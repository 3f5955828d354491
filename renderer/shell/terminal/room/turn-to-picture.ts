import { onScopeDispose, watch } from 'vue'
import { useCommands } from '../../../shared/stores/commands.ts'
import { useLesson } from '../../../shared/stores/lessons.ts'
import { useNavigation } from '../../../shared/stores/navigation.ts'
import { useShells } from '../../../shared/stores/shells.ts'
import { useSubject } from '../../../shared/stores/subject.ts'
import { useTerminalRoom } from './store.ts'

const picture = 'main, .captions, .filled > .window-panel'

const isTyping = (event: Event): boolean =>
  event instanceof KeyboardEvent &&
  !event.ctrlKey &&
  !event.metaKey &&
  event.target instanceof Element &&
  event.target.closest('.xterm') !== null

/** Gives the terminal's room back when the user turns to the picture. The inspector has its own, so it does not count. */
export function useTurnToPicture(): void {
  const commands = useCommands()
  const lesson = useLesson()
  const navigation = useNavigation()
  const room = useTerminalRoom()
  const shells = useShells()
  const subject = useSubject()

  /** A lesson opens and closes a command's story by itself, which must not take the room from that command's output. */
  let hasActedSinceCommand = true
  const followView = (): void => void ((hasActedSinceCommand || !lesson.state) && room.turnToPicture())
  watch(
    () => shells.lastRun,
    () => (hasActedSinceCommand = false),
    { flush: 'sync' },
  )

  const lastFault = (): string | undefined => commands.everything.find(({ origin }) => origin === 'fault')?.id
  watch([() => lesson.state?.pageIndex, lastFault], () => room.turnToPicture())
  watch(() => navigation.visits, followView)
  watch(
    () => navigation.showsEditor,
    (showsEditor) => showsEditor && room.turnToPicture(),
  )
  watch([() => subject.isOpen, () => navigation.filled], ([isOpen, filled], [wasOpen, wasFilled]) => {
    if ((isOpen && !wasOpen) || (filled && filled !== wasFilled)) followView()
  })

  const listening = new AbortController()
  for (const type of ['pointerdown', 'focusin'])
    window.addEventListener(
      type,
      ({ target }) => target instanceof Element && target.closest(picture) && room.turnToPicture(),
      { capture: true, signal: listening.signal },
    )
  for (const type of ['pointerdown', 'keydown'])
    window.addEventListener(type, (event) => void (hasActedSinceCommand ||= !isTyping(event)), {
      capture: true,
      signal: listening.signal,
    })
  onScopeDispose(() => listening.abort())
}
