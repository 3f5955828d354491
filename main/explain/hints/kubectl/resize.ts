import type { Pod } from '../../../api/generated/types.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import { withWords } from '../../../api/machinery/flags/reading.ts'
import { controllerOf } from '../../../api/machinery/object.ts'
import type { RejectedWrite } from '../../../control-plane/apiserver/registry/rejected-write.ts'
import { prose } from '../../../text/marked-text.ts'
import { code, plain, state, syntax } from '../base/advice.ts'
import type { DiscoveredResource } from '../base/cluster-state.ts'
import { serverSays } from '../manifest/invalid.ts'
import { withoutRepairs, type SyntaxRepairs } from '../syntax/diagnosis.ts'
import type { KubectlRun } from './run.ts'

const withoutResources = ({ spec }: Pod): unknown => spec?.containers.map((each) => ({ ...each, resources: null }))
const amountsOf = ({ spec }: Pod): unknown =>
  spec?.containers.map(({ resources }) =>
    [resources?.requests, resources?.limits].map((side) => [side?.['cpu'] ?? '', side?.['memory'] ?? '']),
  )

/** Explains a refused resize, or an ordinary update of a pod that should have been a resize. */
export function wrongResize(
  run: KubectlRun,
  { kind, builtIn }: DiscoveredResource,
  { object, old, errors }: RejectedWrite,
  subresource: string,
): SyntaxRepairs | undefined {
  if (kind !== 'Pod' || !builtIn || !object || !old) return undefined
  const [before, after] = [old as Pod, object as Pod]
  const [error] = errors
  if (subresource === 'resize') {
    const reason = serverSays(plain(error?.detail.split('\n')[0] ?? ''))
    return withoutRepairs(state(prose`Pod ${code(old.metadata.name)} cannot be resized in this way. ${reason}`))
  }
  const isResize =
    jsonEqual(withoutResources(before), withoutResources(after)) && !jsonEqual(amountsOf(before), amountsOf(after))
  // A resize keeps the QoS class, so a BestEffort pod can get no resources. A controller's pod is changed in its template.
  if (!isResize || error?.field !== 'spec' || before.status?.qosClass === 'BestEffort' || controllerOf(old))
    return undefined
  const rule = 'Only a resize can change the CPU or memory of an existing pod'
  const flag = '--subresource=resize'
  if (!['patch', 'edit'].includes(run.verb))
    return withoutRepairs(syntax(prose`${rule}. Use ${code('kubectl patch')} with ${code(flag)}, or replace the pod`))
  const otherwise = syntax(prose`${rule}. Add ${code(flag)}`)
  return { repairs: [[{ ...otherwise, argv: withWords(run, flag) }]], otherwise }
}
