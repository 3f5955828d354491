import type { OptionTable } from '../../lib/option-table.ts'
import { coreutils, utilLinux } from '../../lib/tool-versions.ts'

export const basenameOptions: OptionTable = {
  simulated: '-a,--multiple -s,--suffix= -z,--zero',
  version: coreutils,
  busybox: { simulated: '-a -s=' },
}

export const chmodOptions: OptionTable = {
  simulated: '-R,--recursive -c,--changes -f,--quiet,--silent -v,--verbose --reference=',
  noEffect: '--no-preserve-root',
  notSimulated: '--preserve-root',
  version: coreutils,
  busybox: { simulated: '-R -c -f -v' },
}

/** chown and chgrp. */
export const chownOptions: OptionTable = {
  simulated: '-R,--recursive -c,--changes -f,--quiet,--silent -h,--no-dereference -v,--verbose --reference=',
  noEffect: '-P --dereference --no-preserve-root',
  notSimulated: '-H -L --from= --preserve-root',
  version: coreutils,
  busybox: {
    simulated: '-R,--recursive -c,--changes -f,--silent,--quiet -h,--no-dereference -v,--verbose',
    noEffect: '-P --dereference',
    notSimulated: '-L -H',
  },
}

export const cpOptions: OptionTable = {
  simulated: `-a,--archive -b,--backup[=] -d -f,--force -H -i,--interactive -l,--link -L,--dereference -n,--no-clobber
    -p -P,--no-dereference -r -R,--recursive -s,--symbolic-link -t,--target-directory= -T,--no-target-directory
    -u,--update[=] -v,--verbose --parents,--path --preserve[=]`,
  noEffect: '-Z,--context[=] --reflink[=] --sparse=',
  notSimulated: `-x,--one-file-system -S,--suffix= --attributes-only --copy-contents --no-preserve= --remove-destination
    --strip-trailing-slashes --debug`,
  version: coreutils,
  busybox: {
    simulated: `-a,--archive -d -f,--force -H -i,--interactive -l,--link -L,--dereference -n,--no-clobber -p
      -P,--no-dereference -r -R,--recursive -s,--symbolic-link -t,--target-directory= -T,--no-target-directory
      -u,--update -v,--verbose --parents`,
    noEffect: '--reflink[=]',
    notSimulated: '--remove-destination',
  },
}

export const ddOptions: OptionTable = {
  version: coreutils,
  busybox: { syntax: 'operands' },
}

export const dfOptions: OptionTable = {
  simulated: `-a,--all -B,--block-size= -h,--human-readable -H,--si -i,--inodes -k -m -P,--portability -t,--type=
    -T,--print-type -x,--exclude-type= --output[=]`,
  noEffect: '-l,--local -v --sync --no-sync',
  notSimulated: '-F= --total',
  version: coreutils,
  busybox: { simulated: '-a -B= -h -H -i -k -m -P -t= -T' },
}

export const dirnameOptions: OptionTable = {
  notSimulated: '-z,--zero',
  version: coreutils,
  busybox: { syntax: 'operands' },
}

export const duOptions: OptionTable = {
  simulated: `-a,--all -b,--bytes -B,--block-size= -c,--total -d,--max-depth= -h,--human-readable -k -m -s,--summarize
    -x,--one-file-system --apparent-size --exclude=`,
  noEffect: '-l,--count-links -P,--no-dereference',
  notSimulated: `-0,--null -H -t,--threshold= -D,--dereference-args -L,--dereference -S,--separate-dirs
    -X,--exclude-from= --files0-from= --inodes --si --time[=] --time-style=`,
  version: coreutils,
  busybox: { simulated: '-a -b -c -d= -h -k -m -s -x', noEffect: '-l', notSimulated: '-H -L' },
}

export const fallocateOptions: OptionTable = {
  simulated: '-l,--length=',
  noEffect: '-x,--posix',
  notSimulated: `-v,--verbose -n,--keep-size -c,--collapse-range -p,--punch-hole -d,--dig-holes -i,--insert-range
    -z,--zero-range -o,--offset=`,
  help: '-h,--help',
  version: utilLinux,
  busybox: { simulated: '-l=', notSimulated: '-o=' },
}

export const installOptions: OptionTable = {
  simulated: `-d,--directory -D -g,--group= -m,--mode= -o,--owner= -p,--preserve-timestamps -t,--target-directory=
    -T,--no-target-directory -v,--verbose`,
  noEffect: '-c -Z,--context[=]',
  notSimulated: '-b,--backup[=] -C,--compare -s,--strip -S,--suffix= --preserve-context --strip-program= --debug',
  version: coreutils,
  busybox: {
    simulated: '-d,--directory -D -g,--group= -m,--mode= -o,--owner= -p,--preserve-timestamps -t= -v,--verbose',
    noEffect: '-c',
    notSimulated: '-b -s,--strip',
  },
}

export const linkOptions: OptionTable = {
  version: coreutils,
  busybox: {},
}

