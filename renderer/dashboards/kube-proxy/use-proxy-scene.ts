import { computed, reactive } from 'vue'
import { targetId } from '../../../preload/contract/debugger.ts'
import { machineOf } from '../../../preload/contract/process-id.ts'
import type { NodeRulesView } from '../../../preload/contract/topics/node-network.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { usePart, useRecords } from '../../shared/stores/part.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useWork } from '../../shared/stores/work.ts'
import type { InstanceChoice } from '../frame/use-instance.ts'
import { useChoice } from '../node/use-choice.ts'
import { useIsWork } from '../node/use-is-work.ts'
import { useListedRecord } from '../node/use-listed-record.ts'
import { useNodeInstance } from '../node/use-node-instance.ts'
import { useOutage } from '../picture/use-outage.ts'
import { recordScene, recordToShow, standingScene, type Scene } from './proxy-scene.ts'
import { keyOfRule, type ProxyRecord, type Standing } from './proxy-story.ts'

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
  /** A connection that the user chose in the list. */
  chosen: ProxyRecord | undefined
}

export function useProxyScene(): ProxyScene {
  const player = usePlayer()
  const subject = useSubject()
  const debug = useDebugger()
  const lab = useLab()
  const work = useWork()
  const isWork = useIsWork()
  const apiOutage = useOutage('api-server')
  const part = usePart('kube-proxy', kinds, 20)
  const ownStep = computed(() => (player.step?.component === 'kube-proxy' ? player.step : undefined))
  // Every node changes its rules. The story has chosen the node that the other pictures show.
  const toldOn = computed(
    () => (ownStep.value ?? player.steps.findLast(({ component }) => component === 'kube-proxy'))?.process,
  )
  const { instance, machine } = useNodeInstance(
    'kube-proxy',
    {
      get machine() {
        if (part.picked) return part.machine
        const last = part.records.findLast(isWork)
        const process = last?.kind === 'connection' && !subject.isOpen ? last.process : (toldOn.value ?? last?.process)
        return process ? machineOf(process) : part.machine
      },
      get position() {
        return part.position
      },
    },
    ['rules', 'connections'],
  )
  const here = useRecords(() =>
    machine.value && part.hasSubject
      ? { kinds, subject: subject.current, machine: machine.value, step: ownStep.value?.focus, limit: 60 }
      : undefined,
  )

  const isLive = computed(() => isAvailable('observe.nodeRules'))
  /** For all nodes, the rules of one that gets updates stand for the others'. */
  const rulesOn = computed(
    () => (instance.isAll && instance.all.find(({ state }) => state === 'running')?.machine) || machine.value,
  )
  const { value: present } = useLatest('observe.nodeRules', () =>
    rulesOn.value ? { machine: rulesOn.value } : undefined,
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

  const port = useChoice(() => part.position)
  const chosen = useListedRecord<ProxyRecord>()
  const isHere = ({ process }: ProxyRecord): boolean => machineOf(process) === machine.value
  const record = computed(() => {
    const asked = [chosen.value, part.picked].find((each) => each && isHere(each))
    const all = [...here.focus, ...here.records].filter(isHere).filter(isWork)
    return asked ?? recordToShow(all, ownStep.value?.focus)
  })
  const upkeep = computed((): Standing['upkeep'] => {
    if (lab.machines.find(({ name }) => name === rulesOn.value)?.poweredOn === false) return 'off'
    const isHeld = debug.holdOf(targetId('kube-proxy', rulesOn.value)) !== undefined
    const writer = instance.all.find((each) => each.machine === rulesOn.value)
    return writer?.state !== 'running' || isHeld || apiOutage.value ? 'stale' : undefined
  })
  const scene = computed((): Scene | undefined => {
    if ((part.hasSubject && here.isLoading) || part.isLoading || !view.value) return undefined
    const { kind, namespace, name } = subject.object ?? {}
    const pod = kind === 'Pod' ? `${namespace}/${name}` : undefined
    const inForce = work.isEarlier ? undefined : view.value.rules
    const drawn = record.value && recordScene(record.value, { port: port.value, pod, inForce })
    const isOtherRule = port.value !== undefined && port.value !== (drawn?.rule && keyOfRule(drawn.rule))
    if (!drawn || isOtherRule)
      return standingScene(view.value, port.value, { upkeep: upkeep.value, hasAllRules: isLive.value })
    // One connection has several steps. Where the sentence would not tell the current one, it takes that step's words.
    const step = !chosen.value && !drawn.connection?.withheld && ownStep.value
    const isUntold = step && !step.failed && drawn.connection?.obstacle
    return isUntold ? { ...drawn, story: { ...drawn.story, mark: 'running', text: step.sentence } } : drawn
  })
  /** Today's other rules do not belong in the picture of an earlier moment. */
  function viewFor({ record, change, mode }: Scene, whole: NodeRulesView): NodeRulesView {
    const rules = change?.rules ?? []
    return record && work.isEarlier && isLive.value ? { mode: mode || whole.mode, total: rules.length, rules } : whole
  }
  // The last scene stays while the next loads, so that Hold and Step keep the focus.
  const shown = computed<{ view: NodeRulesView; scene: Scene } | undefined>((before) =>
    scene.value && view.value ? { view: viewFor(scene.value, view.value), scene: scene.value } : before,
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
