import {
  defaultAssumptions,
  defaultSeeds,
  findingKinds,
  rehearsalLimits,
  scenarioNames,
  severities,
  sigtermBehaviors,
  type AppAssumptions,
  type Assumptions,
  type ClusterShape,
  type ObjectId,
  type RehearsalInput,
  type RehearsalObject,
  type RehearsalRun,
  type ScenarioName,
  type Severity,
  type Waiver,
} from '../../../../preload/contract/rehearsal.ts'
import { SpecError } from '../../../cluster/spec/spec-error.ts'
import { versionNamed } from '../../../cluster/spec/version-spec.ts'
import { shapeFor } from './cluster-shape.ts'
import { idOf, isWorkload, keyOfId, namesOf, replicasOf } from './objects.ts'
import { waiverSelectors } from './waivers.ts'

/** The input cannot be rehearsed. The message is for the user. */
export class RehearsalError extends Error {}

/** An input that has been validated, with every default filled in. */
export interface CheckedInput extends Omit<RehearsalRun, 'scenario' | 'seed'> {
  readonly scenarios: readonly ScenarioName[]
  readonly seeds: readonly number[]
  readonly fixes: boolean
  readonly unchosen: readonly RehearsalObject[]
  readonly failOn: Severity
  readonly waivers: readonly Waiver[]
}

const appFields = ['startupSeconds', 'requestSeconds', 'sigterm', 'shutdownSeconds'] as const
const seedMax = 2 ** 32 - 1

