import { findExecutable } from '../../kernel/find-executable.node.ts'

/** Bash drops PS1 when it is not interactive, so that comes as an argument. */
const script =
  'for __fd in /proc/self/fd/*; do __fd=${__fd##*/}; [[ $__fd == [012*] ]] || exec {__fd}>&-; done; ' +
  '[[ $1 ]] && export PS1=$1; shift; exec "$@"'

/**
 * Returns a command that runs a program with only its standard streams, under the same process ID.
 *
 * On Linux a child inherits every descriptor that lacks close-on-exec, as Chromium's and the other terminals' do, and
 * neither Node nor node-pty closes them. macOS and Windows pass on only those that are named. Dash cannot close a
 * descriptor above 9, hence Bash; with -p it reads no start-up file.
 */
export function closingDescriptors(
  file: string,
  args: readonly string[],
  environment: NodeJS.ProcessEnv,
): [file: string, args: string[]] {
  // A missing program is left for the caller's spawn to report.
  const isNeeded = process.platform === 'linux' && findExecutable(file, environment)
  const bash = isNeeded && findExecutable('bash', { PATH: `/bin:/usr/bin:${process.env.PATH ?? ''}` })
  return bash
    ? [bash, ['--norc', '-p', '-c', script, 'orrery', environment.PS1 ?? '', file, ...args]]
    : [file, [...args]]
}