export const lnOptions: OptionTable = {
  simulated: `-b,--backup[=] -f,--force -n,--no-dereference -r,--relative -s,--symbolic -S,--suffix=
    -t,--target-directory= -T,--no-target-directory -v,--verbose`,
  noEffect: '-P,--physical',
  notSimulated: '-d -i,--interactive -F,--directory -L,--logical',
  version: coreutils,
  busybox: { simulated: '-b -f -n -s -S= -T -v' },
}

export const losetupOptions: OptionTable = {
  simulated: '-a,--all -c,--set-capacity= -d,--detach= -f,--find --show',
  noEffect: '-l,--list',
  notSimulated: `-b,--sector-size= -D,--detach-all -j,--associated= -J,--json -L,--nooverlap -n,--noheadings
    -o,--offset= -O,--output= -P,--partscan -r,--read-only -v,--verbose --output-all --sizelimit= --direct-io[=] --raw`,
  help: '-h,--help',
  version: utilLinux,
  busybox: { simulated: '-a -c -d -f', notSimulated: '-P -o= -r' },
}

export const lsOptions: OptionTable = {
  simulated: `-1 -a,--all -A,--almost-all -b,--escape -B,--ignore-backups -C -d,--directory -f -F,--classify[=] -g
    -G,--no-group -h,--human-readable -H,--dereference-command-line -i,--inode -I,--ignore= -l -L,--dereference -m
    -n,--numeric-uid-gid -N,--literal -o -p -Q,--quote-name -r,--reverse -R,--recursive -s,--size -S -t -U -v
    -w,--width= -x -X -Z,--context --color[=] --full-time --time-style= --group-directories-first --block-size=
    --format= --sort=`,
  noEffect: '-c -k,--kibibytes -u --time= --show-control-chars',
  notSimulated: `-q,--hide-control-chars -D,--dired -T,--tabsize= --file-type --si
    --dereference-command-line-symlink-to-dir --hide= --indicator-style= --quoting-style= --zero --hyperlink[=]
    --author`,
  version: coreutils,
  exitCode: 2,
  busybox: {
    simulated: `-1 -a -A -C -d -F -g -h -H -i -l -L -n -p -Q -r -R -s -S -t -v -w= -x -X --color[=] --full-time
      --group-directories-first`,
    noEffect: '-c -k -u -T=',
  },
}

export const mkdirOptions: OptionTable = {
  simulated: '-m,--mode= -p,--parents -v,--verbose',
  noEffect: '-Z,--context[=]',
  version: coreutils,
  busybox: { simulated: '-m,--mode= -p,--parents -v,--verbose' },
}

export const mkfifoOptions: OptionTable = {
  simulated: '-m,--mode=',
  noEffect: '-Z,--context[=]',
  version: coreutils,
  busybox: { simulated: '-m=' },
}

/** mkfs, with the options of mkfs.ext4 and the -f of mkfs.xfs. */
export const mkfsOptions: OptionTable = {
  simulated: '-q -t,--type=',
  noEffect: '-E= -f -F -L= -m=',
  notSimulated: `-b= -c -d= -e= -g= -i= -j -l= -n -o= -r= -s= -v -C= -D -G= -I= -J= -K -M= -N= -O= -R= -S -T= -U= -z=
    --verbose`,
  help: '-h,--help',
  version: utilLinux,
}

export const mknodOptions: OptionTable = {
  simulated: '-m,--mode=',
  noEffect: '-Z,--context[=]',
  version: coreutils,
  busybox: { simulated: '-m=' },
}

export const mktempOptions: OptionTable = {
  simulated: '-d,--directory -p= -q,--quiet -t -u,--dry-run --tmpdir[=] --suffix=',
  notSimulated: '-V',
  version: coreutils,
  busybox: { simulated: '-d,--directory -p= -q,--quiet -t -u,--dry-run --tmpdir[=]' },
}

export const mountOptions: OptionTable = {
  simulated: '-B,--bind -o,--options= -r,--read-only,--ro -R,--rbind -t,--types=',
  noEffect: '-c,--no-canonicalize -i,--internal-only -l,--show-labels -n,--no-mtab -s -w,--read-write,--rw',
  notSimulated: `-a,--all -f,--fake -F,--fork -L,--label= -m[=],--mkdir[=] -M,--move -O,--test-opts= -U,--uuid=
    -v,--verbose -T,--fstab= -N,--namespace= --make-shared --make-slave --make-private --make-unbindable --make-rshared
    --make-rslave --make-rprivate --make-runbindable --target= --target-prefix= --source= --options-mode=
    --options-source= --options-source-force`,
  help: '-h,--help',
  version: utilLinux,
  busybox: {
    simulated: '-o= -r -t= -B,--bind -R,--rbind',
    noEffect: '-i -n -s -w',
    notSimulated: `-a -f -v -O= -T= --move --make-shared --make-slave --make-private --make-unbindable --make-rshared
      --make-rslave --make-rprivate --make-runbindable`,
  },
}

