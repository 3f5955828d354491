import { ProgramExit, type ProcessContext } from '../../node/runtime/processes/program.ts'
import { nameOf } from './text-input.ts'

/** Whether this system's tools are BusyBox rather than GNU. */
export function isBusybox(context: ProcessContext): boolean {
  return context.files.find('/bin/busybox') !== undefined
}

/** Whether this process is a BusyBox applet. A package may have put the full tool in its place. */
export function isApplet(context: ProcessContext): boolean {
  const settings = context.settings as { readonly applet?: boolean; readonly applets?: unknown } | undefined
  return settings?.applet === true || settings?.applets !== undefined
}

export const busyboxBanner = 'BusyBox v1.37.0 (2025-12-16 14:19:28 UTC) multi-call binary.'

/** Prints a usage error in GNU or BusyBox style and exits the program. Only GNU prints the message in `words`. */
export async function usageError(context: ProcessContext, words: string, code = 1, busyboxCode = 1): Promise<never> {
  const family = isBusybox(context)
  await context.stderr.write(`${words === '' || family ? '' : `${nameOf(context)}: ${words}\n`}${hint(context)}`)
  throw new ProgramExit(family ? busyboxCode : code)
}

/** The usage hint printed after an option error. */
export function hint(context: ProcessContext): string {
  const name = nameOf(context)
  return isBusybox(context)
    ? `${busyboxBanner}\n\nUsage: ${name} [OPTIONS] [ARGUMENT]...\n`
    : `Try '${name} --help' for more information.\n`
}

/** Prints a short `--help` text and exits the program. */
export async function showHelp(context: ProcessContext, options = ''): Promise<never> {
  if (isBusybox(context)) await context.stderr.write(hint(context))
  else await context.stdout.write(`Usage: ${nameOf(context)} [OPTION]... [ARGUMENT]...\n${options}`)
  throw new ProgramExit(0)
}

/** Prints the GNU or BusyBox error message, depending on the image, and exits the program. */
export async function fail(
  context: ProcessContext,
  gnu: string,
  busybox = gnu,
  code = 1,
  busyboxCode = 1,
): Promise<never> {
  const family = isBusybox(context)
  await context.stderr.write(`${nameOf(context)}: ${family ? busybox : gnu}\n`)
  throw new ProgramExit(family ? busyboxCode : code)
}
