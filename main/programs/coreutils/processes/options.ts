import type { OptionTable } from '../../lib/option-table.ts'
import { coreutils, procps, utilLinux } from '../../lib/tool-versions.ts'

export const chrtOptions: OptionTable = {
  simulated: '-b,--batch -f,--fifo -i,--idle -m,--max -o,--other -p,--pid -r,--rr',
  noEffect: '-a,--all-tasks',
  notSimulated: `-d,--deadline -D,--sched-deadline= -P,--sched-period= -T,--sched-runtime= -R,--reset-on-fork
    -v,--verbose`,
  help: '-h,--help',
  version: utilLinux,
  busybox: { simulated: '-b -f -i -m -o -p -r' },
}

export const crondOptions: OptionTable = {
  simulated: '-c= -d= -f -l= -L=',
  noEffect: '-b -S',
}

export const crontabOptions: OptionTable = {
  simulated: '-c= -d -e -l -r -u=',
}

export const dumbInitOptions: OptionTable = {
  noEffect: '-c,--single-child -v,--verbose',
  notSimulated: '-r,--rewrite=',
  help: '-h,--help',
  version: ['-V,--version', 'dumb-init v1.2.5'],
}

export const tiniOptions: OptionTable = {
  noEffect: '-g -s -v -w',
  notSimulated: '-p= -e= -l',
  help: '-h',
  version: ['--version', 'tini version 0.19.0'],
}

export const envOptions: OptionTable = {
  simulated: '-0,--null -C,--chdir= -i,--ignore-environment -S,--split-string= -u,--unset=',
  notSimulated: '-v,--debug --default-signal[=] --ignore-signal[=] --block-signal[=] --list-signal-handling',
  version: coreutils,
  exitCode: 125,
  busybox: { simulated: '-0,--null -i,--ignore-environment -u,--unset=' },
}

export const flockOptions: OptionTable = {
  simulated: `-c,--command= -E,--conflict-exit-code= -n,--nonblock,--nonblocking,--nb -w,--timeout,--wait= -o,--close
    -s,--shared -u,--unlock -x,-e,--exclusive`,
  noEffect: '-F,--no-fork',
  notSimulated: '-? --verbose',
  help: '-h,--help',
  version: utilLinux,
  busybox: { simulated: '-n,--nonblock -s,--shared -u,--unlock -x,--exclusive' },
}

export const fuserOptions: OptionTable = {
  simulated: '-k -m -s',
  notSimulated: '-4 -6',
}

export const ioniceOptions: OptionTable = {
  simulated: '-c,--class= -p,--pid=',
  noEffect: '-n,--classdata= -t,--ignore',
  notSimulated: '-P,--pgid= -u,--uid=',
  version: utilLinux,
  help: '-h,--help',
  busybox: { simulated: '-c= -p=', noEffect: '-n= -t' },
}

export const killOptions: OptionTable = {
  simulated: '-l[=],--list[=] -L,--table -s,--signal=',
  notSimulated: '-q,--queue=',
  help: '-h,--help',
  version: procps,
  busybox: { syntax: 'operands' },
}

export const killallOptions: OptionTable = {
  simulated: '-q,--quiet -s,--signal=',
  noEffect: '-e,--exact',
  notSimulated: `-g,--process-group -y,--younger-than= -o,--older-than= -i,--interactive -r,--regexp -u,--user=
    -v,--verbose -w,--wait -Z,--context= -I,--ignore-case -n,--ns= -l,--list,--list-signals`,
  version: ['-V,--version', 'killall (PSmisc) 23.6'],
  busybox: { simulated: '-q', notSimulated: '-l' },
}

export const niceOptions: OptionTable = {
  noEffect: '-n,--adjustment=',
  version: coreutils,
  exitCode: 125,
  busybox: { noEffect: '-n=' },
}

export const nohupOptions: OptionTable = {
  version: coreutils,
  exitCode: 125,
  busybox: { syntax: 'operands' },
}

export const pgrepOptions: OptionTable = {
  simulated: `-a,--list-full -c,--count -d,--delimiter= -f,--full -i,--ignore-case -l,--list-name -n,--newest
    -o,--oldest -P,--parent= -u,--euid= -v,--inverse -x,--exact`,
  notSimulated: `-w,--lightweight -L,--logpidfile -F,--pidfile= -O,--older= -A,--ignore-ancestors -g,--pgroup=
    -s,--session= -U,--uid= -G,--group= -t,--terminal= -r,--runstates= -? --signal= --cgroup= --echo --ns= --nslist=
    --queue=`,
  version: procps,
  help: '-h,--help',
  exitCode: 2,
  busybox: { simulated: '-a -f -l -n -o -P= -v -x', noEffect: '-e', notSimulated: '-s=' },
}

