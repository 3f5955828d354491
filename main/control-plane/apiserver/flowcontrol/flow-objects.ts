/** Configures flow control from the cluster's FlowSchemas and PriorityLevelConfigurations. */
import type { FlowSchema, PriorityLevelConfiguration } from '../../../api/generated/types.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import type { Process } from '../../../kernel/machine.ts'
import type { Resources } from '../registry/resources.ts'
import type { WatchCache } from '../storage/watch-cache.ts'
import type { RequestInfo } from '../../../api/machinery/request-info/request-info.ts'
import type { FlowControl } from './flow-control.ts'
import type { ResourceStats } from './work-estimate.ts'

const group = 'flowcontrol.apiserver.k8s.io'

/** Reconfigures flow control when the objects change. Simultaneous changes are coalesced. */
export function followFlowObjects(process: Process, resources: Resources, flow: FlowControl): void {
  const schemas = resources.ofGroup(group, 'flowschemas')?.stored?.cache
  const levels = resources.ofGroup(group, 'prioritylevelconfigurations')?.stored?.cache
  if (!schemas || !levels) return
  let pending = false
  const changed = (): void => {
    if (pending) return
    pending = true
    process.clock.afterUncaused(0, () => {
      pending = false
      flow.configure(allOf<FlowSchema>(schemas), allOf<PriorityLevelConfiguration>(levels))
    })
  }
  schemas.onChange(changed)
  levels.onChange(changed)
}

function allOf<T extends KubeObject>(cache: WatchCache): T[] {
  const found: T[] = []
  cache.scan(undefined, (object) => {
    found.push(object as T)
    return true
  })
  return found
}

/** Gives the work estimator its statistics from the watch caches. */
export function statsOfResources(resources: Resources): (info: RequestInfo) => ResourceStats | undefined {
  return ({ group: apiGroup, version, resource }) => resources.find(apiGroup, version, resource)?.stored?.cache
}
