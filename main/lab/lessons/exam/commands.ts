import { jumpHost, type ExamCommand } from '../../../../preload/contract/exam.ts'
import { jumpHostLogin } from '../../../cluster/console/jump-host-login.ts'
import type { RunCommand } from '../../../cluster/console/run-command.ts'
import type { ClusterSpec } from '../../../cluster/spec/spec.ts'

/** What the candidate typed on all machines, in order: the last 16,000 characters of each one's shell history. */
export async function readCommands(run: RunCommand, { machines }: ClusterSpec): Promise<ExamCommand[]> {
  const commands: (ExamCommand & { time: number })[] = []
  for (const machine of [jumpHostLogin, ...machines.map(({ name }) => name)]) {
    const { exitCode, output } = await run({ machine, argv: ['cat', '/root/.bash_history'], fast: true })
    if (exitCode !== 0) continue
    const host = machine === jumpHostLogin ? jumpHost : machine
    for (const record of output.split(/^(?=#\d{9,}\n)/m)) {
      const [, time, command] = /^#(\d{9,})\n(.*)$/s.exec(record) ?? []
      if (command) commands.push({ host, command: command.trimEnd(), time: Number(time) })
    }
  }
  return commands.sort((a, b) => a.time - b.time).map(({ host, command }) => ({ host, command }))
}
