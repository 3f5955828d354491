import { computed, reactive, ref, shallowRef, watch } from 'vue'
import type { NodeRulesView } from '../../../preload/contract/topics/node-network.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import { usePart, useRecords } from '../../shared/stores/part.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import type { InstanceChoice } from '../frame/use-instance.ts'
import { useNodeInstance } from '../node/use-node-instance.ts'
import { isSystemRecord, recordScene, recordToShow, standingScene, type Scene } from './proxy-scene.ts'
import type { ProxyRecord } from './proxy-story.ts'

const kinds = ['rule-change', 'connection'] as const

/** Reactive, so do not destructure it. */
export interface ProxyScene {
  readonly instance: InstanceChoice
  readonly machine: string
  /** The node's rules at the viewed time. */
  readonly view: NodeRulesView | undefined
  /** In the past, the history may lack some of those rules. */
  readonly isViewPartial: boolean
  readonly scene: Scene | undefined
  /** The key of the rule that the user chose. */
  port: string | undefined
  /** A record that the user chose. It holds until the subject, the step or the node changes. */
  chosen: ProxyRecord | undefined
}

export function useProxyScene(): ProxyScene {
  const player = usePlayer()
  const subject = useSubject()
  const part = usePart('kube-proxy', kinds, 1)
  const ownStep = computed(() => (player.step?.component === 'kube-proxy' ? player.step : undefined))
  // Every node changes its rules. The story has chosen the node that the other pictures show.
  const toldOn = computed(
    () => (ownStep.value ?? player.steps.findLast(({ component }) => component === 'kube-proxy'))?.process,
  )
  const { instance, machine } = useNodeInstance('kube-proxy', {
    get machine() {
      return part.picked ? part.machine : (toldOn.value?.split('@')[1] ?? part.machine)
    },
    get position() {
      return part.position
    },
  })
  const here = useRecords(() =>
    machine.value
      ? { kinds, subject: subject.current, machine: machine.value, step: ownStep.value?.focus, limit: 60 }
      : undefined,
  )

  const isLive = computed(() => isAvailable('observe.nodeRules'))
  const { value: present } = useLatest('observe.nodeRules', () =>
    machine.value ? { machine: machine.value } : undefined,
  )
  const past = useRecords(() =>
    machine.value && !isLive.value
      ? { kinds: ['rule-change'] as const, machine: machine.value, limit: 200 }
      : undefined,
  )
  const view = computed((): NodeRulesView | undefined => {
    if (isLive.value) return present.value
    const rules = past.records.flatMap(({ facts }) => facts.rules)
    return past.isLoading
      ? undefined
      : { mode: past.records.at(-1)?.facts.mode ?? 'iptables', total: rules.length, rules }
  })

  const port = ref<string>()
  const chosen = shallowRef<ProxyRecord>()
  watch([() => part.position, machine, isLive], () => (chosen.value = undefined))
  const absence = computed(() => {
    if (!part.hasSubject) return undefined
    const about = subject.command?.title ?? subject.text
    if (part.total > 0) return `On ${machine.value}, no change of rules and no connection is recorded for ${about}.`
    if (subject.object) return part.absence('no change of rules and no connection concerns it')
    return part.absence('it changed no Service’s rules, and made no connection')
  })
  const scene = computed((): Scene | undefined => {
    if (here.isLoading || part.isLoading || !view.value) return undefined
    const all = [...here.focus, ...here.records].filter((each) => part.hasSubject || !isSystemRecord(each))
    const record = chosen.value ?? part.picked ?? recordToShow(all, ownStep.value?.focus)
    if (!record) return standingScene(view.value, port.value, absence.value)
    const { kind, namespace, name } = subject.object ?? {}
    const pod = kind === 'Pod' ? `${namespace}/${name}` : undefined
    const drawn = recordScene(record, { port: port.value, pod })
    // One connection has several steps. Where the caption would not tell the current one, it takes that step's words.
    const step = !chosen.value && !drawn.connection?.withheld && ownStep.value
    const isUntold = step && !step.failed && drawn.connection?.obstacle
    return isUntold ? { ...drawn, story: { ...drawn.story, reason: step.sentence } } : drawn
  })
  // The last scene stays while the next loads, so that Hold and Step keep the focus.
  const shown = computed<{ view: NodeRulesView; scene: Scene } | undefined>((before) =>
    scene.value && view.value ? { view: view.value, scene: scene.value } : before,
  )
  return reactive({
    instance,
    machine,
    view: computed(() => shown.value?.view),
    isViewPartial: computed(
      () =>
        !isLive.value &&
        (past.partial || past.total > past.records.length || past.records.some(({ facts }) => facts.isSampled)),
    ),
    scene: computed(() => shown.value?.scene),
    port,
    chosen,
  })
}
