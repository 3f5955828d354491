/** Too few or too many arguments, or one in the wrong form. */
import type { PodSpec } from '../../../api/generated/types.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { code, listOf, only, state, syntax, withoutState, type Advice } from '../base/advice.ts'
import type { SyntaxRepairs } from '../syntax/diagnosis.ts'
import { usageOf, useOf, withFlag } from '../../../api/machinery/flags/reading.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { unflagged } from './required-flags.ts'
import { nameIn, resourceIn, takesPod, type KubectlRun } from './run.ts'
import { namesIn, objectOf } from '../base/resource-objects.ts'

type Workload = KubeObject & { readonly spec?: PodSpec & { readonly template?: { readonly spec?: PodSpec } } }

/** Joins a type and a name that were typed as two words, as in `kubectl exec deploy web ls`. */
function splitTarget(run: KubectlRun): Advice | undefined {
  const { argv, args, end } = run
  const [first, second, third] = args
  const type = resourceIn(run)
  if (!takesPod(run) || !type || !first || !second || first.text.includes('/')) return undefined
  const target = type.kind === 'Pod' ? second.text : `${first.text}/${second.text}`
  const words = argv.toSpliced(second.index, 1).with(first.index, target)
  const isUndashed = run.verb === 'exec' && end === argv.length && third
  return syntax(
    prose`${code(run.name)} takes its target as one word. Write ${code(target)}`,
    isUndashed ? words.toSpliced(third.index - 1, 0, '--') : words,
  )
}

function missingDashes({ argv, args, flags, end, verb }: KubectlRun): Advice | undefined {
  const second = args[1]
  if (verb !== 'exec' || !second || end < argv.length) return undefined
  const later = flags
    .filter(({ index }) => index > second.index)
    .flatMap(({ index, length }) => argv.slice(index, index + length))
  const words = args.slice(1).map(({ text }) => text)
  // No shell splits a quoted command line.
  const isLine = words.length === 1 && second.text.includes(' ')
  const asLine = /^[\w./:=, -]+$/.test(second.text) ? second.text.trim().split(/ +/) : ['sh', '-c', second.text]
  const command = isLine ? asLine : words
  return syntax('`--` is missing. Put it before the command that should run in the container', [
    ...argv.slice(0, second.index),
    ...later,
    '--',
    ...command,
  ])
}

function repeatedType(run: KubectlRun): Advice | undefined {
  const [first, second] = run.args
  const type = resourceIn(run)
  if (
    !type ||
    !first ||
    !second?.text.includes('/') ||
    type !== run.cluster.resourceNamed(second.text.split('/')[0] ?? '')
  )
    return undefined
  return syntax(
    prose`${code(second.text)} already includes the type. Leave out ${code(first.text)}`,
    run.argv.toSpliced(first.index, 1),
  )
}

/** Corrects `get pod shop/web`, which is how the map and many messages name an object. */
function slashedNamespace(run: KubectlRun): Advice | undefined {
  const second = run.args[1]
  const [namespace = '', name, rest] = second?.text.split('/') ?? []
  if (!second || !name || rest !== undefined || !resourceIn(run)?.namespaced || !run.cluster.hasNamespace(namespace))
    return undefined
  return state(
    prose`${code(namespace)} is a namespace, which is not part of the name. Write ${code(`${name} -n ${namespace}`)}`,
    run.isDestructive
      ? undefined
      : withFlag({ ...run, argv: run.argv.with(second.index, name) }, 'namespace', namespace),
  )
}

function spacedFields({ argv, args, verb }: KubectlRun): Advice | undefined {
  if (verb !== 'explain' || !args[0] || args.length < 2) return undefined
  return syntax('`kubectl explain` takes a type and its fields as one word. Join them with dots', [
    ...argv.slice(0, args[0].index),
    args.map(({ text }) => text).join('.'),
  ])
}

/** Corrects `-l app = web` and `-l app=web tier=db`. */
function spacedSelector(run: KubectlRun): Advice | undefined {
  const use = useOf(run, 'selector')
  const start = use ? use.index + use.length : 0
  const rest = run.args.filter(({ index }) => index >= start).map(({ text }) => text)
  if (use?.length !== 2 || !rest.join('').includes('=') || run.argv[start] !== rest[0]) return undefined
  const selector = [use.value, ...rest]
    .join(' ')
    .replace(/ *(!?=|,) */g, '$1')
    .replaceAll(' ', ',')
  return syntax(
    'Write the selector without spaces. Separate its terms with commas',
    withFlag(run, 'selector', selector).toSpliced(start, rest.length),
  )
}

const containerNeeded = 'The command must say which container gets the image'

export const containerRule = (image: string): Prose =>
  prose`${containerNeeded}. Write ${code(`CONTAINER=${image}`)}, and replace ${code('CONTAINER')} with the name of a container in the pod`

