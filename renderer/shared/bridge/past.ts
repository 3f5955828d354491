import { computed, shallowRef } from 'vue'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import type { StoryMoment } from '../../../preload/contract/story-moment.ts'

const instant = shallowRef<number>()
const chapterMoment = shallowRef<StoryMoment>()
const listeners = new Set<() => void>()

/** The instant that the user sought on the timeline. */
export const soughtAt = computed(() => instant.value)
/** The instant of the chapter that the map shows. */
export const chapterAt = computed(() => chapterMoment.value?.at)
/** The objects that the chapter moves off that instant. */
export const viewedBounds = computed(() => chapterMoment.value?.bounds)
/** The past instant that the clock shows. Unlike `viewedAt`, it never steps back from one chapter to the next. */
export const clockAt = computed(() => chapterMoment.value?.reached ?? instant.value)
/** The past instant that the window shows; undefined while it shows the present. */
export const viewedAt = computed(() => chapterAt.value ?? instant.value)
export const isPast = computed(() => viewedAt.value !== undefined)

const startedPods = computed(() => new Set<string>(chapterMoment.value?.started))
/** Says whether the chapter has started a pod's containers, ahead of its status. */
export const hasJustStarted = ({ kind, metadata }: ApiObject): boolean =>
  kind === 'Pod' && startedPods.value.has(`Pod/${metadata.namespace}/${metadata.name}`)

function view(sought: number | undefined, chapter: StoryMoment | undefined): void {
  const before = { at: viewedAt.value, bounds: viewedBounds.value }
  instant.value = sought
  chapterMoment.value = chapter
  if (viewedAt.value === before.at && viewedBounds.value === before.bounds) return
  for (const listener of [...listeners]) listener()
}

/** It leaves a chapter's instant too. */
export const viewAt = (time: number | undefined): void => view(time, undefined)
export const viewChapter = (moment: StoryMoment | undefined): void => view(instant.value, moment)

/** Subscribes to changes of the viewed instant. Unlike a Vue watcher, the listener outlives the calling component. */
export function onViewChange(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}
