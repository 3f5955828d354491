import type { HostProcess } from '../host/process-table.ts'

const shells = /^-?(sh|bash|dash|ksh|zsh|fish|t?csh|nu|pwsh|powershell|cmd)$/i
const withoutJobControl = /^-?(pwsh|powershell|cmd)$/i
const consoleHosts = /^(conhost|OpenConsole)$/i

/** The names of the programs that the user runs from a shell: its jobs in any state, or what `exec` replaced it with. */
export function programsOfShell(pid: number, table: readonly HostProcess[]): string[] {
  const childrenOf = (parent: HostProcess): HostProcess[] =>
    table.filter((each) => each.parent === parent.pid && !consoleHosts.test(each.name))
  /** A subshell or a wrapper goes by what it runs. */
  const namesOf = (job: HostProcess): string[] => {
    const inner = shells.test(job.name) ? childrenOf(job).flatMap(namesOf) : []
    return inner.length > 0 ? inner : [nameOf(job)]
  }
  const shell = table.find((each) => each.pid === pid)
  if (!shell) return []
  if (!shells.test(shell.name)) return [nameOf(shell)]
  // A job has a process group of its own. A prompt's helpers stay in the shell's group, or leave its terminal.
  const isJob = ({ group, terminal }: HostProcess): boolean =>
    terminal === shell.terminal && (group !== shell.group || withoutJobControl.test(shell.name))
  return childrenOf(shell).filter(isJob).flatMap(namesOf)
}

/** The lab's kubectl and Helm run as subcommands of the app's own executable. */
function nameOf({ name, commandLine }: HostProcess): string {
  return /[\\/]orrery\.cjs"? +"?([a-z]+)/.exec(commandLine)?.[1] ?? name
}
