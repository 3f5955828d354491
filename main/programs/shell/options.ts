import { refusal } from './shell-error.ts'
import type { ShellFlavour, ShellState } from './state.ts'

/** The options of `set` and `shopt`. test/parity/shell-interface.test.ts compares these tables with the real shells. */

const list = (text: string): readonly string[] => text.split(' ')

/** Each shell's `set -o` names, in the order in which it lists them. */
const setNames: Readonly<Record<ShellFlavour, readonly string[]>> = {
  bash: list(
    'allexport braceexpand emacs errexit errtrace functrace hashall histexpand history ignoreeof interactive-comments ' +
      'keyword monitor noclobber noexec noglob nolog notify nounset onecmd physical pipefail posix privileged verbose ' +
      'vi xtrace',
  ),
  dash: list(
    'errexit noglob ignoreeof interactive monitor noexec stdin xtrace verbose vi emacs noclobber allexport notify ' +
      'nounset privileged nolog debug',
  ),
  ash: list(
    'errexit noglob ignoreeof monitor noexec xtrace verbose noclobber allexport notify nounset errtrace vi pipefail',
  ),
}

/** Each shell's option letters, in the order of `$-`. */
const setLetters: Readonly<Record<ShellFlavour, string>> = {
  bash: 'abefhikmnptuvxBCEHPT',
  dash: 'pubaCEVvxsnmiIfe',
  ash: 'EubaCvxcsnmiIfe',
}

const letterNames: Readonly<Record<string, string>> = {
  a: 'allexport',
  b: 'notify',
  c: 'command',
  e: 'errexit',
  f: 'noglob',
  h: 'hashall',
  i: 'interactive',
  k: 'keyword',
  m: 'monitor',
  n: 'noexec',
  p: 'privileged',
  s: 'stdin',
  t: 'onecmd',
  u: 'nounset',
  v: 'verbose',
  x: 'xtrace',
  B: 'braceexpand',
  C: 'noclobber',
  E: 'errtrace',
  H: 'histexpand',
  I: 'ignoreeof',
  P: 'physical',
  T: 'functrace',
  V: 'vi',
}

const shoptClasses = {
  simulated: list(
    'dotglob execfail expand_aliases extglob failglob globskipdots globstar inherit_errexit lastpipe localvar_inherit ' +
      'localvar_unset nocaseglob nocasematch nullglob patsub_replacement shift_verbose sourcepath xpg_echo',
  ),
  /** These concern mail, the command hash table, the locale's collation, or completion and history details. */
  withoutEffect: list(
    'checkhash checkwinsize cmdhist complete_fullquote force_fignore globasciiranges histappend hostcomplete lithist ' +
      'login_shell mailwarn noexpand_translation progcomp progcomp_alias restricted_shell',
  ),
  /** These keep their default. */
  refused: list(
    'assoc_expand_once autocd cdable_vars cdspell checkjobs compat31 compat32 compat40 compat41 compat42 compat43 ' +
      'compat44 direxpand dirspell extdebug extquote gnu_errfmt histreedit histverify huponexit interactive_comments ' +
      'no_empty_cmd_completion promptvars varredir_close',
  ),
}

/** `set` options that cannot be changed. The others are simulated or, like `hashall`, have no effect here. */
const refusedSetNames = list('interactive interactive-comments keyword monitor notify onecmd')

/** In bash's order, which is alphabetical after the first name. */
export const shoptNames: readonly string[] = [...new Set(['autocd', ...Object.values(shoptClasses).flat().sort()])]

/** The options that are on when a non-interactive bash starts. */
export const bashDefaults: readonly string[] = list(
  'braceexpand hashall interactive-comments checkwinsize cmdhist complete_fullquote extquote force_fignore ' +
    'globasciiranges globskipdots hostcomplete interactive_comments patsub_replacement progcomp promptvars sourcepath',
)

export function optionNames({ flavour, dashHasPipefail }: ShellState): readonly string[] {
  return flavour === 'dash' && dashHasPipefail ? setNames.dash.toSpliced(-1, 0, 'pipefail') : setNames[flavour]
}

/** The option that a letter stands for, if the shell has it. */
export function optionOfLetter(flavour: ShellFlavour, letter: string): string | undefined {
  if (!setLetters[flavour].includes(letter)) return undefined
  return flavour === 'dash' && letter === 'E' ? 'emacs' : letterNames[letter]
}

/** The value of `$-`. */
export function optionFlags({ flavour, options }: ShellState): string {
  const letters = [...setLetters[flavour]].filter((letter) => options.has(optionOfLetter(flavour, letter)!)).join('')
  return flavour === 'bash' ? letters + (options.has('command') ? 'c' : options.has('stdin') ? 's' : '') : letters
}

/** Turns a known `set` or `shopt` option on or off. Throws NotSimulatedError. */
export function changeOption(state: ShellState, name: string, on: boolean): void {
  const { options } = state
  if (options.has(name) === on) return
  if (shoptClasses.refused.includes(name)) throw refusal(`shopt -${on ? 's' : 'u'} ${name}`, 'the option is unchanged')
  const atPrompt = state.interactive ? name === 'vi' || name === 'ignoreeof' : name === 'history'
  if (refusedSetNames.includes(name) || (on && atPrompt))
    throw refusal(`set ${on ? '-' : '+'}o ${name}`, 'the option is unchanged')
  if (name === 'login_shell' || name === 'restricted_shell') return
  if (on) options.add(name)
  else options.delete(name)
  if (on && (name === 'vi' || name === 'emacs')) options.delete(name === 'vi' ? 'emacs' : 'vi')
  if (on && name === 'posix') options.add('inherit_errexit').add('expand_aliases')
  // An exported SHELLOPTS passes the options on to other shells.
  const exported = state.flavour === 'bash' ? state.variables.visible.get('SHELLOPTS') : undefined
  if (exported) exported.value = setNames.bash.filter((each) => options.has(each)).join(':')
}
