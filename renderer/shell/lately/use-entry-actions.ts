import { shallowRef, watch } from 'vue'
import type { Happening } from '../../../preload/contract/history.ts'
import { allChapters, type Chapter, type Story, type StoryStep } from '../../../preload/contract/story.ts'
import { soughtAt } from '../../shared/bridge/past.ts'
import type { MenuAction } from '../../shared/design/menu-action.ts'
import { beforeCommand, beforeMark, useBranches } from '../../shared/stores/branches.ts'
import { usePanel } from '../../shared/stores/panel.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useTimeline, type ViewedAct } from '../timeline/store.ts'
import type { Entry } from './entries.ts'

export interface EntryActions {
  readonly open: (entry: Entry) => void
  readonly menuOf: (entry: Entry) => MenuAction[]
}

/** Finds the chapter that tells a happening, which may be far into a story. */
function chapterOf(story: Story, { object, time }: Happening): Chapter | undefined {
  const distanceOf = (step: StoryStep): number =>
    step.about.includes(object) ? Math.max(step.time - time, time - step.until, 0) : Infinity
  const [nearest] = allChapters(story)
    .map((chapter) => ({ chapter, distance: Math.min(...chapter.steps.map(distanceOf)) }))
    .filter(({ distance }) => distance < Infinity)
    .sort((a, b) => a.distance - b.distance)
  return nearest?.chapter
}

/** What the cluster did has no exact beginning, so only the user's entries have a moment before them. */
function actOf({ by, story, text, time }: Entry): ViewedAct | undefined {
  if (by === 'cluster') return undefined
  const before = story?.rootIds.length ? beforeCommand(story) : beforeMark({ time, text: story?.title ?? text })
  return { type: by, before }
}

/** What a click on an entry does, and what its menu offers. */
export function useEntryActions(): EntryActions {
  const branches = useBranches()
  const panel = usePanel()
  const player = usePlayer()
  const subject = useSubject()
  const timeline = useTimeline()
  /** The entry whose story is loading. */
  const awaited = shallowRef<Entry>()
  watch([awaited, () => subject.offered.story], ([entry, story]) => {
    if (!entry?.happening || !story) return
    awaited.value = undefined
    if (subject.isOpen && subject.offered.command?.id === entry.story?.id) {
      const chapter = chapterOf(story, entry.happening)
      if (chapter) player.go(chapter)
    }
  })

  const goTo = (entry: Entry): void => timeline.seek(entry.time, entry.text, actOf(entry))

  function open(entry: Entry): void {
    if (!entry.story) return goTo(entry)
    // A story ends at the moment that the window shows.
    if (entry.time > (soughtAt.value ?? Infinity)) timeline.seek(undefined)
    player.open(entry.story.id)
    awaited.value = entry
    // Beside a lesson, the picture needs the room.
    if (!player.hasPanel) panel.remove('lately')
  }

  function menuOf(entry: Entry): MenuAction[] {
    const { story, time } = entry
    const act = actOf(entry)
    const isGone = time < timeline.from
    const disabled = branches.replay !== undefined
    const follow = (id: string): MenuAction => ({
      title: subject.component ? 'Show in this dashboard' : 'Follow on the map',
      run: () => subject.followCommand(id),
    })
    return [
      ...(story && subject.hasView ? [follow(story.id)] : []),
      { title: 'Go to this moment', disabled: isGone, note: isGone ? 'too old' : undefined, run: () => goTo(entry) },
      ...(act && branches.inLesson
        ? [{ title: 'Go back to before it', disabled, run: () => branches.askToGoBack(act.before) }]
        : []),
      ...(act && branches.allowed
        ? [{ title: `Branch before this ${act.type}`, disabled, run: () => branches.branchAt(act.before) }]
        : []),
    ]
  }

  return { open, menuOf }
}
