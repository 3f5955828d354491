/** Compares the account tools with Debian's, which work on a copy of the image's files. */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { NodeUnderTest } from '../../main/node/runtime/testing/node-under-test.ts'
import * as tables from '../../main/programs/coreutils/accounts/options.ts'
import { differencesFromHelp, helpOf } from './option-help.ts'

const lacksTools = !existsSync('/usr/sbin/useradd') || !existsSync('/etc/debian_version')

const commands = `useradd -u 1000 app; useradd app; useradd -u 1000 other; useradd -o -u 1000 alias; useradd next
  useradd -r daemon1; useradd -r daemon2; useradd -u 500 low; useradd -u 70000 high; useradd -g nosuch a
  useradd -G nosuch a; useradd -u x a; useradd staff; useradd -N plain; useradd a:b; useradd -d here a; useradd
  useradd -g staff -G sudo,44 -s /bin/bash -d /srv/web -c Web web; groupadd app; groupadd -f app; groupadd -g 1000 g
  groupadd -g 2000 g; groupadd h; groupadd -r i; groupadd -f -g 2000 j; useradd -u 2000 k; usermod -aG g,h app
  usermod -G i web; usermod -u 1000 web; usermod -u 3000 -g users web; usermod -s /bin/sh nosuch; groupdel app
  groupdel h; groupdel nosuch; userdel next; userdel nosuch`
  .split(/[;\n]/)
  .map((line) => line.trim().split(' '))

test.skipIf(lacksTools)('exit codes and account files agree after every command', async () => {
  const node = new NodeUnderTest()
  const { containerId } = await node.run('debian:12', { command: ['sleep', '1000'] })
  const read = async (name: string) => (await node.exec(containerId, 'cat', `/etc/${name}`)).out
  const root = mkdtempSync(join(tmpdir(), 'orrery-accounts-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  mkdirSync(join(root, 'etc/default'), { recursive: true })
  for (const name of ['passwd', 'group', 'shadow']) writeFileSync(join(root, 'etc', name), await read(name))
  writeFileSync(join(root, 'etc/gshadow'), (await read('group')).replace(/:x:\d+:/g, ':*::'))
  writeFileSync(join(root, 'etc/login.defs'), 'USERGROUPS_ENAB yes\n')
  writeFileSync(join(root, 'etc/default/useradd'), 'SHELL=/bin/sh\n')
  for (const [tool, ...words] of commands) {
    const { status } = spawnSync(`/usr/sbin/${tool}`, ['--prefix', root, ...words])
    const { code } = await node.exec(containerId, tool!, ...words)
    const real = ['passwd', 'group'].map((name) => readFileSync(join(root, 'etc', name), 'utf8'))
    expect([code, await read('passwd'), await read('group')], `${tool} ${words.join(' ')}`).toEqual([status, ...real])
  }
})

test.skipIf(lacksTools).each(['useradd', 'usermod', 'userdel', 'groupadd', 'groupdel', 'su'] as const)(
  '%s knows every option in its help',
  (tool) => {
    expect(differencesFromHelp(tables[`${tool}Options`], helpOf(tool)!)).toEqual([])
  },
)
