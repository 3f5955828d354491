import type { ShellFlavour } from '../state.ts'

/**
 * Every builtin of each real shell, with its options as getopt writes them. The letters after `|` are not simulated.
 * test/parity/shell-interface.test.ts compares these tables with the real shells.
 */

/** The builtin reads its own arguments. */
export const ownSyntax = '*'
/** The whole builtin is not simulated. */
export const refusedBuiltin = '!'

const posix: Readonly<Record<string, string>> = {
  '.': '',
  ':': ownSyntax,
  '[': ownSyntax,
  alias: ownSyntax,
  bg: '',
  break: ownSyntax,
  cd: 'LP',
  command: 'pvV',
  continue: ownSyntax,
  echo: ownSyntax,
  eval: ownSyntax,
  exec: ownSyntax,
  exit: ownSyntax,
  export: 'p',
  false: ownSyntax,
  fg: '',
  getopts: ownSyntax,
  hash: 'r',
  jobs: 'lp',
  kill: ownSyntax,
  local: ownSyntax,
  printf: '',
  pwd: 'LP',
  read: 'rp:',
  readonly: 'p',
  return: ownSyntax,
  set: ownSyntax,
  shift: ownSyntax,
  test: ownSyntax,
  times: ownSyntax,
  trap: '',
  true: ownSyntax,
  type: ownSyntax,
  ulimit: 'SHacdflmnprstvw',
  umask: 'S',
  unalias: 'a',
  unset: 'fv',
  wait: '',
}

const declare = 'aAfFgiIlnprtux|cG'
const mapfile = 'd:n:O:s:tu:|C:c:'

const bash: Readonly<Record<string, string>> = {
  ...posix,
  alias: 'p',
  bind: refusedBuiltin,
  builtin: '',
  caller: '',
  cd: 'LPe|@',
  compgen: refusedBuiltin,
  complete: 'o:F:|abcdefgjksuvprDEIA:G:W:C:X:P:S:',
  compopt: refusedBuiltin,
  declare,
  dirs: ownSyntax,
  disown: 'har',
  enable: refusedBuiltin,
  eval: '',
  exec: 'c|la:',
  export: 'fnpaA',
  fc: refusedBuiltin,
  getopts: '',
  hash: 'r|ldtp:',
  help: 'ds|m',
  history: 'acw|d:nrps',
  jobs: 'lnprs|x',
  let: ownSyntax,
  local: declare,
  logout: ownSyntax,
  mapfile,
  popd: ownSyntax,
  printf: 'v:',
  pushd: ownSyntax,
  read: 'ersa:d:n:N:p:t:u:|i:',
  readarray: mapfile,
  readonly: 'aAfpn',
  shopt: 'pqsuo',
  source: '',
  suspend: refusedBuiltin,
  times: '',
  trap: 'lp',
  type: 'afptP',
  typeset: declare,
  ulimit: 'SHacdefilmnpqrstuvxR',
  umask: 'pS',
  unset: 'fvn',
  wait: 'fnp:',
}

const ash: Readonly<Record<string, string>> = {
  ...posix,
  '[[': ownSyntax,
  chdir: 'LP',
  exec: '|a:',
  export: 'np',
  help: refusedBuiltin,
  history: ownSyntax,
  let: ownSyntax,
  printf: ownSyntax,
  read: 'rsd:n:p:t:u:',
  readonly: 'np',
  source: '',
  ulimit: 'SHacdefilmnqrstuvx',
  wait: 'n',
}

export const builtinInterfaces: Readonly<Record<ShellFlavour, ReadonlyMap<string, string>>> = {
  bash: new Map(Object.entries(bash)),
  dash: new Map(Object.entries({ ...posix, chdir: 'LP' })),
  ash: new Map(Object.entries(ash)),
}
