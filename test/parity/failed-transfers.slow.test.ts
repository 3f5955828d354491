/** What a failed download, copy or unpacking leaves in the workspace. curl and wget are compared with the host's. */
import { execFile } from 'node:child_process'
import * as fs from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { WorkspaceFolder } from '../../main/cluster/console/workspace-folder.node.ts'
import type { TarEntry } from '../../main/kernel/tar/header.ts'
import { writeTar } from '../../main/kernel/tar/writer.ts'
import { DownloadGate } from '../../main/lab/downloads/gate.ts'
import { mockInternet, type MockPage } from '../../main/lab/downloads/testing/mock-internet.ts'
import { bootedLab, type SimulatedLab } from '../simulation/support/simulated-lab.ts'
import { runOnMachine } from '../simulation/support/test-terminal.ts'

const parent = fs.mkdtempSync(join(tmpdir(), 'orrery-transfers-'))
const [workspace, hostFolder] = [join(parent, 'workspace'), join(parent, 'host')]
const file = (name: string, content: string | Uint8Array = 'theirs\n'): TarEntry => ({
  name,
  type: 'file',
  mode: 0o644,
  modifiedMs: 0,
  bytes: Buffer.from(content),
})
const chart = (...files: TarEntry[]): Uint8Array =>
  gzipSync(writeTar([file('app/Chart.yaml', 'apiVersion: v2\nname: app\nversion: 1.0.0\n'), ...files]))
const many = (folder: string): TarEntry[] => Array.from({ length: 30 }, (_, index) => file(`${folder}/${index}`))

const responses: Record<string, { status: number; headers?: Record<string, string>; body: string | Uint8Array }> = {
  '/file': { status: 200, body: 'theirs\n' },
  '/loop': { status: 302, headers: { location: '/loop' }, body: 'moved\n' },
  '/twice': { status: 302, headers: { location: '/once' }, body: '' },
  '/once': { status: 302, headers: { location: '/file' }, body: '' },
  '/other': { status: 302, headers: { location: 'other://localhost/' }, body: '' },
  '/missing': { status: 404, body: 'not here\n' },
  '/broken': { status: 500, body: 'broken\n' },
  '/many.tgz': { status: 200, body: chart(...many('app')) },
  '/parent.tgz': { status: 200, body: chart(file('app/../../note')) },
  '/short.tgz': { status: 200, body: chart().subarray(0, -20) },
}
const cutResponse = 'HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\nhalf'
const server = createServer((socket) => {
  socket.on('error', () => {})
  socket.once('data', (request) => {
    const response = responses[request.toString().split(' ')[1]!]
    if (!response) return void socket.end(cutResponse)
    const { status, headers, body } = response
    const lines = Object.entries({ ...headers, connection: 'close', 'content-length': body.length })
    socket.end(`HTTP/1.1 ${status} Status\r\n${lines.map((line) => `${line.join(': ')}\r\n`).join('')}\r\n${body}`)
  })
})

const site = 'https://files.example.org'
const pages: Record<string, MockPage> = {
  ...Object.fromEntries(
    Object.entries(responses).map(([path, { body, ...head }]) => [site + path, { ...head, body: [Buffer.from(body)] }]),
  ),
  [`${site}/cut`]: () => ({
    body: (function* () {
      yield Buffer.from('half')
      throw new Error('reset')
    })(),
  }),
}
let lab: SimulatedLab
const run = (line: string) => runOnMachine(lab, `cd ~/workspace; ${line}`, 'controlplane')
function write(name: string, content: string | Uint8Array, folder = workspace): void {
  fs.mkdirSync(dirname(join(folder, name)), { recursive: true })
  fs.writeFileSync(join(folder, name), content)
}
const contents = (folder = workspace): Record<string, string> =>
  Object.fromEntries(
    fs
      .readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .map((name) => [
        name,
        fs.lstatSync(join(folder, name)).isFile() ? fs.readFileSync(join(folder, name), 'latin1') : '',
      ]),
  )

