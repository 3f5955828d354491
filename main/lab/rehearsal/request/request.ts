import {
  defaultSeeds,
  rehearsalLimits,
  type Assumptions,
  type ObjectId,
  type RehearsalInput,
  type RehearsalNote,
  type RehearsalObject,
} from '../../../../preload/contract/rehearsal.ts'
import { defaultRelease, initialVersion, nearestRelease } from '../../../api/machinery/releases.ts'
import { givenManifests } from '../../../cli/manifests/documents.ts'
import { InputError, placeOf } from '../../../cli/manifests/manifest.ts'
import { readPaths, type Contents, type ReadManifest } from '../../../cli/manifests/read-paths.node.ts'
import { SpecError } from '../../../cluster/spec/spec-error.ts'
import { versionNamed } from '../../../cluster/spec/version-spec.ts'
import { epochOf } from '../../../experiments/rehearsal/input/cluster-spec.ts'
import { assumptionsFor, checkAssumptions } from '../../../experiments/rehearsal/input/input.ts'
import { idOf, isWorkload, keyOfId, namesOf } from '../../../experiments/rehearsal/input/objects.ts'
import { mergeAssumptions, readAssumptions } from './assumptions.ts'
import { omissionOf, validateManifests, type Omission } from './validate.ts'
import { readWaivers } from './waivers.ts'

/** One release of an application. */
export interface Source {
  readonly paths?: readonly string[] | undefined
  readonly objects?: readonly object[] | undefined
  /** For charts, as Helm's flags. */
  readonly values?: readonly string[] | undefined
  readonly set?: readonly string[] | undefined
  readonly setString?: readonly string[] | undefined
}

/** What the command's flags, or the options of the package's `rehearse`, ask for. */
export interface RehearsalRequest extends Source, Omit<RehearsalInput, 'objects' | 'from' | 'unchosen'> {
  readonly from?: Source | undefined
  readonly releaseName?: string | undefined
  /** Default: all. The others are not installed. */
  readonly workloads?: readonly string[] | undefined
  readonly assumptionsFile?: string | undefined
  readonly waiversFile?: string | undefined
  readonly skipUnknownKinds?: boolean | undefined
  readonly ignoreUnknownFields?: boolean | undefined
  /** Reads the path `-`. */
  readonly standardInput?: () => Promise<Uint8Array>
}

export interface Prepared {
  readonly input: RehearsalInput
  readonly omitted: readonly Omission[]
  /** From rendering. */
  readonly notes: readonly RehearsalNote[]
  /** Where each workload is defined, by `keyOfId`. */
  readonly sources: ReadonlyMap<string, string>
  /** How a kustomization's own patches name each of its objects, by `keyOfId`. */
  readonly patchNames: ReadonlyMap<string, ReadManifest['patchName']>
}

/** What a chart's `.Capabilities` has besides the built-in kinds, since a rehearsal serves HTTPRoutes. */
const customKinds = ['GatewayClass', 'Gateway', 'HTTPRoute'].map((kind) => `gateway.networking.k8s.io/v1/${kind}`)

const objectOf = ({ object }: ReadManifest): RehearsalObject => object as RehearsalObject

