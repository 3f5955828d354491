import { journalctl as runJournalctl } from '../../node/systemd/journalctl.ts'
import { systemctl as runSystemctl } from '../../node/systemd/systemctl.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import type { Host } from '../host/host.ts'
import { shutDownMachine, hasForceFlag } from './power-commands.ts'

/** `systemctl` on the machine's own services, and on the machine as a whole (poweroff, reboot). */
export function systemctl(host: Host): Program {
  return async (context) => {
    const { machine, systemd } = host.facts
    const verb = context.argv.slice(1).find((word) => !word.startsWith('-'))
    if ((verb === 'poweroff' || verb === 'reboot') && !context.argv.some((word) => /^(-h|--help)$/.test(word)))
      return shutDownMachine(host, context, verb, hasForceFlag(context.argv))
    const result = await runSystemctl(machine, systemd, context.argv.slice(1), host.filesFor(context), (...note) =>
      context.notSimulated(...note),
    )
    await context.stdout.write(result.stdout)
    await context.stderr.write(result.stderr)
    return result.exitCode
  }
}

export const service: Program = async (context) => {
  const [, unit, verb] = context.argv
  if (unit === '--status-all') return context.replace(['systemctl', 'list-units'])
  if (unit && verb) return context.replace(['systemctl', verb, unit])
  await context.stderr.write('Usage: service --status-all | service NAME start|stop|restart|status\n')
  return 1
}

/** `journalctl`, including `--follow`. */
export function journalctl(host: Host): Program {
  return async (context) => {
    const { machine, systemd } = host.facts
    const { stdout, stderr, exitCode, follow } = runJournalctl(machine, systemd, context.argv.slice(1))
    const waiting: string[] = []
    let wake: (() => void) | undefined
    const stop = follow?.((text) => {
      waiting.push(text)
      if (wake) context.clock.after(0, wake)
      wake = undefined
    })
    if (stop) context.scope.onClose(stop)
    await context.stdout.write(stdout)
    await context.stderr.write(stderr)
    if (!stop) return exitCode
    for (;;) {
      if (waiting.length === 0) await new Promise<void>((resolve) => (wake = resolve))
      await context.stdout.write(waiting.splice(0).join(''))
    }
  }
}
