import { computed, shallowRef, watch, type ComputedRef, type Ref } from 'vue'
import type { TallyView } from '../../../preload/contract/tally.ts'
import { ruleConnections, type ConnectionLabel } from '../../../preload/contract/topics/network-tallies.ts'
import type { NodeRulesView } from '../../../preload/contract/topics/node-network.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { isGap } from '../now/counts.ts'
import { useSteadyOrder } from '../now/steady-order.ts'
import { useTally } from '../now/use-tally.ts'
import { isFailing, ruleLines, type RuleLine } from './proxy-figures.ts'
import type { Scene } from './proxy-scene.ts'
import { keyOfRule } from './proxy-story.ts'

export interface RuleSource {
  readonly view: NodeRulesView
  readonly scene: Scene
  readonly machine: string
  /** The counts are of all nodes. */
  readonly isAll: boolean
  /** The user chose the scene's rule. */
  readonly isChosen: boolean
}

export interface RuleLines {
  /** Its trend is of the chosen rule. */
  readonly tally: ComputedRef<TallyView<ConnectionLabel> | undefined>
  readonly isCounted: ComputedRef<boolean>
  readonly lines: Readonly<Ref<readonly RuleLine[]>>
  /** The line whose pods are drawn. */
  readonly chosen: ComputedRef<RuleLine | undefined>
  /** The lines to draw, if there is room. */
  readonly listed: ComputedRef<RuleLine[]>
}

/** Joins the rules with the last minute's connections, and chooses the rule to follow. `props` must be reactive. */
export function useRuleLines(props: RuleSource): RuleLines {
  const trendRule = shallowRef('')
  const latest = useTally(ruleConnections, () => ({
    place: props.isAll ? undefined : props.machine,
    trendOf: { rule: [trendRule.value] },
  }))
  // The counts choose the trend's rule, so they must stay while that trend loads.
  const tally = computed<TallyView<ConnectionLabel> | undefined>((before) =>
    isAvailable('observe.tally') ? (latest.value ?? before) : undefined,
  )
  const isCounted = computed(() => tally.value !== undefined && !isGap(tally.value))

  const lines = useSteadyOrder(() => ruleLines(props.view.rules, tally.value?.rows ?? []))
  const chosen = computed(() => {
    const usual = lines.value.find(({ key }) => key === (props.scene.rule && keyOfRule(props.scene.rule)))
    if (props.isChosen) return usual
    const own = lines.value.filter((line) => line.rule && !line.isSystem)
    return own.find(({ count }) => count > 0) ?? own.find((line) => line === usual) ?? own[0] ?? usual
  })
  watch(chosen, (line) => (trendRule.value = line?.key ?? ''), { immediate: true })
  /** The system's rules are folded away, unless they fail or are all that there is. */
  const listed = computed(() => {
    const hasOwn = lines.value.some((line) => !line.isSystem)
    return lines.value.filter((line) => !hasOwn || !line.isSystem || line === chosen.value || isFailing(line))
  })

  return { tally, isCounted, lines, chosen, listed }
}
