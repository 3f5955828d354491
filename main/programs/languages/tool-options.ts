import type { OptionTable } from '../lib/option-table.ts'

export const awkOptions: OptionTable = {
  simulated: '-f= -F= -v= -W=',
  version: ['--version', 'mawk 1.3.4 20200120'],
  exitCode: 2,
  error: (problem, name, command) =>
    `${command}: ${problem === 'missing-value' ? `option ${name} lacks argument` : `not an option: ${name}`}\n`,
  busybox: { simulated: '-e= -f= -F= -v=', noEffect: '-W=', notSimulated: '-E=' },
}

export const bcOptions: OptionTable = {
  simulated: '-l,--mathlib',
  noEffect: '-i,--interactive -q,--quiet',
  notSimulated: '-c,--compile -s,--standard -w,--warn',
  help: '-h,--help',
  version: ['-v,--version', 'bc 1.07.1'],
  busybox: {
    simulated: '-l,--mathlib',
    noEffect: '-i,--interactive -q,--quiet',
    notSimulated: '-w,--warn -v,--version -s,--standard',
  },
}

export const dcOptions: OptionTable = {
  simulated: '-e,--expression= -f,--file=',
  help: '-h,--help',
  version: ['-V,--version', 'dc (GNU bc 1.07.1) 1.4.1'],
  busybox: { simulated: '-e= -f=', notSimulated: '-x' },
}

export const sedOptions: OptionTable = {
  simulated: `-e,--expression= -E,-r,--regexp-extended -f,--file= -i[=],--in-place[=] -n,--quiet,--silent -s,--separate
    -u,--unbuffered -z,--null-data,--zero-terminated`,
  noEffect: '-b,--binary',
  notSimulated: '-l,--line-length= --debug --posix --sandbox --follow-symlinks',
  version: ['--version', 'sed (GNU sed) 4.9'],
  busybox: { simulated: '-e,--expression= -E,-r,--regexp-extended -f,--file= -i[=],--in-place[=] -n,--quiet,--silent' },
}
