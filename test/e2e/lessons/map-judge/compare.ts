/** Compares the claims of a story's chapters with what the map drew beside each. */
import { isSystemNamespace } from '../../../../main/api/machinery/system-namespace.ts'
import type { Hop } from '../../../../preload/contract/story.ts'
import type { Instant } from './broken-things.ts'
import { claimsOf, unknownTypes, type Claim, type PodState } from './chapter-claims.ts'
import type { DrawnMap, DrawnOwner, DrawnPod } from './drawn-map.ts'
import type { Scene } from './play-lesson.ts'

export interface Verdict {
  chapters: number
  /** How many claims of each type were compared. */
  readonly compared: Record<string, number>
  /** The claims about objects that the map never draws, by kind. */
  readonly undrawn: Record<string, number>
  readonly misses: string[]
}

export const emptyVerdict = (): Verdict => ({ chapters: 0, compared: {}, undrawn: {}, misses: [] })

const ownerKinds = ['Service', 'Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job']
const marksOf: Readonly<Record<PodState, readonly string[]>> = {
  pending: ['pending'],
  ready: ['running'],
  'not ready': ['pending', 'failed', 'completed', 'terminating', 'unknown'],
  // A container that has started is not yet reported as ready.
  restarted: ['pending', 'running'],
  terminating: ['terminating'],
  completed: ['completed', 'terminating'],
  failed: ['failed', 'terminating'],
}

function partsOf(object: string): { kind: string; namespace: string; name: string } {
  const [kind = '', namespace = '', name = ''] = object.split('/')
  return { kind, namespace, name }
}

const podOf = (map: DrawnMap, object: string): DrawnPod | undefined => map.pods.find(({ key }) => key === object)

function ownerOf(map: DrawnMap, object: string): DrawnOwner | undefined {
  const { kind, name } = partsOf(object)
  return map.owners.find((each) => each.kind === kind && each.name === name)
}

/** A workload's pods begin with its name. */
const podsOf = (map: DrawnMap, namespace: string, name: string): DrawnPod[] =>
  map.pods.filter(({ key }) => key.startsWith(`Pod/${namespace}/${name}-`))

/** The map leaves out most kinds, and folds Kubernetes' own objects into a count. */
function isDrawable({ type, object }: Claim, map: DrawnMap): boolean {
  const { kind, namespace } = partsOf(object)
  if (kind === 'process') return true
  if (object === 'Service/default/kubernetes') return false
  if (isSystemNamespace(namespace)) return type !== 'ready pods' && podOf(map, object) !== undefined
  return type === 'pods' || ['Pod', 'Node', ...ownerKinds].includes(kind)
}

function isDrawn(map: DrawnMap, object: string): boolean {
  const { kind, name } = partsOf(object)
  if (kind === 'Node') return map.machines.some((machine) => machine.name === name && machine.mark !== '')
  return (podOf(map, object) ?? ownerOf(map, object)) !== undefined
}

function readyPodsDiffer(map: DrawnMap, pod: string): string | undefined {
  const { namespace, name } = partsOf(pod)
  const owner = map.owners.findLast(
    (each) => !/Service|Job|ReplicaSet/.test(each.kind) && name.startsWith(`${each.name}-`),
  )
  if (!owner) return undefined
  const { length } = podsOf(map, namespace, owner.name).filter(({ mark }) => mark === 'running')
  return Number.parseInt(owner.text) === length ? undefined : `${owner.name} ${owner.text} beside ${length} ready pods`
}

/** Says what the map draws instead, if a claim is false. */
function difference(claim: Claim, map: DrawnMap): string | undefined {
  const { namespace, name } = partsOf(claim.object)
  const [pod, owner] = [podOf(map, claim.object), ownerOf(map, claim.object)]
  const unless = (holds: boolean, drawn: string | undefined): string | undefined =>
    holds ? undefined : (drawn ?? 'no such object')
  switch (claim.type) {
    case 'there':
      return unless(isDrawn(map, claim.object), undefined)
    case 'gone':
      return unless(!isDrawn(map, claim.object), 'it')
    case 'started': {
      const working = map.processes.filter((each) => !map.red.includes(each))
      return unless(working.map(withProcessName).includes(claim.object), 'no such working process')
    }
    case 'stopped':
      return unless(map.red.map(withProcessName).includes(claim.object), 'it as working')
    case 'pod state':
      return unless(marksOf[claim.state].includes(pod?.mark ?? ''), pod && `it as ${pod.mark}`)
    case 'on node':
      return unless(pod !== undefined && claim.nodes.includes(pod.node), pod && `it on ${pod.node || 'no node'}`)
    case 'node state': {
      const machine = map.machines.find((each) => each.name === name)
      return unless(machine !== undefined && (machine.mark === 'running') === claim.isReady, machine?.text)
    }
    case 'replicas':
      return unless(owner?.text.endsWith(`/${claim.count}`) ?? false, owner?.text)
    case 'endpoints':
      return unless(Number.parseInt(owner?.text.replace(/^no /, '0 ') ?? '') === claim.count, owner?.text)
    case 'pods': {
      const { length } = podsOf(map, namespace, name).filter(({ mark }) => mark !== 'terminating')
      return unless(length === claim.count, `${length} pods`)
    }
    case 'restarts':
      return unless(pod?.restarts === claim.count, pod && `${pod.restarts} restarts`)
    case 'agents': {
      const { length } = map.ringed.filter((each) => each.startsWith(`${claim.object}@`))
      return unless(length === claim.count, `${length} at work`)
    }
    case 'ready pods':
      return readyPodsDiffer(map, claim.object)
  }
}