export const pidofOptions: OptionTable = {
  simulated: '-s -q',
  notSimulated: '-c -o= -d= -x -z -n',
  help: '-h',
  busybox: { simulated: '-s', notSimulated: '-o=' },
}

export const pkillOptions: OptionTable = {
  simulated: `-c,--count -e,--echo -f,--full -i,--ignore-case -n,--newest -o,--oldest -P,--parent= -u,--euid= -x,--exact
    --signal=`,
  notSimulated: `-q,--queue= -L,--logpidfile -F,--pidfile= -O,--older= -A,--ignore-ancestors -g,--pgroup= -s,--session=
    -U,--uid= -G,--group= -t,--terminal= -r,--runstates= -? --cgroup= --delimiter= --list-name --list-full --inverse
    --lightweight --ns= --nslist=`,
  version: procps,
  help: '-h,--help',
  exitCode: 2,
  busybox: { simulated: '-e -f -n -o -P= -v -x', notSimulated: '-l -a -s=' },
}

export const pstreeOptions: OptionTable = {
  simulated: '-p,--show-pids',
  noEffect: '-A,--ascii -l,--long -T,--hide-threads',
  notSimulated: `-a,--arguments -c,--compact-not -C,--color= -G,--vt100 -h,--highlight-all -H,--highlight-pid=
    -n,--numeric-sort -N,--ns-sort= -g,--show-pgids -s,--show-parents -S,--ns-changes -t,--thread-names -u,--uid-changes
    -U,--unicode -Z,--security-context`,
  version: ['-V,--version', 'pstree (PSmisc) 23.6'],
  busybox: { simulated: '-p' },
}

export const pwdxOptions: OptionTable = {
  version: procps,
  help: '-h,--help',
  busybox: {},
}

export const reniceOptions: OptionTable = {
  noEffect: '-n,--priority -p,--pid',
  notSimulated: '-g,--pgrp -u,--user',
  help: '-h,--help',
  version: utilLinux,
  busybox: { syntax: 'operands' },
}

export const runPartsOptions: OptionTable = {
  simulated: '-a,--arg= --test --list --exit-on-error',
  notSimulated: `-u,--umask= -v,--verbose -V,--version --debug --report --reverse --lsbsysinit --regex= --stdin
    --new-session`,
  help: '-h,--help',
  busybox: { simulated: '-a,--arg= --test --list --exit-on-error', notSimulated: '-u,--umask= --reverse' },
}

export const setsidOptions: OptionTable = {
  simulated: '-f,--fork',
  noEffect: '-w,--wait',
  notSimulated: '-c,--ctty',
  version: utilLinux,
  help: '-h,--help',
  busybox: { notSimulated: '-c' },
}

/** sleep and usleep. */
export const sleepOptions: OptionTable = {
  version: coreutils,
  busybox: { syntax: 'operands' },
}

export const startStopDaemonOptions: OptionTable = {
  simulated: `-S,--start -K,--stop -a,--startas= -b,--background -d,--chdir= -m,--make-pidfile -n,--name= -o,--oknodo
    -p,--pidfile= -q,--quiet -s,--signal= -t,--test -x,--exec=`,
  noEffect: '-N,--nicelevel=',
  notSimulated: `-V,--version -T,--status -r,--chroot= -u,--user= -v,--verbose -c,--chuid= -P,--procsched= -I,--iosched=
    -k,--umask= -C,--no-close -O,--output= -R,--retry= -g,--group= --pid= --ppid= --notify-await --notify-timeout=
    --remove-pidfile`,
  help: '-H,--help',
  busybox: {
    simulated: `-S,--start -K,--stop -a,--startas= -b,--background -m,--make-pidfile -n,--name= -o,--oknodo
      -p,--pidfile= -q,--quiet -s,--signal= -t,--test -x,--exec=`,
    noEffect: '-N,--nicelevel=',
    notSimulated: '-u,--user= -c,--chuid= -v,--verbose -R,--retry=',
  },
}

export const stdbufOptions: OptionTable = {
  simulated: '-o,--output=',
  noEffect: '-e,--error= -i,--input=',
  version: coreutils,
  exitCode: 125,
}

export const stressOptions: OptionTable = {
  simulated: '-c,--cpu= -d,--hdd= -i,--io= -m,--vm= -t,--timeout= --vm-bytes= --vm-hang=',
  noEffect: '-v,--verbose --backoff= --hdd-bytes= --vm-keep --vm-stride=',
  notSimulated: '-q,--quiet -n,--dry-run',
  help: '-?,--help',
  version: ['--version', 'stress 1.0.7'],
}

