import { defineStore } from 'pinia'
import { computed, shallowRef, watch } from 'vue'
import type { ComponentName } from '../../../preload/contract/components.ts'
import type { ComponentWork, WorkItem } from '../../../preload/contract/work.ts'
import { isPast, viewedAt } from '../bridge/past.ts'
import { useLatest } from '../bridge/stream.ts'
import { useNavigation } from './navigation.ts'
import { usePlayer } from './player.ts'
import { useSubject } from './subject.ts'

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
  const done = computed(() => held.value.done)

  // A pick holds until the subject, the step or the view changes.
  const position = computed(() => JSON.stringify([subject.component, subject.current, player.step?.key]))
  const choice = shallowRef<{ readonly item: WorkItem; readonly position: string }>()
  watch(position, (now) => now === choice.value?.position || (choice.value = undefined))
  const picked = computed(() => (choice.value?.position === position.value ? choice.value.item : undefined))

  const isOtherSubject = computed(() => (subject.isChosen || subject.isKept) && !subject.isLast)
  const isUserChoice = computed(() => isOtherSubject.value || picked.value?.isIntermediate === true)

  function pick(item: WorkItem): void {
    // The record decides the instance and the controller.
    const { view, path } = navigation.place
    navigation.replace({ view, path: path[0] === 'commands' ? path : [] })
    choice.value = { item, position: position.value }
  }

  return {
    done,
    steps: computed(() => done.value?.steps ?? []),
    isLoading: computed(() => subject.component !== undefined && !done.value && !ended.value),
    /** The component did nothing for the subject, so its picture draws the present. */
    isIdle: computed(() => !subject.isOpen && (subject.current === undefined || done.value?.groups.length === 0)),
    /** The user has asked for a moment before the end of their last command. */
    isEarlier: computed(() => isPast.value || subject.isOpen || isUserChoice.value),
    /** That moment is another subject's or an intermediate item's, from which `backToNow` returns. */
    isUserChoice,
    picked,
    pick,
    /** Shows the component's work for the subject if it has any, and otherwise its last work. */
    showLast(): void {
      const { steps: [first] = [], last } = done.value ?? {}
      if (first) pick(first)
      else if (last) subject.followCommand(last.follow)
    },
    backToNow(): void {
      choice.value = undefined
      subject.backToLast()
    },
  }
})
