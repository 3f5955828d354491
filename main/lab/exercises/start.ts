import { exerciseLimits } from '../../../preload/contract/exercise.ts'
import { jsonEqual } from '../../api/machinery/equality.ts'
import type { Unstructured } from '../../api/machinery/object.ts'
import { changeCommands, onObject, scriptLine } from '../../explain/objects/change-commands.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import type { Comparison } from './comparison.ts'
import { manifestFolder } from './lesson-files.ts'
import { machineChanges } from './node-files.ts'
import { idOf, portable, subjectOf, withLastApplied, yamlOf } from './objects.ts'
import type { SecretValue } from './secret-values.ts'
import { onMachine } from './shell-text.ts'
import { earlierVersions, isWorking, isWorkload } from './workloads.ts'

export interface Start {
  readonly script: string
  /** By file name. */
  readonly manifests: Readonly<Record<string, string>>
  /** The teacher's, as they were captured. */
  readonly objects: readonly Unstructured[]
  readonly nodeFiles: readonly string[]
}

/** These refuse or change other objects. */
const gateKinds = /^(ResourceQuota|LimitRange|\w+WebhookConfiguration|\w+AdmissionPolicyBinding)$/
/** Other objects cannot be created without these. */
const firstKinds = /^(Namespace|CustomResourceDefinition|PriorityClass|RuntimeClass|StorageClass)$/
/** Each cluster makes its own. */
const generatedFields = ['caBundle', 'clusterIP', 'nodePort']
/** Virtual seconds: for pods to start, and for a fault to show, such as a node that is not ready. */
const waits = { pods: 25, faults: 75 }

const isGate = ({ kind = '' }: Unstructured): boolean => gateKinds.test(kind)
const isFirst = ({ kind = '' }: Unstructured): boolean => firstKinds.test(kind)
const isDefaultAccount = ({ kind, metadata }: Unstructured): boolean =>
  kind === 'ServiceAccount' && metadata.name === 'default'
const manifestOf = (object: Unstructured): Unstructured => withLastApplied(portable(object), object)

class SetupScript {
  readonly lines: string[] = []
  readonly manifests: Record<string, string> = {}

  run(commands: readonly string[], seconds: number = 0): void {
    if (commands.length > 0) this.lines.push(...commands, ...(seconds > 0 ? [`sleep ${seconds}`] : []))
  }

  write(verb: 'create' | 'replace', name: string, objects: readonly Unstructured[], seconds: number = 0): void {
    if (objects.length === 0) return
    const file = `${`${Object.keys(this.manifests).length + 1}`.padStart(2, '0')}-${name}.yaml`
    this.manifests[file] = yamlOf(objects)
    this.run([`write ${verb} ${file}`], seconds)
  }

  get text(): string {
    return [
      '. /opt/orrery/lesson.sh',
      '# A kind or a webhook may need a moment.',
      `write() { kubectl "$1" -f "${manifestFolder}/$2" || { sleep 15; kubectl "$1" -f "${manifestFolder}/$2"; }; }`,
      ...this.lines,
      ...[`rm -rf ${manifestFolder}`, `sleep ${waits.faults}`, 'forget_history', ''],
    ].join('\n')
  }
}

/** The setup that makes a new cluster like the teacher's at the start. */
export function planStart(comparison: Comparison): Start {
  const { baseline, start, end, firstMachine } = comparison
  const objects = ownObjects(comparison)
  const workloads = objects.filter(isWorkload)
  // A CronJob that ran before the faults would look as if it worked.
  const isEarly = (object: Unstructured): boolean => object.kind !== 'CronJob' && isWorking(object)
  const isRepaired = (object: Unstructured): boolean => {
    const later = end.objects.get(idOf(object))
    return !later || changeCommands(portable(object), portable(later)).length > 0
  }
  const readable = comparison.secrets.of(objects)
  const versions = new Map(
    workloads.map((object) => {
      const earlier = revisionsOf(object, readable, comparison)
      return [object, [...earlier, ...(isEarly(object) ? [manifestOf(object)] : [])]]
    }),
  )
  const versionsAt = (index: number, some = workloads): Unstructured[] =>
    some.flatMap((each) => versions.get(each)?.[index] ?? [])
  const machines = start.machines.map((machine, index) => ({
    name: machine.name,
    ...machineChanges(baseline.machines[index]!, machine, comparison.keys),
  }))
  comparison.omit(...machines.flatMap(({ omissions }) => omissions))
  const system = systemCommands(comparison)
  const isLabel = (command: string): boolean => command.startsWith('kubectl label node ')

  const setup = new SetupScript()
  setup.write('create', 'definitions', objects.filter(isFirst).map(manifestOf), 2)
  setup.run(system.filter(isLabel))
  setup.write('replace', 'accounts', objects.filter(isDefaultAccount).map(manifestOf))
  const others = objects.filter((each) => ![isFirst, isGate, isWorkload, isDefaultAccount].some((is) => is(each)))
  setup.write('create', 'objects', others.map(manifestOf))
  // Admission has already changed a pod as it is captured.
  setup.write(
    'create',
    'pods',
    versionsAt(
      0,
      workloads.filter(({ kind }) => kind === 'Pod'),
    ),
  )
  const running = objects.filter((each) =>
    isGate(each) ? !isRepaired(each) : each.kind !== 'Pod' && versions.get(each)?.length,
  )
  for (const run of runsOf(running)) {
    if (run.some(isGate)) setup.write('create', 'admission', run.map(manifestOf), 5)
    else setup.write('create', 'workloads', versionsAt(0, run), waits.pods)
  }
  for (let index = 1; versionsAt(index).length > 0; index++)
    setup.write('replace', 'revisions', versionsAt(index), waits.pods)

  setup.write('create', 'admission', objects.filter((each) => isGate(each) && isRepaired(each)).map(manifestOf), 5)
  setup.run(
    system.filter((command) => !isLabel(command)),
    10,
  )
  setup.run(
    machines.flatMap(({ name, commands }) => onMachine(name, firstMachine, commands)),
    waits.pods,
  )
  const late = workloads.filter((each) => !isEarly(each))
  const exists = (object: Unstructured): boolean => versionsAt(0, [object]).length > 0
  // What the others depend on, such as a network plugin, is usually older.
  for (const run of byNamespace(late.filter(exists))) setup.write('replace', 'revisions', run.map(manifestOf), 15)
  setup.write('create', 'workloads', late.filter((each) => !exists(each)).map(manifestOf))
  setup.run(machines.flatMap(({ name, controlPlaneCommands }) => onMachine(name, firstMachine, controlPlaneCommands)))

  for (const claim of objects.filter(
    ({ kind, status }) =>
      kind === 'PersistentVolumeClaim' && (status as { phase?: string } | undefined)?.phase === 'Bound',
  ))
    comparison.omit({ subject: `The data in ${subjectOf(claim)}`, reason: 'Volumes start empty.' })
  const nodeFiles = machines.flatMap(({ name, paths }) => paths.map((path) => `${name}:${path}`))
  return { script: setup.text, manifests: setup.manifests, objects, nodeFiles }
}

