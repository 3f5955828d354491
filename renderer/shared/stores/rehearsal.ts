import { shallowRef } from 'vue'
import { workloadKinds } from '../../../preload/contract/rehearsal.ts'
import type { RehearsalTarget } from '../../../preload/contract/rehearsal-window.ts'
import type { ObjectReference } from '../../../main/explain/objects/object.ts'
import { isSystem } from '../../../main/explain/objects/workloads.ts'
import { isOffered } from '../bridge/availability.ts'
import { isPast } from '../bridge/past.ts'
import { hostHas } from '../bridge/host.ts'
import { overlay } from './overlay.ts'

/** The target that the Rehearse dialog opens with. */
export const draftTarget = shallowRef<RehearsalTarget>()
/** The open context menu. */
export const rehearseMenu = shallowRef<{ x: number; y: number; target: RehearsalTarget }>()

/** False on a host without rehearsals, on a real cluster, in the past, and for the cluster's own namespaces. */
export function canRehearse({ namespace }: RehearsalTarget): boolean {
  const isOwn = isSystem({ apiVersion: '', kind: '', metadata: { name: '', namespace } })
  return hostHas('rehearsals') && isOffered('rehearsal.start') && !isPast.value && !isOwn
}

/** Undefined for an object that is neither a workload nor a namespace. */
export function rehearsalTargetOf({ group, kind, namespace, name }: ObjectReference): RehearsalTarget | undefined {
  if (group === '' && kind === 'Namespace') return { type: 'namespace', namespace: name }
  const isWorkload = workloadKinds.some((each) => each === kind) && group === (kind === 'Pod' ? '' : 'apps')
  return isWorkload ? { type: 'workload', kind, namespace, name } : undefined
}

/** `Deployment web`, `release shop` or `namespace default`. */
export function targetText(target: RehearsalTarget): string {
  if (target.type === 'namespace') return `namespace ${target.namespace}`
  return `${target.type === 'release' ? 'release' : target.kind} ${target.name}`
}

export function openRehearseDialog(target?: RehearsalTarget): void {
  draftTarget.value = target
  overlay.value = 'rehearse'
}

/** Handles `contextmenu`. Where nothing can be rehearsed, the default menu opens. */
export function showRehearseMenu(event: MouseEvent, subject: RehearsalTarget | ObjectReference): void {
  const target = 'type' in subject ? subject : rehearsalTargetOf(subject)
  if (!target || !canRehearse(target)) return
  event.preventDefault()
  rehearseMenu.value = { x: event.clientX, y: event.clientY, target }
}
