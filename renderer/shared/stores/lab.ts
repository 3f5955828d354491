import { defineStore } from 'pinia'
import { computed, onScopeDispose, ref, shallowRef, watch } from 'vue'
import type { PortState } from '../../../preload/contract/frames.ts'
import type { MachineryView } from '../../../preload/contract/observe.ts'
import { hasCapability, type Capability } from '../../../preload/contract/remote.ts'
import { setRealCluster } from '../bridge/availability.ts'
import { bridge, call } from '../bridge/bridge.ts'
import { useLatest } from '../bridge/stream.ts'
import { isPast } from '../bridge/past.ts'
import { readPast } from '../bridge/read-past.ts'
import { setHost } from '../bridge/host.ts'

/** The current lab's state, machines and connection status. */
export const useLab = defineStore('lab', () => {
  const port = ref<PortState>('connecting')
  bridge().onState((state) => (port.value = state))
  const { value: state } = useLatest('lab.state', () => null)
  const { value: liveMachinery } = useLatest('observe.machinery', () => null)
  const pastMachinery = shallowRef<MachineryView>()
  onScopeDispose(
    readPast((at) => call('time.machineryAt', { at }), {
      value: (view) => (pastMachinery.value = view),
      error: () => (pastMachinery.value = undefined),
      present: () => (pastMachinery.value = undefined),
    }),
  )
  const machinery = computed(() => (isPast.value && pastMachinery.value) || liveMachinery.value)

  watch(() => state.value?.host, setHost, { immediate: true, flush: 'sync' })
  const remote = computed(() => state.value?.remote)
  watch(remote, setRealCluster, { immediate: true, flush: 'sync' })
  onScopeDispose(() => setRealCluster(undefined))
  const scope = computed(() => remote.value?.namespace || undefined)
  const connected = computed(() => port.value === 'open')
  const machines = computed(() => machinery.value?.machines ?? [])
  const processes = computed(() =>
    machines.value.flatMap((machine) => machine.processes.map((process) => ({ ...process, machine: machine.name }))),
  )
  const processById = computed(() => new Map(processes.value.map((process) => [process.id, process])))
  // Reversed, so that a machine's first runtime wins.
  const runtimes = computed(
    () =>
      new Map(
        processes.value
          .filter(({ topics }) => topics.includes('cri'))
          .reverse()
          .map((process) => [process.machine, process]),
      ),
  )

  return {
    port,
    connected,
    state,
    /** The real cluster that the window shows instead of the lab. */
    remote,
    /** The only namespace whose objects are listed, if there is such a limit. */
    scope,
    /** The namespace of the real cluster's context. */
    contextNamespace: computed(() => remote.value?.contextNamespace),
    /** Whether the lists include this namespace. */
    covers: (namespace: string | undefined): boolean => !scope.value || !namespace || namespace === scope.value,
    /** Secrets reach the window without their values and annotations. */
    hidesSecrets: computed(() => remote.value !== undefined),
    /** False where watching kinds that no view shows would load a shared API server. */
    mayWatchAhead: computed(() => remote.value === undefined),
    /** Undefined where it is not known. */
    clusterDomain: computed(() => (remote.value ? undefined : 'cluster.local')),
    /** Also true until the lab has reported its state. Work that can wait should not compete with a start. */
    isStarting: computed(() => (state.value?.phase ?? 'starting') === 'starting'),
    can: (capability: Capability): boolean => hasCapability(remote.value, capability),
    machines,
    /** False until the lab has reported its machines. */
    machineryKnown: computed(() => machinery.value !== undefined),
    partitions: computed(() => machinery.value?.partitions ?? []),
    /** All processes of that name: several of `kubelet`, one or three of `etcd`. */
    named: (name: string) => processes.value.filter((process) => process.name === name),
    /** A machine's container runtime process. */
    runtimeOf: (machine: string) => runtimes.value.get(machine),
    process: (id: string) => processById.value.get(id),
  }
})
