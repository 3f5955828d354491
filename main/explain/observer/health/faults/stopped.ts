import { loopsOf } from '../../../../api/client/loop/registry.ts'
import { prose } from '../../../../text/marked-text.ts'
import { onNode } from '../facts/commands.ts'
import { containersOf, runningProcess, type PlacedInstance } from '../facts/instances.ts'
import { code, down, step, subjectOf, type Fault } from './fault.ts'

/** When the instance's process got SIGSTOP, if it has not continued since. */
function frozenSince(instance: PlacedInstance): number | undefined {
  // CoreDNS is an ordinary program in a container. The other components also run as named processes of their machine.
  if (instance.component === 'dns') {
    const [container] = containersOf(instance)
    const [mainProcess] = container?.processes?.living() ?? []
    if (mainProcess?.stoppedBy) return mainProcess.scope.frozenAt
  }
  return runningProcess(instance)?.scope.frozenAt
}

export function frozenFault(instance: PlacedInstance): Fault | undefined {
  const { component, node } = instance
  const since = frozenSince(instance)
  if (since === undefined) return undefined
  const subject = prose`${component === 'dns' ? 'CoreDNS' : code(instance.process)} on ${code(node.spec.name)}`
  const cause = prose`${subject} was frozen by the signal ${code('SIGSTOP')}. It does nothing until it gets ${code('SIGCONT')} or is killed.`
  const next = step(
    'Look for the process with state T, which means stopped',
    onNode(node, 'ps', '-eo', 'pid,stat,comm'),
  )
  const summary = 'frozen'
  return {
    ...down('frozen', since, cause, next, summary),
    machine: node.spec.name,
    id: `frozen/${component}/${node.spec.name}`,
  }
}

/** For an instance whose container does not run. */
export function heldKubeletFault(instance: PlacedInstance, since: number): Fault | undefined {
  const { machine, spec } = instance.node
  if (!loopsOf(machine.kernel).holds.has(`kubelet/${spec.name}`)) return undefined
  const cause = prose`${subjectOf(instance)} cannot start, because the debugger is holding the kubelet on ${code(spec.name)}.`
  return down(
    'debugger',
    since,
    cause,
    step('List what the debugger is holding', onNode(instance.node, 'orrery-debug', 'status')),
  )
}
