import { nullFile } from '../../node/runtime/processes/open-file.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import { runSession } from '../host/enter-machine.ts'
import type { Host } from '../host/host.ts'

/** ssh between nodes. Keys, configuration and forwarding are not simulated. */
export function ssh(host: Host): Program {
  return async (context) => {
    const request = readSshWords(context.argv.slice(1))
    if (!request) {
      await context.stderr.write('usage: ssh [-t] [user@]host [command [argument ...]]\n')
      return 255
    }
    if (request.options.some((option) => /^-[fNnqTtv]*[DJLRW]/.test(option))) {
      context.notSimulated('ssh forwarding', 'use kubectl port-forward', { manual: 'differences.md#node-tools' })
      return 255
    }
    if (request.options.includes('-n')) {
      context.descriptors[0]?.release()
      context.descriptors[0] = nullFile
    }
    const other =
      host.facts.resolveSshTarget?.(request.machine) ??
      `ssh: Could not resolve hostname ${request.machine}: Name or service not known`
    if (typeof other === 'string') {
      await context.stderr.write(`${other}\n`)
      return 255
    }
    const terminal = request.command === undefined || request.tty ? context.descriptors[0]?.terminal : undefined
    const { code, lost } = await runSession(
      context,
      other,
      { ...(request.command === undefined ? {} : { command: request.command }), from: context.stack.address },
      terminal,
    )
    const closed = `Connection to ${request.machine} closed`
    await context.stderr.write(`${lost ? `${closed} by remote host.\n` : ''}${terminal ? `${closed}.\n` : ''}`)
    return code
  }
}

/** Parses `[options] [user@]host [command …]`. Returns undefined if there is no host. */
export function readSshWords(words: readonly string[]):
  | {
      readonly machine: string
      readonly command: string | undefined
      readonly tty: boolean
      readonly options: readonly string[]
    }
  | undefined {
  let at = 0
  let tty = false
  for (; words[at]?.startsWith('-'); at++) {
    const word = words[at]!
    if (/^-t+$/.test(word)) tty = true
    else if (/^-[fNnqTv]*[bcDEeFIiJLlmOopQRSWw]$/.test(word)) at++
  }
  const target = words[at]
  if (target === undefined) return undefined
  const rest = words.slice(at + 1)
  return {
    machine: target.replace(/^.*@/, ''),
    command: rest.length === 0 ? undefined : rest.join(' '),
    tty,
    options: words.slice(0, at),
  }
}