beforeAll(async () => {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const gate = new DownloadGate({ allow: [site], transport: mockInternet(pages).transport })
  const limits = { fileBytes: 4096, totalBytes: 2 ** 20, entries: 20, depth: 8 }
  lab = await bootedLab({ workers: 1, download: gate.download, workspace: new WorkspaceFolder(workspace, limits) })
})
beforeEach(() => {
  for (const folder of [workspace, hostFolder]) {
    fs.rmSync(folder, { recursive: true, force: true })
    write('note', 'mine\n', folder)
  }
})
afterAll(async () => {
  await lab.cluster.stop()
  server.close()
  fs.rmSync(parent, { recursive: true })
})

async function onHost(command: string): Promise<object> {
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const line = command.replace('URL', origin)
  const options = { cwd: hostFolder, env: { PATH: process.env.PATH, HOME: hostFolder } }
  return new Promise((resolve) =>
    execFile('sh', ['-c', line], options, (error, out) =>
      resolve({ code: error?.code ?? 0, out, files: contents(hostFolder) }),
    ),
  )
}

test.each([
  ...['loop', 'other', 'missing', 'broken', 'twice'].flatMap((path) => [
    `curl -fsSL -o note URL/${path}`,
    `wget -q -O note URL/${path}`,
  ]),
  ...[0, 1, 2, -1, 'x'].map((limit) => `curl -sL --max-redirs ${limit} -w '%{num_redirects}' -o note URL/twice`),
  'curl -s -o note URL/missing',
  'curl -s --fail-with-body -o note URL/missing',
  'curl -s -o note URL/loop',
  'curl -s -o absent/note URL/file',
  'cp note file; wget -q URL/file',
])('%s', async (command) => {
  const { code, out } = await run(command.replace('URL', site))
  expect({ code, out, files: contents() }).toEqual(await onHost(command))
})

test.each(['curl -s -o note URL/cut', 'wget -q -t 1 -O note URL/cut'])('%s in the lab', async (command) => {
  const script = `read line; printf "${cutResponse.replaceAll('\r\n', '\\r\\n')}"`
  const serve = `echo '${script}' >/tmp/serve; nc -l -p 8099 -e 'sh /tmp/serve' & sleep 1`
  const { code, out } = await run(`${serve}; ${command.replace('URL', 'http://127.0.0.1:8099')}`)
  expect({ code, out, files: contents() }).toEqual(await onHost(command))
})

async function fails(line: string, error: string | RegExp): Promise<void> {
  const before = contents()
  const { code, err } = await run(line)
  expect.soft(err, line).toMatch(error)
  expect.soft(code, line).not.toBe(0)
  expect.soft(contents(), line).toEqual(before)
}

test('a download that fails names the cause and changes nothing', async () => {
  await fails(`curl -fsSL -o note ${site}/loop`, 'curl: (47) Maximum (50) redirects followed\n')
  await fails(`curl -sS -o note ${site}/cut`, 'curl: (18) ')
  await fails(`curl -o absent/note ${site}/file`, 'Failed to open the file absent/note: No such file')
  await fails(`wget -t 1 ${site}/cut`, 'No data received.')
  await fails(`kubectl apply -f ${site}/loop`, 'stopped after 10 redirects')
  await fails(`helm pull ${site}/loop`, 'stopped after 10 redirects')
  await fails(`helm pull ${site}/file`, `file '${site}/file' does not appear to be a gzipped archive`)
  await fails(`helm pull --untar ${site}/short.tgz`, `${site}/short.tgz: the chart archive is damaged`)
  await fails(`helm pull --untar ${site}/parent.tgz`, 'chart illegally references parent directory')
  await fails(`helm pull --untar ${site}/many.tgz`, /failed to untar: open app\/\d+: no space left/)
})

test('a file that cannot be written is named, and no empty one is left', async () => {
  await run(
    'docker pull busybox; head -c 9000 /dev/zero >/tmp/large; gzip -k /tmp/large; tar cf /tmp/large.tar -C /tmp large',
  )
  write('zeros.gz', gzipSync(Buffer.alloc(9000)))
  fs.symlinkSync(join(hostFolder, 'note'), join(workspace, 'link'))
  const etcdctl =
    'etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key'
  for (const name of ['note', 'new', 'link']) {
    await fails(`docker save -o ${name} busybox`, `open ${name}: `)
    await fails(`${etcdctl} snapshot save ${name}`, `could not write ${name}: `)
  }
  await fails('scp /tmp/large controlplane:workspace/note', '/root/workspace/note: File too large')
  await fails('docker load -i link', '/root/workspace/link: permission denied')
  await fails('gunzip zeros.gz', 'gzip: zeros: File too large')
  await fails('tar xf /tmp/large.tar', 'tar: large: Cannot open: File too large')
  await fails('tar cf note /tmp/large', 'tar: note: Cannot write: File too large')
  expect(contents(hostFolder)).toEqual({ note: 'mine\n' })
})

