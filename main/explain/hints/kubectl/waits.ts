/** A wait, a rollout or a drain that the cluster's state holds up. */
import type { Pod } from '../../../api/generated/types.ts'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { controllerOf, type KubeObject } from '../../../api/machinery/object.ts'
import { code, listOf, only, plain, state, type Advice } from '../base/advice.ts'
import { useOf, withFlag, withWords } from '../../../api/machinery/flags/reading.ts'
import { nameIn, resourceIn, type KubectlRun } from './run.ts'

interface Conditioned extends KubeObject {
  readonly status?: { readonly conditions?: readonly { readonly type: string }[] }
}

/** `kubectl wait` or `rollout status` ran out of time. */
export function timedOut(run: KubectlRun): Advice | undefined {
  const resource = resourceIn(run)
  const name = nameIn(run)
  const objects = resource
    ? run.cluster.list<Conditioned>(resource, run.namespace).filter(({ metadata }) => !name || metadata.name === name)
    : []
  const types = objects.flatMap(({ status }) => status?.conditions?.map(({ type }) => type) ?? [])
  const [, wanted] = /^condition=([^=]+)/.exec(useOf(run, 'for')?.value ?? '') ?? []
  if (wanted && types.length > 0 && !types.some((type) => type.toLowerCase() === wanted.toLowerCase())) {
    const meant = only(nearestNames(wanted, types))
    const problem = `The ${plain(resource?.kind ?? '')} has no condition ${code(wanted)}`
    if (meant)
      return state(
        `${problem}: the nearest is ${code(meant)}`,
        withFlag(run, 'for', (useOf(run, 'for')?.value ?? '').replace(wanted, meant)),
      )
    return state(`${problem}, only ${listOf(types)}`)
  }
  const object = only(objects)
  const health = object && resource?.builtIn?.health(object, run.now)
  return object && health && health.mark !== 'running'
    ? state(`${code(object.metadata.name)} is not there yet: ${plain(health.sentence.replace(/\.$/, ''))}`)
    : undefined
}

/** Says which pods hold a drain up. Only the harmless flag is offered as a correction. */
export function undrainable(run: KubectlRun): Advice | undefined {
  const node = run.args.at(-1)?.text.split('/').at(-1)
  const pods = run.cluster
    .list<Pod>('Pod')
    .filter(
      ({ spec, status }) => spec?.nodeName === node && status?.phase !== 'Succeeded' && status?.phase !== 'Failed',
    )
  const names = (test: (pod: Pod) => unknown): string[] => pods.filter(test).map(({ metadata }) => metadata.name)
  const ownerOf = (pod: Pod): string | undefined => controllerOf(pod)?.kind
  const daemons = useOf(run, 'ignore-daemonsets') ? [] : names((pod) => ownerOf(pod) === 'DaemonSet')
  if (daemons.length > 0)
    return state(
      `DaemonSet pods such as ${code(daemons[0] ?? '')} stay on their node: add ${code('--ignore-daemonsets')}`,
      withWords(run, '--ignore-daemonsets'),
    )
  const unowned = useOf(run, 'force') ? [] : names((pod) => !ownerOf(pod))
  if (unowned.length > 0)
    return state(
      `No controller would recreate ${listOf(unowned, 'or', 3)}, so a drain would lose ${unowned.length > 1 ? 'them' : 'it'} for good`,
    )
  const local = useOf(run, 'delete-emptydir-data')
    ? []
    : names((pod) => ownerOf(pod) !== 'DaemonSet' && pod.spec?.volumes?.some(({ emptyDir }) => emptyDir))
  return local.length > 0
    ? state(`A drain would lose the ${code('emptyDir')} data of ${listOf(local, 'and', 3)}`)
    : undefined
}

export function missingRevision(run: KubectlRun): Advice | undefined {
  const wanted = (useOf(run, 'to-revision') ?? useOf(run, 'revision'))?.value
  const revisions = run.cluster
    .list('ReplicaSet', run.namespace)
    .filter((each) => controllerOf(each)?.name === nameIn(run))
    .flatMap(({ metadata }) => metadata.annotations?.['deployment.kubernetes.io/revision'] ?? [])
    .sort((a, b) => Number(a) - Number(b))
  if (!wanted || revisions.length === 0 || revisions.includes(wanted)) return undefined
  return state(`${code(nameIn(run))} has no revision ${code(wanted)}, only ${listOf(revisions)}`)
}
