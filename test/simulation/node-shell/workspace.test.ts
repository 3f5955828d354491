import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { WorkspaceFolder } from '../../../main/cluster/console/workspace-folder.node.ts'
import { has } from '../../support/host.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine, TestTerminal } from '../support/test-terminal.ts'

const parent = fs.mkdtempSync(join(tmpdir(), 'orrery-workspace-'))
const root = join(parent, 'workspace')
const at = (path: string) => join(root, path)
const read = (path: string) => fs.readFileSync(at(path), 'utf8')
let lab: SimulatedLab
const run = (line: string) => runOnMachine(lab, `cd ~/workspace; ${line}`, 'controlplane')
async function ok(line: string) {
  const { out, err, code } = await run(line)
  expect(code, `${line}: ${err}`).toBe(0)
  return out
}
async function refused(line: string, reason: string) {
  const { err, code } = await run(line)
  expect.soft(err, line).toContain(reason)
  expect.soft(code, line).not.toBe(0)
}

beforeAll(async () => {
  const limits = { fileBytes: 2 ** 20, totalBytes: 2 ** 21, entries: 20, depth: 4 }
  lab = await bootedLab({ workers: 1, workspace: new WorkspaceFolder(root, limits) })
})
beforeEach(() => {
  fs.rmSync(root, { recursive: true, force: true })
  fs.mkdirSync(root)
  fs.writeFileSync(at('note'), 'host\n')
})
afterAll(() => fs.rmSync(parent, { recursive: true }))

test.each([
  ['/root/workspace', '/root/workspace\n'],
  ['/missing', '/root\n'],
])('a login with cwd %s', async (cwd, pwd) => {
  const terminal = new TestTerminal(lab, { machine: '', command: 'pwd', tty: false, cwd })
  await lab.until(() => terminal.exit !== undefined)
  expect(terminal.text).toBe(pwd)
})

test('changes on the host or the node are visible on the other immediately', async () => {
  await ok('echo node >> note && sed -i s/host/h/ note && mkdir a && cp note a/b && mv a c && rm note')
  expect([fs.readdirSync(root), read('c/b')]).toEqual([['c'], 'h\nnode\n'])
  fs.writeFileSync(at('c/b'), 'echo ran\n')
  expect(await ok('chmod +x c/b && c/b && find . -type f && grep -r ran c')).toBe('ran\n./c/b\nc/b:echo ran\n')
  expect(await ok('ssh worker-1 ssh controlplane ls workspace')).toBe('c\n')
  await refused('ssh worker-1 ls workspace', 'No such file')
})

test('a trailing slash keeps mv and cp from taking a missing directory for a file name', async () => {
  fs.writeFileSync(at('other'), 'other\n')
  for (const line of ['mv note backup/', 'mv other backup/', 'cp note other/', 'rm note/', 'mv note other/.'])
    await refused(line, 'Not a directory')
  await refused('echo new >note/', 'Is a directory')
  await refused("mv note ''", 'No such file or directory')
  expect([fs.readdirSync(root).sort(), read('note'), read('other')]).toEqual([['note', 'other'], 'host\n', 'other\n'])
})

test('sed -i keeps the bytes and the mode of a Windows-1252 file', async () => {
  fs.writeFileSync(at('app'), 'caf\xe9\r\nport=1\r\n', { encoding: 'latin1', mode: 0o750 })
  const { mode } = fs.statSync(at('app'))
  await ok('sed -i s/port=1/port=2/ app')
  expect([fs.readFileSync(at('app'), 'latin1'), fs.statSync(at('app')).mode]).toEqual(['caf\xe9\r\nport=2\r\n', mode])
  expect(fs.readdirSync(root).sort()).toEqual(['app', 'note'])
})

test.each([
  'sed -i "r /tmp/large" note',
  'sort -o note /tmp/large',
  'cp /tmp/large note',
  'mv /tmp/large note',
  'mv /tmp/large new',
  'cat /tmp/large >note',
  'tee note </tmp/large >/dev/null',
  'dd if=/tmp/large of=note bs=64k',
  'mkdir -p /tmp/t; cp /tmp/large /tmp/t/note; tar cf - -C /tmp/t note | tar xf -',
  'ln -sf /tmp/large note',
  'ln -f /tmp/large note',
  'cat note >>note',
])('a failed write leaves the file as it was: %s', async (line) => {
  await ok('yes $(printf %0999d 0) | head -n 1100 >/tmp/large')
  expect((await run(line)).code).not.toBe(0)
  expect([fs.readdirSync(root), read('note')]).toEqual([['note'], 'host\n'])
})

test('recursive commands on the home directory include the workspace', async () => {
  expect(await ok('find ~ -name note; grep -rl ^host$ ~')).toBe('/root/workspace/note\n'.repeat(2))
  expect(await ok('cp -r ~ /tmp/home && cat /tmp/home/workspace/note')).toBe('host\n')
})