export const mountpointOptions: OptionTable = {
  simulated: '-q,--quiet',
  notSimulated: '-d,--fs-devno -x,--devno --nofollow',
  help: '-h,--help',
  version: utilLinux,
  busybox: { simulated: '-q', notSimulated: '-d -x -n' },
}

export const mvOptions: OptionTable = {
  simulated: `-b,--backup[=] -f,--force -i,--interactive -n,--no-clobber -t,--target-directory= -T,--no-target-directory
    -u,--update -v,--verbose`,
  noEffect: '-Z,--context',
  notSimulated: '-S,--suffix= --strip-trailing-slashes --debug --no-copy',
  version: coreutils,
  busybox: {
    simulated: `-f,--force -i,--interactive -n,--no-clobber -t,--target-directory= -T,--no-target-directory
      -v,--verbose`,
  },
}

export const pathchkOptions: OptionTable = {
  notSimulated: '-p -P --portability',
  version: coreutils,
}

export const readlinkOptions: OptionTable = {
  simulated: '-e,--canonicalize-existing -f,--canonicalize -m,--canonicalize-missing -n,--no-newline -v,--verbose',
  noEffect: '-q,--quiet -s,--silent',
  notSimulated: '-z,--zero',
  version: coreutils,
  busybox: { simulated: '-f -n -v', noEffect: '-q -s' },
}

export const realpathOptions: OptionTable = {
  simulated: '-e,--canonicalize-existing -m,--canonicalize-missing -q,--quiet -s,--strip,--no-symlinks --relative-to=',
  noEffect: '-P,--physical',
  notSimulated: '-L,--logical -z,--zero --relative-base=',
  version: coreutils,
  busybox: { syntax: 'operands' },
}

export const rmOptions: OptionTable = {
  simulated: '-d,--dir -f,--force -i -I -r,--recursive -R -v,--verbose --no-preserve-root',
  noEffect: '--preserve-root[=]',
  notSimulated: '--interactive[=] --one-file-system ---presume-input-tty',
  version: coreutils,
  busybox: { simulated: '-f -i -r -R -v' },
}

export const rmdirOptions: OptionTable = {
  simulated: '-p,--path,--parents -v,--verbose --ignore-fail-on-non-empty',
  version: coreutils,
  busybox: { simulated: '-p,--parents -v,--verbose --ignore-fail-on-non-empty' },
}

export const shredOptions: OptionTable = {
  simulated: '-n,--iterations= -u,--remove[=] -v,--verbose -z,--zero',
  noEffect: '-x,--exact',
  notSimulated: '-f,--force -s,--size= --random-source=',
  version: coreutils,
  busybox: { simulated: '-n= -u -z', noEffect: '-v -x', notSimulated: '-f -s=' },
}

export const statOptions: OptionTable = {
  simulated: '-c,--format= -f,--file-system -L,--dereference -t,--terse --printf=',
  noEffect: '--cached=',
  version: coreutils,
  busybox: { simulated: '-c= -f -L -t' },
}

export const touchOptions: OptionTable = {
  simulated: '-a -c,--no-create -d,--date= -h,--no-dereference -m -r,--reference= -t=',
  noEffect: '-f',
  notSimulated: '--time=',
  version: coreutils,
  busybox: { simulated: '-a -c,--no-create -d,--date= -h,--no-dereference -m -r,--reference= -t=', noEffect: '-f' },
}

export const treeOptions: OptionTable = {
  simulated: '-a -d -f -F -p -s -h -r -i -C -L= -P= -I= --dirsfirst --prune --noreport --charset= --help --version',
  noEffect: '-n',
  notSimulated: `-l -x -R --gitignore --gitfile= --ignore-case --matchdirs --metafirst --info --infofile= --filelimit=
    -o= -q -N -Q -u -g --si --du -D --timefmt= --inodes --device -v -t -c -U --filesfirst --sort= -A -S -X -J -H= -T=
    --nolinks --hintro= --houtro= --fromfile --fflinks`,
  exact: true,
  busybox: { syntax: 'operands' },
}

export const truncateOptions: OptionTable = {
  simulated: '-c,--no-create -r,--reference= -s,--size=',
  notSimulated: '-o,--io-blocks',
  version: coreutils,
  busybox: { simulated: '-c -s=' },
}

export const umountOptions: OptionTable = {
  noEffect: '-c,--no-canonicalize -f,--force -i,--internal-only -l,--lazy -n,--no-mtab',
  notSimulated: `-a,--all -A,--all-targets -d,--detach-loop -q,--quiet -R,--recursive -r,--read-only -O,--test-opts=
    -t,--types= -v,--verbose -N,--namespace= --fake`,
  help: '-h,--help',
  version: utilLinux,
  busybox: { noEffect: '-c -f -i -l -n', notSimulated: '-d -r -a -t= -v' },
}

export const unlinkOptions: OptionTable = {
  version: coreutils,
  busybox: {},
}
