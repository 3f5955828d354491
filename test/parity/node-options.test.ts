import { expect, test } from 'vitest'
import { isRealCommand } from '../../main/node-commands/docker/flags/real-interface.ts'
import { cloneOptions } from '../../main/node-commands/git/clone-options.ts'
import { otherCommands } from '../../main/node-commands/git/commands.ts'
import * as network from '../../main/node-commands/network/options.ts'
import { scpOptions, sshOptions } from '../../main/node-commands/ssh/options.ts'
import { gpgOptions } from '../../main/node-commands/system/gpg-options.ts'
import * as system from '../../main/node-commands/system/options.ts'
import { nodeOptions, perlOptions, pythonOptions } from '../../main/programs/languages/interpreter-options.ts'
import { namesOf } from '../../main/programs/lib/option-table.ts'
import { aptCommands } from '../../main/programs/packages/apt-options.ts'
import { differencesFromHelp, helpOf } from './option-help.ts'

test.for([
  ['systemctl', system.systemctlOptions],
  ['journalctl', system.journalctlOptions],
  ['dmesg', system.dmesgOptions],
  ['lscpu', system.lscpuOptions],
  ['lsns', system.lsnsOptions],
  ['nsenter', system.nsenterOptions],
  ['mkswap', system.mkswapOptions],
  ['swapon', system.swaponOptions],
  ['swapoff', system.swapoffOptions],
  ['su', system.suOptions],
  ['chroot', system.chrootOptions],
  ['df', system.nodeDfOptions],
  ['free', system.nodeFreeOptions],
  ['uptime', system.nodeUptimeOptions],
  ['ss', network.nodeSsOptions],
  ['netstat', network.nodeNetstatOptions],
  ['nft', network.nftOptions],
  ['iptables', network.iptablesOptions],
  ['gpg', gpgOptions],
  ['git clone -h', cloneOptions],
  ['perl -h', perlOptions],
] as const)('the table of %s has every option of its help', ([line, table], { skip }) => {
  const [command, ...words] = line.split(' ')
  const help = helpOf(command, ...words) ?? skip()
  // The arity of a refused option does not matter.
  const ignore = [...namesOf(table).values()].filter((each) => each.class === 'notSimulated').map(({ name }) => name)
  expect(differencesFromHelp(table, help, { ignore })).toEqual([])
})
