import type { OptionTable } from '../lib/option-table.ts'
import { utilLinux } from '../lib/tool-versions.ts'

export const vimVersion = 'VIM - Vi IMproved 9.0 (2022 Jun 28)'

export const edOptions: OptionTable = {
  simulated: '-p,--prompt= -s,--script',
  notSimulated: `-E,--extended-regexp -G,--traditional -l,--loose-exit-status -r,--restricted -v,--verbose
    -q,--quiet,--silent --strip-trailing-cr`,
  help: '-h,--help',
  version: ['-V,--version', 'GNU ed 1.19'],
  busybox: { simulated: '-p= -s' },
}

export const lessOptions: OptionTable = {
  simulated: '-F,--quit-if-one-screen -i,--ignore-case -I,--IGNORE-CASE -N,--LINE-NUMBERS',
  noEffect: `-f,--force -K,--quit-on-intr -L,--no-lessopen -n,--line-numbers -q,--quiet,--silent -Q,--QUIET,--SILENT
    -r,--raw-control-chars -R,--RAW-CONTROL-CHARS -S,--chop-long-lines -X,--no-init`,
  notSimulated: `-a,--search-skip-screen -A,--SEARCH-SKIP-SCREEN -b,--buffers= -B,--auto-buffers -c,--clear-screen -C
    -d,--dumb -D,--color= -e,--quit-at-eof -E,--QUIT-AT-EOF -g,--hilite-search -G,--HILITE-SEARCH -h,--max-back-scroll=
    -j,--jump-target= -J,--status-column -k,--lesskey-file= -m,--long-prompt -M,--LONG-PROMPT -o,--log-file=
    -O,--LOG-FILE= -p,--pattern= -P,--prompt= -s,--squeeze-blank-lines -t,--tag= -T,--tag-file= -u,--underline-special
    -U,--UNDERLINE-SPECIAL -w,--hilite-unread -W,--HILITE-UNREAD -x,--tabs= -y,--max-forw-scroll= -z,--window=
    -",--quotes= -~,--tilde -#,--shift= --file-size --follow-name --incsearch --line-num-width= --mouse --no-keypad
    --no-histdups --rscroll= --save-marks --status-col-width= --use-backslash --use-color --wheel-lines=`,
  help: '-?,--help',
  version: ['-V,--version', 'less 590 (GNU regular expressions)'],
  busybox: { simulated: '-F -I -N', noEffect: '-R -S -X', notSimulated: '-E -M -m -~ -s' },
}

export const moreOptions: OptionTable = {
  noEffect: '-e,--exit-on-eof -f,--logical -l,--no-pause',
  notSimulated: '-d,--silent -c,--print-over -p,--clean-print -s,--squeeze -u,--plain -n,--lines=',
  version: utilLinux,
  help: '-h,--help',
  busybox: { noEffect: '-d -e -f -l -s -u' },
}

export const nanoOptions: OptionTable = {
  noEffect: '-I,--ignorercfiles -w,--nowrap',
  notSimulated: `-A,--smarthome -B,--backup -C,--backupdir= -D,--boldtext -E,--tabstospaces -F,--multibuffer
    -G,--locking -H,--historylog -J,--guidestripe= -K,--rawsequences -L,--nonewlines -M,--trimblanks -N,--noconvert
    -O,--bookstyle -P,--positionlog -Q,--quotestr= -R,--restricted -S,--softwrap -$ -T,--tabsize= -U,--quickblank
    -W,--wordbounds -X,--wordchars= -Y,--syntax= -Z,--zap -a,--atblanks -b,--breaklonglines -c,--constantshow
    -d,--rebinddelete -e,--emptyline -f,--rcfile= -g,--showcursor -i,--autoindent -j,--jumpyscrolling -k,--cutfromcursor
    -l,--linenumbers -m,--mouse -n,--noread -o,--operatingdir= -p,--preserve -q,--indicator -r,--fill= -s,--speller=
    -t,--saveonexit -u,--unix -v,--view -x,--nohelp -y,--afterends -! -%,--stateflags -_,--minibar -0,--zero`,
  version: ['-V,--version', ' GNU nano, version 7.2'],
  help: '-h,--help',
}

export const viOptions: OptionTable = {
  simulated: '-c= -u= -R --cmd= --clean -h,--help --version',
  noEffect: '-n -N -i= --noplugin -X',
  notSimulated: `-v -e -E -s -d -y -Z -m -M -b -l -C -V[=] -D -r -L -A -H -T= --not-a-term --ttyfail -p[=] -o[=] -O[=]
    -S= -w= -W= -x -t= -q[=] -f -g --startuptime= --log=`,
  error: (problem, name) =>
    `${vimVersion}\n${problem === 'missing-value' ? 'Argument missing after' : 'Unknown option argument'}: "${name}"\nMore info with: "vim -h"\n`,
}
