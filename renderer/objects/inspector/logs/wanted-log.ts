import { shallowRef } from 'vue'
import type { LogSource } from '../../../../preload/contract/finding.ts'
import { useNavigation } from '../../../shared/stores/navigation.ts'

export type WantedLog = Omit<LogSource, 'restarts'>

/** Waits here until that pod's inspector takes it. */
export const wantedLog = shallowRef<WantedLog>()

/** Opens a pod's Logs tab on one run of one container. */
export function showLog(log: WantedLog): void {
  wantedLog.value = log
  useNavigation().selectObject({ group: '', kind: 'Pod', namespace: log.namespace, name: log.pod })
}
