/** Mistakes with `kubectl debug`, whose own errors name neither the flag nor the missing `--`. */
import { useOf, withFlag } from '../../../api/machinery/flags/reading.ts'
import { prose } from '../../../text/marked-text.ts'
import { code, listOf, only, state, syntax, type Advice } from '../base/advice.ts'
import { podOf } from './pods.ts'
import type { KubectlRun } from './run.ts'

/** Without `--`, kubectl takes each word of the command for another pod. */
function missingDashes(run: KubectlRun): Advice | undefined {
  const { argv, args, flags, end } = run
  const second = args[1]
  if (!second || end < argv.length || podOf({ ...run, args: [second] })) return undefined
  const isLast = flags.every(({ flag, index }) => !flag || index < second.index)
  return syntax(
    '`--` is missing. Put it before the command that should run in the container',
    isLast ? argv.toSpliced(second.index, 0, '--') : undefined,
  )
}

export function debugMistake(run: KubectlRun): Advice | undefined {
  const pod = podOf(run)
  if (!pod?.spec) return undefined
  const undashed = missingDashes(run)
  if (undashed) return undashed
  const [name, target] = [useOf(run, 'container')?.value, useOf(run, 'target')?.value]
  const own = pod.spec.containers.map((each) => each.name)
  const title = prose`Pod ${code(pod.metadata.name)}`
  const unknown = (flag: string, value: string): Advice =>
    state(
      prose`${title} has no container ${code(value)}. Set ${code(`--${flag}`)} to ${listOf(own, 'or')}`,
      only(own) ? withFlag(run, flag, own[0]!) : undefined,
    )
  if (useOf(run, 'copy-to')) {
    const isAdding = useOf(run, 'image') ?? useOf(run, 'set-image')
    return name && !isAdding && !own.includes(name) ? unknown('container', name) : undefined
  }
  if (name && own.includes(name))
    return state(
      prose`${code('-c')} names the new container, but the pod already has a container ${code(name)}. Give ${code('-c')} a new name, and use ${code(`--target=${name}`)}`,
    )
  return target && !own.includes(target) ? unknown('target', target) : undefined
}
