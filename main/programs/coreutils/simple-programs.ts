import { nameOf } from '../lib/text-input.ts'
import { startOrReport } from './processes/launch-tools.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import { busyboxBanner } from '../lib/distribution.ts'
import { readOptions } from '../lib/options.ts'
import { pwdOptions } from './system/options.ts'

/** Small programs such as true, false, pause and pwd. */

export const trueProgram: Program = () => 0
export const falseProgram: Program = () => 1

/** pause: keeps a pod's namespaces alive by sleeping until SIGTERM or SIGINT. */
export const pause: Program = async (context) => {
  if (context.argv.slice(1).some((word) => word.toLowerCase() === '-v')) {
    const { version = '' } = (context.settings ?? {}) as { version?: string }
    await context.stdout.write(`pause.c v${version}\n`)
    return 0
  }
  context.useMemory(524_288)
  await context.untilSignal('INT', 'TERM')
  await context.stderr.write('shutting down, got signal: Terminated\n')
  return 0
}

/**
 * An entrypoint script that execs its arguments. If there are none, or they start with an option, it runs the image's
 * default program.
 */
export const execEntrypoint: Program = async (context) => {
  const command = context.argv.slice(1)
  const fallback = (context.settings as { readonly default?: string } | undefined)?.default
  if (fallback !== undefined && (command.length === 0 || command[0]!.startsWith('-')))
    return startOrReport(context, [fallback, ...command])
  return command.length === 0 ? 0 : startOrReport(context, command)
}

export const pwd: Program = async (context) => {
  const { flags } = await readOptions(context, pwdOptions)
  const isLogical = ([...flags].at(-1) ?? 'P') === 'L' || !context.files.exists(context.cwd)
  await context.stdout.write(`${isLogical ? context.cwd : context.files.realPath(context.cwd)}\n`)
  return 0
}

/**
 * The `busybox` command itself; `loadExecutable` dispatches applets. The applet list comes from the image's settings.
 */
export const busybox: Program = async (context) => {
  const applets = (context.settings as { readonly applets?: readonly string[] } | undefined)?.applets ?? []
  const [command] = context.argv.slice(1)
  if (
    nameOf(context) !== 'busybox' ||
    (command !== undefined &&
      command !== '--list' &&
      command !== '--list-full' &&
      command !== '--help' &&
      command !== '--install')
  ) {
    await context.stderr.write(`${nameOf(context) === 'busybox' ? command : nameOf(context)}: applet not found\n`)
    return 127
  }
  if (command === '--install') {
    const [directory = '/bin'] = context.argv.slice(2).filter((word) => word !== '-s')
    for (const name of applets) {
      const path = context.path(`${directory}/${name}`)
      if (!context.files.find(path, false)) context.files.symbolicLink('/bin/busybox', path)
    }
  } else if (command?.startsWith('--list'))
    await context.stdout.write(
      applets
        .map((name) => `${command === '--list-full' ? (context.which(name) ?? `/bin/${name}`).slice(1) : name}\n`)
        .join(''),
    )
  else {
    const rows: string[] = ['\t']
    for (const name of applets) {
      if (rows.at(-1)!.length + name.length > 70) rows.push('\t')
      rows[rows.length - 1] += `${name}, `
    }
    await context.stdout.write(
      `${busyboxBanner}\nBusyBox is copyrighted by many authors between 1998-2015.\n\nUsage: busybox [function [arguments]...]\n   or: busybox --list[-full]\n   or: busybox --install [-s] [DIR]\n   or: function [arguments]...\n\nCurrently defined functions:\n${rows
        .join('\n')
        .replace(/ (?=\n|$)/g, '')
        .replace(/,$/, '')}\n`,
    )
  }
  return 0
}

/** Prints a greeting and exits. */
export const helloWorld: Program = async (context) => {
  await context.stdout.write(
    '\nHello from Docker!\nThis message shows that your installation appears to be working correctly.\n\nThe container runtime pulled the image, created a container from it, and ran the program that printed this message.\n\n',
  )
  return 0
}

/** Fails after a moment: `crasher [seconds] [exit code] [message]`. */
export const crasher: Program = async (context) => {
  const [seconds = '1', code = '1', ...message] = context.argv.slice(1)
  await context.stdout.write('starting\n')
  await context.sleep(Number(seconds) * 1000)
  await context.stderr.write(`${message.length > 0 ? message.join(' ') : 'panic: something went wrong'}\n`)
  return Number(code)
}
