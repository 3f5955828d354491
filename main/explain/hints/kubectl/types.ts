/** A word that is not a resource type, and a kind that a command does not work on. */
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { useOf, withFlag } from '../../../api/machinery/flags/reading.ts'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { code, didYouMean, listOf, only, plain, state, syntax, withArticle, type Advice } from '../base/advice.ts'
import { replacements } from '../base/choices.ts'
import { namesOf } from '../base/cluster-state.ts'
import { missingType } from '../base/not-installed.ts'
import { pathsToCommand } from '../syntax/commands.ts'
import { staticManifestOf, workloadOf } from '../base/owners.ts'
import type { Pod } from '../../../api/generated/types.ts'
import { prose } from '../../../text/marked-text.ts'
import type { SyntaxRepairs } from '../syntax/diagnosis.ts'
import { kindsWith, retargeted } from './names.ts'
import { nameIn, resourceIn, type KubectlRun, typeWord } from './run.ts'
import { objectOf } from '../base/resource-objects.ts'

/** Corrects `get logs` to `logs`, and `get contexts` to `config get-contexts`. */
function otherCommands({ argv, root, path, args, verb }: KubectlRun, word: string): Advice[] {
  const [command, first] = [path[0], args[0]]
  if (!command || first?.text !== word || path.length > 1) return []
  const names = [word, `${word}s`, `${verb}-${word}`, `${verb}-${word}s`]
  return names
    .flatMap((name) => pathsToCommand(root, name))
    .map((words) =>
      syntax(
        prose`${code(word)} is not a resource type. Use ${code(`kubectl ${words.join(' ')}`)}`,
        argv.toSpliced(first.index, 1).toSpliced(command.index, 1, ...words),
      ),
    )
}

export function unknownType(run: KubectlRun, typed: string): SyntaxRepairs {
  const { cluster, argv, args, namespace } = run
  const [word = '', ...group] = typed.split('.')
  const problem = prose`There is no resource type ${code(typed)}`
  const missing = run.files.kindOf(typed) === 'file' ? undefined : missingType(cluster, typed)
  if (missing) return { repairs: [], otherwise: state(prose`${problem}. ${missing}`) }
  if (run.name === 'kubectl create job' && useOf(run, 'from')?.value === typed) {
    const otherwise = syntax(
      prose`${code('--from')} needs the type before the name. Write ${code(`--from=cronjob/${typed}`)}`,
    )
    return { repairs: [[{ ...otherwise, argv: withFlag(run, 'from', `cronjob/${typed}`) }]], otherwise }
  }
  const known = [...cluster.resources.flatMap(namesOf), 'all']
  // Every two-letter word is one typo away from some short name, so the types that it begins are likelier.
  const begun =
    word.length === 2 ? cluster.resources.filter(({ plural, group }) => !group && plural.startsWith(word)) : []
  const likeliest = begun.length > 0 ? begun.map(({ plural }) => plural) : nearestNames(word, known)
  const near = known.includes(word) ? [] : likeliest
  const replaced = (to: string): Advice[] =>
    replacements(argv, word, to).map((words) => syntax(prose`${problem}. ${didYouMean(to)}`, words))
  const typos = near.flatMap(replaced)
  const isOneType = new Set(near.map((each) => cluster.resourceNamed(each))).size === 1
  const joined = word.replace(/[-_]/g, '')
  const spelled =
    word.length < 4
      ? []
      : cluster.resources.filter(
          (each) => each.plural.startsWith(joined) || namesOf(each).includes(joined.replace(/s$/, '')),
        )
  const ungrouped =
    group.length > 0 && known.includes(word)
      ? replacements(argv, typed, word).map((words) =>
          syntax(prose`${problem}, because ${code(word)} is in another API group. Leave out the group`, words),
        )
      : []
  const [first, second] = args
  const twoWords = first?.text === typed && second && cluster.resourceNamed(typed + second.text)
  const kinds = first?.text === typed && !run.isDestructive ? kindsWith(cluster, namespace, typed) : []
  // `api service` also spells a type, but a Service of that name makes a swap likelier.
  const isSwapped = second !== undefined && kinds.some(({ kind }) => kind === cluster.resourceNamed(second.text)?.kind)
  const split =
    twoWords && !isSwapped
      ? [
          syntax(
            prose`${problem}. Write ${code(typed + second.text)} as one word`,
            argv.toSpliced(second.index, 1).with(first.index, typed + second.text),
          ),
        ]
      : []
  const untyped = first
    ? kinds.map((each) =>
        state(
          prose`${code(typed)} is the name of ${withArticle(each.kind)}, not a resource type. Put ${code(typeWord(each))} before it`,
          argv.toSpliced(first.index, 0, typeWord(each)),
        ),
      )
    : []
  const isFile = first?.text === typed && run.files.kindOf(typed) === 'file'
  const file = isFile
    ? [
        syntax(
          prose`${code(typed)} is a file, not a resource type. Put ${code('-f')} before it`,
          argv.toSpliced(first.index, 0, '-f'),
        ),
      ]
    : []
  const isDropped = second !== undefined && cluster.resourceNamed(second.text) !== undefined
  const remedy = near.length > 0 ? didYouMean(...near) : prose`Run ${code('kubectl api-resources')} to list the types`
  const otherwise =
    kinds.length > 0
      ? state(
          prose`${code(typed)} is an object's name, not a resource type. Put ${listOf(kinds.map(typeWord), 'or')} before it`,
        )
      : syntax(prose`${problem}. ${remedy}`)
  return {
    repairs: [
      file,
      split,
      ungrouped,
      otherCommands(run, typed),
      isDropped ? [] : untyped,
      typos,
      spelled.flatMap(({ plural }) => replaced(plural)),
    ],
    certain: only(file) ?? (isOneType && word.length > 3 && kinds.length === 0 ? typos[0] : undefined),
    otherwise,
  }
}

