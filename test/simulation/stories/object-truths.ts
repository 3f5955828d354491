/** What each text in an object's row claims about that object. It reads the API's fields, and none of Orrery's health code. */
import type { ApiHistory, ApiObject } from './api-history.ts'

/** One object at one time. */
export interface Sight {
  readonly kind: string
  readonly object: ApiObject
  /** The names of a Service's ready endpoints, or of the pods that any Service of the namespace sends traffic to. */
  endpoints(): string[]
}

type Truth = (sight: Sight, ...parts: string[]) => unknown

export const sliceKeysOf = (api: ApiHistory, namespace: string): string[] =>
  api.keys().filter((key) => key.startsWith(`EndpointSlice/${namespace}/`))

export function sightOf(api: ApiHistory, key: string, time: number): Sight | undefined {
  const [kind = '', namespace = '', name] = key.split('/')
  const object = api.at(key, time)
  const endpoints = (): string[] => {
    const ready = sliceKeysOf(api, namespace)
      .flatMap((slice) => api.at(slice, time) ?? [])
      .filter(({ metadata }) => kind !== 'Service' || metadata.labels?.['kubernetes.io/service-name'] === name)
      .flatMap((slice) => slice.endpoints ?? [])
      .filter(({ conditions }) => conditions?.ready !== false)
    return [...new Set<string>(ready.map(({ targetRef, addresses }) => targetRef?.name ?? addresses[0]))]
  }
  return object && { kind, object, endpoints }
}

const condition = ({ object }: Sight, type: string) => object.status?.conditions?.find((each) => each.type === type)
const has = (sight: Sight, type: string): boolean => condition(sight, type)?.status === 'True'
const containers = ({ object: { status } }: Sight) => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
]
const waitsWith =
  (...reasons: string[]): Truth =>
  (sight) =>
    containers(sight).some(({ state }) => reasons.includes(state?.waiting?.reason))
const isDeleting = ({ object }: Sight): boolean => object.metadata.deletionTimestamp !== undefined
export const isReady = (sight: Sight): boolean => has(sight, 'Ready') && !isDeleting(sight)
export const readyPods = ({ object }: Sight): number => object.status?.readyReplicas ?? object.status?.numberReady ?? 0
export const wantedPods = ({ object }: Sight): number =>
  object.spec?.replicas ?? object.status?.desiredNumberScheduled ?? 0
const numberOf = (word: string): number => (word === 'no' ? 0 : Number(word))
const isOwnedBy = ({ object }: Sight, name: string): boolean =>
  (object.metadata.ownerReferences ?? []).some((owner) => owner.name === name)

/** Lists an object's leaves as `path.to.field=value`, without its status and its records of earlier writes. */
function fieldsOf({ object }: Sight): string[] {
  const leaves = (value: unknown, path: string): string[] =>
    typeof value === 'object' && value !== null
      ? Object.entries(value).flatMap(([key, each]) => leaves(each, `${path}.${key}`))
      : [`${path}=${value}`]
  return leaves({ ...object, status: {}, metadata: { labels: object.metadata.labels ?? {} } }, '')
}

/** A field that is a list has each of its items. */
const hasField = (sight: Sight, name: string, value: string): boolean =>
  fieldsOf(sight).some((field) => field.replace(/\.\d+=/, '=').endsWith(`.${name}=${value === '""' ? '' : value}`))
const resourceField = (name: string, bound: string): string => `${bound}s.${name === 'CPU' ? 'cpu' : name}`