/** A revision that would give away a Secret's value goes in only if its pods still run, or the repair returns to it. */
function revisionsOf(workload: Unstructured, readable: readonly SecretValue[], comparison: Comparison): Unstructured[] {
  const { start, end, secrets } = comparison
  const subject = `An earlier revision of ${subjectOf(workload)}`
  const templateOf = (object: Unstructured | undefined): unknown =>
    (object?.['spec'] as { template?: unknown } | undefined)?.template
  return earlierVersions(workload, start.capture).flatMap(({ object, hasPods }) => {
    const text = JSON.stringify(object)
    if (!comparison.admits(subject, text)) return []
    if (hasPods || jsonEqual(templateOf(object), templateOf(end.objects.get(idOf(workload))))) return object
    const [value] = secrets.in(text, [...readable, ...secrets.in(JSON.stringify(manifestOf(workload)))])
    if (value) comparison.omit({ subject, reason: `It holds a value of the Secret ${value.secret}.` })
    return value ? [] : object
  })
}

/** Oldest first. */
function ownObjects(comparison: Comparison): Unstructured[] {
  const { baseline, start } = comparison
  const isUntouched = (object: Unstructured): boolean => {
    const { metadata, ...fields } = portable(object)
    return isDefaultAccount(object) && Object.keys(fields).length === 2 && Object.keys(metadata).length === 2
  }
  const own = [...start.objects.values()].filter(
    (object) => !baseline.objects.has(idOf(object)) && object.kind !== 'Node' && !isUntouched(object),
  )
  if (own.length > exerciseLimits.objects)
    throw new LabUsageError(
      `The lab has ${own.length} objects of its own, and an exercise holds at most ${exerciseLimits.objects}.`,
    )
  return own
    .filter((object) => comparison.admits(subjectOf(object), JSON.stringify(manifestOf(object))))
    .sort((a, b) => createdAt(a) - createdAt(b) || Number(isGate(b)) - Number(isGate(a)))
}

const createdAt = ({ metadata }: Unstructured): number => Date.parse(metadata.creationTimestamp ?? '')

/** What the teacher has done to the objects that every cluster has. */
function systemCommands(comparison: Comparison): string[] {
  const { baseline, start } = comparison
  return [...baseline.objects].flatMap(([id, object]) => {
    const theirs = start.objects.get(id)
    // An add-on's Jobs come and go, and its Secrets hold keys that it has made.
    if (['Job', 'Secret'].includes(object.kind ?? '') || (!theirs && object.kind === 'Node')) return []
    const commands = theirs
      ? changeCommands(portable(object), portable(theirs), generatedFields)
      : [scriptLine(onObject('delete', object, '--wait=false'))]
    return comparison.admits(subjectOf(object), commands.join('\n')) ? commands : []
  })
}

function split(
  objects: readonly Unstructured[],
  isNew: (object: Unstructured, last: Unstructured) => boolean,
): Unstructured[][] {
  const runs: Unstructured[][] = []
  for (const object of objects) {
    const last = runs.at(-1)?.at(-1)
    if (!last || isNew(object, last)) runs.push([object])
    else runs.at(-1)?.push(object)
  }
  return runs
}

/** A webhook's server comes before it, and the pods that it changes after it. */
const runsOf = (objects: readonly Unstructured[]): Unstructured[][] => split(objects, (a, b) => isGate(a) !== isGate(b))

const byNamespace = (objects: readonly Unstructured[]): Unstructured[][] =>
  split(objects, (a, b) => a.metadata.namespace !== b.metadata.namespace)