test('directories move out and back in whole', async () => {
  await ok('mkdir -p a/b && mv note a/b && mv a /tmp/a && echo more >> /tmp/a/b/note')
  expect(fs.readdirSync(root)).toEqual([])
  await ok('mv /tmp/a . && tar czf a.tgz a && rm -r a && tar xzf a.tgz')
  expect(read('a/b/note')).toBe('host\nmore\n')
})

test('kubectl applies a manifest saved as UTF-16 with CRLF', async () => {
  fs.writeFileSync(at('a.yaml'), '\ufeffapiVersion: v1\r\nkind: ConfigMap\r\nmetadata:\r\n  name: a\r\n', 'utf16le')
  expect(await ok('kubectl apply -f a.yaml')).toBe('configmap/a created\n')
})

test.runIf(has('posix'))('no path or link escapes the workspace', async () => {
  for (const name of ['../outside', '../linked']) fs.writeFileSync(at(name), 'kept')
  fs.symlinkSync(at('../outside'), at('soft'))
  fs.symlinkSync(at('../absent'), at('dangling'))
  fs.symlinkSync(parent, at('up'))
  fs.linkSync(at('../linked'), at('hard'))
  for (const name of ['soft', 'hard', 'dangling']) {
    for (const verb of ['cat', 'echo x >', 'chmod 777', 'cp note']) await refused(`${verb} ${name}`, 'not shared')
  }
  await refused('cat ../outside', 'No such file')
  await refused('cat up/outside', 'Not a directory')
  await refused('ln -s /etc etc', 'only regular files')
  await refused('ln note /tmp/note', 'cross-device')
  await refused('mkdir /tmp/m; mount --bind ~/workspace /tmp/m', 'mount')
  await ok('rm -rf soft hard dangling up')
  expect([read('../outside'), read('../linked')]).toEqual(['kept', 'kept'])
  expect(fs.readdirSync(parent).sort()).toEqual(['linked', 'outside', 'workspace'])
})

test.each(['..\\x', 'C:x', 'note:stream', 'NUL', 'con.txt', 'COM1', '.. ', 'a.'])(
  'refuses the name %s',
  async (name) => {
    await refused(`echo x > '${name}'`, 'valid on Windows')
    await refused(`mv note '${name}'`, 'valid on Windows')
    expect(fs.readdirSync(root)).toEqual(['note'])
  },
)

test('limits are enforced and lose nothing', async () => {
  await refused('truncate -s 2M /tmp/big; mv /tmp/big note', '1 MiB a file')
  expect([read('note'), await ok('stat -c %s /tmp/big')]).toEqual(['host\n', '2097152\n'])
  await refused('yes > y', '1 MiB a file')
  await refused('truncate -s 1M y z', '2 MiB and 20 entries')
  await refused('mkdir -p 1/2/3/4/5', '4 levels')
  await refused('rm -r 1 y z; touch $(seq 30)', '20 entries')
  expect(fs.readdirSync(root)).toHaveLength(20)
})

test('a workspace folder deleted on the host is an error, and the shell keeps running', async () => {
  fs.rmSync(root, { recursive: true })
  const { out, err } = await run('ls; echo x > a; echo * alive')
  expect([out, err]).toEqual(['* alive\n', expect.stringContaining('No such file')])
})

test('pods do not see it, but kubectl cp copies both ways', async () => {
  fs.writeFileSync(
    at('pod.yaml'),
    `
apiVersion: v1
kind: Pod
metadata: {name: p}
spec:
  nodeName: controlplane
  volumes:
  - {name: root, hostPath: {path: /}}
  - {name: direct, hostPath: {path: /root/workspace, type: DirectoryOrCreate}}
  containers:
  - name: c
    image: nginx
    securityContext: {privileged: true}
    volumeMounts: [{name: root, mountPath: /host}, {name: direct, mountPath: /direct}]
`,
  )
  await ok('kubectl apply -f pod.yaml && kubectl wait --for=condition=Ready pod/p --timeout=50s')
  for (const line of [
    'cat /direct/note',
    'cat /host/root/workspace/note',
    'chroot /host cat /root/workspace/note',
    'chroot /host ssh controlplane cat /root/workspace/note',
    'chroot /host scp controlplane:/root/workspace/note /tmp/copied',
  ])
    await refused(`kubectl exec p -- ${line}`, 'note: No such file')

  const bytes = Buffer.from(Array.from({ length: 70_000 }, (_, index) => index % 256))
  fs.mkdirSync(at('site/empty'), { recursive: true })
  fs.writeFileSync(at('site/a b'), bytes)
  await ok('kubectl cp site p:/tmp && kubectl cp default/p:/tmp/site back && kubectl cp p:/etc/hostname name')
  expect(fs.readFileSync(at('back/a b')).equals(bytes)).toBe(true)
  expect([fs.readdirSync(at('back')), read('name')]).toEqual([['a b', 'empty'], 'p\n'])
  await refused('kubectl cp missing p:/tmp', "doesn't exist in local filesystem")
})