/** The first pattern that matches a clause decides. */
const truths: readonly (readonly [RegExp, Truth])[] = [
  [/^(exists|created)$/, () => true],
  [/^Terminating$/, isDeleting],
  [/^(Ready|still says Ready)$/, isReady],
  [/^Ready on (\S+)$/, (sight, node) => isReady(sight) && sight.object.spec.nodeName === node],
  [
    /^Ready after restart (\d+)$/,
    (sight, count) =>
      isReady(sight) && containers(sight).some(({ restartCount }) => restartCount > 0 && restartCount <= +count),
  ],
  [/^(not Ready|NotReady)$/, (sight) => !has(sight, 'Ready')],
  [/^(\w+Pressure)$/, has],
  [/^(not )?cordoned$/, ({ object }, not) => !object.spec.unschedulable === !!not],
  [/^(not )?paused$/, ({ object }, not) => !object.spec.paused === !!not],
  [/^(not )?suspended$/, ({ object }, not) => !object.spec.suspend === !!not],
  [
    /^tainted (\S+):(\w+)$/,
    ({ object }, key, effect) => object.spec.taints?.some((each) => each.key.endsWith(key) && each.effect === effect),
  ],
  [/^no node yet$/, ({ object }) => !object.spec.nodeName],
  [/^held by a scheduling gate$/, ({ object }) => object.spec.schedulingGates?.length],
  [/^Pending: no node fits$/, (sight) => condition(sight, 'PodScheduled')?.reason === 'Unschedulable'],
  [/^starts on (\S+)$/, ({ object }, node) => object.spec.nodeName === node && object.status.phase === 'Pending'],
  [
    /^runs its init container$/,
    ({ object }) => object.status.initContainerStatuses?.some(({ state }) => state.running),
  ],
  [/^cannot pull its image$/, waitsWith('ErrImagePull', 'ImagePullBackOff')],
  [/^waits to restart \(CrashLoopBackOff\)$/, waitsWith('CrashLoopBackOff')],
  [/^its configuration is missing$/, waitsWith('CreateContainerConfigError')],
  [
    /^exits with code (\d+)$/,
    (sight, code) => containers(sight).some(({ state }) => state.terminated?.exitCode === +code),
  ],
  [/^out of memory/, (sight) => containers(sight).some(({ state }) => state.terminated?.reason === 'OOMKilled')],
  [/^has exited$/, (sight) => containers(sight).some(({ state }) => state.terminated)],
  [/^Completed$/, ({ object }) => object.status.phase === 'Succeeded'],
  [/^(Pending|Bound|Released|Available|Lost|Active)$/, ({ object }, phase) => object.status?.phase === phase],
  [/^(Complete|Suspended)$/, has],
  [/^Evicted$/, ({ object }) => object.status.reason === 'Evicted'],
  [/^Failed$/, (sight) => sight.object.status.phase === 'Failed' || has(sight, 'Failed')],
  [
    /^Failed: (\w+)$/,
    (sight, reason) => ['Failed', 'FailureTarget'].some((type) => condition(sight, type)?.reason === reason),
  ],
  [/^(\d+) of (\d+) ready$/, (sight, ready, wanted) => readyPods(sight) === +ready && wantedPods(sight) === +wanted],
  [/^(\d+) ready$/, (sight, ready) => readyPods(sight) === +ready],
  [/^new pods are refused$/, (sight) => has(sight, 'ReplicaFailure')],
  [
    /^wants (\d+)(?: replicas?)?(?: of (\S+))?$/,
    (sight, count, image) => sight.object.spec.replicas === +count && (!image || hasField(sight, 'image', image)),
  ],
  [/^asks for (\d+)(?: replicas?)?$/, ({ object }, count) => object.status.desiredReplicas === +count],
  [
    /^cannot scale$/,
    (sight) => ['AbleToScale', 'ScalingActive'].some((type) => condition(sight, type)?.status === 'False'),
  ],
  [/^(\d+) of \d+ done$/, ({ object }, count) => (object.status?.succeeded ?? 0) === +count],
  [/^(\d+) failed$/, ({ object }, count) => object.status?.failed === +count],
  [/^(no|\d+) active Jobs?$/, ({ object }, count) => (object.status?.active?.length ?? 0) === numberOf(count)],
  [/^(no|\d+) (?:ready )?endpoints?$/, (sight, count) => sight.endpoints().length === numberOf(count)],
  [/^gets the Service’s traffic$/, (sight) => sight.endpoints().includes(sight.object.metadata.name)],
  [/^gets no traffic$/, (sight) => !sight.endpoints().includes(sight.object.metadata.name)],
  [/^adopted by \S+ (\S+)$/, isOwnedBy],
  [/^released by \S+ (\S+)$/, (sight, name) => !isOwnedBy(sight, name)],
  [
    /^needs (\d+) healthy pods? and has (\d+)$/,
    ({ object: { status } }, needs, healthy) => status.desiredHealthy === +needs && status.currentHealthy === +healthy,
  ],
  [
    /^(?:so it )?allows (no|\d+) evictions?$/,
    ({ object }, count) => object.status.disruptionsAllowed === numberOf(count),
  ],
  [/^still has (\S+)$/, ({ object }, size) => object.status.capacity?.storage === size],
  [/^used up: (\S+)$/, ({ object: { status } }, name) => status.used[name] !== '0' || status.hard[name] === '0'],
  [
    /^has the address (\S+)$/,
    ({ object }, address) => JSON.stringify(object.status.loadBalancer).includes(`"${address}"`),
  ],
  [/^no address yet$/, ({ object }) => !object.status?.loadBalancer?.ingress?.length],
  [/^(image|type|schedule) (.+)$/, hasField],
  [/^label ([^=]+)=(.*)$/, hasField],
  [/^no label (\S+)$/, (sight, key) => !fieldsOf(sight).some((field) => field.includes(`.labels.${key}=`))],
  [/^selector ([^=,]+)=([^,]+)$/, (sight, key, value) => hasField(sight, `selector.${key}`, value)],
  [
    /^(\S+) (request|limit) (\d\S*)$/,
    (sight, name, bound, value) => hasField(sight, resourceField(name, bound), value),
  ],
  [/^limit on (\S+) (\S+)$/, (sight, name, value) => hasField(sight, `hard.${name}`, value)],
  [/^key (\S+) (.+)$/, ({ object }, key, value) => (object.data ?? object.binaryData)?.[key] === value],
  [/^no (\S+) (request|limit)$/, (sight, name, bound) => !fieldsOf(sight).join().includes(resourceField(name, bound))],
  [/^(no )?(\w+) probe$/, (sight, no, type) => fieldsOf(sight).join().includes(`.${type}Probe.`) === !no],
  [/^variable \S+ (.+)$/, (sight, value) => hasField(sight, 'value', value)],
  [
    /^(?:\S+\.)?([a-z]\w*): ([\w.:/-]+)(?<! set)$/,
    (sight, name, value) => value === 'set' || hasField(sight, name, value),
  ],
]

