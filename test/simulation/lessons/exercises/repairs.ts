/** Three ways to repair a mutant, and one that is none. */
import { quoteWord } from '../../../../main/text/quote.ts'
import { isClient, isFile, namespaceOf, type Application, type Manifest } from '../../diagnosis/mutants/application.ts'
import type { Mutant } from '../../diagnosis/mutants/mutation.ts'
import { applyCommand, exposeCommands, faultCommand, onMachine } from '../../diagnosis/mutants/user-changes.ts'

export interface Fault {
  readonly application: Application
  readonly namespace: string
  readonly mutant: Mutant
  /** The sound content, if the mutant is a file's. */
  readonly original: string
  /** In base64, for `CA_BUNDLE`. */
  readonly certificate: string
}

const isRollable = ({ kind }: Manifest): boolean => ['Deployment', 'StatefulSet', 'DaemonSet'].includes(kind)

function apply(fault: Fault, objects: readonly Manifest[]): string {
  return applyCommand(
    fault,
    JSON.parse(JSON.stringify(objects).replaceAll('CA_BUNDLE', fault.certificate)) as Manifest[],
  )
}

/** Applies the sound manifest or file, restarts what reads it, and deletes a StatefulSet's pod, which may be stuck. */
export function teacherRepair(fault: Fault): string[] {
  const { application, namespace, mutant, original } = fault
  const { sound } = mutant
  const stuck = application.objects.filter(({ kind }) => kind === 'StatefulSet')
  const exposed = exposeCommands(fault, sound, false)
  return [
    isFile(sound) ? faultCommand(fault, { ...mutant, text: original }) : apply(fault, [sound]),
    ...exposed,
    ...stuck
      .filter(
        (each) => each === sound || exposed.some((command) => command.includes(`statefulset/${each.metadata.name}`)),
      )
      .map((each) => `kubectl -n ${namespaceOf(each, application, namespace)} delete pod ${each.metadata.name}-0`),
  ]
}

/** Replaces the pods of the providers, and then those of the application. */
function newPods({ application, namespace }: Fault): string[] {
  const workloads = application.objects.filter(isRollable)
  const isOwn = (object: Manifest): number => Number(namespaceOf(object, application, namespace) === namespace)
  return workloads
    .toSorted((a, b) => isOwn(a) - isOwn(b))
    .map((object) => {
      const { matchLabels } = (object as Manifest & { spec: { selector: { matchLabels: object } } }).spec.selector
      const selector = Object.entries(matchLabels).map((pair) => pair.join('='))
      return `kubectl -n ${namespaceOf(object, application, namespace)} delete pods -l ${selector.join()}; sleep 15`
    })
}

/** Deletes the object and creates it with another label, or writes the file with another layout. Restarts no rollout. */
export function recreatingRepair(fault: Fault): string {
  const { mutant, original } = fault
  const { sound } = mutant
  if (isFile(sound)) {
    const text = original.startsWith('{') ? JSON.stringify(JSON.parse(original)) : `# repaired\n${original}`
    // A kubeconfig has to name the CA of the student's cluster.
    const content = quoteWord(text.replace(/(?<=certificate-authority-data: )\S+/, 'OWN_CA'), 'posix')
    const write = `printf %s ${content} | sed "s|OWN_CA|$(base64 -w0 /etc/kubernetes/pki/ca.crt)|" > /tmp/new && mv /tmp/new ${sound.metadata.name}`
    return [onMachine(sound, `${write}; ${sound.reread ?? 'true'}`), 'sleep 15', ...newPods(fault)].join('\n')
  }
  const { labels } = sound.metadata as { labels?: object }
  const labelled = { ...sound, metadata: { ...sound.metadata, labels: { ...labels, repaired: 'again' } } }
  // A claim that is in use cannot go.
  const verb = sound.kind === 'PersistentVolumeClaim' ? 'apply' : 'replace --force'
  return [apply(fault, [labelled]).replace(/ apply +-f -/, ` ${verb} -f -`), 'sleep 15', ...newPods(fault)].join('\n')
}

/** Keeps the mutated value, and gives it to every other field that had the sound one. */
export function otherEndRepair(fault: Fault): string | undefined {
  const { application, mutant } = fault
  const [, before, after] = /: ([\w-]+) -> ([\w-]+)$/.exec(mutant.label) ?? []
  if (!before || !after || isFile(mutant.sound) || /^(\d|true|false)$/.test(before)) return undefined
  const word = new RegExp(`(?<![\\w-])${before}(?![\\w-])`, 'g')
  const count = (object: unknown): number => JSON.stringify(object).match(word)?.length ?? 0
  const isNamed = application.objects.some(
    (object) => object.metadata.name === before || (isClient(object) && count(object) > 0),
  )
  const changed = application.objects.filter((object) => count(object) > 0)
  if (isNamed || count(changed) < 2) return undefined
  const objects = JSON.parse(JSON.stringify(changed).replace(word, after)) as Manifest[]
  return [apply(fault, objects).replace(/ apply +-f -/, ' replace --force -f -'), 'sleep 15', ...newPods(fault)].join(
    '\n',
  )
}

export function deletion({ namespace }: Fault): string {
  return `kubectl -n ${namespace} delete deployments,statefulsets,daemonsets,cronjobs,jobs,services,pods --all --wait=false`
}
