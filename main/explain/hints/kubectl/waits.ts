/** A wait, a rollout or a drain that the cluster's state holds up. */
import type { Pod } from '../../../api/generated/types.ts'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { matchesSelector, parseSelector } from '../../../api/machinery/labels.ts'
import { controllerOf, type KubeObject } from '../../../api/machinery/object.ts'
import { conditionsOf } from '../../objects/health.ts'
import type { ApiObject } from '../../objects/object.ts'
import { typeName } from '../../objects/relations/object-reader.ts'
import type { DiscoveredResource } from '../base/cluster-state.ts'
import { diagnosed } from '../base/finding-advice.ts'
import { nameIn as manifestName } from '../manifest/manifests.ts'
import { firstOf } from '../base/first-of.ts'
import { code, didYouMean, listOf, only, plain, state, type Advice } from '../base/advice.ts'
import { useOf, withFlag, withWords } from '../../../api/machinery/flags/reading.ts'
import { prose } from '../../../text/marked-text.ts'
import { nameIn, resourceIn, type KubectlRun } from './run.ts'

const examinedMax = 20

/** Lists the objects that the command names, selects or has in its manifests. */
function awaited(run: KubectlRun, resource: DiscoveredResource | undefined): readonly ApiObject[] {
  const { snapshot } = run.cluster
  const named = (type: DiscoveredResource | undefined, name: unknown): ApiObject[] =>
    (type ? (snapshot.listOf(typeName(type), run.namespace) ?? []) : []).filter(
      ({ metadata }) => !name || metadata.name === name,
    )
  if (run.manifests.length > 0) return run.manifests.flatMap((each) => named(each.resource, manifestName(each)))
  const selector = parseSelector(useOf(run, 'selector')?.value ?? '')
  const isTyped = run.args.every(({ text }) => text.includes('/'))
  const [, ...names] = run.args.map(({ text }) => text)
  const objects = isTyped
    ? run.args
        .map(({ text }) => text.split('/'))
        .flatMap(([type = '', name]) => named(run.cluster.resourceNamed(type), name))
    : named(resource, '').filter(({ metadata }) => names.length === 0 || names.includes(metadata.name))
  return objects.filter(({ metadata }) => matchesSelector(selector, metadata.labels))
}

/** Explains why `kubectl wait` or `rollout status` has given up. */
export function timedOut(run: KubectlRun): Advice | undefined {
  const resource = resourceIn(run)
  const objects = awaited(run, resource)
  const types = objects.flatMap(conditionsOf).flatMap(({ type }) => type ?? [])
  const [, wanted] = /^condition=([^=]+)/.exec(useOf(run, 'for')?.value ?? '') ?? []
  const unmet = objects.filter(
    (each) => !conditionsOf(each).some(({ type, status }) => type === wanted && status === 'True'),
  )
  const found = diagnosed(firstOf(unmet.slice(0, examinedMax), run.findings.findingFor))
  if (wanted && types.length > 0 && !types.some((type) => type.toLowerCase() === wanted.toLowerCase())) {
    const meant = only(nearestNames(wanted, types))
    const problem = prose`The ${plain(resource?.kind ?? '')} has no condition ${code(wanted)}`
    if (meant)
      return state(
        prose`${problem}. ${didYouMean(meant)}`,
        withFlag(run, 'for', (useOf(run, 'for')?.value ?? '').replace(wanted, meant)),
      )
    // An object gains some conditions only later, as a pod gains Ready once it has a node.
    return found ?? state(prose`${problem}. Wait for ${listOf(types, 'or')} instead`)
  }
  const object = only(objects)
  const health = object && resource?.builtIn?.health(object as KubeObject, run.now)
  if (found || !object || !health || health.mark === 'running') return found
  return state(prose`${plain(object.kind)} ${code(object.metadata.name)} is not ready yet. ${plain(health.sentence)}`)
}

/** Says which pods hold a drain up. Only the harmless flag is offered as a correction. */
export function undrainable(run: KubectlRun): Advice | undefined {
  const node = run.args.at(-1)?.text.split('/').at(-1)
  const pods = run.cluster.snapshot
    .list('Pod')
    .filter(
      ({ spec, status }) => spec?.nodeName === node && status?.phase !== 'Succeeded' && status?.phase !== 'Failed',
    )
  const names = (test: (pod: Pod) => unknown): string[] => pods.filter(test).map(({ metadata }) => metadata.name)
  const ownerOf = (pod: Pod): string | undefined => controllerOf(pod)?.kind
  const daemons = useOf(run, 'ignore-daemonsets') ? [] : names((pod) => ownerOf(pod) === 'DaemonSet')
  if (daemons.length > 0)
    return state(
      prose`A drain does not evict DaemonSet pods, such as ${code(daemons[0] ?? '')}. Add ${code('--ignore-daemonsets')} to leave them on the node`,
      withWords(run, '--ignore-daemonsets'),
    )
  const unowned = useOf(run, 'force') ? [] : names((pod) => !ownerOf(pod))
  if (unowned.length > 0)
    return state(
      prose`No controller would recreate ${listOf(unowned, 'and', 3)}, so a drain would delete ${unowned.length > 1 ? 'these pods' : 'this pod'} permanently. Add ${code('--force')} only if you accept that`,
    )
  const local = useOf(run, 'delete-emptydir-data')
    ? []
    : names((pod) => ownerOf(pod) !== 'DaemonSet' && pod.spec?.volumes?.some(({ emptyDir }) => emptyDir))
  return local.length > 0
    ? state(
        prose`A drain would delete the ${code('emptyDir')} data of ${listOf(local, 'and', 3)}. Add ${code('--delete-emptydir-data')} only if you accept that`,
      )
    : undefined
}

export function missingRevision(run: KubectlRun): Advice | undefined {
  const wanted = (useOf(run, 'to-revision') ?? useOf(run, 'revision'))?.value
  const revisions = run.cluster.snapshot
    .list('ReplicaSet', run.namespace)
    .filter((each) => controllerOf(each)?.name === nameIn(run))
    .flatMap(({ metadata }) => metadata.annotations?.['deployment.kubernetes.io/revision'] ?? [])
    .sort((a, b) => Number(a) - Number(b))
  if (!wanted || revisions.length === 0 || revisions.includes(wanted)) return undefined
  return state(
    prose`Deployment ${code(nameIn(run))} has no revision ${code(wanted)}. Choose revision ${listOf(revisions, 'or')}`,
  )
}
