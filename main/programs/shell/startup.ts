import { failureOf } from '../../node/runtime/processes/failure.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { signalNumbers, type Signal } from '../../node/runtime/processes/signals.ts'
import { nullFile } from '../../node/runtime/processes/open-file.ts'
import { nameOf } from '../lib/text-input.ts'
import { Interrupted, LoopControl, ShellExit } from './execution/control-flow.ts'
import type { Interpreter } from './execution/interpreter.ts'
import type { Invocation } from './invocation.ts'
import { optionNames } from './options.ts'
import { parseScript } from './syntax/parse.ts'
import { bashVersion, specialVariables } from './variables/special-variables.ts'
import type { ShellFlavour } from './state.ts'
import { isName, setAttribute } from './variables/variable.ts'

/** What a shell takes from its system and its environment when it starts. */

function releaseOf({ files }: ProcessContext): { readonly id: string; readonly version: number } {
  const text = files.exists('/etc/os-release') ? files.readExact('/etc/os-release') : ''
  const field = (name: string): string => new RegExp(`^${name}="?([^"\\n]*)`, 'm').exec(text)?.[1] ?? ''
  return { id: field('ID'), version: parseFloat(field('VERSION_ID')) }
}

/** `sh` is BusyBox's ash where that is installed, bash in Red Hat's family or where it links to bash, and else dash. */
export function flavourOf(context: ProcessContext): ShellFlavour {
  const name = nameOf(context).replace(/^-/, '')
  if (name === 'bash' || name === 'zsh') return 'bash'
  if (name === 'dash') return 'dash'
  const sh = context.files.find('/bin/sh')
  if (name === 'sh' && sh?.kind === 'file' && sh.program === 'bash') return 'bash'
  if (context.files.find('/bin/busybox')) return 'ash'
  return /^(?:rhel|centos|fedora|rocky|almalinux|amzn|ol)$/.test(releaseOf(context).id) ? 'bash' : 'dash'
}

/** Debian 13 and Ubuntu 24.10 were the first releases whose dash has `set -o pipefail`. */
export function dashHasPipefail(context: ProcessContext): boolean {
  const { id, version } = releaseOf(context)
  return id === 'ubuntu' ? version >= 24.1 : id === 'debian' && version >= 13
}

export function importEnvironment({ context, state }: Interpreter): void {
  const { flavour, variables } = state
  const bash = flavour === 'bash'
  const define = (name: string, value: string | undefined, attributes = ''): void =>
    void variables.visible.set(name, { value, attributes })
  for (const [name, value] of context.env) {
    const functionName = bash ? /^BASH_FUNC_(.+)%%$/.exec(name)?.[1] : undefined
    const special = specialVariables[flavour].get(name)
    if (functionName !== undefined) {
      const { text, script, error } = parseScript(`f ${value}`, flavour)
      const node = script.commands.length === 1 && !error ? script.commands[0]!.command : undefined
      const source = { text, kind: 'eval', firstLine: 0, file: 'environment' } as const
      if (node?.type === 'Function') state.functions.set(functionName, { body: node.body, source, exported: true })
    } else if (bash && name === 'SHELLOPTS') {
      for (const option of value.split(':')) if (optionNames(state).includes(option)) state.options.add(option)
      define(name, value, 'rx')
    }
    // dash drops environment variables whose names are not valid identifiers; the other shells keep them.
    else if (!special?.set && (flavour !== 'dash' || isName(name))) define(name, value, 'x')
  }
  if (!context.env.has('PATH')) define('PATH', '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin')
  if (bash) define('BASH_VERSION', bashVersion)
  if (bash) setAttribute(variables.declare('OLDPWD'), 'x')
  if (flavour !== 'dash') define('SHLVL', String((parseInt(context.env.get('SHLVL') ?? '', 10) || 0) + 1), 'x')
  define('PWD', context.cwd, 'x')
  define('IFS', ' \t\n')
  define('OPTIND', '1', bash ? 'i' : '')
  define('PPID', String(context.parentPid), bash ? 'ir' : '')
  state.lastArgument = context.argv[0] ?? ''
  state.startedAt = context.clock.now()
  for (const descriptor of [0, 1, 2]) context.descriptors[descriptor] ??= nullFile
  for (const signal of Object.keys(signalNumbers) as Signal[]) {
    if (!context.ignores(signal)) continue
    state.ignored.add(signal)
    state.ignoredOnEntry.add(signal)
  }
}

export async function readStartupFiles(shell: Interpreter, { long }: Invocation): Promise<void> {
  const { context, state } = shell
  const exists = (path: string | undefined): path is string =>
    Boolean(path) && context.files.exists(context.path(path!))
  const own = (name: string): string => `${state.get('HOME') ?? ''}/${name}`
  const profiles = state.isPosix ? ['.profile'] : ['.bash_profile', '.bash_login', '.profile']
  const login = state.options.has('login_shell') && !long.has('noprofile')
  const profile = login ? profiles.map(own).find(exists) : undefined
  const paths = login ? ['/etc/profile', profile] : []
  if (!state.interactive) paths.push(state.isPosix ? undefined : state.get('BASH_ENV'))
  else if (state.isPosix) paths.push(state.get('ENV'))
  // Distributions give each account a profile that reads ~/.bashrc, so a login without one reads it directly.
  else if (!long.has('norc') && profile === undefined) paths.push(long.get('rcfile') ?? own('.bashrc'))
  for (const path of paths) {
    try {
      if (exists(path)) await shell.builtin(['.', context.path(path)])
    } catch (error) {
      // A broken start-up file must not lock the user out of the shell that can repair it.
      const known = error instanceof ShellExit || error instanceof LoopControl || error instanceof Interrupted
      if (!state.interactive || !(known || failureOf(error))) throw error
    }
  }
}