/** Explains a command that does not work on a kind, such as `kubectl scale pod` or `kubectl rollout restart pod`. */
export function unsupportedKind(run: KubectlRun, kind: string): SyntaxRepairs {
  const { cluster, namespace, name: command } = run
  const name = nameIn(run)
  const resource = resourceIn(run) ?? cluster.resourceOfKind(kind)
  const object = resource && objectOf(cluster.snapshot, resource, namespace, name)
  const problem = prose`${code(command)} does not work on ${withArticle(kind)}`
  const manifest = object && staticManifestOf(object as Pod)
  if (manifest)
    return {
      repairs: [],
      otherwise: state(prose`${problem}. ${code(name)} is a static pod, so it restarts when you change ${manifest}`),
    }
  const owner = object && workloadOf(cluster, object)
  const namesakes = kindsWith(cluster, namespace, name)
    .filter((each) => each.kind !== kind)
    .map((resource) => ({ resource, name }))
  const repairs = (owner ? [owner] : namesakes).flatMap(({ resource, name: to }) => {
    const argv = retargeted(run, name, resource, to)
    return argv
      ? [state(prose`${problem}. Use ${owner ? 'its ' : ''}${plain(resource.kind)} ${code(to)} instead`, argv)]
      : []
  })
  const scalable = cluster.resources.filter(({ subresources }) => subresources.includes('scale')).map(typeWord)
  const isScaling = run.verb.endsWith('scale')
  const remedy = isScaling ? prose`, which has no replicas. Use it on a ${listOf(scalable, 'or')}` : ''
  const single =
    kind === 'Pod' &&
    object &&
    !owner &&
    prose`${problem}. ${code(name)} has no Deployment or other controller that could ${isScaling ? 'add replicas' : 'replace it'}`
  return { repairs: [repairs], otherwise: single ? state(single) : syntax(capitalized(prose`${problem}${remedy}`)) }
}