/** Reads, renders and validates a request's files. Throws InputError or RehearsalError. */
export async function prepare(request: RehearsalRequest): Promise<Prepared> {
  const { namespace = 'default', seeds, scenarios, cluster, fixes, failOn, waiversFile } = request
  const waivers = [...(request.waivers ?? []), ...(waiversFile === undefined ? [] : readWaivers(waiversFile))]
  const version = versionOf(cluster?.kubernetesVersion)
  const seed = Math.min(...(seeds?.length ? seeds : defaultSeeds).slice(0, rehearsalLimits.seedsMax))
  const read = async ({ paths = [], objects = [], values = [], set = [], setString = [] }: Source, name: string) => {
    const contents = await readPaths(paths, {
      ...{ values, set, setString, releaseName: request.releaseName, namespace, version, customKinds },
      ...{ seed, now: epochOf({ seed }), standardInput: request.standardInput },
      ignored: [request.assumptionsFile, waiversFile].filter((path) => path !== undefined),
    })
    if (!contents.hasChart && values.length + set.length + setString.length > 0)
      throw new InputError(`values apply only to a chart, and there is none in ${paths.join(', ') || name}`)
    for (const each of givenManifests(objects, name)) contents.manifests.push({ ...each, source: each.file })
    return contents
  }
  const current = await read(request, 'objects')
  const previous = request.from && (await read(request.from, 'from.objects'))
  if (request.releaseName !== undefined && !current.hasChart && !previous?.hasChart)
    throw new InputError('a release name applies only to a chart, and the input has none')

  const idsOf = (manifests: readonly ReadManifest[]): ObjectId[] =>
    manifests
      .map(objectOf)
      .filter(isWorkload)
      .map((object) => idOf(object, namespace))
  const all = idsOf(current.manifests)
  const isChosen = chooser(request.workloads, all)
  const chosen = all.filter(isChosen)
  if (chosen.length > rehearsalLimits.workloadsMax)
    throw new InputError(
      `the input has ${chosen.length} workloads, and the limit is ${rehearsalLimits.workloadsMax}; ` +
        'name fewer files, or choose some with --workload',
    )
  const accept = ({ manifests }: Contents): { accepted: ReadManifest[]; omitted: Omission[] } => {
    const others = new Set(manifests.filter((each) => !idsOf([each]).every(isChosen)))
    const options = { ...request, release: nearestRelease(version), namespace }
    const { accepted, omitted } = validateManifests(
      manifests.filter((each) => !others.has(each)),
      options,
    )
    return { accepted, omitted: [...omitted, ...[...others].map((each) => omissionOf(each, 'not chosen'))] }
  }
  const { accepted, omitted } = accept(current)
  if (chosen.length === 0) throw noWorkload(request, current.manifests)
  const before = previous && accept(previous)
  return {
    input: {
      objects: accepted.map(objectOf),
      from: before?.accepted.map(objectOf),
      assumptions: assumptionsOf(request, all, chosen),
      unchosen: current.manifests.filter((each) => !idsOf([each]).every(isChosen)).map(objectOf),
      ...{ namespace, seeds, scenarios, cluster, fixes, failOn, waivers },
    },
    omitted: unique([...omitted, ...(before?.omitted ?? [])], ({ object, reason }) => `${object}\n${reason}`),
    notes: unique([...current.notes, ...(previous?.notes ?? [])], ({ feature }) => feature),
    patchNames: new Map(accepted.map((each) => [keyOfId(idOf(objectOf(each), namespace)), each.patchName])),
    sources: new Map(
      accepted.flatMap((each) => idsOf([each]).map((id) => [keyOfId(id), placeOf({ ...each, file: each.source })])),
    ),
  }
}

const unique = <T>(items: readonly T[], keyOf: (item: T) => string): T[] =>
  items.filter((item, index) => items.findIndex((other) => keyOf(other) === keyOf(item)) === index)

function versionOf(given: string | undefined): string {
  try {
    return given === undefined ? initialVersion(defaultRelease) : versionNamed(given, 'the Kubernetes version')
  } catch (error) {
    throw error instanceof SpecError ? new InputError(error.message) : error
  }
}

/** Kinds are matched without case, as kubectl's `deployment/web` is. */
function chooser(names: readonly string[] | undefined, all: readonly ObjectId[]): (id: ObjectId) => boolean {
  if (!names?.length) return () => true
  const isNamed = (id: ObjectId, name: string): boolean =>
    namesOf(id).some((each) => each.toLowerCase() === name.toLowerCase())
  const unknown = names.find((name) => !all.some((id) => isNamed(id, name)))
  if (unknown !== undefined && all.length > 0) {
    const listed = all.slice(0, 10).map(({ kind, name }) => `${kind}/${name}`)
    throw new InputError(`the input has no workload "${unknown}"; it has ${listed.join(', ')}${all[10] ? ', …' : ''}`)
  }
  return (id) => names.some((name) => isNamed(id, name))
}

function noWorkload({ paths = [] }: RehearsalRequest, manifests: readonly ReadManifest[]): InputError {
  const kinds = [...new Set(manifests.map(({ object }) => object.kind))]
  const place = paths.map((path) => (path === '-' ? 'standard input' : path)).join(', ') || 'the input'
  return new InputError(
    `${place}: no workload to rehearse. Expected a Deployment, StatefulSet, DaemonSet, ReplicaSet or Pod, ` +
      `and found ${kinds.length === 0 ? 'no objects' : `only ${kinds.slice(0, 10).join(', ')}`}`,
  )
}

function assumptionsOf(
  { assumptionsFile, assumptions = {} }: RehearsalRequest,
  all: readonly ObjectId[],
  chosen: readonly ObjectId[],
): Assumptions {
  checkAssumptions(assumptions, all)
  const given = mergeAssumptions(
    assumptionsFile === undefined ? {} : readAssumptions(assumptionsFile, all),
    assumptions,
  )
  const checked = checkAssumptions(given, all)
  const setsShutdown = [given, ...Object.values(checked.workloads)].some((each) => each.shutdownSeconds !== undefined)
  if (setsShutdown && !all.some((id) => assumptionsFor(checked, id).sigterm === 'serve'))
    throw new InputError('a shutdown time applies only if the behaviour on SIGTERM is "serve"')
  const keys = new Set(chosen.flatMap(namesOf))
  return {
    ...checked,
    workloads: Object.fromEntries(Object.entries(checked.workloads).filter(([key]) => keys.has(key))),
  }
}
