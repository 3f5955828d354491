import type { OptionTable } from '../../lib/option-table.ts'
import { coreutils, procps, utilLinux } from '../../lib/tool-versions.ts'

export const archOptions: OptionTable = {
  version: coreutils,
  busybox: { syntax: 'operands' },
}

export const calOptions: OptionTable = {
  simulated: '-m -y',
  notSimulated: '-j',
}

/** clear and reset. */
export const clearOptions: OptionTable = {
  noEffect: '-T= -x',
  notSimulated: '-V',
  busybox: { syntax: 'operands' },
}

export const dateOptions: OptionTable = {
  simulated: `-d,--date= -I[=],--iso-8601[=] -r,--reference= -R,--rfc-email,--rfc-822,--rfc-2822 -s,--set=
    -u,--uct,--utc,--universal --rfc-3339=`,
  notSimulated: '-f,--file= --debug --resolution',
  version: coreutils,
  busybox: { simulated: '-d,--date= -D= -I[=] -r,--reference= -R,--rfc-822,--rfc-2822 -s,--set= -u,--utc' },
}

export const dmesgOptions: OptionTable = {
  noEffect: `-H,--human -k,--kernel -L[=],--color[=] -l,--level= -P,--nopager -T,--ctime -t,--notime -x,--decode
    -e,--reltime`,
  notSimulated: `-C,--clear -c,--read-clear -D,--console-off -d,--show-delta -E,--console-on -F,--file= -f,--facility=
    -J,--json -n,--console-level= -i -p,--force-prefix -r,--raw -S,--syslog -s,--buffer-size= -u,--userspace
    -W,--follow-new -w,--follow --since= --noescape --until= --time-format=`,
  help: '-h,--help',
  version: utilLinux,
  busybox: { notSimulated: '-c -s= -n= -r' },
}

export const freeOptions: OptionTable = {
  simulated: '-b,--bytes -g,--gibi -h,--human -k,--kibi -m,--mebi -t,--total',
  notSimulated: `-l,--lohi -v,--committed -c,--count= -w,--wide -s,--seconds= --kilo --mega --giga --tera --peta --tebi
    --pebi --si`,
  version: procps,
  busybox: { simulated: '-b -g -h -k -m' },
}

export const getentOptions: OptionTable = {
  notSimulated: '-i,--no-idn -s,--service= --usage -V,--version',
  help: '-?,--help',
  exitCode: 64,
}

export const groupsOptions: OptionTable = {
  version: coreutils,
  busybox: {},
}

export const hostidOptions: OptionTable = {
  version: coreutils,
  busybox: { syntax: 'operands' },
}

export const idOptions: OptionTable = {
  simulated: '-g,--group -G,--groups -n,--name -r,--real -u,--user',
  noEffect: '-a',
  notSimulated: '-z,--zero -Z,--context',
  version: coreutils,
  busybox: { simulated: '-g -G -n -r -u' },
}

export const lastOptions: OptionTable = {
  notSimulated: `-f,--file= -n,--limit= -R,--nohostname -x,--system -a,--hostlast -d,--dns -F,--fulltimes -i,--ip
    -t,--until= -p,--present= -s,--since= -0 -1 -2 -3 -4 -5 -6 -7 -8 -9 -w,--fullnames --time-format=`,
  help: '-h,--help',
  version: utilLinux,
  busybox: { notSimulated: '-W -f=' },
}

export const loggerOptions: OptionTable = {
  simulated: '-s,--stderr -t,--tag=',
  noEffect: '-i -p,--priority=',
  notSimulated: `-e,--skip-empty -f,--file= -S,--size= -u,--socket= -d,--udp -T,--tcp -n,--server= -P,--port= --id[=]
    --no-act --socket-errors= --octet-count --prio-prefix --rfc3164 --rfc5424[=] --msgid= --sd-id= --sd-param=
    --journald[=]`,
  version: utilLinux,
  help: '-h,--help',
  busybox: { simulated: '-s -t=', noEffect: '-p=' },
}

