import type { OptionTable } from '../../programs/lib/option-table.ts'

const goFlags: OptionTable = {
  syntax: 'words',
  help: '-h,--help',
  error: (problem, name, command) =>
    `${command}: flag ${problem === 'missing-value' ? 'needs an argument' : 'provided but not defined'}: ${name.replace('--', '-')}\n`,
}

export const ctrOptions: OptionTable = {
  ...goFlags,
  simulated: '-n,--namespace= -a,--address= -v,--version',
  noEffect: '--timeout= --connect-timeout=',
  notSimulated: '--debug',
}

export const ctrListOptions: OptionTable = { ...goFlags, simulated: '-q,--quiet' }

export const ctrImportOptions: OptionTable = {
  ...goFlags,
  noEffect: '--all-platforms --digests --local --no-unpack --compress-blobs --snapshotter= --discard-unpacked-layers',
  notSimulated: '--base-name= --skip-digest-for-named --index-name= --platform= --label=',
}

/** The names of each object, with all its commands. */
export const ctrObjects: Readonly<Record<string, string>> = {
  'containers container c': 'create delete del remove rm info list ls label checkpoint restore',
  'images image i':
    'check export import inspect list ls mount unmount pull push prune delete del remove rm tag label convert usage',
  'namespaces namespace ns': 'create c list ls remove rm label',
  'tasks task t': 'attach checkpoint delete del remove rm exec list ls kill metrics metric pause ps resume start',
}

export const otherCtrCommands =
  `plugins plugin version content events event leases pprof run snapshots snapshot install oci
  shim sandboxes sandbox sb s info deprecations`.split(/\s+/)

export const containerdOptions: OptionTable = {
  ...goFlags,
  simulated: '-v,--version -c,--config= -l,--log-level= -a,--address= --root= --state=',
}

export const runcOptions: OptionTable = {
  ...goFlags,
  notSimulated: '--debug --log= --log-format= --root= --systemd-cgroup --rootless=',
  version: ['-v,--version', 'runc version 1.3.4\nspec: 1.2.1\ngo: go1.25.3\nlibseccomp: 2.5.4'],
}
