/** Finds the objects that a command line is about, and offers their parts. */
import type { Container, Node, PodSpec } from '../../../../api/generated/types.ts'
import { candidate, type Candidate, type Choices } from '../../../../api/machinery/flags/candidate.ts'
import type { KubeObject } from '../../../../api/machinery/object.ts'
import type { CommandContext } from '../../command.ts'
import { storedRevisions } from '../../commands/rollout/controller-revisions.ts'
import { revisionsOf, type Revision } from '../../commands/rollout/history.ts'
import { objectPath } from '../../resources/objects.ts'
import { requestJson } from '../../resources/requests.ts'
import type { Info } from '../../resources/visit.ts'
import { podSpecOf } from '../candidates.ts'
import { orNone } from './objects.ts'

/** Commands whose first argument is a name, with the type that it has. */
export const impliedTypes: Readonly<Record<string, string>> = {
  ...Object.fromEntries(['logs', 'exec', 'attach', 'port-forward', 'debug', 'top pod'].map((path) => [path, 'pods'])),
  ...Object.fromEntries(['cordon', 'uncordon', 'drain', 'top node'].map((path) => [path, 'nodes'])),
  'certificate approve': 'certificatesigningrequests',
  'certificate deny': 'certificatesigningrequests',
  'create token': 'serviceaccounts',
}

export interface Subject {
  /** Pods, if the line names no type. */
  readonly type: string
  readonly name: string | undefined
}

export function subjectOf({ path, args }: CommandContext): Subject {
  const [first, second] = args
  if (path === 'kubectl cp') return { type: 'pods', name: /([^/\s]+):/.exec(args.join(' '))?.[1] }
  if (first?.includes('/')) return { type: first.split('/')[0]!, name: first.split('/')[1] }
  const implied = impliedTypes[path.replace('kubectl ', '')]
  return implied ? { type: implied, name: first } : { type: first ?? 'pods', name: second }
}

/** Enough objects to show which keys and values are in use, and few enough to fetch at a keystroke. */
const sampleSize = 50

/** The named object, or else some objects of the type. */
export function sampleOf<T = KubeObject>(context: CommandContext, { type, name }: Subject): Promise<readonly T[]> {
  return orNone(async () => {
    const path = objectPath(await context.factory.mapper().byName(type), context.factory.namespace(), name)
    if (name !== undefined) return [await requestJson<T>(context, 'GET', path)]
    return (await requestJson<{ items: T[] }>(context, 'GET', `${path}?limit=${sampleSize}`)).items
  })
}

export async function namedObject<T = KubeObject>(context: CommandContext): Promise<T | undefined> {
  const subject = subjectOf(context)
  return subject.name === undefined ? undefined : (await sampleOf<T>(context, subject))[0]
}

export async function containersOf(context: CommandContext): Promise<(Container & { readonly role: string })[]> {
  const object = await namedObject<KubeObject & { spec?: { jobTemplate?: KubeObject } }>(context)
  const spec = await podSpecOf(context, object?.spec?.jobTemplate ?? object)
  return [
    ...(spec?.containers ?? []).map((container) => ({ ...container, role: 'Runs' })),
    ...(spec?.initContainers ?? []).map((container) => ({ ...container, role: 'Init container, runs' })),
    ...(spec?.ephemeralContainers ?? []).map((container) => ({ ...container, role: 'Debug container, runs' })),
  ]
}

export async function containerChoices(context: CommandContext): Promise<Candidate[]> {
  return (await containersOf(context)).map(({ name, image, role }) => candidate(name, `${role} ${image}`))
}

/** The images that pods of the namespace run. The shell adds the catalogue. */
export async function imageChoices(context: CommandContext): Promise<Choices> {
  const own = await containersOf(context)
  const pods = await sampleOf<{ spec?: { containers?: Container[] } }>(context, { type: 'pods', name: undefined })
  const inUse = [...own, ...pods.flatMap(({ spec }) => spec?.containers ?? [])].flatMap(({ image }) => image ?? [])
  return { candidates: [...new Set(inUse)].map((image) => candidate(image, 'In use here')), imagesAfter: '' }
}

/** A workload's revisions, the newest first, each with its images. */
export async function revisionChoices(context: CommandContext): Promise<Choices> {
  const object = await namedObject<Info['object']>(context)
  if (!object) return { candidates: [] }
  const resource = await context.factory.mapper().byName(subjectOf(context).type)
  const info = { resource, object, name: object.metadata.name, namespace: context.factory.namespace(), source: '' }
  const revisions: Revision[] = await (resource.kind === 'Deployment' ? revisionsOf : storedRevisions)(context, info)
  const imagesOf = ({ template }: Revision): string =>
    ((template.spec as PodSpec | undefined)?.containers ?? []).map(({ image }) => image).join(', ')
  return {
    candidates: revisions.toReversed().map((revision) => candidate(String(revision.number), imagesOf(revision))),
  }
}

export async function taintRemovals(context: CommandContext): Promise<Candidate[]> {
  const taints = (await namedObject<Node>(context))?.spec?.taints ?? []
  return taints.map(({ key, effect }) => candidate(`${key}:${effect}-`, 'Remove this taint'))
}
