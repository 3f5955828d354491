import type { CommandHandlers } from '../../shared/stores/app-commands.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'

/** Elsewhere the vertical arrows scroll. */
const isOnStory = (): boolean =>
  document.activeElement?.matches(
    'body, main, main > figure, [data-part=following], [data-part=following] *, .story-panel, .story-panel .controls *, .picture-switch *, [data-chapter], [data-also], [data-number], [data-part=replay]',
  ) ?? true

export function storyCommands(): CommandHandlers {
  const player = usePlayer()
  const subject = useSubject()
  const canMove = (): boolean =>
    subject.hasView && (Boolean(subject.offered.story?.chapters.length) || player.stage !== undefined)
  const canChangeLevel = (): boolean => (subject.component !== undefined || subject.isOnMap) && isOnStory()
  return {
    'story.next': { when: canMove, run: player.next },
    'story.previous': { when: () => canMove() && (subject.isOpen || player.stage !== undefined), run: player.previous },
    'story.deeper': { when: canChangeLevel, run: player.deeper },
    'story.out': { when: canChangeLevel, run: player.back },
  }
}
