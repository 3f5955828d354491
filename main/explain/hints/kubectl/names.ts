/** An object that does not exist. */
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { objectFormats } from '../../../cli/kubectl/printing/output.ts'
import { code, didYouMean, listOf, only, plain, state, syntax, withArticle, type Advice } from '../base/advice.ts'
import { workloadOf } from '../base/owners.ts'
import { replacements } from '../base/choices.ts'
import { namesOf, type ClusterState, type DiscoveredResource } from '../base/cluster-state.ts'
import type { SyntaxRepairs } from '../syntax/diagnosis.ts'
import { spelling, useOf, withWords } from '../../../api/machinery/flags/reading.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { hasFlag, takesPod, typeWord, type KubectlRun } from './run.ts'
import { inNamespace } from './namespaces.ts'
import { namesIn, objectOf, objectsOf } from '../base/resource-objects.ts'

const workloadKinds = ['Deployment', 'StatefulSet', 'DaemonSet', 'Job'] as const
/** Kinds whose objects only repeat the name of another object. */
const derivedKinds = ['Endpoints', 'Event', 'CSINode', 'Lease']

/** Lists the kinds that have an object of this name. */
export function kindsWith(cluster: ClusterState, namespace: string, name: string): DiscoveredResource[] {
  return cluster.resources.filter(
    (each) =>
      !derivedKinds.includes(each.kind) &&
      cluster.resourceOfKind(each.kind) === each &&
      objectOf(cluster.snapshot, each, namespace, name),
  )
}

/** Points the command at another object, in the form that the command takes. */
export function retargeted(
  run: KubectlRun,
  name: string,
  resource: DiscoveredResource,
  to = name,
): string[] | undefined {
  const { argv, args } = run
  const word = args.find(({ text }) => text === name || text.endsWith(`/${name}`))
  if (!word) return undefined
  if (word.text !== name || takesPod(run)) return argv.with(word.index, `${typeWord(resource)}/${to}`)
  return args[0] && args[0] !== word ? argv.with(args[0].index, typeWord(resource)).with(word.index, to) : undefined
}

/** Corrects a word that kubectl took as a name, but that was meant as something else. */
function misreadWord(run: KubectlRun, resource: DiscoveredResource, name: string): Advice[] {
  const { argv, args, cluster, declared } = run
  const at = args.findIndex(({ text }) => text === name)
  const [word, previous, next] = [args[at], args[at - 1], args[at + 1]]
  if (!word) return []
  const taken = prose`kubectl took ${code(name)} as the name of ${withArticle(resource.kind)}`
  const instead = (remedy: Prose, ...words: string[]): Advice =>
    syntax(prose`${taken}. ${remedy}`, argv.toSpliced(word.index, 1, ...words))
  const found: Advice[] = []
  const type = cluster.resourceNamed(name)
  if (type && next && at === 0) {
    const target = type === resource ? next.text : `${name}/${next.text}`
    found.push(
      syntax(prose`${taken}. Write ${code(target)} instead`, argv.toSpliced(next.index, 1).with(word.index, target)),
    )
  }
  if (type && previous && at === 1 && run.verb === 'get' && type !== resource && type.kind !== 'Namespace')
    found.push(
      syntax(
        prose`${taken}. To list several types, join them with a comma`,
        argv.toSpliced(word.index, 1).with(previous.index, `${previous.text},${name}`),
      ),
    )
  if (/^[\w./-]+!?=[\w.,=/!-]*$/.test(name) && hasFlag(run, 'selector'))
    found.push(instead(prose`To select by label, put ${code('-l')} before it`, '-l', name))
  if (hasFlag(run, 'output') && [...objectFormats, 'wide'].includes(name.replace(/=.*/s, '')))
    found.unshift(instead(prose`To choose an output format, put ${code('-o')} before it`, '-o', name))
  const flag = declared.find((each) => [each.name, each.short].includes(name.replace(/=.*/s, '')))
  if (flag)
    found.unshift(
      instead(
        prose`Did you mean the flag ${code(spelling(flag))}?`,
        `${flag.name.length > 1 && name.startsWith(flag.name) ? '--' : '-'}${name}`,
      ),
    )
  if (name === 'all' && run.verb === 'get') found.push(instead(prose`To list all namespaces, use ${code('-A')}`, '-A'))
  return found.slice(0, 1)
}

function otherKinds(
  run: KubectlRun,
  resource: DiscoveredResource,
  namespace: string,
  name: string,
): { repairs: Advice[]; fact: Prose | undefined } {
  const kinds = kindsWith(run.cluster, namespace, name).filter(({ kind }) => kind !== 'Namespace')
  const workloads = kinds.filter(({ kind }) => workloadKinds.some((each) => each === kind))
  const typed = run.args[0]?.text.split('/')[0] ?? ''
  const nearKinds = kinds.filter((each) => nearestNames(typed, namesOf(each)).length > 0)
  const isAboutPods = resource.kind === 'Pod' || workloadKinds.some((each) => each === resource.kind)
  const likely = nearKinds.length > 0 || !isAboutPods ? nearKinds : workloads
  const factOf = (each: DiscoveredResource): Prose =>
    prose`${code(name)} is ${withArticle(each.kind)}, not ${withArticle(resource.kind)}`
  const repairs = likely.flatMap((each) => {
    const argv = retargeted(run, name, each)
    return argv ? [state(prose`${factOf(each)}. Refer to it as ${code(`${typeWord(each)}/${name}`)}`, argv)] : []
  })
  const first = workloads[0] ?? kinds[0]
  return { repairs, fact: first && factOf(first) }
}

