import { computed, nextTick, onScopeDispose, ref, shallowRef, watch, type Ref, type ShallowRef } from 'vue'
import { whyUnavailable } from '../../shared/bridge/availability.ts'
import { useArrangements } from './arrangements.ts'
import { lastingCards } from './layout/basis.ts'
import type { Layout, LayoutRequest } from './layout/layout.ts'
import { startLayout } from './layout/start-layout.ts'

/** An apply has settled when no card or line has come or gone for this long. */
const settleMs = 2_500

export interface LayoutInput extends Pick<LayoutRequest, 'shape' | 'room' | 'folded' | 'focus'> {
  readonly scope: string
  /** A panel that the user has opened from the picture takes room, and must move no card. */
  readonly holdsStill: boolean
  /** The terminal has taken room for a while. */
  readonly isSqueezed: boolean
}

export interface LiveLayout {
  readonly layout: Readonly<ShallowRef<Layout | undefined>>
  readonly error: Readonly<ShallowRef<Error | undefined>>
  /** The cards may still move. */
  readonly isArranging: Readonly<Ref<boolean>>
  readonly rearrange: () => void
  /** The user has chosen something in the picture, so small changes move no card from now on. */
  readonly touch: () => void
}

/** Lays out in a worker whenever `input` changes. It is undefined while the objects load. */
export function useLayout(input: () => LayoutInput | undefined): LiveLayout {
  const arrangements = useArrangements()
  const thread = startLayout()
  const layout = shallowRef<Layout>()
  const error = shallowRef<Error>()
  const isBusy = ref(false)
  let isStale = false
  const isSettled = ref(false)
  let action: 'arrange' | 'touch' | undefined

  async function layOut({ scope, holdsStill, isSqueezed, ...request }: LayoutInput): Promise<void> {
    // Each output leaves another room. Those arrangements stand apart, so that they never push out the usual one.
    const passingScope = `${scope} squeezed`
    if (action === 'arrange') for (const each of [scope, passingScope]) arrangements.forget(each)
    const usual = arrangements.find(scope, holdsStill ? undefined : request.room)
    const isPassing = isSqueezed && !usual
    const found = isPassing ? arrangements.find(passingScope, request.room) : usual
    const previous = found && action === 'touch' ? { ...found, isTouched: true } : found
    action = undefined
    // What was applied while the picture was closed is arranged before it is first drawn.
    const hasNews = !layout.value && lastingCards(request.shape).some((id) => !previous?.basis.cards.includes(id))
    const isFinal = (isSettled.value || hasNews) && whyUnavailable('picture.keepLook') !== 'past'
    const next = await thread.layOut({ ...request, previous, isSettled: isFinal })
    arrangements.put(isPassing ? passingScope : scope, next.arrangement)
    if (scope === input()?.scope) layout.value = next
    // Drawing gives out the colours, which are saved too.
    if (isFinal && scope !== 'review') void nextTick(arrangements.save)
  }

  async function run(): Promise<void> {
    isStale = true
    if (isBusy.value) return
    isBusy.value = true
    for (let next = input(); isStale && next; next = input()) {
      isStale = false
      error.value = await layOut(next).then(
        () => undefined,
        (failure: Error) => failure,
      )
    }
    isBusy.value = false
  }

  const shape = computed(() => input()?.shape)
  watch(
    () => shape.value && [...shape.value.cards, ...shape.value.lines].map(({ id }) => id).join(),
    (_, __, onCleanup) => {
      isSettled.value = false
      const timer = setTimeout(() => {
        isSettled.value = true
        void run()
      }, settleMs)
      onCleanup(() => clearTimeout(timer))
    },
    { immediate: true, flush: 'sync' },
  )
  watch(() => JSON.stringify(input()), run, { immediate: true })
  onScopeDispose(() => {
    thread.stop()
    // The next review is of another manifest.
    arrangements.forget('review')
  })
  return {
    layout,
    error,
    isArranging: computed(() => isBusy.value || !isSettled.value),
    rearrange(): void {
      action = 'arrange'
      void run()
    },
    touch(): void {
      if (layout.value?.arrangement.isTouched) return
      action ??= 'touch'
      void run()
    },
  }
}
