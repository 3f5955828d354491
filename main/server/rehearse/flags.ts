import { parseArgs } from 'node:util'
import {
  defaultAssumptions,
  defaultSeeds,
  rehearsalLimits,
  scenarioNames,
  severities,
  sigtermBehaviors,
  type AppAssumptions,
  type Assumptions,
  type ScenarioName,
} from '../../../preload/contract/rehearsal.ts'
import { LabUsageError } from '../../lab/errors/usage-error.ts'
import type { RehearsalRequest } from '../../lab/rehearsal/request/request.ts'
import { versionNamed } from '../../lab/specs/specs.ts'

const { startupSeconds, requestSeconds, sigterm, shutdownSeconds, propagationSeconds } = defaultAssumptions

export const usage = `Find out what a rollout, a drain or a node failure does to your manifests, in simulated clusters.
Your images do not run. No kubeconfig is read, nothing is downloaded, and your files are not changed.

Usage:
  orrery rehearse PATH… [flags]

PATH is a manifest file, a folder of them, - for standard input, a kustomization, or a chart's folder or archive.

Input:
  -f, --values FILE        a chart's values; also --set KEY=VALUE and --set-string KEY=VALUE, as in Helm
  --release-name NAME      (default: the chart's name)
  -n, --namespace NAME     for objects that name none (default "default")
  --from PATH              the previous release, for the scenario upgrade; it takes its own
                           --from-values, --from-set and --from-set-string
  --workload NAME,…        install only these workloads: NAME, Kind/NAME or NAMESPACE/Kind/NAME
  --skip-unknown-kinds     leave out objects whose CustomResourceDefinition is missing
  --ignore-unknown-fields  drop fields that the API does not have

Runs:
  --scenario NAME,…        ${scenarioNames.join(', ')}
                           (default: all; upgrade only with --from)
  --seeds N                runs of each scenario, up to ${rehearsalLimits.seedsMax} (default ${defaultSeeds.length})
  --first-seed N           (default ${defaultSeeds[0]})
  --no-fixes               do not run again with the usual fixes
  --jobs N                 processes (default: one for each core)

Cluster:
  --nodes N, --zones N     workers, and the zones that they are spread over (default 3 and 3)
  --node-cpu N             CPUs of each worker (default: enough for the requests)
  --node-memory GIB        memory of each worker (default: enough for the requests)
  --kubernetes-version V   as for orrery serve

Assumptions. A time is seconds, or such as 250ms. Write WORKLOAD=VALUE in the first four for one workload.
  --startup-time TIME      from a container's start until it listens (default ${startupSeconds}s)
  --request-time TIME      to answer a request (default ${requestSeconds}s)
  --sigterm BEHAVIOUR      exit at once, finish open requests, serve on, or ignore it (default ${sigterm})
  --shutdown-time TIME     how long it serves on, with --sigterm serve (default ${shutdownSeconds}s)
  --propagation MIN-MAX    until proxies learn of an endpoint change (default ${propagationSeconds.min}s-${propagationSeconds.max}s)
  --assumptions FILE       the same from a YAML file; flags override it

Verdict:
  --fail-on SEVERITY       the lowest that exits with 1: ${severities.join(', ')} (default minor)
  --waivers FILE           a YAML list of accepted findings, each with a reason and any of workload, target,
                           scenario, kind and id: - {target: Service/leader, reason: labelled at run time}

Output:
  -o, --output FORMAT      text, json or junit (default text)
  --junit-file FILE        also write the JUnit report to this file
  --save-replays FOLDER    save a file for each finding, to open in the window

Exit codes: 0 no findings, 1 findings, 2 invalid flags, 3 could not test.
`

const formats = ['text', 'json', 'junit'] as const

export interface RehearseFlags {
  readonly request: RehearsalRequest
  readonly output: (typeof formats)[number]
  readonly junitFile: string | undefined
  readonly replayFolder: string | undefined
  readonly jobs: number | undefined
}

const one = { type: 'string' } as const
const many = { type: 'string', multiple: true } as const
const flag = { type: 'boolean' } as const
const options = {
  values: { ...many, short: 'f' },
  set: many,
  'set-string': many,
  'release-name': one,
  namespace: { ...one, short: 'n' },
  from: many,
  'from-values': many,
  'from-set': many,
  'from-set-string': many,
  workload: many,
  'skip-unknown-kinds': flag,
  'ignore-unknown-fields': flag,
  scenario: many,
  seeds: one,
  'first-seed': one,
  'no-fixes': flag,
  jobs: one,
  nodes: one,
  zones: one,
  'node-cpu': one,
  'node-memory': one,
  'kubernetes-version': one,
  'startup-time': many,
  'request-time': many,
  sigterm: many,
  'shutdown-time': many,
  propagation: one,
  assumptions: one,
  'fail-on': one,
  waivers: one,
  output: { ...one, short: 'o' },
  'junit-file': one,
  'save-replays': one,
  help: { ...flag, short: 'h' },
} as const

type Values = ReturnType<typeof parseArgs<{ options: typeof options }>>['values']

function refuse(message: string): never {
  throw new LabUsageError(message)
}