test('hostile and damaged archives are named, and change nothing', async () => {
  const link = (type: 'symlink' | 'hardlink'): TarEntry => ({ ...file('note', ''), type, target: '/etc/hostname' })
  write('parent.tar', writeTar([file('../note')]))
  write('links.tar', writeTar([link('symlink'), link('hardlink')]))
  write('short.tar', writeTar([file('index.json', 'x'.repeat(900))]).subarray(0, 800))
  write('short.tgz', chart().subarray(0, -6))
  write('unpack/Dockerfile', 'FROM scratch\nADD parent.tar /\n')
  write('unpack/parent.tar', writeTar([file('../note')]))
  await fails('tar xf parent.tar -C unpack', "tar: ../note: Member name contains '..'")
  await fails('tar xf links.tar', /note: Cannot create symlink[^]*note: Cannot hard link/)
  await fails('docker build unpack', /parent.tar: .* leaves the image's root/)
  await fails('helm template short.tgz', 'short.tgz: the chart archive is damaged')
  for (const name of ['parent.tar', 'short.tar', 'short.tgz', 'note'])
    for (const command of ['docker load -i', 'podman load -i', 'ctr images import'])
      await fails(`${command} ${name}`, `${name}: `)
  await fails('ctr images export out.tar busybox', 'not simulated')
})

test('tar stops at the limit of the workspace', async () => {
  await run('mkdir /tmp/many; for i in $(seq 40); do echo $i >/tmp/many/$i; done; tar cf /tmp/many.tar -C /tmp many')
  expect((await run('tar xf /tmp/many.tar')).err).toMatch(/^tar: many\/\d+: .*No space left.*\n.*exiting now\n$/)
})

test('helm dependency update keeps files that are not outdated charts, and writes through no link', async () => {
  await run('helm create /tmp/sub')
  write(
    'c/Chart.yaml',
    'name: c\napiVersion: v2\nversion: 1.0.0\ndependencies: [{name: sub, repository: "file:///tmp/sub"}]\n',
  )
  write('c/charts/_backup.tgz', 'mine')
  write('c/charts/app-1.0.0.tgz', chart())
  expect((await run('helm dependency update c >/dev/null; ls c/charts')).out).toBe('_backup.tgz\nsub-0.1.0.tgz\n')
  await fails(
    'cp -r c /tmp/c; echo "a: b" >/tmp/mine; ln -sf /tmp/mine /tmp/c/Chart.lock; helm dependency update /tmp/c',
    'the Chart.lock file is a symlink to "/tmp/mine"',
  )
})

test("kubectl cp does not trust the container's tar", async () => {
  await run('kubectl run source --image=debian -- sleep infinity; kubectl wait --for=condition=Ready pod/source')
  const copied = await run('kubectl cp source:/tmp/../etc/hostname name; cat name; rm name')
  expect(copied.out).toMatch(/source\n$/)
  const copyOf = async (archive: Uint8Array, status = 0) => {
    write('archive', archive)
    const script = `cat >/archive; printf "#!/bin/sh\\ncat /archive; exit ${status}" >/usr/local/bin/tar; chmod +x /usr/local/bin/tar`
    return run(`kubectl exec -i source -- sh -c '${script}' <archive; rm -rf archive out; kubectl cp source:data out`)
  }
  const link: TarEntry = { ...file('data/l', ''), type: 'symlink', target: '..' }
  const { err } = await copyOf(writeTar([file('data/../note'), link, file('data/l/note')]), 2)
  expect(err).toMatch(/outside target destination[^]*skipping symlink/)
  expect(contents()).toEqual({ note: 'mine\n', out: '', 'out/l': '', 'out/l/note': 'theirs\n' })
  const cut = await copyOf(writeTar([file('data/a', 'x'.repeat(900))]).subarray(0, 800), 137)
  expect([cut.code, cut.err]).toEqual([1, 'error: unexpected EOF\n'])
})
