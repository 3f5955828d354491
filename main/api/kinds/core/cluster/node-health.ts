import type { Node } from '../../../generated/types.ts'
import { conditionOf } from '../../../machinery/conditions.ts'
import type { Health } from '../../kind.ts'

const pressures: { readonly [type: string]: string } = {
  MemoryPressure: 'memory',
  DiskPressure: 'disk',
  PIDPressure: 'PID',
}

export function nodeHealth(node: Node): Health {
  if (node.metadata.deletionTimestamp) return { mark: 'terminating', sentence: 'terminating' }
  const ready = conditionOf(node.status?.conditions, 'Ready')
  if (!ready) return { mark: 'pending', sentence: 'its kubelet has not reported yet' }
  if (ready.status === 'Unknown') return { mark: 'unknown', sentence: 'its kubelet has stopped reporting' }
  if (ready.status !== 'True') return { mark: 'failed', sentence: ready.message || 'not ready' }
  for (const type in pressures) {
    if (conditionOf(node.status?.conditions, type)?.status === 'True')
      return { mark: 'failed', sentence: `under ${pressures[type]} pressure` }
  }
  if (node.spec?.unschedulable) return { mark: 'running', sentence: 'ready, scheduling disabled' }
  return { mark: 'running', sentence: 'ready' }
}
