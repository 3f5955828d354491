import { computed, shallowRef, watch, type ShallowRef } from 'vue'
import { useComponents } from '../../shared/stores/components.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { apiOutageOf } from '../../../main/explain/diagnosis/api-outage.ts'
import { isPast } from '../../shared/bridge/past.ts'
import type { Finding } from '../../../main/explain/diagnosis/diagnosis.ts'
import { lastHeartbeat } from '../../../main/explain/diagnosis/rules/cluster.ts'
import type { LiveSnapshot } from './use-snapshot.ts'

const silenceMs = 20_000
const recheckMs = 3_000
const remoteRecheckMs = 15_000

/** No object reports a failed API server or etcd, so `/readyz` is read while lists fail or heartbeats are missing. */
export function useApiOutage({ snapshot, failures }: LiveSnapshot): Readonly<ShallowRef<Finding | undefined>> {
  const components = useComponents()
  const lab = useLab()
  const outage = shallowRef<Finding>()
  const suspected = computed(
    () =>
      lab.connected &&
      !components.awaitsApiServer &&
      // A lost connection or expired login does not mean that a real control plane is down.
      (!lab.remote || lab.remote.status === 'connected') &&
      !isPast.value &&
      (failures.value.length > 0 || snapshot.now() - lastHeartbeat(snapshot) > silenceMs),
  )

  watch(
    suspected,
    (active, _, onCleanup) => {
      outage.value = undefined
      let timer: ReturnType<typeof setTimeout> | undefined
      onCleanup(() => {
        active = false
        clearTimeout(timer)
      })
      const check = async (): Promise<void> => {
        const failure = await call('api.request', { method: 'GET', path: '/readyz', headers: {} }).then(
          ({ status, body }) => (status >= 500 ? body : undefined),
          (error: Error) => error.message,
        )
        if (!active) return
        outage.value = failure === undefined ? undefined : apiOutageOf(failure, snapshot)
        timer = setTimeout(() => void check(), lab.remote ? remoteRecheckMs : recheckMs)
      }
      if (active) void check()
    },
    { immediate: true },
  )
  return outage
}
