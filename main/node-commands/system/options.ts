import type { OptionTable } from '../../programs/lib/option-table.ts'

const utilLinux = { help: '-h,--help', version: ['-V,--version', '{} from util-linux 2.38.1'] } as const

export const systemctlOptions: OptionTable = {
  simulated: `-h,--help --version -t,--type= --state= --failed -a,--all -p,--property= -P= --value -n,--lines= -o,--output=
    -s,--signal= --now --no-block -f,--force -q,--quiet --no-legend --plain -l,--full`,
  noEffect: '--no-pager --system --no-ask-password --no-wall --no-reload -i,--ignore-inhibitors --check-inhibitors=',
  notSimulated: `--user -H,--host= -M,--machine= -r,--recursive --reverse --with-dependencies --job-mode=
    -T,--show-transaction --show-types --kill-whom= --what= --dry-run --wait --legend= --global --runtime
    --preset-mode= --root= --image= --firmware-setup --boot-loader-menu= --boot-loader-entry= --timestamp= --read-only
    --mkdir --marked --after --before --fail --irreversible --ignore-dependencies --message=`,
}

export const journalctlOptions: OptionTable = {
  simulated: `-h,--help --version -u,--unit= -t,--identifier= -S,--since= -U,--until= -b[=],--boot[=] -p,--priority=
    -g,--grep= -k,--dmesg -f,--follow -n[=],--lines[=] -e,--pager-end --no-tail -r,--reverse -o,--output= --no-hostname
    -q,--quiet --list-boots --disk-usage --vacuum-size= --vacuum-time= -N,--fields -F,--field=`,
  noEffect: '--system -m,--merge -x,--catalog -a,--all -l,--full --utc --no-pager --sync --flush',
  notSimulated: `--user -M,--machine= -D,--directory= --file= --root= --image= --namespace= -c,--cursor=
    --after-cursor= --cursor-file= --user-unit= --facility= --case-sensitive[=] --output-fields= --show-cursor
    --no-full --interval= --verify-key= --force --vacuum-files= --verify --relinquish-var --smart-relinquish-var
    --rotate --header --list-catalog --dump-catalog --update-catalog --setup-keys`,
}

export const notifyOptions: OptionTable = {
  simulated: '--ready --status=',
  noEffect: '--no-block',
  notSimulated: '--pid[=] --uid= --booted',
}

export const hostnamectlOptions: OptionTable = {
  simulated: '--static --transient',
  noEffect: '--no-ask-password',
  notSimulated: '-H,--host= -M,--machine= --pretty --json=',
}

export const lscpuOptions: OptionTable = {
  ...utilLinux,
  notSimulated: `-a,--all -b,--online -B,--bytes -C[=],--caches[=] -c,--offline -J,--json -e[=],--extended[=]
    -p[=],--parse[=] -s,--sysroot= -x,--hex -y,--physical --output-all`,
}

export const modprobeOptions: OptionTable = {
  simulated: '-a,--all',
  noEffect: `-q,--quiet -b,--use-blacklist -f,--force --force-vermagic --force-modversion -i,--ignore-install,--ignore-remove
    -n,--dry-run,--show -s,--syslog -v,--verbose`,
  notSimulated: `-r,--remove --remove-holders,--remove-dependencies -w,--wait= -R,--resolve-alias --first-time -C,--config=
    -c,--showconfig,--show-config -D,--show-depends --dump-modversions,--show-modversions --show-exports -d,--dirname=
    -S,--set-version=`,
  help: '-h,--help',
  version: ['-V,--version', 'kmod version 30'],
}

export const lsnsOptions: OptionTable = {
  version: utilLinux.version,
  simulated: '-t,--type= -p,--task= -o,--output= -n,--noheadings -r,--raw -J,--json -h,--help',
  noEffect: '-l,--list -u,--notruncate -W,--nowrap',
  notSimulated: '--output-all -T[=],--tree[=]',
}

export const nsenterOptions: OptionTable = {
  version: utilLinux.version,
  simulated: `-t,--target= -a,--all -n[=],--net[=] -m[=],--mount[=] -u[=],--uts[=] -p[=],--pid[=] -i[=],--ipc[=]
    -C[=],--cgroup[=] -h,--help`,
  noEffect: '-F,--no-fork --preserve-credentials',
  notSimulated:
    '-U[=],--user[=] -T[=],--time[=] -S,--setuid= -G,--setgid= -r[=],--root[=] -w[=],--wd[=] -W,--wdns= -Z,--follow-context',
}

export const chrootOptions: OptionTable = {
  notSimulated: '--groups= --userspec= --skip-chdir',
  version: ['--version', 'chroot (GNU coreutils) 9.1'],
  exitCode: 125,
}

export const mkswapOptions: OptionTable = {
  ...utilLinux,
  simulated: '-q,--quiet',
  noEffect: '-f,--force -c,--check --lock[=] --verbose',
  notSimulated: `-p,--pagesize= -L,--label= -v,--swapversion= -U,--uuid=`,
}

export const swaponOptions: OptionTable = {
  ...utilLinux,
  simulated: '-a,--all -s,--summary --show[=]',
  noEffect: '-v,--verbose -d[=],--discard[=] -f,--fixpgsz',
  notSimulated: `-e,--ifexists -o,--options= -p,--priority= --noheadings --raw --bytes -L= -U=`,
}

