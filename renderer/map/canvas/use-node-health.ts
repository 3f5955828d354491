import { computed, type ComputedRef } from 'vue'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import { healthMarks } from '../../../main/explain/objects/health.ts'
import { nodeReference, type ApiObject } from '../../../main/explain/objects/object.ts'
import { counted } from '../../../main/text/number.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'

export interface NodeFacts {
  readonly name: string
  readonly node: ApiObject | undefined
  readonly pods: readonly ApiObject[]
  readonly off: boolean
  /** What has not started on it, where the user installs the cluster. */
  readonly absent?: readonly string[] | undefined
}

export interface NodeHealth {
  readonly mark: HealthMark
  /** Its own mark or, while that is fine, its worst pod's. */
  readonly worst: HealthMark
  /** A machine without a kubelet is not waiting to become a node. */
  readonly isPlain: boolean
  readonly label: string
}

/** The worst of some pods' marks that deserves attention. */
export const troubleOf = (marks: readonly HealthMark[]): HealthMark | undefined =>
  (['failed', 'pending'] as const).find((mark) => marks.includes(mark))

/** A node that is only pending, as when it is cordoned, does not hide a failed pod. */
export const worstOf = (own: HealthMark, pods: readonly HealthMark[]): HealthMark =>
  own === 'running' || own === 'pending' ? (troubleOf([own, ...pods]) ?? own) : own

export function useNodeHealth(facts: NodeFacts): ComputedRef<NodeHealth> {
  const cluster = useCluster()
  const lab = useLab()
  return computed(() => {
    const { name, node, pods, off, absent } = facts
    const isPlain = !node && !off && absent?.includes('kubelet') === true
    const { mark, sentence } = ((): { mark: HealthMark; sentence: string } => {
      if (off) return { mark: 'failed', sentence: 'The machine is powered off.' }
      if (isPlain) return { mark: 'unknown', sentence: 'It runs no kubelet, so it is not a node.' }
      if (cluster.nodesUnknown) return { mark: 'unknown', sentence: 'The node cannot be read.' }
      if (!node) return { mark: 'pending', sentence: 'Its kubelet has not registered a node yet.' }
      const own = cluster.health(node)
      return lab.isStarting && own.mark !== 'running' ? { mark: 'pending', sentence: 'It is starting.' } : own
    })()
    const marks = pods.map((pod) => cluster.health(pod).mark)
    const counts = healthMarks.flatMap((each) => {
      const count = marks.filter((other) => other === each).length
      return count > 0 ? `${count} ${each}` : []
    })
    const label = [`${name}: ${sentence} ${counted(pods.length, 'pod')}`, ...counts].join(', ')
    return { mark, worst: worstOf(mark, marks), isPlain, label }
  })
}

/** Moves close to a machine, with its Node in the inspector. */
export function goCloser({ name, node }: Pick<NodeFacts, 'name' | 'node'>): void {
  const navigation = useNavigation()
  navigation.goCloser({ view: 'map', path: ['node', name] })
  if (node) navigation.selectObject(nodeReference(node.metadata.name))
}
