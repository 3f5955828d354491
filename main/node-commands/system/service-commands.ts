import { journalctl as runJournalctl } from '../../node/systemd/journalctl.ts'
import { systemctl as runSystemctl } from '../../node/systemd/systemctl.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import type { Host } from '../host/host.ts'
import { outcomeOf } from '../host/line-reports.ts'
import { editUnits } from './edit-unit.ts'
import { shutDownMachine } from './power-commands.ts'
import { readOptions } from '../../programs/lib/options.ts'
import { checkedWords } from '../../programs/lib/option-scan.ts'
import { parseSignal } from '../../node/runtime/processes/signals.ts'
import { notifyReady } from '../../node/systemd/notify.ts'
import { journalctlOptions, notifyOptions, systemctlOptions } from './options.ts'
import { asksForCompletion, printCompletion } from '../../programs/lib/completion.ts'
import { journalctlCompleter, systemctlCompleter } from './service-completion.ts'

/** `systemctl` on the machine's own services, and on the machine as a whole (poweroff, reboot). */
export function systemctl(host: Host): Program {
  return async (context) => {
    const { machine, systemd } = host.facts
    if (asksForCompletion(context)) return printCompletion(context, systemctlCompleter(systemd))
    const words = await checkedWords(context, systemctlOptions)
    const { flags, operands } = await readOptions(context, systemctlOptions)
    const [verb = '', ...units] = flags.has('h') || flags.has('version') ? [] : operands
    if (verb === 'poweroff' || verb === 'reboot') return shutDownMachine(host, context, verb, flags.has('f'))
    if (verb === 'edit') return editUnits(context, systemd, units, flags)
    if (verb === 'start' || verb === 'restart')
      outcomeOf(context).runningUnits = units.filter((unit) => systemd.find(unit)?.state === 'active')
    const result = await runSystemctl(machine, systemd, words, {
      note: (...note) => context.notSimulated(...note),
      parseSignal,
    })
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

export const systemdNotify: Program = async (context) => {
  const { flags, operands } = await readOptions(context, notifyOptions)
  const { env, stack, image } = context
  if (!env.has('NOTIFY_SOCKET')) {
    await context.stderr.write('No status data could be sent: $NOTIFY_SOCKET was not set\n')
    return 1
  }
  if (flags.has('status') || operands.some((word) => word !== 'READY=1'))
    context.notSimulated('a notification other than READY=1', 'it is ignored', { manual: 'node-shell.md#services' })
  // Root may send in the name of the calling script.
  const pid = context.userId === 0 && context.parentPid > 1 ? context.parentPid : context.pid
  if (flags.has('ready') || operands.includes('READY=1')) notifyReady({ env, stack, image, pid })
  return 0
}

/** `journalctl`, including `--follow`. */
export function journalctl(host: Host): Program {
  return async (context) => {
    const { machine, systemd } = host.facts
    if (asksForCompletion(context)) return printCompletion(context, journalctlCompleter(systemd))
    // The offset of `-b -1` would be read as an option.
    const given = context.argv.slice(1)
    const isOffset = (at: number): boolean =>
      /^-\d+$/.test(given[at] ?? '') && /^(?:-[a-z]*b|--boot)$/.test(given[at - 1] ?? '')
    const joined = given.flatMap((word, at) =>
      isOffset(at) ? [] : isOffset(at + 1) ? `${word}${word === '--boot' ? '=' : ''}${given[at + 1]}` : word,
    )
    const words = await checkedWords(context, journalctlOptions, { words: joined })
    if (words.includes('-k'))
      context.notSimulated("the kernel's log", 'it is empty', { manual: 'differences.md#node-tools' })
    const { stdout, stderr, exitCode, follow } = runJournalctl(machine, systemd, words)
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
