/** A flag that the command needs, or cannot take together with the rest. */
import type { Mistake } from '../../../cli/common/mistake.ts'
import { code, listOf, plain, state, syntax, type Advice } from '../base/advice.ts'
import type { SyntaxRepairs } from '../syntax/diagnosis.ts'
import { helpOf } from '../syntax/flags.ts'
import { flagWords, spelling, useOf, withFlag, without, withWords } from '../../../api/machinery/flags/reading.ts'
import { prose } from '../../../text/marked-text.ts'
import { nameIn, resourceIn, type KubectlRun } from './run.ts'
import { objectsOf } from '../base/resource-objects.ts'

/** Takes the last argument for the value of one of these flags. */
export function unflagged(run: KubectlRun, names: readonly string[]): Advice[] {
  const word = run.args.at(-1)
  if (!word) return []
  const isKustomization = run.files.kindOf(`${word.text}/kustomization.yaml`) !== undefined
  return run.declared
    .filter(({ name }) => names.includes(name) && name !== (isKustomization ? 'filename' : 'kustomize'))
    .map((flag) => {
      const words = word.text.startsWith(`${flag.name}=`) ? [`--${word.text}`] : flagWords(flag, word.text)
      return syntax(
        prose`${code(run.name)} does not accept ${code(word.text)} as an argument. Write ${code(words.join(' '))}`,
        run.argv.toSpliced(word.index, 1, ...words),
      )
    })
}

export function missingFlag(run: KubectlRun, names: readonly string[]): SyntaxRepairs {
  const flags = names.flatMap((name) => run.declared.find((flag) => flag.name === name) ?? [])
  const help = flags[0] && flags.length === 1 ? helpOf(flags[0]) : ''
  const isBehind = run.argv.slice(run.end).some((word) => names.some((name) => word.startsWith(`--${name}`)))
  const needs = prose`${code(run.name)} needs the flag ${listOf(flags.map(spelling), 'or')}`
  const text = isBehind ? prose`${needs}. Put it before ${code('--')}` : prose`${needs}${help}. Add it to the command`
  const switches = flags
    .filter(({ type }) => type === 'bool')
    .map((flag) => syntax(text, withWords(run, spelling(flag))))
  return { repairs: [switches, unflagged(run, names)], otherwise: syntax(text) }
}

/** Corrects a name together with `-A`, as in `kubectl get pod web -A`. */
export function namedEverywhere(run: KubectlRun): SyntaxRepairs {
  const [type, name, everywhere] = [resourceIn(run), nameIn(run), useOf(run, 'all-namespaces')]
  const problem = prose`${code('-A')} cannot be combined with a name`
  const otherwise = syntax(prose`${problem}. Give the object's namespace with ${code('-n')} instead`)
  if (!type || !everywhere) return { repairs: [], otherwise }
  const rest = { ...run, argv: without(run, everywhere), end: run.end - 1, flags: [] }
  const repairs = objectsOf(run.cluster.snapshot, type)
    .filter(({ metadata }) => metadata.name === name)
    .map(({ metadata: { namespace = '' } }) =>
      state(
        prose`${problem}. ${plain(type.kind)} ${code(name)} is in namespace ${code(namespace)}, so use ${code(`-n ${namespace}`)} instead`,
        withFlag(rest, 'namespace', namespace),
      ),
    )
  return { repairs: [repairs], otherwise }
}

export function addedFlag(
  run: KubectlRun,
  mistake: Extract<Mistake, { reason: 'lone-flag' | 'already-set' }>,
): SyntaxRepairs {
  const certain =
    mistake.reason === 'lone-flag'
      ? syntax(
          prose`${code(mistake.flag)} does not work by itself. Add ${code(mistake.needs)}`,
          withWords(run, mistake.needs),
        )
      : state(
          prose`${code(mistake.key)} already has a value. Add ${code('--overwrite')} to replace it`,
          withWords(run, '--overwrite'),
        )
  return { repairs: [[certain]], certain }
}