/** Throws LabUsageError. */
export function parseRehearseFlags(argv: readonly string[]): RehearseFlags | 'help' {
  let values: Values
  let paths: string[]
  let kubernetesVersion: string | undefined
  try {
    ;({ values, positionals: paths } = parseArgs({ args: [...argv], options, allowPositionals: true }))
    const version = values['kubernetes-version']
    kubernetesVersion = version === undefined ? undefined : versionNamed(version, '--kubernetes-version')
  } catch (error) {
    refuse((error as Error).message.split('\n')[0]!.replace(/\.? To specify .*$/, ''))
  }
  if (values.help) return 'help'
  for (const [name, value] of Object.entries(values)) if ([value].flat().includes('')) refuse(`--${name} needs a value`)
  if (paths.length === 0 || paths.includes(''))
    refuse(
      values.values
        ? '-f names the values of a chart; give manifests without it, as in: orrery rehearse app.yaml'
        : 'name the manifests, kustomization or chart, as in: orrery rehearse app.yaml',
    )
  if ([...paths, ...(values.from ?? [])].filter((path) => path === '-').length > 1)
    refuse('standard input can be read only once')
  if ([...(values.values ?? []), ...(values['from-values'] ?? []), values.assumptions, values.waivers].includes('-'))
    refuse('only manifests can be read from standard input')
  for (const name of ['from-values', 'from-set', 'from-set-string'] as const)
    if (values[name] && !values.from) refuse(`--${name} needs --from`)
  const { namespace } = values
  if (namespace !== undefined && !/^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/.test(namespace))
    refuse(`--namespace must be lower-case letters, digits and dashes, not "${namespace}"`)
  const whole = (
    name: 'seeds' | 'first-seed' | 'jobs' | 'nodes' | 'zones' | 'node-cpu' | 'node-memory',
    min: number,
    max: number,
  ) => {
    const text = name === 'node-memory' ? values[name]?.replace(/GiB?$/, '') : values[name]
    if (text !== undefined && !(/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max))
      refuse(`--${name} must be a whole number from ${min} to ${max}, not "${values[name]}"`)
    return text === undefined ? undefined : Number(text)
  }
  const length = whole('seeds', 1, rehearsalLimits.seedsMax) ?? defaultSeeds.length
  const first = whole('first-seed', 0, 2 ** 32 - length) ?? defaultSeeds[0]!
  const givenNodes = whole('nodes', 1, rehearsalLimits.nodesMax)
  const zones = whole('zones', 1, Math.min(givenNodes ?? 26, 26))
  return {
    request: {
      ...{ paths, values: listed(values.values), set: values.set, setString: values['set-string'] },
      from: values.from && {
        paths: values.from,
        values: listed(values['from-values']),
        set: values['from-set'],
        setString: values['from-set-string'],
      },
      releaseName: values['release-name'],
      namespace,
      workloads: listed(values.workload),
      skipUnknownKinds: values['skip-unknown-kinds'],
      ignoreUnknownFields: values['ignore-unknown-fields'],
      scenarios: scenariosOf(values),
      seeds: Array.from({ length }, (_, index) => first + index),
      fixes: !values['no-fixes'],
      cluster: {
        nodes: givenNodes ?? (zones !== undefined && zones > 3 ? zones : undefined),
        zones,
        cpu: whole('node-cpu', 1, 1_024),
        memoryGiB: whole('node-memory', 1, 16_384),
        kubernetesVersion,
      },
      assumptions: assumptionsOf(values),
      assumptionsFile: values.assumptions,
      failOn: oneOf('fail-on', values['fail-on'] ?? 'minor', severities),
      waiversFile: values.waivers,
    },
    output: oneOf('output', values.output ?? 'text', formats),
    junitFile: values['junit-file'],
    replayFolder: values['save-replays'],
    jobs: whole('jobs', 1, 64),
  }
}

const listed = (values: readonly string[] | undefined): string[] | undefined =>
  values?.flatMap((each) => each.split(','))

function oneOf<T extends string>(name: string, text: string, choices: readonly T[]): T {
  return (
    choices.find((each) => each === text) ?? refuse(`--${name} must be one of ${choices.join(', ')}, not "${text}"`)
  )
}

function scenariosOf({ scenario, from }: Values): ScenarioName[] | undefined {
  const names = listed(scenario)?.map((name) => oneOf('scenario', name, scenarioNames))
  if (names && names.includes('upgrade') !== (from !== undefined))
    refuse(
      from ? '--from is used only by the scenario upgrade; add it to --scenario' : 'the scenario upgrade needs --from',
    )
  return names
}

function seconds(name: string, text: string): number {
  const [, amount, unit] = /^(\d*\.?\d+)(ms|s|m)?$/.exec(text) ?? []
  const value = unit === 'ms' ? Number(amount) / 1_000 : Number(amount) * (unit === 'm' ? 60 : 1)
  if (!(value <= rehearsalLimits.secondsMax))
    refuse(`--${name} must be a time such as 20s or 250ms, of at most ${rehearsalLimits.secondsMax}s, not "${text}"`)
  return value
}

function assumptionsOf(values: Values): Partial<Assumptions> {
  const fields = {
    'startup-time': 'startupSeconds',
    'request-time': 'requestSeconds',
    sigterm: 'sigterm',
    'shutdown-time': 'shutdownSeconds',
  } as const
  const byWorkload = new Map<string, Partial<AppAssumptions>>()
  for (const name of Object.keys(fields) as (keyof typeof fields)[])
    for (const word of values[name] ?? []) {
      const [, workload = '', text = ''] = /^(?:(.+)=)?(.*)$/s.exec(word)!
      const value = name === 'sigterm' ? oneOf(name, text, sigtermBehaviors) : seconds(name, text)
      byWorkload.set(workload, { ...byWorkload.get(workload), [fields[name]]: value })
    }
  const shared = byWorkload.get('')
  byWorkload.delete('')
  const assumptions = { ...shared, workloads: Object.fromEntries(byWorkload) }
  if (values.propagation === undefined) return assumptions
  const [min = 0, max = min, ...rest] = values.propagation.split('-').map((text) => seconds('propagation', text))
  if (max < min || rest.length > 0) refuse(`--propagation must be a range such as 1s-3s, not "${values.propagation}"`)
  return { ...assumptions, propagationSeconds: { min, max } }
}
