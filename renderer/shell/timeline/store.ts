import { defineStore } from 'pinia'
import { computed, ref, shallowRef, watch } from 'vue'
import type { TimelineMark } from '../../../preload/contract/time.ts'
import type { BranchTarget } from '../../shared/stores/branches.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useTime } from '../../shared/stores/time.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { isOffered } from '../../shared/bridge/availability.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import { isPast, soughtAt, viewAt } from '../../shared/bridge/past.ts'

const changesShown = 3

/** The user's command or fault at the viewed instant. */
export interface ViewedAct {
  readonly type: TimelineMark['type']
  readonly before: BranchTarget
}

/** Timeline navigation: seeks to past instants, and steps between object changes. */
export const useTimeline = defineStore('timeline', () => {
  const lab = useLab()
  const time = useTime()
  const toasts = useToasts()
  const { value: state, ended } = useLatest('time.timeline', () => null)
  const from = computed(() => state.value?.from ?? time.present)
  /** Describes the change at the viewed instant. */
  const caption = ref('')
  /** The changes of a step that the caption has no room for. */
  const moreChanges = shallowRef<readonly string[]>([])
  watch(caption, () => (moreChanges.value = []), { flush: 'sync' })
  /** Once the user has asked for the timeline, it stays when they return to the present. */
  const isAskedFor = ref(false)
  const isShown = computed(
    () => isOffered('time.timeline') && time.known && (isAskedFor.value || soughtAt.value !== undefined),
  )
  const act = shallowRef<ViewedAct>()
  let stepping = false

  function seek(at: number | undefined, text = '', actThere?: ViewedAct): void {
    viewAt(at === undefined ? at : Math.max(at, from.value))
    caption.value = text
    act.value = actThere
  }

  async function seekChange(direction: 'previous' | 'next'): Promise<void> {
    const change = await call('time.findChange', { at: time.now, direction })
    if (change) seek(change.time, change.text)
    else if (direction === 'next') seek(undefined)
    else toasts.note('No earlier change is recorded')
  }

  async function advance(): Promise<void> {
    await call('time.pause', null)
    const changes = await call('time.stepToChange', null)
    if (!time.paused) return
    const texts = changes.map(({ text }) => text)
    caption.value = texts.slice(0, changesShown).join(', ') || 'No object changed in one minute'
    moreChanges.value = texts.slice(changesShown)
  }

  function step(direction: 'previous' | 'next'): void {
    if (stepping) return
    isAskedFor.value = true
    stepping = true
    const done = direction === 'next' && !isPast.value ? advance() : seekChange(direction)
    void done.catch((error: unknown) => toasts.failure('Could not step', error)).finally(() => (stepping = false))
  }

  function toggle(): void {
    isAskedFor.value = !isShown.value
    if (!isAskedFor.value) seek(undefined)
  }

  watch([() => time.epoch, () => lab.connected, ended], () => seek(undefined))
  watch(from, (earliest) => (soughtAt.value ?? Infinity) < earliest && seek(earliest, 'Oldest recorded state'))
  watch([() => time.present, () => time.paused], () => isPast.value || (caption.value = ''), { flush: 'sync' })

  return {
    from,
    marks: computed(() => state.value?.marks ?? []),
    caption,
    act: computed(() => (soughtAt.value === undefined ? undefined : act.value)),
    moreChanges,
    isShown,
    toggle,
    seek,
    step,
  }
})
