import { shallowRef } from 'vue'
import type { Container, ContainerStatus, Pod } from '../../../../main/api/generated/types.ts'
import type { HealthMark } from '../../../../main/api/kinds/kind.ts'
import { isSidecar } from '../../../../main/api/machinery/pod.ts'
import type { ContainerInterior, PodInterior } from '../../../../preload/contract/topics/pod-interior.ts'
import type { ContainerHistory } from '../../../../preload/contract/topics/restarts.ts'
import type { FieldPath } from '../../../../main/explain/objects/field-path.ts'
import { runsOf, statusesOf, type ContainerRuns } from '../../answers/restarts/runs.ts'

export type Role = 'init' | 'sidecar' | 'app' | 'ephemeral'

export interface ContainerView {
  readonly name: string
  readonly role: Role
  readonly path: FieldPath
  readonly spec: Container
  readonly status: ContainerStatus | undefined
  readonly interior: ContainerInterior | undefined
  readonly lane: ContainerRuns | undefined
  readonly mark: HealthMark
  /** A word or two. */
  readonly state: string
}

/** The container that the user opened last, on the map or in the inspector. */
export const chosenContainer = shallowRef<{ readonly uid: string | undefined; readonly name: string }>()

const lists = ['initContainers', 'containers', 'ephemeralContainers'] as const

function roleOf(list: (typeof lists)[number], spec: Container): Role {
  if (list === 'initContainers') return isSidecar(spec) ? 'sidecar' : 'init'
  return list === 'containers' ? 'app' : 'ephemeral'
}

function stateOf(role: Role, status: ContainerStatus | undefined): Pick<ContainerView, 'mark' | 'state'> {
  const { running, terminated, waiting } = status?.state ?? {}
  if (terminated)
    return { mark: terminated.exitCode === 0 ? 'completed' : 'failed', state: terminated.reason ?? 'exited' }
  if (running && (role === 'init' || role === 'ephemeral')) return { mark: 'running', state: 'running' }
  if (running) return status?.ready ? { mark: 'running', state: 'ready' } : { mark: 'pending', state: 'not ready' }
  const reason = waiting?.reason ?? ''
  return /BackOff|Err|Invalid/.test(reason) ? { mark: 'failed', state: reason } : { mark: 'pending', state: 'waiting' }
}

/** In the order in which the kubelet starts them. */
export function containerViews(
  pod: Pod,
  interior: PodInterior | undefined,
  history: readonly ContainerHistory[],
): ContainerView[] {
  const lanes = runsOf(pod, history, interior)
  const statuses = statusesOf(pod)
  return lists.flatMap((list) =>
    (pod.spec?.[list] ?? []).map((spec: Container, index) => {
      const { name } = spec
      const role = roleOf(list, spec)
      const status = statuses.find((each) => each.name === name)
      return {
        name,
        role,
        path: ['spec', list, index],
        spec,
        status,
        interior: interior?.containers.find((each) => each.name === name),
        lane: lanes.find(({ container }) => container.name === name),
        ...stateOf(role, status),
      }
    }),
  )
}
