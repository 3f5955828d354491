import { computed, type ComputedRef } from 'vue'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { isSystem } from '../../../main/explain/objects/workloads.ts'
import { isPictureSqueezed } from '../../shared/stores/picture-room.ts'
import { arrangements, chooseArrangement, chooseSqueeze } from './arrangement.ts'
import type { Arrangement, Demand, Squeeze } from './arrangement.ts'
import { fitScale, layOut, type MapInput, type MapLayout } from './layout.ts'

interface Size {
  readonly width: number
  readonly height: number
}

type Choice = Size & { readonly arrangement: Arrangement }

/** A line of news under the picture changes its size by less, and is no reason to choose anew. */
const resizedPx = 80

/** How the whole cluster is best arranged in `view`. */
export function useArrangement(
  view: Size,
  input: () => MapInput,
  podsByNode: () => Demand['pods'],
): {
  arrangement: ComputedRef<Arrangement>
  squeeze: ComputedRef<Squeeze | undefined>
} {
  function layOutAs(arrangement: Arrangement, squeeze?: Squeeze): MapLayout {
    const arranged = { ...input(), arrangement, squeeze }
    const scale = fitScale(view.width, view.height, arranged)
    return layOut(Math.floor(view.width / scale), Math.floor(view.height / scale), arranged)
  }
  const layouts = arrangements.map((arrangement) => computed(() => layOutAs(arrangement)))
  const layoutOf: Demand['layoutOf'] = (arrangement) => layouts[arrangements.indexOf(arrangement)]!.value
  const podsWhere = (isCounted: (pod: ApiObject) => boolean): Demand['pods'] =>
    new Map([...podsByNode()].map(([machine, pods]) => [machine, pods.filter(isCounted)]))

  /** The last choice at the picture's own size, to which the map returns when the terminal gives its room back. */
  let lasting: Choice | undefined
  const choice = computed<Choice>((previous) =>
    isPictureSqueezed.value ? choiceAfter(previous) : (lasting = choiceAfter(lasting)),
  )
  function choiceAfter(previous: Choice | undefined): Choice {
    const { width, height } = view
    if (!height) return previous ?? { width, height, arrangement: 'orbit' }
    const kept =
      previous && Math.hypot(previous.width - width, previous.height - height) < resizedPx ? previous : undefined
    const arrangement = chooseArrangement({ pods: podsWhere((pod) => !isSystem(pod)), layoutOf }, kept?.arrangement)
    return kept?.arrangement === arrangement ? kept : { width, height, arrangement }
  }
  return {
    arrangement: computed(() => choice.value.arrangement),
    squeeze: computed(() =>
      choice.value.arrangement === 'orbit'
        ? undefined
        : chooseSqueeze(
            podsWhere((pod) => !isSystem(pod)),
            (each) => (each ? layOutAs('orbit', each) : layoutOf('orbit')),
          ),
    ),
  }
}
