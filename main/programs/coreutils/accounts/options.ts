import type { OptionTable } from '../../lib/option-table.ts'

const shadow = { help: '-h,--help', exitCode: 2 }
const elsewhere = '-R,--root= -P,--prefix='

export const useraddOptions: OptionTable = {
  ...shadow,
  simulated: `--badname -b,--base-dir= -c,--comment= -d,--home-dir,--home= -g,--gid= -G,--groups= -m,--create-home
    -M,--no-create-home -N,--no-user-group -o,--non-unique -p,--password= -r,--system -s,--shell= -u,--uid=`,
  noEffect: '-F,--add-subids-for-system -l,--no-log-init -U,--user-group',
  notSimulated: `--btrfs-subvolume-home -D,--defaults -e,--expiredate= -f,--inactive= -k,--skel= -K,--key=
    -Z,--selinux-user= ${elsewhere}`,
}

export const usermodOptions: OptionTable = {
  ...shadow,
  simulated: '-a,--append -c,--comment= -d,--home= -g,--gid= -G,--groups= -o,--non-unique -s,--shell= -u,--uid=',
  noEffect: '-b,--badname',
  notSimulated: `-e,--expiredate= -f,--inactive= -l,--login= -L,--lock -m,--move-home -p,--password= -r,--remove
    -U,--unlock -v,--add-subuids= -V,--del-subuids= -w,--add-subgids= -W,--del-subgids= -Z,--selinux-user= ${elsewhere}`,
}

export const userdelOptions: OptionTable = {
  ...shadow,
  simulated: '-f,--force -r,--remove',
  notSimulated: `-Z,--selinux-user ${elsewhere}`,
}

export const groupaddOptions: OptionTable = {
  ...shadow,
  simulated: '-f,--force -g,--gid= -o,--non-unique -r,--system',
  notSimulated: `-K,--key= -p,--password= -U,--users= ${elsewhere}`,
}

export const groupdelOptions: OptionTable = { ...shadow, simulated: '-f,--force', notSimulated: elsewhere }

const debianAdd: OptionTable = {
  help: '-h,--help',
  simulated: `--allow-bad-names,--allow-badname,--force-badname,--allow-all-names --comment,--gecos= --disabled-login
    --disabled-password --firstgid= --firstuid= --gid= --group --home= --ingroup= --no-create-home --quiet,-q --shell=
    --system --uid=`,
  noEffect: '--verbose',
  notSimulated: '--add-extra-groups,--add_extra_groups --conf,-c= --debug --lastgid= --lastuid= --version,-v',
}

export const adduserOptions: OptionTable = {
  ...debianAdd,
  busybox: {
    simulated: `-h,--home= -g,--gecos= -s,--shell= -G,--ingroup= -D,--disabled-password,--empty-password -S,--system
      -H,--no-create-home -u,--uid=`,
    notSimulated: '-k,--skel=',
  },
}

export const addgroupOptions: OptionTable = { ...debianAdd, busybox: { simulated: '-g,--gid= -S,--system' } }

const debianDelete: OptionTable = {
  help: '-h,--help',
  simulated: '--group --quiet,-q --remove-home',
  noEffect: '--verbose',
  notSimulated: `--backup --backup-suffix= --backup-to= --conf,-c= --debug --no-preserve-root --only-if-empty
    --remove-all-files --system --version,-v`,
}

export const deluserOptions: OptionTable = { ...debianDelete, busybox: { simulated: '--remove-home' } }
export const delgroupOptions: OptionTable = { ...debianDelete, busybox: {} }

export const suOptions: OptionTable = {
  help: '-h,--help',
  version: ['-V,--version', 'su from util-linux 2.38.1'],
  simulated: '-c,--command,--session-command= -l,--login -m,-p,--preserve-environment -s,--shell=',
  noEffect: '-f,--fast',
  notSimulated: '-g,--group= -G,--supp-group= -P,--pty -w,--whitelist-environment=',
  busybox: { simulated: '-c= -l -m,-p -s=' },
}
