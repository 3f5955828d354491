import { computed, reactive, shallowRef, watchEffect } from 'vue'
import { componentDeclarations, type ComponentName } from '../../../preload/contract/components.ts'
import { useComponents, type ComponentInstance } from '../../shared/stores/components.ts'
import { useLeader } from '../../shared/stores/leader.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useWork } from '../../shared/stores/work.ts'

/** Stands for every node in a route's `on`. */
export const allNodes = 'all'

/** The instance that a dashboard shows. Reactive, so do not destructure it. */
export interface InstanceChoice {
  readonly component: ComponentName
  readonly all: readonly ComponentInstance[]
  readonly chosen: ComponentInstance | undefined
  /** It runs on several nodes, which its picture of the present can show together. */
  readonly offersAll: boolean
  /** The picture of the present, or the open tab, shows all nodes. Work and the other tabs are of `chosen`. */
  readonly isAll: boolean
  /** The open tab can list all nodes. */
  readonly tabOffersAll: boolean
  readonly processId: string | undefined
  readonly leader: ComponentInstance | undefined
  /** The machine of the replica that did the work in the picture. No other replica may show that work as its own. */
  readonly workedOn: string | undefined
}

/** A function that gives text gives an instance's name. */
export interface InstanceOptions {
  /** One that the route's path names. */
  readonly routed?: () => string | undefined
  /** The one to show while all are healthy, such as the node of the user's last pod. */
  readonly preferred?: () => string | undefined
  /** The machine of the one that had a part in the window's subject. */
  readonly followed?: () => string | undefined
  /** For a component with a Lease: the machine of the replica that did the work in the picture. */
  readonly worked?: () => string | undefined
  /** The leader of a component that does not elect one through a Lease. */
  readonly leader?: () => string | undefined
  /** Only for a component that runs on every node: whether to show them all if the route names none. */
  readonly opensOnAll?: () => boolean
  /** The tabs that can list all nodes. */
  readonly tabsOfAll?: readonly string[]
}

/**
 * The instance in the route, else the node with which a tab was opened, else the replica whose work is drawn, else the one that worked on a subject that the user
 * chose, else an unhealthy one, else the preferred one, the one that worked on the last command, or the leader.
 */
export function useInstance(component: ComponentName, options: InstanceOptions = {}): InstanceChoice {
  const components = useComponents()
  const navigation = useNavigation()
  const subject = useSubject()
  const work = useWork()
  const { process, electsLeader } = componentDeclarations[component]
  const leaseHolder = electsLeader ? useLeader(process) : undefined
  const all = computed(() => components.instancesOf(component))
  const named = (name: string | undefined): ComponentInstance | undefined =>
    all.value.find((each) => each.name === name)
  const leader = computed(
    () => named(options.leader?.()) ?? all.value.find(({ processId }) => processId === leaseHolder?.value),
  )
  const workedOn = computed(() => options.worked?.())
  const offersAll = computed(() => options.opensOnAll !== undefined && all.value.length > 1)
  const tab = computed(() => navigation.place.tab ?? 'overview')
  /** What the picture last showed. A tab stays with that, whatever happens meanwhile. */
  const pictured = shallowRef<{ readonly name: string | undefined; readonly isAll: boolean }>()
  const kept = computed(() => (tab.value === 'overview' ? undefined : pictured.value))
  const chosen = computed(() => {
    const followed = all.value.find(({ machine }) => machine === options.followed?.())
    const usual = named(options.preferred?.()) ?? followed ?? leader.value ?? all.value[0]
    const unhealthy = [usual, ...all.value].find((each) => each?.state === 'down' || each?.state === 'degraded')
    return (
      named(navigation.place.on) ??
      named(options.routed?.()) ??
      named(kept.value?.name) ??
      all.value.find(({ machine }) => machine === workedOn.value) ??
      (subject.isChosen ? followed : undefined) ??
      unhealthy ??
      usual
    )
  })
  const tabOffersAll = computed(() => options.tabsOfAll?.includes(tab.value) ?? false)
  const isAll = computed(() => {
    const { on } = navigation.place
    if (!offersAll.value || !(tab.value === 'overview' ? work.isIdle : tabOffersAll.value)) return false
    if (on) return on === allNodes && !named(on)
    if (options.routed?.()) return false
    return tabOffersAll.value ? kept.value?.isAll === true : chosen.value?.state === 'running' && options.opensOnAll!()
  })
  watchEffect(() => {
    if (offersAll.value && tab.value === 'overview') pictured.value = { name: chosen.value?.name, isAll: isAll.value }
  })
  const processId = computed(() => chosen.value?.processId)
  return reactive({ component, all, chosen, offersAll, isAll, tabOffersAll, leader, workedOn, processId })
}