/** Explains an image without its container. `line` builds the corrected command from `CONTAINER=IMAGE`. */
function forContainer(run: KubectlRun, image: string, line: (pair: string) => string[]): Advice {
  const type = resourceIn(run)
  const spec = type && objectOf<Workload>(run.cluster.snapshot, type, run.namespace, nameIn(run))?.spec
  const names = ((spec?.template?.spec ?? spec)?.containers ?? []).map(({ name }) => name)
  const rule = containerRule(image)
  if (names.length === 0) return syntax(rule)
  const pair = `${names[0]}=${image}`
  const advice = only(names)
    ? state(prose`${containerNeeded}. Write ${code(pair)}`, line(pair))
    : state(
        prose`${containerNeeded}. Write ${code(`CONTAINER=${image}`)}, and replace ${code('CONTAINER')} with ${listOf(names, 'or')}`,
      )
  return withoutState(advice, rule)
}

function imageWithoutContainer(run: KubectlRun): Advice | undefined {
  const image = run.args.at(-1)
  const targetWords = run.args[0]?.text.includes('/') ? 1 : 2
  if (run.name !== 'kubectl set image' || !resourceIn(run) || !image || run.args.length <= targetWords) return undefined
  return image.text.includes('=')
    ? undefined
    : forContainer(run, image.text, (pair) => run.argv.with(image.index, pair))
}

/** Corrects `set image deployment/web --image=nginx`. Only `run` and `create` have that flag. */
export function flaggedImage(run: KubectlRun): SyntaxRepairs | undefined {
  const at = run.name === 'kubectl set image' ? run.argv.findIndex((word) => /^--image(?:=.|$)/.test(word)) : -1
  const isJoined = run.argv[at]?.includes('=')
  const image = isJoined ? run.argv[at]?.slice('--image='.length) : run.argv[at + 1]
  if (at < 0 || !image) return undefined
  const advice = forContainer(run, image, (pair) => run.argv.toSpliced(at, isJoined ? 1 : 2, pair))
  return { repairs: [advice.argv ? [advice] : []], otherwise: { ...advice, argv: undefined } }
}

/** Says what is missing, as far as the usage line tells. */
function missingPart(run: KubectlRun): Advice {
  const { argv, args, cluster, command, end } = run
  const use = usageOf(run) ?? run.name
  const type = resourceIn(run)
  const needs = prose`${code(run.name)} needs`
  const pair = /\b(KEY|CONTAINER_NAME)_1=(\S+)/.exec(command.use ?? '')?.[0].replace(/_1|CONTAINER_(?=IMAGE)/g, '')
  const targets = args.filter(({ text }) => !pair || !/=|-$/.test(text))
  if (run.verb === 'exec' && args.length === 1 && end >= argv.length - 1)
    return syntax(prose`${needs} a command to run in the container. Add one at the end, such as ${code('-- sh')}`)
  if (targets.length === 0 && takesPod(run))
    return syntax(prose`${needs} a pod. Add a pod's name, or a workload such as ${code('deployment/NAME')}`)
  if (targets.length === 0 && /\b(?:TYPE|RESOURCE)\b/.test(use))
    return syntax(prose`${needs} a resource type. Add one, such as ${code('pods')} or ${code('deployment/NAME')}`)
  if (targets.length === 0 && /^\S+ NAME\b/.test(command.use ?? ''))
    return syntax(prose`${needs} a name. Write it as ${code(use)}`)
  if (type && targets.length === 1 && !args[0]?.text.includes('/') && !takesPod(run)) {
    const names = run.isDestructive ? [] : namesIn(cluster.snapshot, type, run.namespace)
    const text = prose`${needs} an object's name. Add one after ${code(args[0]?.text ?? '')}`
    return names.length > 0 ? state(prose`${text}, such as ${listOf(names.slice(0, 3), 'or')}`) : syntax(text)
  }
  return syntax(
    pair && targets.length === args.length
      ? prose`${needs} ${code(pair)}. Add it after the object's name`
      : prose`The arguments do not fit this command. Write it as ${code(use)}`,
  )
}

export function wrongArguments(run: KubectlRun): SyntaxRepairs {
  const last = run.args.at(-1)?.text
  const rules = [
    splitTarget,
    missingDashes,
    repeatedType,
    slashedNamespace,
    spacedFields,
    spacedSelector,
    imageWithoutContainer,
  ]
  const certain = rules.map((rule) => rule(run)).find(Boolean)
  const pairs = last?.includes('=') ? unflagged(run, ['from-literal']) : []
  const files = last === '-' || (last && run.files.kindOf(last)) ? unflagged(run, ['filename', 'kustomize']) : []
  return {
    repairs: [certain ? [certain] : [], files, pairs],
    certain: certain ?? only(files),
    otherwise: certain && !certain.argv ? certain : missingPart(run),
  }
}

export function wrongForm(run: KubectlRun, value: string, form: string): SyntaxRepairs {
  const otherwise = syntax(prose`${code(value)} is not in the right form. Write it as ${code(form)}`)
  const completed: Readonly<Record<string, string>> = {
    'NAMESPACE:NAME': value.includes('/') ? value.replace('/', ':') : `${run.namespace}:${value}`,
    'condition=TYPE': `condition=${value}`,
    'KEY=VALUE': value.replace(':', '='),
  }
  const meant = completed[form]
  if (!meant || value === '' || value.includes('=')) return { repairs: [], otherwise }
  const argv = run.argv.map((word) =>
    word === value || word.endsWith(`=${value}`) ? word.slice(0, -value.length) + meant : word,
  )
  return { repairs: [[{ ...otherwise, argv }]], otherwise }
}
