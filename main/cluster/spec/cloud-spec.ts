import { parseNodeLabels } from './node-labels.ts'
import { SpecError } from './spec-error.ts'

/** The simulated cloud that runs a cluster's instances. */
export interface CloudSpec {
  readonly region: string
  readonly zones: readonly string[]
  /** The groups of instances that the cluster autoscaler scales. Without any, no autoscaler is installed. */
  readonly nodeGroups: readonly NodeGroupSpec[]
}

export interface NodeGroupSpec {
  readonly name: string
  readonly min: number
  readonly max: number
  readonly cpuMillis: number
  readonly memoryBytes: number
  readonly podsMax: number
  readonly labels: Readonly<Record<string, string>>
}

const gibibyte = 1024 ** 3
export const cloudFields = ['region', 'zones', 'nodeGroups']
export const nodeGroupFields = ['name', 'min', 'max', 'cpu', 'memoryGiB', 'pods', 'labels']
export const groupNodesMax = 500

/** The default cloud: one region with three zones, and no node groups. */
export const defaultCloud: CloudSpec = {
  region: 'orbit-1',
  zones: ['orbit-1a', 'orbit-1b', 'orbit-1c'],
  nodeGroups: [],
}

/** Parses a spec's `cloud` field: `true`, or the fields that differ from the default cloud. Throws SpecError. */
export function parseCloud(value: unknown): CloudSpec {
  if (value === true) return defaultCloud
  const given = mapping(value, 'cloud', cloudFields)
  const region = given.region === undefined ? defaultCloud.region : label(given.region, 'cloud.region')
  const zones =
    given.zones === undefined
      ? ['a', 'b', 'c'].map((letter) => `${region}${letter}`)
      : listOf(given.zones, 'cloud.zones').map((zone, index) => label(zone, `cloud.zones[${index}]`))
  if (zones.length === 0) throw new SpecError('cloud.zones must have at least one entry')
  const nodeGroups = given.nodeGroups === undefined ? [] : listOf(given.nodeGroups, 'cloud.nodeGroups').map(parseGroup)
  const names = nodeGroups.map(({ name }) => name)
  const twice = names.find((name, index) => names.indexOf(name) !== index)
  if (twice !== undefined) throw new SpecError(`two node groups are named "${twice}"`)
  return { region, zones, nodeGroups }
}

function parseGroup(value: unknown, index: number): NodeGroupSpec {
  const where = `cloud.nodeGroups[${index}]`
  const given = mapping(value, where, nodeGroupFields)
  const number = (field: string, usual: number, max: number): number => {
    const found = given[field] ?? usual
    if (!Number.isInteger(found) || (found as number) < 0 || (found as number) > max)
      throw new SpecError(`${where}.${field} must be a whole number from 0 to ${max}, not ${JSON.stringify(found)}`)
    return found as number
  }
  const min = number('min', 0, groupNodesMax)
  const max = number('max', 3, groupNodesMax)
  if (max < min) throw new SpecError(`${where}.max must be at least its min`)
  return {
    name: label(given.name, `${where}.name`),
    min,
    max,
    cpuMillis: number('cpu', 4, 1_024) * 1_000,
    memoryBytes: number('memoryGiB', 8, 16_384) * gibibyte,
    podsMax: number('pods', 110, 1_000),
    labels: parseNodeLabels(given.labels ?? {}, where),
  }
}

function mapping(value: unknown, what: string, known: readonly string[]): Record<string, unknown> {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw new SpecError(`${what} must be a mapping${what === 'cloud' ? ' or true' : ''}`)
  for (const key of Object.keys(value))
    if (!known.includes(key))
      throw new SpecError(`unknown field "${key}" in ${what}; valid fields are ${known.join(', ')}`)
  return value as Record<string, unknown>
}

function listOf(value: unknown, what: string): unknown[] {
  if (!Array.isArray(value)) throw new SpecError(`${what} must be a list`)
  return value
}

function label(value: unknown, what: string): string {
  if (typeof value !== 'string' || !/^[a-z0-9]([-a-z0-9]{0,40}[a-z0-9])?$/.test(value))
    throw new SpecError(`${what} must be a DNS label of at most 42 characters`)
  return value
}