export const swapoffOptions: OptionTable = {
  ...utilLinux,
  simulated: '-a,--all',
  noEffect: '-v,--verbose',
  notSimulated: '-L= -U=',
}

export const suOptions: OptionTable = {
  ...utilLinux,
  simulated: '-l,--login -c,--command,--session-command= -s,--shell=',
  noEffect: '-m,-p,--preserve-environment -w,--whitelist-environment= -f,--fast',
  notSimulated: `-g,--group= -G,--supp-group= -P,--pty`,
}

export const sudoOptions: OptionTable = {
  simulated: `-i,--login -s,--shell -u,--user= -g,--group= -l,--list -v,--validate -h,--help -k,--reset-timestamp
    -K,--remove-timestamp`,
  noEffect: `-A,--askpass -B,--bell -E,--preserve-env[=] -H,--set-home -N,--no-update -n,--non-interactive
    -P,--preserve-groups -p,--prompt= -S,--stdin`,
  notSimulated: `-b,--background -C,--close-from= -D,--chdir= -e,--edit --host= -R,--chroot= -r,--role= -t,--type=
    -T,--command-timeout= -U,--other-user=`,
  version: ['-V,--version', 'Sudo version 1.9.13p3'],
}

export const manOptions: OptionTable = {
  simulated: '-k,--apropos -f,--whatis -h,-?,--help',
  noEffect: '-i,--ignore-case -a,--all -7,--ascii --no-hyphenation,--nh --no-justification,--nj',
  notSimulated: `-C,--config-file= -d,--debug -D,--default --warnings[=] -K,--global-apropos -l,--local-file
    -w,--where,--path,--location -W,--where-cat,--location-cat -c,--catman -R,--recode= -L,--locale= -m,--systems=
    -M,--manpath= -S,-s,--sections= -e,--extension= -I,--match-case --regex --wildcard --names-only -u,--update
    --no-subpages -P,--pager= -r,--prompt= -E,--encoding= -p,--preprocessor= -t,--troff -T[=],--troff-device[=]
    -H[=],--html[=] -X[=],--gxditview[=] -Z,--ditroff --usage`,
  version: ['-V,--version', 'man 2.11.2'],
}

export const powerOptions: OptionTable = {
  simulated: '-f,--force',
  noEffect: '-n,--no-sync -d,--no-wtmp --no-wall',
  notSimulated: '--halt -p,--poweroff --reboot -w,--wtmp-only',
}

export const shutdownOptions: OptionTable = {
  simulated: '-r,--reboot -c',
  noEffect: '-h -P,--poweroff --no-wall',
  notSimulated: '-H,--halt -k --show',
}

export const apparmorParserOptions: OptionTable = {
  simulated: '-R,--remove -C,--Complain',
  noEffect: `-a,--add -r,--replace -q,--quiet -v,--verbose -W,--write-cache -K,--skip-cache -T,--skip-read-cache
    -L,--cache-loc= -j,--jobs=`,
  notSimulated: `-B,--binary -N,--names -S,--stdout -o,--ofile= -b,--base= -I,--Include= -f,--subdomainfs=
    -m,--match-string= -M,--features-file= --policy-features= --override-policy-abi= --kernel-features=
    -n,--namespace= -X,--readimpliesX -k,--show-cache --skip-bad-cache --purge-cache --debug-cache --print-cache-dir
    -Q,--skip-kernel-load -d[=],--debug[=] -p,--preprocess -D[=],--dump[=] -O[=],--Optimize[=] --max-jobs=
    --abort-on-error --skip-bad-cache-rebuild --config-file= --print-config --warn= --Werror[=]`,
  help: '-h,--help',
  version: ['-V,--version', 'AppArmor parser version 3.0.8'],
}

export const apparmorStatusOptions: OptionTable = {
  noEffect: '--verbose',
  notSimulated: `--enabled --profiled --enforced --complaining --kill --special-unconfined --process-mixed
    --json --pretty-json`,
}

export const nodeDfOptions: OptionTable = {
  simulated: '-h,--human-readable -m -T,--print-type -t,--type= -x,--exclude-type=',
  noEffect: '-k -l,--local --no-sync --sync -P,--portability -v',
  notSimulated: `-a,--all -B,--block-size= -H,--si -i,--inodes --output[=] --total`,
  version: ['--version', 'df (GNU coreutils) 9.1'],
}

export const nodeFreeOptions: OptionTable = {
  simulated: '-b,--bytes -m,--mebi -g,--gibi -h,--human -t,--total',
  noEffect: '-k,--kibi',
  notSimulated: `--kilo --mega --giga --tera --peta --tebi --pebi --si -l,--lohi -v,--committed -s,--seconds=
    -c,--count= -w,--wide`,
  version: ['-V,--version', 'free from procps-ng 4.0.2'],
}

export const nodeUptimeOptions: OptionTable = {
  simulated: '-s,--since',
  notSimulated: '-p,--pretty',
  help: '-h,--help',
  version: ['-V,--version', 'uptime from procps-ng 4.0.2'],
}