export const tasksetOptions: OptionTable = {
  simulated: '-c,--cpu-list -p,--pid',
  noEffect: '-a,--all-tasks',
  help: '-h,--help',
  version: utilLinux,
  busybox: { simulated: '-c -p', noEffect: '-a' },
}

export const timeOptions: OptionTable = {
  simulated: '-p,--portability',
  notSimulated: '-a,--append -f,--format= -q,--quiet -v,--verbose -V,--version -o,--output,--output-file=',
  busybox: { simulated: '-p', notSimulated: '-v -a -o= -f=' },
}

export const timeoutOptions: OptionTable = {
  simulated: '-k,--kill-after= -s,--signal= -v,--verbose --foreground --preserve-status',
  version: coreutils,
  exitCode: 125,
  busybox: { simulated: '-k= -s=' },
}

export const topOptions: OptionTable = {
  simulated: '-b,--batch-mode -c,--cmdline-toggle -d,--delay= -n,--iterations= -p,--pid=',
  noEffect: '-w[=],--width[=]',
  notSimulated: `-E,--scale-summary-mem= -e,--scale-task-mem= -H,--threads-show -i,--idle-toggle -O,--list-fields
    -o,--sort-override= -S,--accum-time-toggle -s,--secure-mode -U,--filter-any-user= -u,--filter-only-euser=
    -1,--single-cpu-toggle`,
  help: '-h,--help',
  version: procps,
  busybox: { simulated: '-b -d= -n=', notSimulated: '-H -m' },
}

export const vishStressOptions: OptionTable = {
  simulated: '-cpus= -mem-total= -mem-alloc-size= -mem-alloc-sleep=',
  noEffect: '-logtostderr[=] -alsologtostderr[=] -stderrthreshold= -v= -vmodule=',
  notSimulated: '-log_dir= -log_backtrace_at=',
  help: '-h,-help',
  exitCode: 2,
  syntax: 'words',
}

export const watchOptions: OptionTable = {
  simulated: `-b,--beep -d[=],--differences[=] -e,--errexit -g,--chgexit -n,--interval= -p,--precise -t,--no-title
    -x,--exec`,
  noEffect: '-c,--color',
  notSimulated: '-q,--equexit= -w,--no-wrap',
  help: '-h,--help',
  version: ['-v,--version', procps[1]],
  busybox: { simulated: '-n= -t', noEffect: '-d' },
}

export const xargsOptions: OptionTable = {
  simulated: `-0,--null -a,--arg-file= -d,--delimiter= -e[=],--eof[=] -E= -i[=],--replace[=] -I= -l[=],--max-lines[=]
    -L= -n,--max-args= -P,--max-procs= -r,--no-run-if-empty -s,--max-chars= -t,--verbose`,
  noEffect: '-x,--exit',
  notSimulated: '-o,--open-tty -p,--interactive --show-limits --process-slot-var=',
  version: ['--version', 'xargs (GNU findutils) 4.9.0'],
  busybox: {
    simulated: '-0 -a= -e[=] -E= -i[=] -I= -n= -P= -r,--no-run-if-empty -s= -t',
    noEffect: '-x',
    notSimulated: '-p -o',
  },
}

const psUsage = `Usage:
 ps [options]

 Try 'ps --help <simple|list|output|threads|misc|all>'
  or 'ps --help <s|l|o|t|m|a>'
 for additional help text.

For more details see ps(1).
`

/** BSD options have no dash. */
export const psOptions: OptionTable = {
  simulated: `-A,-e -a -C= -f -o,--format= -p,--pid= -u,-U,--user,--User= --ppid= --sort= --forest
    --no-headers,--no-heading,--no-header a f k= o= p= u x U=`,
  noEffect: '-w w --cols,--columns,--width=',
  notSimulated: `-d -N,--deselect -G,--Group= -g,--group= -q,--quick-pid= -s,--sid= -t,--tty= -F -H -j -l -M -O= -P -y
    --context --headers --rows,--lines= -L -m -T -c --cumulative --info c e g h H j l L m n O= q= r s S t= T v V X Z`,
  version: procps,
  exact: true,
  error: (problem, name) => {
    const kind = name.startsWith('--')
      ? 'unknown gnu long option'
      : name.startsWith('-')
        ? 'unsupported SysV option'
        : 'unsupported option (BSD syntax)'
    return `error: ${problem === 'unknown' ? kind : `a value must follow ${name}`}\n\n${psUsage}`
  },
  busybox: { simulated: '-o=', noEffect: '-a -A -d -e -f -l -T -Z' },
}
