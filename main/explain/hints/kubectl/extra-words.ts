/** Words and spaces that beginners add by analogy with other commands, or with prose. */
import { useOf } from '../../../api/machinery/flags/reading.ts'
import { prose } from '../../../text/marked-text.ts'
import { code, syntax, type Advice } from '../base/advice.ts'
import type { SyntaxRepairs } from '../syntax/diagnosis.ts'
import type { KubectlRun } from './run.ts'

/** Returns the command with other arguments, in the place of its first. */
function withArguments({ argv, args }: KubectlRun, words: readonly string[]): string[] {
  const rest = argv.filter((_, at) => !args.some(({ index }) => index === at))
  return rest.toSpliced(args[0]?.index ?? rest.length, 0, ...words)
}

/** Explains `kubectl run pod hello`, which may fail or may create a pod called `pod`. */
export function kindAfterRun(run: KubectlRun): Advice | undefined {
  const [type = '', name, ...more] = run.args.flatMap(({ text }) => text.split('/'))
  const kind = run.verb === 'run' && name && more.length === 0 ? run.cluster.resourceNamed(type)?.kind : undefined
  if (!name || (kind !== 'Pod' && kind !== 'Deployment')) return undefined
  const rule = prose`${code('kubectl run')} always creates a pod, so it took ${code(run.args[0]?.text ?? '')} as the pod's name`
  if (kind === 'Deployment')
    return syntax(prose`${rule}. To create a Deployment, use ${code('kubectl create deployment')}`)
  if (!useOf(run, 'image')) return syntax(prose`${rule}. Write ${code(`kubectl run ${name} --image=IMAGE`)}`)
  return syntax(prose`${rule}. Leave out ${code(type)}`, withArguments(run, [name]))
}

/** Corrects `get nodes, pods` and `delete pods one, two`. */
function commaList(run: KubectlRun): Advice | undefined {
  const typed = run.args.map(({ text }) => text).join(' ')
  if (!typed.includes(',') || /[={]/.test(typed) || useOf(run, 'selector')) return undefined
  const [first = '', ...later] = typed.replace(/ *,[ ,]*/g, ',').split(' ')
  const items = (list: string): string[] => list.split(',').filter(Boolean)
  if (!items(first).every((word) => word === 'all' || run.cluster.resourceNamed(word))) return undefined
  const words = [items(first).join(), ...later.flatMap(items)]
  if (words.join(' ') === typed) return undefined
  const rule = later.join().includes(',')
    ? 'Commas can join only resource types. Separate names with spaces'
    : 'A list of resource types must be one word. Put one comma between the types, and no spaces'
  return syntax(rule, withArguments(run, words))
}

/** Corrects `set image deployment/web nginx = nginx:1.27`. */
function spacedPair(run: KubectlRun): Advice | undefined {
  const typed = run.args.map(({ text }) => text)
  if (!typed.includes('=') || useOf(run, 'selector') || typed.some((word) => word.includes(' '))) return undefined
  const words = typed.join(' ').replaceAll(' = ', '=').split(' ')
  return syntax(
    prose`The spaces around ${code('=')} split the argument into three words. Remove them`,
    withArguments(run, words),
  )
}

export function extraWords(run: KubectlRun): SyntaxRepairs | undefined {
  const certain = kindAfterRun(run) ?? commaList(run) ?? spacedPair(run)
  return certain && { repairs: [certain.argv ? [certain] : []], certain, otherwise: { ...certain, argv: undefined } }
}
