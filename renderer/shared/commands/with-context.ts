import type { LabState } from '../../../preload/contract/lab.ts'
import { buildCommand } from '../../../main/text/build-command.ts'

/** `buildCommand` never puts a quote inside a quoted word. */
const replaceKubectl = (line: string, program: string): string =>
  line.replace(/'[^']*'|(?<=^|; )kubectl(?= )/g, (match) => (match === 'kubectl' ? program : match))

/** For display: the full flags would crowd out the command. */
export function withElidedContext(command: string, state: LabState | undefined): string {
  return state?.remote ? replaceKubectl(command, 'kubectl --context=…') : command
}

/** Pins a kubectl command to the connected cluster, which need not be the current context of the user's shell. */
export function withContext(command: string, state: LabState | undefined): string {
  if (!state?.remote) return command
  const { context, kubeconfig } = state.remote
  const shell = state.platform === 'win32' ? 'powershell' : 'posix'
  return replaceKubectl(
    command,
    buildCommand('kubectl', [], { '--context=': context, '--kubeconfig=': kubeconfig }, { shell }),
  )
}
