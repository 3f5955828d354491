import type { Machine } from '../../kernel/machine.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import { runtimeState } from '../../node/runtime/state.ts'
import { Declaration } from './declaration.ts'
import type { Objects } from './objects.ts'
import { changedObject } from './other-objects.ts'
import { replacementProblem, type ContainersOf } from './replaced-pods.ts'
import { changedRight } from './rights.ts'
import { StartState } from './start-state.ts'

const usage = `Usage: orrery-grade COMMAND

Compare a lesson's cluster with its start. Lessons run this command, which exists only in Orrery.

  begin [ENTRY...]   Start to record changes; the entries say what may change
  pause, resume      Count the changes in between as part of the start
  check [--passed]   Print a "not ok" line for the first difference that is not allowed;
                     with --passed, also if the answer would not outlast its pods
`

const rules = [
  { text: 'Only what the task asks for has changed', find: changedObject },
  { text: 'Only the rights that the task asks for have changed', find: changedRight },
  { text: 'The answer holds once its pods are replaced', find: replacementProblem, needsAnswer: true },
]

/** `orrery-grade`: closed grading, for the lesson runner. */
export function gradeCommand(
  machine: () => Machine,
  objects: () => Objects | undefined,
  machines: ReadonlyMap<string, Machine>,
): Program {
  const containers: ContainersOf = ({ metadata, spec }) => {
    const node = machines.get(spec?.nodeName ?? '')
    const all = node ? [...runtimeState(node).containers.values()] : []
    return all.filter(
      ({ state, config }) => state === 'running' && config.labels['io.kubernetes.pod.uid'] === metadata.uid,
    )
  }
  return async (context) => {
    const [verb, ...operands] = context.argv.slice(1)
    const state = StartState.of(machine())
    if (verb === 'begin') StartState.begin(machine(), operands)
    else if (verb === 'pause' || verb === 'resume') {
      if (state) state.isSettingUp = verb === 'pause'
    } else if (verb === 'check') {
      // Without an API server, the lesson's own checks fail.
      const present = state && objects()
      const line = present && brokenGuard(state, present, containers, operands.includes('--passed'))
      if (line) await context.stdout.write(`${line}\n`)
    } else {
      await (verb === '--help' ? context.stdout : context.stderr).write(usage)
      return verb === '--help' ? 0 : 2
    }
    return 0
  }
}

/** At most one, because a broken guard costs an exam point, and one mistake can break several rules. */
function brokenGuard(
  state: StartState,
  objects: Objects,
  containers: ContainersOf,
  hasPassed: boolean,
): string | undefined {
  const entries = state.entries()
  const declaration = new Declaration(state.declared)
  for (const { text, find, needsAnswer } of rules) {
    const found = (hasPassed || !needsAnswer) && find(entries, objects, declaration, containers)
    if (found) return `not ok - ${text} # found: ${found.replace(/\s+(# )?/g, ' ')} # guard`
  }
  return undefined
}