/** Throws RehearsalError. */
export function checkInput(input: RehearsalInput): CheckedInput {
  fields(input, 'the input', [
    'objects',
    'from',
    'namespace',
    'assumptions',
    'scenarios',
    'seeds',
    'cluster',
    'fixes',
    'unchosen',
    'failOn',
    'waivers',
  ])
  const {
    namespace = 'default',
    seeds = defaultSeeds,
    fixes = true,
    unchosen = [],
    failOn = 'minor',
    waivers = [],
  } = input
  oneOf(failOn, 'failOn', severities)
  if (!isList(waivers) || waivers.length > rehearsalLimits.waiversMax)
    throw new RehearsalError(`the waivers must be a list of at most ${rehearsalLimits.waiversMax}`)
  if (typeof namespace !== 'string' || !/^[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?$/.test(namespace))
    refuse('the namespace', 'a DNS label', namespace)
  if (typeof fixes !== 'boolean') refuse('fixes', 'true or false', fixes)
  const objects = checkObjects(input.objects, namespace, 'the input')
  const from = input.from && checkObjects(input.from, namespace, 'the previous release')
  const workloads = objects.filter(isWorkload).map((object) => idOf(object, namespace))
  if (workloads.length === 0)
    throw new RehearsalError('the input has no workload: no Deployment, StatefulSet, DaemonSet, ReplicaSet or Pod')
  if (!isList(seeds) || seeds.length === 0 || seeds.length > rehearsalLimits.seedsMax)
    throw new RehearsalError(`there must be 1 to ${rehearsalLimits.seedsMax} seeds`)
  const { scenarios = scenarioNames.filter((name) => name !== 'upgrade' || from) } = input
  if (!isList(scenarios) || scenarios.length === 0) throw new RehearsalError('there must be at least one scenario')
  for (const name of scenarios) oneOf(name, 'a scenario', scenarioNames)
  if (scenarios.includes('upgrade') && !from)
    throw new RehearsalError('the scenario upgrade needs a previous release to upgrade from')
  return {
    objects,
    ...(from && { from }),
    namespace,
    assumptions: checkAssumptions(input.assumptions ?? {}, workloads),
    cluster: checkShape(input.cluster ?? {}, shapeFor(objects, namespace), from && shapeFor(from, namespace)),
    scenarios: scenarioNames.filter((name) => scenarios.includes(name)),
    seeds: [...new Set(seeds.map((seed) => whole(seed, 'a seed', 0, seedMax)))].sort((a, b) => a - b),
    fixes,
    unchosen,
    failOn,
    waivers: waivers.map(checkWaiver),
  }
}

/** The run of a report's `ReplayPoint`. `input` is the one that gave the report. */
export function describeRun(input: RehearsalInput, point: Pick<RehearsalRun, 'scenario' | 'seed'>): RehearsalRun {
  return runOf(checkInput(input), point.scenario, point.seed)
}

export function runOf(input: CheckedInput, scenario: ScenarioName, seed: number): RehearsalRun {
  const { objects, from, namespace, assumptions, cluster } = input
  return { objects, ...(scenario === 'upgrade' && from && { from }), namespace, assumptions, cluster, scenario, seed }
}

/** Validates a run from an untrusted source, with the limits of any input. Throws RehearsalError. */
export function checkRun(given: unknown): RehearsalRun {
  fields(given, 'the run', ['objects', 'from', 'namespace', 'assumptions', 'cluster', 'scenario', 'seed'])
  const { scenario, seed, ...rest } = given as RehearsalRun
  return runOf(checkInput({ ...rest, scenarios: [scenario], seeds: [seed] }), scenario, seed)
}

export function checkWaiver(waiver: Waiver): Waiver {
  fields(waiver, 'a waiver', [...waiverSelectors, 'reason'])
  if (typeof waiver.reason !== 'string' || waiver.reason.trim() === '')
    throw new RehearsalError('a waiver needs a reason')
  const given = waiverSelectors.filter((field) => waiver[field] !== undefined)
  if (given.length === 0) throw new RehearsalError(`a waiver needs at least one of ${waiverSelectors.join(', ')}`)
  for (const field of given)
    if (typeof waiver[field] !== 'string' || waiver[field] === '')
      refuse(`a waiver's ${field}`, 'a name', waiver[field])
  if (waiver.kind) oneOf(waiver.kind, "a waiver's kind", findingKinds)
  if (waiver.scenario) oneOf(waiver.scenario, "a waiver's scenario", scenarioNames)
  return { ...waiver, reason: waiver.reason.trim().replace(/\s+/g, ' ') }
}

/** A more specific key overrides a less specific one. */
export function assumptionsFor(assumptions: Assumptions, id: ObjectId | undefined): AppAssumptions {
  const { startupSeconds, requestSeconds, sigterm, shutdownSeconds, workloads } = assumptions
  return (id ? namesOf(id) : []).reduce<AppAssumptions>(
    (all, key) => (Object.hasOwn(workloads, key) ? { ...all, ...workloads[key] } : all),
    { startupSeconds, requestSeconds, sigterm, shutdownSeconds },
  )
}

function checkObjects(objects: readonly RehearsalObject[], namespace: string, what: string): RehearsalObject[] {
  const { objectsMax, workloadsMax, podsMax } = rehearsalLimits
  if (!isList(objects)) refuse(`the objects of ${what}`, 'a list', objects)
  const limit = (count: number, max: number, noun: string): void => {
    if (count > max) throw new RehearsalError(`${what} has ${count} ${noun}, and the limit is ${max}: rehearse a part`)
  }
  objects.forEach((object, index) => {
    const { apiVersion, kind, metadata } = (object ?? {}) as Partial<RehearsalObject>
    const texts = [apiVersion, kind, metadata?.name ?? metadata?.generateName]
    if (!texts.every((text) => typeof text === 'string' && text !== ''))
      throw new RehearsalError(`object ${index + 1} of ${what} needs apiVersion, kind and metadata.name`)
    if (typeof (metadata!.namespace ?? '') !== 'string')
      refuse(`the namespace of ${kind} ${metadata!.name}`, 'a string', metadata!.namespace)
  })
  const workloads = objects.filter(isWorkload)
  limit(workloads.length, workloadsMax, 'workloads')
  limit(objects.length, objectsMax, 'objects')
  limit(
    workloads.reduce((sum, object) => sum + Math.max(0, replicasOf(object, objects, namespace)), 0),
    podsMax,
    'replicas',
  )
  const seen = new Set<string>()
  for (const id of workloads.map((object) => idOf(object, namespace))) {
    if (id.name === '') throw new RehearsalError(`a ${id.kind} of ${what} has no metadata.name`)
    if (seen.has(keyOfId(id))) throw new RehearsalError(`${what} has ${id.kind} ${id.namespace}/${id.name} twice`)
    seen.add(keyOfId(id))
  }
  // A run must be the same after it has been saved as JSON.
  return JSON.parse(JSON.stringify(objects)) as RehearsalObject[]
}

export function checkAssumptions(given: Partial<Assumptions>, ids: readonly ObjectId[]): Assumptions {
  fields(given, 'the assumptions', [...appFields, 'propagationSeconds', 'workloads'])
  const { propagationSeconds = defaultAssumptions.propagationSeconds, workloads = {} } = given
  fields(propagationSeconds, 'propagationSeconds', ['min', 'max'])
  const min = seconds(propagationSeconds.min, 'propagationSeconds.min')
  const max = seconds(propagationSeconds.max, 'propagationSeconds.max')
  if (max < min) refuse('propagationSeconds.max', `at least ${min}`, max)
  fields(workloads, 'workloads')
  const known = new Set(ids.flatMap(namesOf))
  const overrides = Object.keys(workloads)
    .sort()
    .map((key): [string, Partial<AppAssumptions>] => {
      if (!known.has(key))
        throw new RehearsalError(`the assumptions name ${shown(key)}, which is no workload of the input`)
      fields(workloads[key], `the assumptions of ${key}`, appFields)
      return [key, checkApp(workloads[key]!)]
    })
  return {
    ...defaultAssumptions,
    ...checkApp(given),
    propagationSeconds: { min, max },
    workloads: Object.fromEntries(overrides),
  }
}

function checkApp(given: Partial<AppAssumptions>): Partial<AppAssumptions> {
  if (given.sigterm !== undefined) oneOf(given.sigterm, 'sigterm', sigtermBehaviors)
  return Object.fromEntries(
    appFields
      .filter((field) => given[field] !== undefined)
      .map((field) => [field, field === 'sigterm' ? given[field] : seconds(given[field], field)]),
  )
}

function checkShape(given: Partial<ClusterShape>, wanted: ClusterShape, previous = wanted): ClusterShape {
  fields(given, 'the cluster', ['nodes', 'zones', 'cpu', 'memoryGiB', 'kubernetesVersion'])
  const size = (field: 'nodes' | 'cpu' | 'memoryGiB', min: number, max: number): number =>
    whole(given[field] ?? Math.max(wanted[field], previous[field]), field, min, max)
  const nodes = size('nodes', 1, rehearsalLimits.nodesMax)
  try {
    return {
      nodes,
      zones: whole(given.zones ?? Math.min(nodes, wanted.zones), 'zones', 1, Math.min(nodes, 26)),
      cpu: size('cpu', 1, 1_024),
      memoryGiB: size('memoryGiB', 1, 16_384),
      ...(given.kubernetesVersion !== undefined && {
        kubernetesVersion: versionNamed(given.kubernetesVersion, 'kubernetesVersion'),
      }),
    }
  } catch (error) {
    throw error instanceof SpecError ? new RehearsalError(error.message) : error
  }
}

const isList = (value: unknown): boolean => Array.isArray(value)
const shown = (value: unknown): string => String(JSON.stringify(value)).slice(0, 80)

function refuse(what: string, expected: string, value: unknown): never {
  throw new RehearsalError(`${what} must be ${expected}, not ${shown(value)}`)
}

function oneOf(value: string, what: string, choices: readonly string[]): void {
  if (!choices.includes(value)) refuse(what, `one of ${choices.join(', ')}`, value)
}

function fields(value: unknown, what: string, known?: readonly string[]): void {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) refuse(what, 'a mapping', value)
  const unknown = known && Object.keys(value).find((key) => !known.includes(key))
  if (unknown !== undefined)
    throw new RehearsalError(`unknown field ${shown(unknown)} in ${what}; valid fields are ${known!.join(', ')}`)
}

function seconds(value: unknown, what: string): number {
  const { secondsMax } = rehearsalLimits
  if (typeof value !== 'number' || !(value >= 0 && value <= secondsMax))
    refuse(what, `from 0 to ${secondsMax} seconds`, value)
  return value
}

function whole(value: unknown, what: string, min: number, max: number): number {
  if (typeof value !== 'number' || !Number.isInteger(value) || value < min || value > max)
    refuse(what, `a whole number from ${min} to ${max}`, value)
  return value
}
