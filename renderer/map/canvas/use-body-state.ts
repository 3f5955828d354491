import { computed, type ComputedRef } from 'vue'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import { chapterAt, isPast } from '../../shared/bridge/past.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import { counted } from '../../../main/text/number.ts'
import { healthProblem } from '../../shared/stores/api-server-health.ts'
import { useComponents } from '../../shared/stores/components.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLeader } from '../../shared/stores/leader.ts'
import { componentOfProcess } from './open-dashboard.ts'
import { hub } from './orbit-layout.ts'

const leaderElected = new Set(['kube-scheduler', 'kube-controller-manager', 'cloud-controller-manager'])

export interface InstanceMark {
  readonly machine: string
  readonly mark: HealthMark
  /** Absent while it simply runs. */
  readonly state?: string | undefined
}

export interface BodyState {
  readonly instances: ComputedRef<readonly InstanceMark[]>
  /** The instance that needs attention, or else the one that leads. */
  readonly shown: ComputedRef<InstanceMark>
  /** Its present state in a few words. */
  readonly words: ComputedRef<string>
}

/** A control-plane component with its instances. `quiet` leaves out live figures, as during a story. */
export function useBodyState(body: {
  readonly name: string
  readonly machines: readonly string[]
  readonly quiet: boolean
}): BodyState {
  const components = useComponents()
  const lab = useLab()
  const leader = leaderElected.has(body.name) ? useLeader(body.name) : undefined

  function markOf(machine: string): InstanceMark {
    const process = lab.process(`${body.name}@${machine}`)
    // A survey may be older than a chapter, and it also blames a component for what it cannot reach.
    const isChapter = chapterAt.value !== undefined || (body.quiet && !isPast.value)
    const component = isChapter ? undefined : componentOfProcess(body.name)
    const instance = component && components.instancesOf(component).find((each) => each.machine === machine)
    const problem = process
      ? (healthProblem(process) ?? (instance?.state === 'running' ? undefined : instance?.summary))
      : 'not running'
    if (problem)
      return lab.isStarting
        ? { machine, mark: 'pending', state: 'starting' }
        : { machine, mark: 'failed', state: problem }
    const isStandby = leader?.value !== undefined && leader.value !== process?.id
    return isStandby ? { machine, mark: 'completed', state: 'standby' } : { machine, mark: 'running' }
  }
  const instances = computed(() => body.machines.map(markOf))
  const working = computed(() => instances.value.find(({ mark }) => mark === 'running')?.machine)
  const shown = computed(
    () =>
      instances.value.find(({ mark }) => mark === 'failed') ??
      instances.value.find(({ mark }) => mark === 'running') ??
      instances.value[0]!,
  )

  const isLive = (): boolean => body.name !== hub && !lab.isStarting
  const { value: summary } = useLatest('observe.summary', () =>
    isLive() && working.value ? { processId: `${body.name}@${working.value}` } : undefined,
  )

  const words = computed(() => {
    const failed = instances.value.filter(({ mark }) => mark === 'failed').length
    if (failed > 0 && failed < instances.value.length) return `${failed} of ${instances.value.length} failing`
    if (shown.value.state) return shown.value.state
    if (body.quiet) return ''
    if (body.name !== hub) return summary.value || 'running'
    return body.machines.length > 1 ? counted(body.machines.length, 'replica') : 'serving'
  })
  return { instances, shown, words }
}
