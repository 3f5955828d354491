/** Mistakes that the declarations of kubectl's commands and flags show. */
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { code, only, syntax, type Advice } from '../base/advice.ts'
import type { DiscoveredResource } from '../base/cluster-state.ts'
import { unknownCommand } from '../syntax/commands.ts'
import type { SyntaxRepairs } from '../syntax/diagnosis.ts'
import { wrongDashes, wrongFlag } from '../syntax/flags.ts'
import { subcommandOf, useOf, type Word } from '../../../api/machinery/flags/reading.ts'
import { prose } from '../../../text/marked-text.ts'
import type { KubectlRun } from './run.ts'

/** Explains a type that `kubectl create` has no command for, as in `kubectl create pod` and `kubectl create pvc`. */
function uncreatableType(
  { argv, command, path, name }: KubectlRun,
  word: Word,
  type: DiscoveredResource,
): SyntaxRepairs {
  const named = command.subcommands.find((each) => each.name === type.singular)?.name
  const repairs: Advice[] = []
  if (named)
    repairs.push(
      syntax(prose`${code(name)} does not accept ${code(word.text)}. Use ${code(named)}`, argv.with(word.index, named)),
    )
  if (type.kind === 'Pod' && path[0])
    repairs.push(
      syntax(
        '`kubectl create` has no command for pods. Use `kubectl run` to create a single pod',
        argv.toSpliced(word.index, 1).with(path[0].index, 'run'),
      ),
    )
  const otherwise = syntax(
    prose`${code(name)} has no command for ${code(type.plural)}. Write a manifest, and apply it with ${code('kubectl apply -f')}`,
  )
  return { repairs: [repairs], certain: only(repairs), otherwise }
}

function wrongCommand(run: KubectlRun): SyntaxRepairs | undefined {
  const { argv, args, command, root, cluster } = run
  const [word] = args
  const [typed = ''] = word?.text.split(/[/,]/) ?? []
  const type = cluster.resourceNamed(typed)
  const found = unknownCommand(run)
  if (!found || !word || !type || found.repairs.length === 0) return found
  if (run.name === 'kubectl create') return uncreatableType(run, word, type)
  if (command !== root) return found
  const text = prose`${code(typed)} is a resource type, not a command. Put a command such as ${code('get')} before it`
  const isListing =
    args.length === 1 &&
    !word.text.includes('/') &&
    run.flags.every(({ flag, text: flagText }) => flag ?? /^-[Aow]/.test(flagText))
  return {
    guesses: found.guesses,
    repairs: [isListing ? [syntax(text, argv.toSpliced(word.index, 0, 'get'))] : [], ...found.repairs],
    otherwise: syntax(text),
  }
}

/** Corrects flags that belong to the container's command, or to another command with the same arguments. */
function foreignFlag(run: KubectlRun): Advice[] {
  const { argv, args, flags, end, path } = run
  const unknown = flags.find(({ flag }) => !flag)
  const second = args[1]
  if (!unknown || !path[0]) return []
  const lacksDashes = end === argv.length && run.command.use?.includes('-- ')
  const program = /^--(\w+)$/.exec(unknown.text)?.[1]
  const isMisspelt =
    nearestNames(
      program ?? '',
      run.declared.map(({ name }) => name),
    ).length > 0
  if (lacksDashes && program && !isMisspelt && run.files.kindOf(`/usr/bin/${program}`)) {
    const text = prose`kubectl read ${code(unknown.text)} as a flag. Put a space between ${code('--')} and the container's command`
    return [syntax(text, argv.toSpliced(unknown.index, 1, '--', program))]
  }
  if (second && second.index < unknown.index && lacksDashes) {
    const text = prose`kubectl read ${code(unknown.text)} as its own flag. Put ${code('--')} before the container's command`
    return [syntax(text, argv.toSpliced(second.index, 0, '--'))]
  }
  if (run.verb !== 'run' || !unknown.text.startsWith('--replicas')) return []
  const text = '`kubectl run` creates only a single pod. For replicas, use `kubectl create deployment`'
  return [syntax(text, argv.toSpliced(path[0].index, 1, 'create', 'deployment'))]
}

/** Finds a whole command that was pasted after the start of another. */
function restarted({ argv, args, path, root }: KubectlRun): SyntaxRepairs | undefined {
  const again = args.find(({ text, index }) => text === root.name && subcommandOf(root, argv[index + 1] ?? ''))
  if (!again || path.length === 0) return undefined
  const certain = syntax(
    prose`This line has ${code(root.name)} twice. Remove everything before the second one`,
    argv.slice(again.index),
  )
  return { repairs: [[certain]], certain }
}

export function wrongSyntax(run: KubectlRun): SyntaxRepairs | undefined {
  const { command, args, path, flags } = run
  const isAboutFiles = useOf(run, 'filename') ?? useOf(run, 'kustomize') ?? (!args[0] || run.files.kindOf(args[0].text))
  const runsItself = command.takesArguments && (run.verb !== 'create' || isAboutFiles)
  const isGroup = command.subcommands.length > 0 && !runsItself && path.length + args.length + flags.length > 0
  const found = wrongDashes(run) ?? restarted(run) ?? (isGroup ? wrongCommand(run) : undefined)
  if (found) return found
  const flag = wrongFlag(run)
  const foreign = foreignFlag(run)
  return flag && { ...flag, repairs: [foreign, ...flag.repairs], certain: only(foreign) ?? flag.certain }
}
