/** The cards of workloads, of Services without pods and of operators' resources. */
import { hasSelector, isHeadless } from '../../api/kinds/discovery/service-endpoints.ts'
import type { HealthMark } from '../../api/kinds/kind.ts'
import { quantityValue } from '../../api/machinery/quantity.ts'
import { runsPlaceholder } from '../diagnosis/placeholders.ts'
import type { Snapshot, Stored } from '../diagnosis/snapshot.ts'
import { groupBy } from '../objects/group-by.ts'
import { referenceTo, type ApiObject, type ObjectReference } from '../objects/object.ts'
import { dependenciesOf } from '../objects/relations/references.ts'
import { isForMonitoring, isForPeers } from '../objects/relations/service-ports.ts'
import { kindCount } from '../../text/number.ts'
import { outsideId, type Card, type CardClaim, type CardService } from './application.ts'
import { memo, perObject } from '../objects/memo.ts'
import { isInfrastructure } from './system.ts'
import { noteOf, podMark, resourceState, stateOf } from './workload-state.ts'
import { alikeMax, objectId, type Workload, type Workloads } from './workloads.ts'

type Service = Stored<'Service'>
type Claim = Stored<'PersistentVolumeClaim'>

export const coreReference = (kind: string, namespace: string, name: string): ObjectReference => ({
  group: '',
  kind,
  namespace,
  name,
})

export function cardOf(fields: Pick<Card, 'id' | 'type' | 'name'> & Partial<Card>): Card {
  return {
    namespace: '',
    reference: undefined,
    mark: 'running',
    trouble: undefined,
    note: undefined,
    services: [],
    pods: [],
    claims: [],
    configuration: [],
    hosts: [],
    ...fields,
  }
}

export function objectCard(type: Card['type'], object: ApiObject, fields: Partial<Card>): Card {
  const { name, namespace = '' } = object.metadata
  return cardOf({ id: objectId(object), type, name, namespace, reference: referenceTo(object), ...fields })
}

export const outsideCard = cardOf({ id: outsideId, type: 'outside', name: 'Outside' })

export const externalCard = (host: string): Card => cardOf({ id: `/External/${host}`, type: 'external', name: host })

/** A Service that is named and does not exist. */
export function missingCard(reference: ObjectReference, mark: HealthMark): Card {
  const { namespace, name } = reference
  const id = `${namespace}/Service/${name}`
  return cardOf({ id, type: 'service', name, namespace, mark, trouble: 'no such Service' })
}

const cardService = perObject((service: Service): CardService => ({
  reference: referenceTo(service),
  ports: [...new Set((service.spec?.ports ?? []).map(({ port }) => port))],
  type: isHeadless(service) ? 'Headless' : ((service.spec?.type ?? 'ClusterIP') as CardService['type']),
}))

/** Low for the Service that clients use. */
function rankOf(service: Service, { name }: Workload): number {
  const ports = service.spec?.ports ?? []
  if (ports.length > 0 && ports.every((port) => isForMonitoring(service, port, name))) return 4
  if (isHeadless(service)) return isForPeers(service) ? 3 : 2
  return service.metadata.name === name ? 0 : 1
}

const dependencies = perObject(dependenciesOf)

const cardClaim = perObject((claim: Claim): CardClaim => {
  const { phase, capacity } = claim.status ?? {}
  const mark = phase === 'Bound' ? 'running' : phase === 'Lost' ? 'failed' : 'pending'
  return {
    reference: referenceTo(claim),
    bytes: quantityValue(capacity?.storage ?? claim.spec?.resources?.requests?.storage),
    mark: claim.metadata.deletionTimestamp ? 'terminating' : mark,
  }
})

/** A StatefulSet's claims exist only once their pods do. */
const ordinalsMax = 100

function claimsOf({ namespace, templates, pods, controllers }: Workload, snapshot: Snapshot): CardClaim[] {
  const planned = new Map<string, number | undefined>()
  const templated = new Set<string>()
  for (const { kind, metadata, spec } of controllers as Stored<'StatefulSet'>[]) {
    for (const claim of (kind === 'StatefulSet' && spec?.volumeClaimTemplates) || []) {
      templated.add(claim.metadata.name)
      for (let index = 0; index < Math.min(spec?.replicas ?? 1, ordinalsMax); index++) {
        const name = `${claim.metadata.name}-${metadata.name}-${index + (spec?.ordinals?.start ?? 0)}`
        planned.set(name, quantityValue(claim.spec?.resources?.requests?.storage))
      }
    }
  }
  const named = templates.flatMap(({ spec }) =>
    (spec?.volumes ?? []).flatMap(({ name, persistentVolumeClaim: claim }) =>
      claim && !templated.has(name) ? claim.claimName : [],
    ),
  )
  const used = pods.flatMap(dependencies).flatMap(({ kind, name }) => (kind === 'PersistentVolumeClaim' ? name : []))
  return [...new Set([...planned.keys(), ...named, ...used])].flatMap((name): CardClaim | [] => {
    const claim = snapshot.get('PersistentVolumeClaim', name, namespace)
    if (claim) return cardClaim(claim)
    const reference = coreReference('PersistentVolumeClaim', namespace, name)
    if (!snapshot.lacks('PersistentVolumeClaim', name, namespace))
      return { reference, bytes: planned.get(name), mark: 'unknown' }
    if (planned.has(name)) return { reference, bytes: planned.get(name), mark: 'pending' }
    if (!named.includes(name)) return []
    return { reference, bytes: undefined, mark: snapshot.sources.hidesDiagnoses() ? 'unknown' : 'failed' }
  })
}

