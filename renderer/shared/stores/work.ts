import { defineStore } from 'pinia'
import { computed, shallowRef, watch } from 'vue'
import type { ComponentName } from '../../../preload/contract/components.ts'
import type { ComponentWork, WorkItem } from '../../../preload/contract/work.ts'
import { isPast, viewedAt } from '../bridge/past.ts'
import { useLatest } from '../bridge/stream.ts'
import { useNavigation } from './navigation.ts'
import { usePlayer } from './player.ts'
import { useSubject } from './subject.ts'

const noWork: ComponentWork = { groups: [], steps: [], partial: false }

/** What the component of the open dashboard did for the subject, and the item of that work that the user picked. */
export const useWork = defineStore('work', () => {
  const navigation = useNavigation()
  const player = usePlayer()
  const subject = useSubject()
  const { value: latest, ended } = useLatest(
    'observe.work',
    () => subject.component && { component: subject.component, subject: subject.current, at: viewedAt.value },
  )
  // The last answer stays while the next loads, so that the picture does not blink.
  const held = computed<{ component: ComponentName | undefined; done: ComponentWork | undefined }>((before) => ({
    component: subject.component,
    done: latest.value ?? (before?.component === subject.component && !ended.value ? before?.done : undefined),
  }))
  const ofSubject = computed(() => held.value.done)
  const done = computed(() => (subject.showsNow ? noWork : ofSubject.value))

  // A pick holds until the subject, the step or the view changes.
  const position = computed(() =>
    JSON.stringify([subject.component, subject.current, player.step?.key, subject.showsNow]),
  )
  const choice = shallowRef<{ readonly item: WorkItem; readonly position: string }>()
  watch(position, (now) => now === choice.value?.position || (choice.value = undefined))
  const picked = computed(() => (choice.value?.position === position.value ? choice.value.item : undefined))

  const isOtherSubject = computed(() => (subject.isChosen || subject.isKept) && !subject.isLast && !subject.showsNow)

  /** Without an item, the picture chooses which one to open on. */
  function pick(item: WorkItem | undefined): void {
    // The record decides the instance and the controller.
    const { view, path } = navigation.place
    navigation.replace({ view, path: path[0] === 'commands' ? path : [] })
    if (subject.showsNow) subject.leaveNow()
    choice.value = item && { item, position: position.value }
  }

  return {
    /** The work to draw, of which there is none while the user has chosen Now. */
    done,
    /** The work for the subject, drawn or not. */
    ofSubject,
    steps: computed(() => done.value?.steps ?? []),
    isLoading: computed(() => subject.component !== undefined && !done.value && !ended.value),
    /** The component did nothing for the subject, or the user has chosen Now, so its picture draws the present. */
    isIdle: computed(() => !subject.isOpen && (subject.current === undefined || done.value?.groups.length === 0)),
    /** The user has asked for a moment before the end of their last command. */
    isEarlier: computed(
      () => isPast.value || subject.isOpen || isOtherSubject.value || picked.value?.isIntermediate === true,
    ),
    picked,
    pick,
    /** Shows the component's work for the subject if it has any, and otherwise its last work. */
    show(): void {
      const { steps: [first] = [], groups: [group] = [], last } = ofSubject.value ?? {}
      // No picture opens on bookkeeping by itself.
      if (group) pick(first && subject.showsNow ? undefined : (first ?? group.items[0]))
      else if (last) subject.followEarlierWork(last.follow)
    },
    unpick: (): void => void (choice.value = undefined),
  }
})