/** Lists the pods whose generated names begin as this one does. */
function similarPods({ cluster }: KubectlRun, namespace: string, name: string): string[] {
  const pods = cluster.snapshot.list('Pod', namespace).filter(({ metadata }) => !metadata.deletionTimestamp)
  const starting = pods.filter(({ metadata }) => metadata.name.startsWith(name))
  const successors = pods.filter((pod) => name.startsWith(`${workloadOf(cluster, pod)?.name ?? '/'}-`))
  return (starting.length > 0 ? starting : successors).map(({ metadata }) => metadata.name)
}

export function missingObject(
  run: KubectlRun,
  resource: DiscoveredResource,
  namespace: string,
  name: string,
): SyntaxRepairs {
  const { cluster, argv, end } = run
  const problem = prose`There is no ${plain(resource.kind)} ${code(name)}${resource.namespaced ? prose` in namespace ${code(namespace)}` : ''}`
  const misread = misreadWord(run, resource, name)
  if (run.isDestructive) {
    const list = `kubectl get ${resource.plural}${resource.namespaced ? ' -A' : ''}`
    return {
      repairs: [misread.filter(({ argv: words }) => !words?.includes('-l'))],
      otherwise: state(prose`${problem}. Run ${code(list)} to see which ones exist`),
    }
  }
  const renamed = (text: Prose, to: string): Advice[] => replacements(argv, name, to).map((words) => state(text, words))
  const elsewhere = objectsOf(cluster.snapshot, resource)
    .filter(({ metadata }) => metadata.name === name)
    .map(({ metadata }) => metadata.namespace ?? '')
  const behindDashes = argv.findIndex(
    (word, index) => index > end && /^(?:-n|--namespace)$/.test(word) && elsewhere.includes(argv[index + 1] ?? ''),
  )
  const misplaced =
    behindDashes < 0
      ? []
      : [
          syntax(
            prose`Everything after ${code('--')} goes to the container. Put ${code('-n')} before ${code('--')}`,
            argv.toSpliced(behindDashes, 2).toSpliced(end, 0, ...argv.slice(behindDashes, behindDashes + 2)),
          ),
        ]
  const moved = elsewhere.map((each) =>
    inNamespace(run, prose`${plain(resource.kind)} ${code(name)} is in namespace ${code(each)}`, each),
  )
  const typos = nearestNames(name, namesIn(cluster.snapshot, resource, namespace)).flatMap((each) =>
    renamed(prose`${problem}. ${didYouMean(each)}`, each),
  )
  const kinds = otherKinds(run, resource, namespace, name)
  const pods = resource.kind === 'Pod' ? similarPods(run, namespace, name) : []
  const fullName =
    only(pods) === undefined
      ? []
      : renamed(prose`${problem}. Use the pod's full name, ${code(pods[0] ?? '')}`, pods[0] ?? '')
  const owners =
    useOf(run, 'namespace') || !takesPod(run)
      ? []
      : workloadKinds.flatMap((kind) =>
          cluster.snapshot
            .list(kind)
            .filter(({ metadata }) => metadata.name === name)
            .map((object) => ({ kind, object })),
        )
  const farWorkloads = owners.flatMap(({ kind, object: { metadata } }) => {
    const [type, home = ''] = [cluster.resourceOfKind(kind), metadata.namespace]
    const words = type && retargeted(run, name, type)
    return words
      ? [
          state(
            prose`${code(name)} is ${withArticle(kind)} in namespace ${code(home)}. Refer to it as ${code(`${typeWord(type)}/${name}`)}, and add ${code(`-n ${home}`)}`,
            withWords({ ...run, argv: words }, '-n', home),
          ),
        ]
      : []
  })
  const relatives = resource.kind === 'Pod' && pods.length === 0 ? cluster.podsCalled(name) : []
  const home = only([
    ...new Set(
      relatives
        .filter(({ metadata }) => metadata.name.startsWith(`${name}-`))
        .map(({ metadata }) => metadata.namespace),
    ),
  ])
  const farFact =
    home && home !== namespace && prose`The pods whose names begin with ${code(name)} are in namespace ${code(home)}`
  const farPods = farFact && !takesPod(run) ? [inNamespace(run, farFact, home)] : []
  const names = namesIn(cluster.snapshot, resource, namespace)
  const facts = [
    elsewhere.length > 0 &&
      prose`${plain(resource.kind)} ${code(name)} is in ${elsewhere.length > 1 ? 'namespaces' : 'namespace'} ${listOf(elsewhere)}, not in ${code(namespace)}. Choose the namespace with ${code('-n')}`,
    pods.length > 0 &&
      prose`${problem}. These pods have generated names, so use a full name such as ${listOf(pods.slice(0, 2), 'or')}`,
    kinds.fact,
    farFact && prose`${farFact}. Use a pod's full name, and add ${code(`-n ${home}`)}`,
    names.length > 0 &&
      prose`${problem}. ${names.length > 1 ? prose`The existing ones are ${listOf(names, 'and', 4)}` : prose`The only one is ${listOf(names)}`}`,
  ]
  const byPod = takesPod(run) ? [kinds.repairs, fullName] : [fullName, kinds.repairs]
  const isListing = resource.kind === 'Pod' && pods.length > 1 && run.verb === 'get'
  return {
    repairs: [misplaced, moved, misread, typos, ...(isListing ? [] : byPod), farWorkloads, farPods],
    certain: only(misplaced) ?? only(misread) ?? only(moved) ?? only(typos),
    otherwise: state(
      facts.find((fact) => typeof fact === 'string') ??
        prose`${problem}. There are no ${plain(resource.plural)} ${resource.namespaced ? 'in that namespace' : 'in the cluster'} at all`,
    ),
  }
}
