import { defineStore } from 'pinia'
import { computed, onScopeDispose, shallowRef, watch } from 'vue'
import type {
  ComponentInstance,
  InstanceGroup,
  InstanceKey,
  InstanceReport,
  PastHealth,
} from '../../../preload/contract/component-health.ts'
import { componentDeclarations, type ComponentName } from '../../../preload/contract/components.ts'
import { retryListsNow } from '../api/reflector.ts'
import { call } from '../bridge/bridge.ts'
import { isPast } from '../bridge/past.ts'
import { readPast } from '../bridge/read-past.ts'
import { useLatest } from '../bridge/stream.ts'
import { withheldComponents, withheldReport } from '../bridge/withheld/control-plane.ts'
import { visiblePart } from '../bridge/withheld/visible-part.ts'
import { useLab } from './lab.ts'

export type { ComponentInstance }

const componentNames = Object.keys(componentDeclarations) as ComponentName[]

function expand({ machines, process, name, state, summary, extent }: InstanceGroup): ComponentInstance[] {
  return machines.map((machine) => ({
    name: name ?? machine,
    machine,
    processId: `${process}@${machine}`,
    state,
    summary,
    extent,
  }))
}

/** The instances of each component that has a dashboard, including those that should run and do not. */
export const useComponents = defineStore('components', () => {
  const lab = useLab()
  const { value: latest } = useLatest('observe.components', () => null)
  const past = shallowRef<PastHealth | null>()
  onScopeDispose(
    readPast((at) => call('time.healthAt', { at }), {
      value: (health) => (past.value = health),
      error: () => (past.value = null),
      present: () => (past.value = undefined),
    }),
  )
  const pastHealth = visiblePart(
    () => past.value ?? undefined,
    ({ view, reports }) => ({
      view: withheldComponents(view),
      reports: Object.fromEntries(Object.entries(reports).map(([key, report]) => [key, withheldReport(report)])),
    }),
  )
  const view = computed(() => (isPast.value ? pastHealth.value?.view : latest.value))
  // Without a survey, only the running processes are known.
  const running = (name: ComponentName): InstanceGroup[] => {
    const { process } = componentDeclarations[name]
    return [
      { process, machines: lab.named(process).map(({ machine }) => machine), state: 'running', summary: 'running' },
    ]
  }
  const assembly = computed(() => latest.value?.assembly)
  function listInstances(name: ComponentName): ComponentInstance[] {
    const surveyed = (view.value?.instances[name] ?? running(name)).flatMap(expand)
    if (!isPast.value || !assembly.value?.byHand) return surveyed
    // An instance that is started by hand exists from its process's start, which the last survey may precede.
    const known = new Set(surveyed.map(({ machine }) => machine))
    const started = running(name).flatMap(expand)
    return [...surveyed, ...started.filter(({ machine }) => !known.has(machine))]
  }
  const instances = new Map(componentNames.map((name) => [name, computed(() => listInstances(name))]))
  const instancesOf = (name: ComponentName): readonly ComponentInstance[] => instances.get(name)!.value
  const hasApi = computed(() => instancesOf('api-server').some(({ state }) => state === 'running'))
  watch([hasApi, () => lab.isStarting], ([has, isStarting]) => (has || !isStarting) && retryListsNow())
  return {
    assembly,
    /** True until the user starts the first API server. That is no outage. */
    awaitsApiServer: computed(
      () => assembly.value !== undefined && (view.value ?? latest.value)?.instances['api-server'].length === 0,
    ),
    /** False at a past instant for which only the running processes are known. */
    isRecorded: computed(() => !isPast.value || past.value !== null),
    /** A failing instance's report at the viewed past instant. */
    pastReportOf: ({ component, name }: InstanceKey): InstanceReport | undefined =>
      pastHealth.value?.reports[`${component}/${name}`],
    links: computed(() => view.value?.links),
    instancesOf,
    /** `down` if every instance is, `degraded` if any is unhealthy, and undefined if there is none. */
    stateOf(name: ComponentName): ComponentInstance['state'] | undefined {
      const states = new Set(instancesOf(name).map(({ state }) => state))
      return states.size > 1 ? 'degraded' : [...states][0]
    },
    ofProcess(processId: string): { component: ComponentName; instance: ComponentInstance } | undefined {
      for (const component of componentNames) {
        const instance = instancesOf(component).find((each) => each.processId === processId)
        if (instance) return { component, instance }
      }
      return undefined
    },
    /** The root causes. */
    problems: computed(() => view.value?.problems ?? []),
  }
})
