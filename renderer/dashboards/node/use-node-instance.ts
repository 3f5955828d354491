import { defineStore } from 'pinia'
import { computed, reactive, shallowRef, watch, type ComputedRef } from 'vue'
import { isSystem } from '../../../main/explain/objects/workloads.ts'
import type { NodeComponent } from '../../../preload/contract/topics/node-network.ts'
import type { RecordKind } from '../../../preload/contract/topics/records.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { placeOf, useNavigation } from '../../shared/stores/navigation.ts'
import { machineOf } from '../../../preload/contract/process-id.ts'
import type { Part } from '../../shared/stores/part.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useWork } from '../../shared/stores/work.ts'
import { allNodes, useInstance, type InstanceChoice } from '../frame/use-instance.ts'
import { useIsWork } from './use-is-work.ts'

export interface NodeInstance {
  readonly instance: InstanceChoice
  readonly machine: ComputedRef<string>
  /** The open page of a lesson names this dashboard. */
  readonly isTaught: ComputedRef<boolean>
}

/** What a `Part` says about the node. A picture may pass getters of its own. */
export interface NodePart {
  readonly machine: string | undefined
  readonly position: string
}

/** Finds the node of the record that a picture opens on, which is not always the subject's last record. */
export function useWorkNode<K extends RecordKind>(part: Part<K>): NodePart {
  const subject = useSubject()
  const isWork = useIsWork()
  const machine = computed(() => {
    if (part.picked || subject.isOpen || subject.object) return part.machine
    const record = [...part.records, ...part.focus].findLast(isWork)
    return record ? machineOf(record.process) : part.machine
  })
  return reactive({ machine, position: computed(() => part.position) })
}

/** The node that the user chose in any node dashboard. It holds until the subject or the step changes. */
const useChosenNode = defineStore('chosen-node', () => ({
  choice: shallowRef<{ readonly node: string; readonly position: string }>(),
}))

/**
 * A node component's instance. The node dashboards agree on it: the node that the user chose, else the one where this
 * component worked on the subject, else the one with most of the user's pods. A held instance goes
 * before the last command's. The present is of all nodes, unless one was asked for.
 */
export function useNodeInstance(component: NodeComponent, part: NodePart, tabsOfAll: readonly string[]): NodeInstance {
  const navigation = useNavigation()
  const debug = useDebugger()
  const player = usePlayer()
  const cluster = useCluster()
  const lesson = useLesson()
  const subject = useSubject()
  const work = useWork()
  const shared = useChosenNode()
  const routed = (): string | undefined => navigation.place.path[0]
  const asked = computed(() => navigation.place.on ?? routed())
  watch(
    asked,
    (node) => {
      if (node && node !== allNodes) shared.choice = { node, position: part.position }
      else if (node || work.picked) shared.choice = undefined
    },
    { immediate: true },
  )
  const busiest = computed(() => {
    const counts = [...cluster.podsByNode].map(([node, pods]) => ({
      node,
      count: pods.filter((pod) => !isSystem(pod)).length,
    }))
    return counts
      .filter(({ node, count }) => node && count > 0)
      .sort((a, b) => b.count - a.count || a.node.localeCompare(b.node))[0]?.node
  })
  const followed = computed(() => {
    if (shared.choice?.position === part.position) return shared.choice.node
    const onNode = player.steps.find((step) => step.component === 'kubelet' || step.component === 'runtime')
    return part.machine ?? (onNode ? machineOf(onNode.process) : busiest.value)
  })
  const held = (): string | undefined => debug.targetIn(component, debug.present)?.name
  const isTaught = computed(() => placeOf(`#/${lesson.state?.page.view ?? ''}`).view === navigation.place.view)
  /** A lesson's page that names the dashboard describes one node's picture. */
  const isAboutOneNode = (): boolean =>
    shared.choice?.position === part.position || held() !== undefined || subject.object !== undefined || isTaught.value
  const instance = useInstance(component, {
    routed,
    preferred: held,
    tabsOfAll,
    opensOnAll: () => !isAboutOneNode(),
    followed: () => followed.value,
  })
  const machine = computed(
    () => instance.chosen?.machine ?? (asked.value === allNodes ? undefined : asked.value) ?? followed.value ?? '',
  )
  return { instance, machine, isTaught }
}
