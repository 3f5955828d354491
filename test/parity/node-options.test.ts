import { expect, test } from 'vitest'
import { cloneOptions } from '../../main/node-commands/git/clone-options.ts'
import { otherCommands } from '../../main/node-commands/git/commands.ts'
import * as network from '../../main/node-commands/network/options.ts'
import { scpOptions, sshOptions } from '../../main/node-commands/ssh/options.ts'
import { gpgOptions } from '../../main/node-commands/system/gpg-options.ts'
import * as system from '../../main/node-commands/system/options.ts'
import { perlOptions, pythonOptions } from '../../main/programs/languages/interpreter-options.ts'
import { namesOf } from '../../main/programs/lib/option-table.ts'
import { aptCommands } from '../../main/programs/packages/apt-options.ts'
import { differencesFromHelp, helpOf } from './option-help.ts'

// The third column has names that the help prints in an irregular form.
test.for([
  ['systemctl', system.systemctlOptions],
  ['journalctl', system.journalctlOptions],
  ['lscpu', system.lscpuOptions],
  ['lsns', system.lsnsOptions],
  ['nsenter', system.nsenterOptions, '-W.'],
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
  ['iptables', network.iptablesOptions, '--table'],
  ['gpg', gpgOptions, '-se'],
  ['git clone -h', cloneOptions],
  ['perl -h', perlOptions, '-Idirectory -d -l'],
] as const)('the table of %s has every option of its help', ([line, table, misread = ''], { skip }) => {
  const [command, ...words] = line.split(' ')
  const help = helpOf(command, ...words) ?? skip()
  // The arity of a refused option does not matter.
  const ignore = [...namesOf(table).values()].filter((each) => each.class === 'notSimulated').map(({ name }) => name)
  expect(differencesFromHelp(table, help, { ignore: [...ignore, ...misread.split(' ')] })).toEqual([])
})

test.for([
  ['ssh', sshOptions],
  ['scp', scpOptions],
] as const)('the table of %s has the letters and arities of its usage', ([command, table], { skip }) => {
  const usage = helpOf(command, '-Z') ?? skip()
  const real = [...usage.matchAll(/\[-(\w+)( ?)/g)].flatMap(([, letters, value]) =>
    [...letters].map((letter) => `-${letter} ${value.length}`),
  )
  const ours = [...namesOf(table).values()].map(({ name, values }) => `${name} ${values}`)
  expect(real.length).toBeGreaterThan(20)
  expect(ours).toEqual(expect.arrayContaining(real))
})

test("python's table has every option of its help", ({ skip }) => {
  const names = (helpOf('python3') ?? skip()).match(/^-[\w-]+/gm)!.filter((name) => name !== '-OO')
  expect([...namesOf(pythonOptions).keys()]).toEqual(expect.arrayContaining(names))
})

test.for(['apt', 'apt-get', 'apt-cache', 'apt-mark'])('the commands of %s are known', (program, { skip }) => {
  const names = (helpOf(program) ?? skip()).match(/(?<=^ {2})[a-z-]+(?= - )/gm)!
  expect(aptCommands[program].split(/\s+/)).toEqual(expect.arrayContaining(names))
})

test("git's common commands are known", ({ skip }) => {
  const names = (helpOf('git') ?? skip()).match(/(?<=^ {3})[a-z]+(?= {2})/gm)!
  expect([...otherCommands, 'clone']).toEqual(expect.arrayContaining(names))
})
