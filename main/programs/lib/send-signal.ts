import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import type { Signal } from '../../node/runtime/processes/signals.ts'

/**
 * Implements kill(2). `pid` 0 is the caller's process group, -1 is every other process except PID 1, and -N is group N.
 * Without a signal, it only checks the target.
 */
export function sendSignal(context: ProcessContext, pid: number, signal?: Signal): 'sent' | 'absent' | 'denied' {
  if (pid > 0) {
    const target = context.find(pid)
    if (signal) target?.kill(signal)
    return !target ? 'absent' : target.denied ? 'denied' : 'sent'
  }
  if (pid !== -1) return context.signalGroup(pid === 0 ? context.group : -pid, signal) ? 'sent' : 'absent'
  const others = context.processes().filter((entry) => entry.pid !== 1 && entry.pid !== context.pid)
  if (signal) for (const other of others) context.find(other.pid)?.kill(signal)
  return others.length > 0 ? 'sent' : 'absent'
}
