import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { parseUnit } from '../../main/node/systemd/unit-file/parse.ts'

/** Other releases word their messages differently. */
const hasSystemd = /^systemd 252 /.test(spawnSync('systemd-analyze', ['--version'], { encoding: 'utf8' }).stdout ?? '')
const folder = mkdtempSync(join(tmpdir(), 'orrery-units-'))
afterAll(() => rmSync(folder, { recursive: true }))

const start = '[Service]\nExecStart=/bin/echo'

test
  .skipIf(!hasSystemd)
  .each([
    `${start} --a='b c' "d"e \\\n# comment\n  f\\sg %N 50%% \\; '' \\x41`,
    `${start} a \\\r\n b\r\n`,
    `${start} a \\ \n  --b=c\n  --d\n`,
    `${start} a \\\n\nRestart=always`,
    `${start} a ; /bin/echo b\nType=oneshot`,
    `${start}\nExecStart=/bin/true`,
    `${start}\nExecStart=\nExecStart=/bin/true`,
    `${start} "open`,
    `${start} %z`,
    `${start}\nType=oneshot\nRestart=always`,
    `${start}\nType=Simple\nRestart=yes\nRestartSec=soon\nRemainAfterExit=maybe\nAfter=a.service\nX-Own=1`,
    `${start}\nEnvironment=A=1 two\nEnvironmentFile=here\n[Unit]\nAfter=etcd\n[install]\nWantedBy=a`,
    `${start}\nWorkingDirectory=here`,
    '[Service]\nExecStart=./run',
    'ExecStart=/bin/true\n[Service]',
    '[Service\nExecStart=/bin/true',
  ])('systemd reads %j alike', (text) => {
  const path = join(folder, 'sample.service')
  writeFileSync(path, text, { mode: 0o644 })
  const { stdout, stderr } = spawnSync('systemd-analyze', ['verify', '--man=no', path], {
    encoding: 'utf8',
    env: {
      PATH: process.env.PATH,
      SYSTEMD_LOG_LEVEL: 'debug',
      SYSTEMD_LOG_TARGET: 'console',
      SYSTEMD_UNIT_PATH: folder,
    },
  })
  const { loadState, warnings, ExecStart } = parseUnit('sample', [{ path, text }], 'host')
  expect(warnings).toEqual(
    stderr.split('\n').filter((line) => line.startsWith(`${path}:`) || line.endsWith('Refusing.')),
  )
  const commands = [...stdout.matchAll(/Command Line: (.*)/g)].map(([, line]) =>
    line!.match(/"[^"]*"|\S+/g)!.map((word) => word.replace(/"|\\(.)/g, '$1')),
  )
  expect(loadState === 'loaded' ? ExecStart.map(({ words }) => words) : []).toEqual(commands)
})