export const lognameOptions: OptionTable = {
  version: coreutils,
  busybox: { syntax: 'operands' },
}

export const logreadOptions: OptionTable = {
  notSimulated: '-f -F',
}

export const mesgOptions: OptionTable = {
  notSimulated: '-v,--verbose',
  version: utilLinux,
  help: '-h,--help',
  busybox: { syntax: 'operands' },
}

export const nprocOptions: OptionTable = {
  simulated: '--all --ignore=',
  version: coreutils,
  busybox: { simulated: '--all --ignore=' },
}

export const printenvOptions: OptionTable = {
  simulated: '-0,--null',
  notSimulated: '-i -u=',
  version: coreutils,
  exitCode: 2,
  busybox: { syntax: 'operands' },
}

export const pwdOptions: OptionTable = {
  simulated: '-L,--logical -P,--physical',
  version: coreutils,
  busybox: { simulated: '-L -P' },
}

export const sttyOptions: OptionTable = {
  simulated: '-a,--all',
  notSimulated: '-g,--save -F,--file=',
  version: coreutils,
  busybox: { simulated: '-a', notSimulated: '-g -F=' },
}

/** sync and fsync. */
export const syncOptions: OptionTable = {
  noEffect: '-d,--data -f,--file-system',
  version: coreutils,
  busybox: { noEffect: '-d -f' },
}

export const sysctlOptions: OptionTable = {
  simulated: '-a,--all -A -e,--ignore -n,--values -N,--names -p[=],--load[=] -q,--quiet -w,--write --system',
  notSimulated: '-b,--binary -f -o -x -X -r,--pattern= -d --deprecated --dry-run',
  version: procps,
  help: '-h,--help',
  busybox: { simulated: '-a -A -e -n -p -q -w' },
}

export const ttyOptions: OptionTable = {
  simulated: '-s,--silent,--quiet',
  version: coreutils,
  exitCode: 2,
  busybox: { simulated: '-s' },
}

export const unameOptions: OptionTable = {
  simulated: `-a,--all -i,--hardware-platform -m,--machine -n,--nodename -o,--operating-system -p,--processor
    -r,--kernel-release,--release -s,--kernel-name,--sysname -v,--kernel-version`,
  version: coreutils,
  busybox: {
    simulated: `-a,--all -i,--hardware-platform -m,--machine -n,--nodename -o,--operating-system -p,--processor
      -r,--kernel-release,--release -s,--kernel-name -v,--kernel-version`,
  },
}

export const uptimeOptions: OptionTable = {
  notSimulated: '-p,--pretty -s,--since',
  help: '-h,--help',
  version: procps,
  busybox: { notSimulated: '-s' },
}

export const usersOptions: OptionTable = {
  version: coreutils,
  busybox: {},
}

export const uuidgenOptions: OptionTable = {
  simulated: '-r,--random -t,--time -n,--namespace= -N,--name= -m,--md5 -s,--sha1 -h,--help -V,--version',
  notSimulated: '-x,--hex',
}

export const wOptions: OptionTable = {
  notSimulated: '-h,--no-header -u,--no-current -s,--short -f,--from -o,--old-style -i,--ip-addr',
  version: procps,
  busybox: {},
}

export const whichOptions: OptionTable = {
  simulated: '-a',
  notSimulated: '-s',
  exitCode: 2,
  busybox: { simulated: '-a' },
}

export const whoOptions: OptionTable = {
  notSimulated: `-a,--all -b,--boot -d,--dead -l,--login -m -p,--process -q,--count -r,--runlevel -s,--short -t,--time
    -u,--users -w -H,--heading -T,--message,--mesg,--writable --ips --lookup`,
  version: coreutils,
  busybox: { noEffect: '-H', notSimulated: '-a' },
}

export const whoamiOptions: OptionTable = {
  version: coreutils,
  busybox: {},
}
