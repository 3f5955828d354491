import type { Program as Component, Machine, Process } from '../../../kernel/machine.ts'
import { containerd } from '../../../node-commands/containerd/containerd.ts'
import type { Host } from '../../../node-commands/host/host.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { notifyReady } from '../../../node/systemd/notify.ts'
import { componentProgram } from './component-programs.ts'
import type { Invocation } from './invocation.ts'
import { kubeletVersion } from './kubelet.ts'
import type { ProgramEntry } from './node-context.ts'

export type NodeDaemons = Readonly<
  Record<'kubelet' | 'containerd', (process: Process, invocation: Invocation) => Component>
>

/** The kubelet and containerd as commands of a machine, for the foreground and for the user's units. */
export function daemonPrograms(machine: Machine, host: () => Host, daemons: NodeDaemons): ProgramEntry[] {
  const program = (name: keyof NodeDaemons): Program =>
    componentProgram(machine, name, (process, context) => {
      const component = daemons[name](process, context)
      // One that only logs why it cannot start has nothing to stop.
      if (component.stop) notifyReady(context)
      return component
    })
  const kubelet: Program = async (context) => {
    if (!context.argv.includes('--version')) return program('kubelet')(context)
    await context.stdout.write(`Kubernetes ${kubeletVersion(context)}\n`)
    return 0
  }
  return [
    ['kubelet', kubelet],
    ['containerd', (context) => containerd(host(), program('containerd'))(context)],
  ]
}