/** The processes that the map calls by another name. */
const processNames: Readonly<Record<string, string>> = {
  'API server': 'kube-apiserver',
  Scheduler: 'kube-scheduler',
  Controllers: 'kube-controller-manager',
  'Cloud controller': 'cloud-controller-manager',
}

const withProcessName = (thing: string): string =>
  thing.replace(/(?<=^process\/)[^@]+/, (title) => processNames[title] ?? title)

function wasBroken(thing: string, { workingProcesses, broken, serving }: Instant): boolean {
  const [kind, name = ''] = withProcessName(thing).split('/')
  if (kind === 'process') return !workingProcesses.includes(name)
  if (kind === 'Service') return !serving.includes(name)
  const isWorkload = ownerKinds.includes(kind!)
  return broken.some((each) => each === thing || (isWorkload && each.split('/')[2]?.startsWith(`${name}-`)))
}

const isConnection = ({ kind }: Hop): boolean => kind === 'traffic'

/** A thing may be red if the lab had it broken, a failed step is about it, or the story has left it no endpoint. */
function hasFailed(thing: string, { chapter, instants }: Scene, claims: readonly Claim[]): boolean {
  if (thing === 'arrow') return chapter.steps.some(({ failed, hops }) => failed && hops.some(isConnection))
  const emptied = claims.flatMap((claim) => (claim.type === 'endpoints' && claim.count === 0 ? claim.object : []))
  const blamed = [...emptied, ...chapter.steps.flatMap(({ failed, about }) => (failed ? about : []))]
  const isBlamed = blamed.some((key) => key === thing || key.replace(/\/.*\//, '/') === thing)
  return isBlamed || instants.some((instant) => wasBroken(thing, instant))
}

/** A Service's count holds from the chapter that tells it until the next that does. */
function standingClaims(told: readonly (readonly Claim[])[], index: number): Claim[] {
  const countsIn = (chapters: typeof told): Map<string, Claim> =>
    new Map(chapters.flat().flatMap((claim) => (claim.type === 'endpoints' ? [[claim.object, claim] as const] : [])))
  const [own, later] = [countsIn(told.slice(index, index + 1)), countsIn(told.slice(index + 1))]
  return [...countsIn(told.slice(0, index)).values()].filter(({ object }) => later.has(object) && !own.has(object))
}

/** Lists what is wrong with a scene, whatever its sentence claims. */
function flawsOf({ chapter, map, isAside }: Scene, before: Scene | undefined): string[] {
  const idle = map.owners.filter(({ kind, text }) => kind === 'Service' && /^(0|no) /.test(text))
  const hasExit = chapter.steps.some(({ type, about }) => type === 'exited' && about.some((key) => podOf(map, key)))
  const clockBefore = before?.isAside === isAside ? before.map.clock : ''
  return [
    ...map.labelsOnWires.map((label) => `the label "${label}" lies on a wire`),
    ...idle.flatMap(({ name, mark }) =>
      mark === 'running' ? `Service ${name} is green without a ready endpoint` : [],
    ),
    ...(chapter.failed && hasExit && map.red.length === 0 ? ['the chapter is red, but nothing on the map is'] : []),
    ...(stepsBack(clockBefore, map.clock) ? [`the clock steps back from ${clockBefore} to ${map.clock}`] : []),
  ]
}

/** A story may pass midnight. */
const stepsBack = (from: string, to: string): boolean =>
  to !== '' && to < from && !(from.startsWith('23') && to.startsWith('00'))

const count = (tally: Record<string, number>, key: string): void => void (tally[key] = (tally[key] ?? 0) + 1)

/** Adds the scenes of one story to `verdict`. */
export function judgeStory(scenes: readonly Scene[], verdict: Verdict): void {
  const path = scenes.filter(({ isAside }) => !isAside).map(({ chapter }) => claimsOf(chapter))
  for (const [index, scene] of scenes.entries()) {
    const { place, chapter, map, isAside } = scene
    const miss = (text: string): number => verdict.misses.push(`${place}: ${text} | ${chapter.sentence}`)
    verdict.chapters++
    for (const type of new Set(unknownTypes(chapter))) miss(`the judge does not know the type "${type}"`)
    for (const flaw of flawsOf(scene, scenes[index - 1])) miss(flaw)
    const claims = isAside ? claimsOf(chapter) : [...path[index]!, ...standingClaims(path, index)]
    for (const claim of claims) {
      if (!isDrawable(claim, map)) {
        count(verdict.undrawn, partsOf(claim.object).kind)
        continue
      }
      count(verdict.compared, claim.type)
      const drawn = difference(claim, map)
      if (drawn !== undefined) miss(`[${Object.values(claim).join(' ')}] but the map draws ${drawn}`)
    }
    for (const thing of map.red) {
      count(verdict.compared, 'red')
      if (!hasFailed(thing, scene, claims)) miss(`[red ${thing}] but it has not failed`)
    }
  }
}