const workloadCards = memo<Card>()

/** The same object for as long as nothing on it changes. */
export function workloadCard(workload: Workload, snapshot: Snapshot): Card {
  const { id, object, controllers, services, pods } = workload
  // These depend on the time too.
  const { mark, trouble } = stateOf(workload, snapshot)
  const note = noteOf(workload, snapshot)
  const claims = snapshot.knows('PersistentVolumeClaim') && snapshot.list('PersistentVolumeClaim')
  const placeholders = pods.filter((pod) => runsPlaceholder(pod, snapshot)).length
  const isHidden = snapshot.sources.hidesDiagnoses()
  const inputs = [mark, trouble, note, claims, placeholders, isHidden, ...controllers, ...services, ...pods]
  const compute = (): Card => ({ ...partsOf(workload, snapshot), mark, trouble, note })
  return workloadCards(object ?? controllers[0] ?? pods[0]!, inputs, compute, id)
}

function partsOf(workload: Workload, snapshot: Snapshot): Omit<Card, 'mark' | 'trouble' | 'note'> {
  const { id, name, namespace, reference, services, pods, templates } = workload
  const used = templates.flatMap(dependencies).filter(({ kind }) => kind !== 'PersistentVolumeClaim')
  const configuration = new Map(used.map((each) => [`${each.kind}/${each.name}`, each]))
  return {
    id,
    type: 'workload',
    name,
    namespace,
    reference,
    services: services
      .toSorted((a, b) => rankOf(a, workload) - rankOf(b, workload) || (a.metadata.name < b.metadata.name ? -1 : 1))
      .map(cardService),
    pods: pods.map((pod) => ({
      name: pod.metadata.name,
      mark: podMark(pod),
      ...(runsPlaceholder(pod, snapshot) && { isPlaceholder: true }),
    })),
    claims: claimsOf(workload, snapshot),
    configuration: [...configuration.values()].map((each) => coreReference(each.kind, namespace, each.name)),
    hosts: [],
  }
}

/** For a Service that selects no workload. */
export function serviceCard(service: Service, snapshot: Snapshot): Card {
  const card = (fields: Partial<Card>): Card =>
    objectCard('service', service, { services: [cardService(service)], ...fields })
  if (service.spec?.type === 'ExternalName') return card({ note: 'an alias' })
  if (!hasSelector(service)) return card({ note: 'no selector' })
  if (!snapshot.knows('Pod') || snapshot.sources.hidesDiagnoses()) return card({ mark: 'unknown' })
  // An operator keeps Services for roles that no pod has at the moment.
  if (service.metadata.ownerReferences?.length) return card({ mark: 'completed', note: 'no pods' })
  return card({ mark: 'failed', trouble: 'no pods' })
}

const isCustomKind = (key: string): boolean => /^[^/]*\.[^/]*\//.test(key) && !/(?<!x-)k8s\.io\//.test(key)

const resourceCard = perObject((object: ApiObject) => objectCard('resource', object, resourceState(object)))

/** Operators' resources that own no pods. Many of one kind share a card, apart from those in trouble. */
export function resourceCards({ owners }: Workloads, snapshot: Snapshot): Card[] {
  const isOwnCard = (object: ApiObject): boolean =>
    !!object.metadata.namespace &&
    !object.metadata.ownerReferences?.length &&
    !owners.has(objectId(object)) &&
    !isInfrastructure(object)
  return [...snapshot.sources.otherKinds()].flatMap(([key, objects]) => {
    const cards = isCustomKind(key) ? objects.filter(isOwnCard).map(resourceCard) : []
    return [...groupBy(cards, ({ namespace }) => [namespace])].flatMap(([namespace, alike]) => {
      const calm = alike.filter(({ trouble }) => !trouble)
      if (calm.length <= alikeMax) return alike
      const { kind } = calm[0]!.reference!
      const shared = { ...calm[0]!, id: `${namespace}/${kind}/*`, name: kindCount(calm.length, kind) }
      return [shared, ...alike.filter(({ trouble }) => trouble)]
    })
  })
}
