import { computed, reactive } from 'vue'
import { commandText } from '../../../main/explain/story/share/command-text.ts'
import type { ComponentName } from '../../../preload/contract/components.ts'
import type { Subject } from '../../../preload/contract/history.ts'
import type { ComponentWork, WorkItem } from '../../../preload/contract/work.ts'
import { viewedAt } from '../../shared/bridge/past.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePictureParts } from '../../shared/stores/picture-parts.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { usePickedWork } from '../../shared/stores/work.ts'

/** What a component did for the chosen subject, or else for the user's last command. Reactive, so do not destructure it. */
export interface Work {
  /** Absent while there is nothing to tell, or no place to tell it. */
  readonly done: ComponentWork | undefined
  /** The command, or the object's kind and name. */
  readonly about: string
  readonly isRunning: boolean
  /** A loop of the component is held or delayed, so its work may still come. */
  readonly isHeld: boolean
  /** What the picture shows instead, as a label. */
  readonly otherSubject: string | undefined
  show(item: WorkItem): void
}

export function useWork(component: ComponentName, hasPicture: () => boolean): Work {
  const debug = useDebugger()
  const navigation = useNavigation()
  const parts = usePictureParts()
  const picked = usePickedWork()
  const subject = useSubject()
  const command = computed(() => (subject.isChosen ? subject.command : subject.lastCommand))
  const asked = computed((): Subject | undefined => {
    // A story's step has its own sentence, and a lesson that explains a picture part by part has not come to this.
    if (!hasPicture() || subject.isOpen || subject.offered.isWithheld || parts.shown !== undefined) return undefined
    return subject.isChosen ? subject.current : command.value && { type: 'command', id: command.value.id }
  })
  const { value: latest } = useLatest(
    'observe.work',
    () => asked.value && { component, subject: asked.value, at: viewedAt.value },
  )
  // The last list stays while the next loads, with its own command, so that the picture keeps its size.
  const held = computed<{ done: ComponentWork; about: string } | undefined>((before) => {
    if (!latest.value) return asked.value && before
    return { done: latest.value, about: command.value ? commandText(command.value) : subject.text }
  })
  const isShown = computed(() => JSON.stringify(asked.value) === JSON.stringify(subject.current))
  /** A caption says when its component had no part in a chosen subject, and etcd's picture is itself a list of keys. */
  const isInPicture = computed(() =>
    held.value?.done.groups.length === 0 ? subject.isChosen : component === 'etcd' && isShown.value,
  )
  return reactive({
    done: computed(() => (isInPicture.value ? undefined : held.value?.done)),
    about: computed(() => held.value?.about ?? ''),
    isRunning: computed(() => {
      const { argv, endedAt = Infinity } = command.value ?? {}
      return argv !== undefined && endedAt > (viewedAt.value ?? Number.MAX_VALUE)
    }),
    isHeld: computed(() => debug.targetIn(component) !== undefined),
    otherSubject: computed(() => {
      if (!asked.value || isShown.value) return undefined
      if (!subject.command) return held.value?.done.groups.length === 0 ? 'Other work' : undefined
      const isLater = subject.command.startedAt > (command.value?.startedAt ?? 0)
      return `${isLater ? 'Later' : 'Earlier'}: ${subject.command.title}`
    }),
    show({ pick }: WorkItem): void {
      if (!isShown.value && command.value) subject.followCommand(command.value.id)
      // The record decides the instance and the controller.
      const { view, path } = navigation.place
      navigation.replace({ view, path: path[0] === 'commands' ? path : [] })
      picked.pick(pick)
    },
  })
}
