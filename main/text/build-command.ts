import { powerShellString, quoteWord, type Shell } from './quote.ts'

/**
 * `true` is a switch; `false`, `undefined` and `''` leave the flag out. A name ending in `=` is joined to its value.
 */
export type Flags = Readonly<Record<`-${string}`, string | number | boolean | undefined>>

export interface CommandOptions {
  /** The shell to quote for. The default suits the simulated nodes. */
  readonly shell?: Shell
  /** Runs the command on this node through ssh. */
  readonly node?: string
  /** Puts the flags before the operands. */
  readonly flagsFirst?: boolean
  /** Words after a final `--`, as `kubectl exec` takes them. */
  readonly trailing?: readonly string[]
}

/**
 * Builds a command line for the window to show, copy or type. `program` is fixed text such as `kubectl get`;
 * anything from the cluster or the user goes into operands and flag values, where it stays one literal argument.
 */
export function buildCommand(
  program: string,
  operands: readonly string[] = [],
  flags: Flags = {},
  { shell = 'posix', node, flagsFirst = false, trailing }: CommandOptions = {},
): string {
  const words = [...program.split(' '), ...arrange(operands, flagWords(flags), flagsFirst)]
  if (trailing) words.push('--', ...trailing)
  // A shell would truncate the name, and the command would act on a different object.
  if ([...words, node ?? ''].some((word) => /[\0\p{Cs}]/u.test(word))) {
    return '# No command: the name has a character that a shell cannot pass'
  }
  // ssh joins its arguments and the node's shell parses them again.
  const line =
    node === undefined
      ? words
      : ['ssh', ...arrange([node], [], false), ...words.map((word) => quoteWord(word, 'posix'))]
  return line.map((word) => quoteWord(word, shell)).join(' ')
}

/** The line that points a host shell at a kubeconfig file. */
export function exportKubeconfig(path: string, shell: Shell): string {
  if (shell === 'powershell') return `$env:KUBECONFIG = ${powerShellString(path)}`
  return `${shell === 'fish' ? 'set -gx KUBECONFIG ' : 'export KUBECONFIG='}${quoteWord(path, shell)}`
}

function arrange(operands: readonly string[], flags: readonly string[], flagsFirst: boolean): string[] {
  const dashed = operands.findIndex((operand) => operand.startsWith('-'))
  if (dashed >= 0) return [...operands.slice(0, dashed), ...flags, '--', ...operands.slice(dashed)]
  return flagsFirst ? [...flags, ...operands] : [...operands, ...flags]
}

function flagWords(flags: Flags): string[] {
  return Object.entries(flags).flatMap(([name, value]) => {
    if (value === undefined || value === false || value === '') return []
    if (value === true) return [name]
    return name.endsWith('=') ? [`${name}${value}`] : [name, String(value)]
  })
}
