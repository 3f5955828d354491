import { readFileSync } from 'node:fs'
import type { Random } from '../../../../main/kernel/random.ts'
import { quoteWord } from '../../../../main/text/quote.ts'
import {
  fieldsOf,
  inCopy,
  isClient,
  isFile,
  isInfrastructure,
  namespaceOf,
  pathText,
  type Application,
  type FileManifest,
  type Manifest,
} from './application.ts'
import type { Mutant } from './mutation.ts'

/** One copy of an application. */
interface Copy {
  readonly application: Application
  readonly namespace: string
}

const nameOf = ({ kind, metadata }: Manifest): string => `${kind.toLowerCase()}/${metadata.name}`
const isRollable = ({ kind }: Manifest): boolean => ['Deployment', 'StatefulSet', 'DaemonSet'].includes(kind)
const quoted = (word: string): string => quoteWord(word, 'posix')

export const onMachine = ({ machine }: FileManifest, script: string): string => `ssh ${machine} ${quoted(script)}`

function kubectl({ application, namespace }: Copy, verb: string, object: Manifest, rest = ''): string {
  return `kubectl -n ${namespaceOf(object, application, namespace) || 'default'} ${verb} ${nameOf(object)} ${rest}`
}

export function applyCommand({ application, namespace }: Copy, items: readonly Manifest[], flags = ''): string {
  const list = inCopy(JSON.stringify({ apiVersion: 'v1', kind: 'List', items }), namespace)
  const scope = isInfrastructure(application) ? '' : `-n ${namespace}`
  const source = list.includes('CA_BUNDLE') ? 'sed "s|CA_BUNDLE|$(base64 -w0 /tmp/tls.crt)|g"' : 'cat'
  return `${source} <<'MANIFEST' | kubectl ${scope} apply ${flags} -f -\n${list}\nMANIFEST`
}

export const installCommand = (file: string): string =>
  `kubectl apply -f - <<'MANIFEST'\n${readFileSync(`resources/manifests/${file}`, 'utf8')}\nMANIFEST\nsleep 40`

export function faultCommand(copy: Copy, { sound, mutated, text = '' }: Mutant): string {
  return isFile(sound)
    ? onMachine(sound, `printf %s ${quoted(text)} > ${sound.metadata.name}`)
    : applyCommand(copy, [mutated])
}

/** The workloads that use a ConfigMap or Secret. */
function readersOf({ objects }: Application, changed: Manifest | undefined): Manifest[] {
  if (changed?.kind !== 'ConfigMap' && changed?.kind !== 'Secret') return []
  const reference = changed.kind === 'Secret' ? /\.secret(Name|(Key)?Ref\.name|\.name)$/ : /\.configMap\w*\.name$/
  const usesIt = (object: Manifest): boolean =>
    fieldsOf(object).some(({ path, value }) => value === changed.metadata.name && reference.test(pathText(path)))
  return objects.filter((object) => isRollable(object) && usesIt(object))
}

/**
 * Makes a change take effect: restarts what reads it, or the infrastructure and then what depends on it. A latent fault is
 * exposed by a harmless new variable in every workload.
 */
export function exposeCommands(copy: Copy, changed: Manifest | undefined, isLatent: boolean): string[] {
  const { application } = copy
  const roll = (object: Manifest): string =>
    isLatent ? kubectl(copy, 'set env', object, 'LOG_LEVEL=debug') : kubectl(copy, 'rollout restart', object)
  const workloads = application.objects.filter(isRollable)
  if (!isInfrastructure(application)) return (isLatent ? workloads : readersOf(application, changed)).map(roll)
  const reread = changed && isFile(changed) && changed.reread ? [`${onMachine(changed, changed.reread)} || true`] : []
  const dependents = workloads.filter(({ metadata }) => metadata.namespace === application.namespace)
  const providers = workloads.filter((each) => !dependents.includes(each))
  return [
    ...reread,
    ...(application.reread ? [application.reread] : []),
    ...providers.map(roll),
    'sleep 15',
    ...dependents.map(roll),
  ]
}

export const harmlessFileCommand = (file: FileManifest, word: 'early' | 'late'): string =>
  onMachine(file, `sed -i ${quoted(file.harmless[word])} ${file.metadata.name}`)

/** Two changes that break nothing: one to the mutated object, and one elsewhere. `word` tells each round's apart. */
export function harmlessCommands(copy: Copy, mutant: Mutant | undefined, word: string, random: Random): string[] {
  const { objects, scalable } = copy.application
  const editable = objects.filter((object) => !isClient(object))
  const edits = (object: Manifest): string[] => [
    kubectl(copy, 'label', object, `reviewed=${word} --overwrite`),
    kubectl(copy, 'annotate', object, `example.com/ticket=${word} --overwrite`),
    ...(object.kind === 'ConfigMap' ? [kubectl(copy, 'patch', object, `-p '{"data":{"NOTE_${word}":"unused"}}'`)] : []),
  ]
  // Scaling would overwrite a mutated number of replicas.
  const canScale = scalable !== undefined && mutant?.path.at(-1) !== 'replicas'
  const elsewhere = [
    ...edits(random.pick(editable)),
    `kubectl -n ${copy.namespace} create configmap scratch-${word} --from-literal=note=unused`,
    ...(canScale
      ? [`kubectl -n ${copy.namespace} scale deployment/${scalable} --replicas=${replicasOf(objects, scalable) + 1}`]
      : []),
  ]
  const own = mutant && !isFile(mutant.sound) ? mutant.sound : random.pick(editable)
  const commands = [random.pick(edits(own)), random.pick(elsewhere)]
  return random.chance(0.5) ? commands : commands.reverse()
}

function replicasOf(objects: readonly Manifest[], deployment: string): number {
  const object = objects.find((each) => nameOf(each) === `deployment/${deployment}`)
  return Number(fieldsOf(object).find(({ path }) => pathText(path) === '.spec.replicas')?.value ?? 1)
}
