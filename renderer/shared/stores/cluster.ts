import { defineStore } from 'pinia'
import { computed } from 'vue'
import type { NodeSpec, ServiceSpec } from '../../../main/api/generated/types.ts'
import type { Health } from '../../../main/api/kinds/kind.ts'
import { useCore } from '../api/collection.ts'
import { withFinding } from '../api/finding-health.ts'
import { groupBy } from '../../../main/explain/objects/group-by.ts'
import { conditionsOf } from '../../../main/explain/objects/health.ts'
import { cachedHealth } from '../api/kinds.ts'
import { learnSystemNames } from '../api/system-names.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { selects } from '../../../main/explain/objects/workloads.ts'
import { useFindings } from './findings.ts'
import { useLab } from './lab.ts'
import { useTime } from './time.ts'
import { isOffered } from '../bridge/availability.ts'
import { hasJustStarted } from '../bridge/past.ts'

const isReady = (object: ApiObject): boolean =>
  conditionsOf(object).some(({ type, status }) => type === 'Ready' && status === 'True')

/** A cordoned node works, but takes no new pods. */
export const isCordoned = (object: ApiObject | undefined): boolean =>
  object?.kind === 'Node' && object.apiVersion === 'v1' && (object.spec as NodeSpec | undefined)?.unschedulable === true

/** The watched nodes and pods, shared by the top bar, the map and other views. */
export const useCluster = defineStore('cluster', () => {
  const time = useTime()
  const lab = useLab()
  const findings = useFindings()
  const nodes = useCore('nodes')
  const pods = useCore('pods')
  learnSystemNames('Pod', () => pods.items.value)

  const podsByNode = computed(() => {
    const byNode = new Map<string, ApiObject[]>()
    for (const pod of pods.items.value) {
      const node = (pod.spec as { nodeName?: string } | undefined)?.nodeName ?? ''
      const list = byNode.get(node)
      if (list) list.push(pod)
      else byNode.set(node, [pod])
    }
    return byNode
  })
  const readyNodes = computed(() => nodes.items.value.filter(isReady).length)

  /** Hundreds of Services must not each search all pods. */
  const podsByLabel = computed(() =>
    groupBy(pods.items.value, ({ metadata }) =>
      Object.entries(metadata.labels ?? {}).map((label) => `${metadata.namespace} ${label.join('=')}`),
    ),
  )

  /** A Service has no status that says so. This is a symptom, so it also shows while diagnoses are hidden. */
  const lacksEndpoints = (service: ApiObject): boolean => {
    const { type, selector, publishNotReadyAddresses } = (service.spec ?? {}) as ServiceSpec
    if (type === 'ExternalName' || Object.keys(selector ?? {}).length === 0 || pods.state.value !== 'live') return false
    const labelled = podsByLabel.value.get(`${service.metadata.namespace} ${Object.entries(selector!)[0]!.join('=')}`)
    return !labelled?.some((pod) => selects(service, pod) && (publishNotReadyAddresses || isReady(pod)))
  }

  /**
   * The source of every object's status mark. Unless `own` is given, the kind's health is recomputed when the object
   * changes, not when the clock ticks.
   */
  const health = (object: ApiObject, own: Health = cachedHealth(object, time.moment())): Health => {
    if (hasJustStarted(object)) return { mark: 'pending', sentence: 'Started, and not yet reported as ready' }
    if (own.mark === 'failed' && lab.state?.phase === 'starting') return { ...own, mark: 'pending' }
    const isIdle =
      object.kind === 'Service' && object.apiVersion === 'v1' && own.mark === 'running' && lacksEndpoints(object)
    const finding = findings.of(object)
    if (isIdle && !finding) return { mark: 'pending', sentence: 'No ready endpoints' }
    return withFinding(own.mark === 'running' && isCordoned(object) ? { ...own, mark: 'pending' } : own, finding)
  }

  return {
    nodes: nodes.items,
    pods: pods.items,
    state: computed(() =>
      nodes.state.value === 'live' && pods.state.value === 'live'
        ? 'live'
        : nodes.state.value === 'loading' || pods.state.value === 'loading'
          ? 'loading'
          : 'stale',
    ),
    /** True if the node list is empty because the request failed. */
    /** The nodes cannot be listed, and no machinery tells of them. */
    nodesUnknown: computed(
      () => !isOffered('observe.machinery') && nodes.error.value !== undefined && nodes.items.value.length === 0,
    ),
    podsState: pods.state,
    podsError: pods.error,
    podsByNode,
    readyNodes,
    health,
  }
})