export type Claim = (sight: Sight) => boolean

/** Reads a text as a claim. Returns undefined if no field of the object could show any of its clauses. */
export function claimOf(text: string): Claim | undefined {
  const claims = text
    .replace(/“.*?”/g, '“”')
    .split(', ')
    .flatMap((clause) => {
      const [pattern, truth] = truths.find(([each]) => each.test(clause)) ?? []
      return truth ? (sight: Sight) => Boolean(truth(sight, ...pattern!.exec(clause)!.slice(1))) : []
    })
  return claims.length > 0 ? (sight) => claims.every((claim) => claim(sight)) : undefined
}

const isFailing = (sight: Sight): boolean =>
  sight.object.status?.phase === 'Failed' ||
  sight.object.status?.conditions?.some(
    ({ type, status }) =>
      status === (/^(Failed|FailureTarget|ReplicaFailure)$/.test(type) ? 'True' : 'False') || status === 'Unknown',
  )

/** What a shared row says of each object that it counts under a word. */
const countedAs: Readonly<Record<string, Claim>> = {
  'with ready endpoints': (sight) => sight.endpoints().length > 0,
  'without ready endpoints': (sight) => sight.endpoints().length === 0,
  'with all pods ready': (sight) => readyPods(sight) >= wantedPods(sight),
  'waiting for pods': (sight) => readyPods(sight) < wantedPods(sight),
  failing: (sight) => Boolean(isFailing(sight)),
  present: () => true,
}

const claimOfCategory = (word: string): Claim | undefined =>
  countedAs[word] ?? claimOf(word.replace(/^showing “(.*)”$/, '$1'))

/** Reads the text of a row that several objects share, such as `2 Ready, 1 failing (exits with code 1)`. */
export function sharedClaimOf(text: string): ((sights: readonly Sight[]) => boolean) | undefined {
  const sum = (sights: readonly Sight[], count: (sight: Sight) => number): number =>
    sights.reduce((all, sight) => all + count(sight), 0)
  const [, ready, wanted] = /^(\d+)(?: of (\d+))? (?:pods? )?ready$/.exec(text) ?? []
  if (text === 'no pods') return (sights) => sum(sights, readyPods) + sum(sights, wantedPods) === 0
  if (ready) return (sights) => sum(sights, readyPods) === +ready && (!wanted || sum(sights, wantedPods) === +wanted)
  const [, some, all, category = ''] = /^(\d+) of (\d+) (.+)$/.exec(text) ?? []
  if (some)
    return (sights) => sights.length === +all && sights.filter(claimOfCategory(category) ?? Boolean).length >= +some
  const parts = text.split(/, (?=\d)(?![^(]*\))(?![^“]*”)/).map((part) => {
    const [, count = '', word = '', detail = ''] = /^(\d+) (showing .*|[^(]+?)(?: \((.*)\))?$/.exec(part) ?? []
    return { count: Number(count), claim: claimOf(detail) ?? claimOfCategory(word) }
  })
  if (parts.some(({ count }) => count === 0)) return undefined
  const total = parts.reduce((all, { count }) => all + count, 0)
  return (sights) =>
    sights.length === total && parts.every(({ count, claim }) => !claim || sights.filter(claim).length >= count)
}
