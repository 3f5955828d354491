/** Words that went to the container's program, though they were meant for kubectl or for a shell. */
import type { Container } from '../../../api/generated/types.ts'
import { read, type FlagUse } from '../../../api/machinery/flags/reading.ts'
import { prose } from '../../../text/marked-text.ts'
import { fieldAt } from '../../objects/field-path.ts'
import { code, listOf } from '../base/advice.ts'
import { podOf } from '../kubectl/pods.ts'
import type { KubectlRun } from '../kubectl/run.ts'
import { firstOf } from '../base/first-of.ts'
import { writtenLeaves, type WriteMistake, type WriteRule } from './write-rule.ts'

/** Checks whether a flag was meant for kubectl. Programs have `-n` and `--port` too, so the value must show it. */
function isKubectls(run: KubectlRun, { flag, text, value = '' }: FlagUse): boolean {
  switch (flag?.name) {
    case 'namespace':
      return run.cluster.hasNamespace(value) && run.verb !== 'exec'
    case 'container':
      return podOf(run)?.spec?.containers.some(({ name }) => name === value) ?? false
    case 'dry-run':
      return /^(?:client|server)$/.test(value)
    case 'restart':
      return /^(?:Never|OnFailure|Always)$/.test(value)
    default:
      return (
        text.startsWith('--') &&
        ['replicas', 'overrides', 'labels', 'command', 'rm'].includes(flag?.name ?? '') &&
        run.verb !== 'exec'
      )
  }
}

/** Finds kubectl's own flags after `--`. */
export function flagsBehindDashes(run: KubectlRun): WriteMistake | undefined {
  const { argv, end, root, path } = run
  const command = argv.slice(end + 1)
  if (command.length === 0 || command.some((word) => /(?:^|\/)(?:kubectl|helm|docker)$/.test(word))) return undefined
  const head = [root.name, ...path.map(({ text }) => text)]
  const { flags } = read(root, [...head, ...command])
  if (!flags.some((use) => isKubectls(run, use))) return undefined
  const strays = flags.filter(
    (use) => isKubectls(run, use) || (use.flag?.name === 'output' && /^(?:yaml|json)$/.test(use.value ?? '')),
  )
  const isStray = (at: number): boolean =>
    strays.some(({ index, length }) => at + head.length >= index && at + head.length < index + length)
  const names = listOf(strays.map(({ text }) => text.replace(/=.*/s, '')))
  return {
    topic: 'syntax',
    text: prose`everything after ${code('--')} went to the container's program. Put ${names} before ${code('--')}`,
    argv: [
      ...argv.slice(0, end),
      ...command.filter((_, at) => isStray(at)),
      '--',
      ...command.filter((_, at) => !isStray(at)),
    ],
  }
}

/** Checks for a script without quotes. `sh -c echo hello` runs `echo` alone. */
function splitScript([shell = '', option, script = '', next]: readonly string[]): boolean {
  return /(?:^|\/)(?:ba|a|da)?sh$/.test(shell) && option === '-c' && /^[\w./-]+$/.test(script) && next !== undefined
}

function unquotedScript({ argv, end }: KubectlRun, words: readonly string[]): WriteMistake {
  const isTyped = argv.slice(end + 1).join('\0') === words.join('\0')
  return {
    topic: 'syntax',
    text: prose`${code('sh -c')} runs only the next word, ${code(words[2] ?? '')}. Put the whole command in quotes`,
    argv: isTyped ? [...argv.slice(0, end + 3), words.slice(2).join(' ')] : undefined,
  }
}

export function execScript(run: KubectlRun): WriteMistake | undefined {
  const words = run.argv.slice(run.end + 1)
  return run.verb === 'exec' && splitScript(words) ? unquotedScript(run, words) : undefined
}

/** Finds a command of a container or a probe that is split into words in the wrong places. */
export const wrongWords: WriteRule = (write, run) =>
  firstOf(write.resource.builtIn ? writtenLeaves(write) : [], ({ path, value }): WriteMistake | undefined => {
    const list = path.at(-2)
    if ((list !== 'command' && list !== 'args') || path.at(-1) !== 0) return undefined
    const { command = [], args = [] } = fieldAt(write.after, path.slice(0, -2)) as Container
    const words = [...command, ...args]
    if (splitScript(words)) return { ...unquotedScript(run, words), path: path.slice(0, -1) }
    if (list !== 'command' || !/^\S+ +\S/.test(String(value))) return undefined
    const at = run.argv.indexOf(String(value), run.end)
    return {
      topic: 'syntax',
      text: prose`${code(String(value))} is taken as the name of one program. Give each word separately, or put ${code('sh')} and ${code('-c')} before it`,
      path: path.slice(0, -1),
      argv: at > 0 && words.length === 1 ? run.argv.toSpliced(at, 0, 'sh', '-c') : undefined,
    }
  })
