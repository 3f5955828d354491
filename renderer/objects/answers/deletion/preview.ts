import type { PersistentVolume } from '../../../../main/api/generated/types.ts'
import type { Propagation } from '../../../../main/api/machinery/garbage-collection.ts'
import { declaredKinds } from '../../../shared/api/kinds.ts'
import { identityOf, type ApiObject } from '../../../../main/explain/objects/object.ts'
import { counted } from '../../../../main/text/number.ts'
import { typeName, typeOf, type ObjectReader } from '../../../../main/explain/objects/relations/object-reader.ts'
import { usersOf } from '../../relations/relations.ts'
import { sentences, titlesOf, type Effect } from '../frame/effects.ts'
import { cascadeOf, type Cascade } from './cascade.ts'
import { comebackOf, type Comeback } from './comeback.ts'
import { holdsOf, type Hold } from './finalizers.ts'
import { emptiedServices, ownImpacts } from './own-effects.ts'
import { userImpacts, type Impact } from './user-effects.ts'
import { fateOf } from '../frame/volume-data.ts'

export interface Preview extends Cascade {
  readonly verdict: string
  readonly effects: readonly Effect[]
  readonly holds: readonly Hold[]
  /** It stays Terminating until its users are gone, or a finalizer is removed. */
  readonly isStuck: boolean
  readonly comesBack: Comeback['when']
}

/** The rest is in the list below the verdict. */
const harmsInVerdict = 2

/** Why the API server would refuse the request. */
export function refusalOf(object: ApiObject): string | undefined {
  const { name } = object.metadata
  if (typeOf(object) === 'Namespace' && ['default', 'kube-system', 'kube-public'].includes(name))
    return 'Nothing. The API server refuses to delete this namespace.'
  const reason = declaredKinds()
    .find((kind) => typeName(kind) === typeOf(object))
    ?.strategy.deletionRefusal?.(name)
  return reason && `Nothing. The API server refuses: ${reason}.`
}

function cascadeImpacts(root: ApiObject, { removed }: Cascade, reader: ObjectReader): Impact[] {
  const others = removed.map(({ object }) => object)
  const volumes = others.filter(
    (each) => typeOf(each) === 'PersistentVolume' && fateOf(each as PersistentVolume, reader).isErased,
  )
  const services = emptiedServices([root, ...others], reader)
  const pods = typeOf(root) === 'Node' ? others.filter((each) => typeOf(each) === 'Pod') : []
  const bare = pods.filter(({ metadata }) => !metadata.ownerReferences?.some((each) => each.controller))
  const impacts: Impact[] = [
    {
      label: 'Data',
      text: 'The reclaim policy is Delete, so the storage is deleted too.',
      objects: volumes,
      harm: (who) => `The data in ${who} is lost.`,
    },
    {
      label: 'Pods without a controller',
      text: 'Are not replaced.',
      objects: bare,
      harm: (who) => `Nothing replaces ${who}.`,
    },
    {
      label: 'Service',
      text: 'Has no endpoints until another pod that it selects is ready.',
      objects: services,
      harm: (who) => `${who} would have no endpoints.`,
    },
  ]
  return impacts.filter(({ objects }) => objects?.length).map((impact) => ({ ...impact, mark: 'failed' }))
}

function stuckText(holds: readonly Hold[]): string | undefined {
  const foreign = holds.find((hold) => hold.foreign)
  const users = holds.filter(({ finalizer }) => finalizer.endsWith('-protection')).flatMap(({ waitsFor }) => waitsFor)
  if (users.length > 0) return `It stays Terminating until ${titlesOf(users)} ${users.length > 1 ? 'are' : 'is'} gone.`
  return foreign && `It stays Terminating until the finalizer ${foreign.finalizer} is removed.`
}

function removalText(root: ApiObject, count: number, isPartial: boolean): string {
  if (count > 0)
    return `This ${root.kind} and ${isPartial ? 'at least ' : ''}${counted(count, 'other object')} are removed.`
  return isPartial
    ? `This ${root.kind} is removed, and no dependents were found.`
    : `Only this ${root.kind} is removed.`
}

/** `isPartial`: some kinds could not be searched. */
export function previewOf(root: ApiObject, reader: ObjectReader, propagation: Propagation, isPartial = false): Preview {
  const cascade = cascadeOf(root, reader, propagation)
  const gone = new Set(cascade.removed.map(({ object }) => identityOf(object)))
  const users = usersOf(root, reader).flatMap(({ object }) => (object && !gone.has(identityOf(object)) ? [object] : []))
  const comeback = comebackOf(root, reader)
  const holds = holdsOf(root, reader)
  const impacts = [
    ...cascadeImpacts(root, cascade, reader),
    ...ownImpacts(root, reader),
    ...userImpacts(root, users),
  ].filter(({ whileMissing }) => !(whileMissing && comeback?.when === 'promptly'))
  const harms = impacts.flatMap(
    ({ harm, objects = [] }) => harm?.(titlesOf(objects.flatMap((each) => each ?? []))) ?? [],
  )
  const keepsRunning =
    harms.length > 0 &&
    ['ConfigMap', 'Secret'].includes(root.kind) &&
    impacts.some(({ label }) => label === 'Running pods')
  const responsible = comeback?.responsible
  const stuck = stuckText(holds)
  return {
    ...cascade,
    holds,
    isStuck: stuck !== undefined,
    comesBack: comeback?.when ?? 'never',
    verdict: sentences(
      stuck ?? removalText(root, gone.size, isPartial),
      comeback?.text,
      keepsRunning && 'Running pods keep running.',
      ...(keepsRunning ? harms.toReversed() : harms).slice(0, harmsInVerdict),
    ),
    effects: responsible
      ? [...impacts, { label: 'Managed by', text: responsible.kind, objects: [responsible] }]
      : impacts,
  }
}
