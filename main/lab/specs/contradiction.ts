/** A stored lab keeps its cluster, so a flag that asks for another cluster cannot take effect. */
import { jsonEqual } from '../../api/machinery/equality.ts'
import { isRelease, releaseOf } from '../../api/machinery/releases.ts'
import { hasExplicitSeed } from '../../cluster/spec/seed.ts'
import { isDualStack, type ClusterSpec } from '../../cluster/spec/spec.ts'
import { versionOfSpec } from '../../cluster/spec/version-spec.ts'
import { counted } from '../../text/number.ts'

export const specNames = ['standard', 'single', 'ha', 'bare', 'empty', 'example']
export const clusterFlags = [
  'spec',
  'nodes',
  'kubernetes-version',
  'cloud',
  'dual-stack',
  'container-runtime',
  'seed',
] as const

type ClusterFlag = (typeof clusterFlags)[number]
export type GivenFlags = Readonly<Partial<Record<ClusterFlag, unknown>>>

export interface Contradiction {
  readonly flag: ClusterFlag
  /** What the lab has, and what the flag asks for, such as "3 workers". */
  readonly stored: string
  readonly wanted: string
}

/** One thing that a flag can say about a cluster. */
interface Trait {
  /** The flag that sets it, besides `--spec`. */
  readonly flag?: ClusterFlag
  /** Whether `--spec` with a name says it. A spec file says everything. */
  readonly isNamed?: boolean
  readonly text: (spec: ClusterSpec) => string
}

const countOf = ({ machines }: ClusterSpec, role: string): number =>
  machines.filter((machine) => machine.role === role && !machine.jumpBox).length

function contents({ empty, bare, example }: ClusterSpec): string {
  if (empty) return 'empty machines'
  if (bare) return 'bare machines'
  return example ? 'the example shop' : 'a plain cluster'
}

function traitsFor(given: GivenFlags, wanted: ClusterSpec): Trait[] {
  // A release stands for each of its patch versions.
  const namesRelease = isRelease(String(given['kubernetes-version']).replace(/^v/, ''))
  const version = (spec: ClusterSpec): string | undefined =>
    namesRelease ? releaseOf(versionOfSpec(spec)) : versionOfSpec(spec).slice(1)
  const runtimes = ({ machines }: ClusterSpec): string[] => [...new Set(machines.map((each) => each.containerRuntime))]
  const seed: Trait = { flag: 'seed', text: (spec) => `the seed ${spec.seed}` }
  return [
    { isNamed: true, text: contents },
    { isNamed: true, text: (spec) => counted(countOf(spec, 'control-plane'), 'control-plane node') },
    { flag: 'nodes', text: (spec) => counted(countOf(spec, 'worker'), 'worker') },
    // The specs "single" and "standard" differ in nothing else.
    ...(given.spec === 'single' || given.spec === 'standard'
      ? [{ isNamed: true, text: (spec: ClusterSpec) => (countOf(spec, 'worker') > 0 ? 'workers' : 'a single node') }]
      : []),
    { flag: 'kubernetes-version', text: (spec) => `Kubernetes ${version(spec)}` },
    { flag: 'cloud', text: (spec) => (spec.cloud ? 'a cloud' : 'no cloud') },
    { flag: 'dual-stack', text: (spec) => (isDualStack(spec) ? 'IPv4 and IPv6' : 'only IPv4') },
    { flag: 'container-runtime', text: (spec) => runtimes(spec).sort().join(' and ') },
    ...(hasExplicitSeed(wanted) ? [seed] : []),
  ]
}

/** What only a spec file can say. */
const fileFields = {
  machines: 'machines',
  cloud: 'cloud settings',
  images: 'images',
  rateLimits: 'rate limits',
  kind: 'kind settings',
} as const

function firstDifference(given: GivenFlags, wanted: ClusterSpec, stored: ClusterSpec): Contradiction | undefined {
  const hasFile = given.spec !== undefined && !specNames.some((name) => name === given.spec)
  for (const { flag, isNamed, text } of traitsFor(given, wanted)) {
    const hasFlag = flag !== undefined && given[flag] !== undefined
    if ((hasFlag || hasFile || (isNamed && given.spec !== undefined)) && text(wanted) !== text(stored))
      return { flag: hasFlag ? flag : 'spec', stored: text(stored), wanted: text(wanted) }
  }
  if (!hasFile) return undefined
  const fields = Object.keys(fileFields) as (keyof typeof fileFields)[]
  const field = fields.find((each) => !jsonEqual(wanted[each], stored[each]))
  return field && { flag: 'spec', stored: `its own ${fileFields[field]}`, wanted: `other ${fileFields[field]}` }
}

/**
 * Finds a flag that fits the stored lab neither as it is nor as it was created. `wanted` is the spec that the flags
 * would give a new lab. A flag that was not given asks for nothing.
 */
export function contradiction(given: GivenFlags, wanted: ClusterSpec, stored: ClusterSpec): Contradiction | undefined {
  const { initialMachines: machines } = stored
  if (machines && !firstDifference(given, wanted, { ...stored, machines })) return undefined
  return firstDifference(given, wanted, stored)
}
