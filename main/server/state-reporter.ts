import type { LabState } from '../../preload/contract/lab.ts'

const progressPeriodMs = 5_000

function failureText({ failure, crashed, ephemeral }: LabState): string {
  return crashed && !ephemeral && !failure?.includes('--safe')
    ? `${failure}; run again with --safe to start with workloads stopped`
    : String(failure)
}

/** Turns changes of a lab's state into lines for a person. Quick, healthy starts print nothing. */
export function stateReporter(print: (line: string) => void): (state: LabState) => void {
  let previous: LabState | undefined
  let timer: NodeJS.Timeout | undefined
  return (state) => {
    if (state.phase !== previous?.phase) {
      clearInterval(timer)
      if (state.phase === 'starting') {
        timer = setInterval(
          () => print(`starting: ${previous?.progress ?? 'loading the lab'}`),
          progressPeriodMs,
        ).unref()
      }
      if (state.phase === 'degraded') print(`the lab is degraded. ${state.cause}`)
      if (state.phase === 'failed') print(failureText(state))
      if (state.phase === 'ready' && state.safe) print('safe start: workloads are stopped until the next start')
    }
    if (state.unresponsive && !previous?.unresponsive) print('the cluster is not responding')
    if (state.blocked && state.blocked !== previous?.blocked) print(state.blocked)
    if (!state.blocked && previous?.blocked && state.server && state.phase === previous.phase)
      print("the lab's folder can be written again")
    for (const warning of state.warnings ?? []) if (!previous?.warnings?.includes(warning)) print(warning)
    previous = state
  }
}
