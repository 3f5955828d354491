import type { Random } from '../../../../main/kernel/random.ts'
import { fieldsOf, isClient, pathText, type Application, type Manifest } from './application.ts'
import type { Mutant } from './mutation.ts'

const nameOf = ({ kind, metadata }: Manifest): string => `${kind.toLowerCase()}/${metadata.name}`

export function applyCommand(namespace: string, items: readonly Manifest[], flags = ''): string {
  const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items })
  return `kubectl -n ${namespace} apply ${flags} -f - <<'MANIFEST'\n${list}\nMANIFEST`
}

/** Restarts the workloads that use a changed ConfigMap or Secret. */
export function restartCommands(namespace: string, { objects }: Application, changed: Manifest): string[] {
  if (changed.kind !== 'ConfigMap' && changed.kind !== 'Secret') return []
  const reference = changed.kind === 'Secret' ? /\.secret(Name|(Key)?Ref\.name|\.name)$/ : /\.configMap\w*\.name$/
  const usesIt = (object: Manifest): boolean =>
    fieldsOf(object).some(({ path, value }) => value === changed.metadata.name && reference.test(pathText(path)))
  return objects
    .filter((object) => ['Deployment', 'StatefulSet', 'DaemonSet'].includes(object.kind) && usesIt(object))
    .map((object) => `kubectl -n ${namespace} rollout restart ${nameOf(object)}`)
}

/** Two changes that break nothing: one to the mutated object, and one elsewhere. `word` tells each round's apart. */
export function harmlessCommands(
  namespace: string,
  { objects, scalable }: Application,
  mutant: Mutant | undefined,
  word: string,
  random: Random,
): string[] {
  const editable = objects.filter((object) => !isClient(object))
  const edits = (object: Manifest): string[] => [
    `label ${nameOf(object)} reviewed=${word} --overwrite`,
    `annotate ${nameOf(object)} example.com/ticket=${word} --overwrite`,
    ...(object.kind === 'ConfigMap' ? [`patch ${nameOf(object)} -p '{"data":{"NOTE_${word}":"unused"}}'`] : []),
  ]
  // Scaling would overwrite a mutated number of replicas.
  const canScale = scalable !== undefined && mutant?.path.at(-1) !== 'replicas'
  const elsewhere = [
    ...edits(random.pick(editable)),
    `create configmap scratch-${word} --from-literal=note=unused`,
    ...(canScale ? [`scale deployment/${scalable} --replicas=${replicasOf(objects, scalable) + 1}`] : []),
  ]
  const commands = [random.pick(edits(mutant?.sound ?? random.pick(editable))), random.pick(elsewhere)]
  return (random.chance(0.5) ? commands : commands.reverse()).map((command) => `kubectl -n ${namespace} ${command}`)
}

function replicasOf(objects: readonly Manifest[], deployment: string): number {
  const object = objects.find((each) => nameOf(each) === `deployment/${deployment}`)
  return Number(fieldsOf(object).find(({ path }) => pathText(path) === '.spec.replicas')?.value ?? 1)
}
