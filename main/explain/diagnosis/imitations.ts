/** Keeps the blame off a manifest when a failure may come from what a simulated program lacks. */
import type { Lack, PodAssumption } from '../../api/machinery/assumption.ts'
import { literal, prose } from '../../text/marked-text.ts'
import { kubectl, type Diagnosis } from './diagnosis.ts'
import { recordsOf } from './placeholders.ts'
import { containersOf } from './pod-settings.ts'
import { variablesOf } from './rules/container-inputs.ts'
import type { Snapshot, Stored } from './snapshot.ts'
import { logStep } from './wording.ts'
import { valuesOf } from './failure-terms.ts'

/** The findings about where and how a program answers. */
const ofServing: readonly string[] = ['probe', 'wrong-port', 'refused', 'error-answer', 'tls']
/** Such a setting changes the protocol or every path. */
const changesServing = /tls|ssl|secure|https|h2c|prefix/i

const pathOrPort = /\/[\w/-]+|(?<![\d.])\d+(?![\d.])/g

function serverOf({ origin, call }: Diagnosis, snapshot: Snapshot): Stored<'Pod'> | undefined {
  const { failure } = call ?? {}
  const called =
    failure && 'target' in failure && ((failure.type === 'http' && failure.proxied?.backend) || failure.target)
  if (called) return snapshot.get('Pod', called.name, called.namespace)
  if (origin.kind === 'Service') return snapshot.podsOf(origin as Stored<'Service'>)[0]
  return origin.kind === 'Pod' ? (origin as Stored<'Pod'>) : undefined
}

/** Reads the value of an option or a variable from the spec, since a record has only its name. */
function valueOf({ type, name }: Lack, { container }: PodAssumption, pod: Stored<'Pod'>, snapshot: Snapshot): string {
  const placed = containersOf(pod).find((each) => each.container.name === container)
  if (!placed) return ''
  const { container: spec, path } = placed
  if (type === 'variable')
    return variablesOf({ object: pod, snapshot, spec, path }).find((each) => each.name === name)?.value?.text ?? ''
  const words = [...(spec.command ?? []), ...(spec.args ?? [])].join(' ').split(/[\s=]+/)
  return words.includes(name) ? (words[words.indexOf(name) + 1] ?? '') : ''
}

/** Finds the route or feature for which the server itself answered that it is not simulated. */
function missingFeature({ call }: Diagnosis, records: readonly PodAssumption[]): PodAssumption | undefined {
  if (call?.failure.type !== 'http' || Number(call.failure.outcome) !== 501) return undefined
  const { path } = call.failure
  const all = records.filter(({ failsRequests }) => failsRequests)
  return all.find(({ lacks }) => lacks?.type === 'route' && path.startsWith(lacks.name)) ?? all.at(-1)
}

/** Makes a finding a warning without a culprit, if an ignored setting names its port or path, or a route is missing. */
export function withImitationGap<T extends Diagnosis>(diagnosis: T, snapshot: Snapshot): T {
  const { code, cause } = diagnosis
  const pod = ofServing.includes(code) ? serverOf(diagnosis, snapshot) : undefined
  if (!pod) return diagnosis
  const mentioned = valuesOf(diagnosis).flatMap((value) => value.match(pathOrPort) ?? [])
  const mayExplain = (record: PodAssumption): boolean => {
    const { lacks } = record
    if (!lacks || lacks.type === 'route') return false
    const value = valueOf(lacks, record, pod, snapshot)
    const port = value.startsWith('/') ? undefined : /\d{2,5}$/.exec(value)?.[0]
    return port
      ? mentioned.includes(port)
      : changesServing.test(lacks.name) || (value[0] === '/' && mentioned.includes(value))
  }
  const records = recordsOf(pod, snapshot)
  const feature = missingFeature(diagnosis, records)
  const gap = feature ?? records.find(mayExplain)
  if (!gap) return diagnosis
  const next = feature
    ? logStep(pod, "Read the server's log")
    : kubectl('describe', pod, 'Look at the arguments and variables that the program was given')
  return {
    ...diagnosis,
    warning: true,
    cause: prose`${cause} Orrery does not simulate ${literal(gap.detail)}, so the same setup may work on a real cluster.`,
    suspects: undefined,
    history: undefined,
    wanted: undefined,
    next,
  }
}
