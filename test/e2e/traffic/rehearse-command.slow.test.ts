import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { spawn as spawnInTerminal } from 'node-pty'
import { afterAll, afterEach, beforeAll, expect } from 'vitest'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { until } from '../../support/until.ts'
import { root, run } from '../support/lab-process.ts'

const test = testThatNeeds('posix', 'mkfifo')

const orrery = join(root, 'out/main/orrery.js')
const folder = mkdtempSync(join(tmpdir(), 'orrery-rehearse-'))
const at = (path: string): string => join(folder, path)
const environment = {
  HOME: at('home'),
  KUBECONFIG: at('home/.kube/config'),
  TMPDIR: at('tmp'),
  ORRERY_HOME: at('orrery'),
}
const rehearse = (...args: string[]) => run(process.execPath, [orrery, 'rehearse', ...args], environment)

const sample = readFileSync(join(root, 'resources/lessons/tasks/rehearse/assets/web.yaml'), 'utf8')
const chart = {
  'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  'templates/web.yaml': sample.replace('replicas: 3', 'replicas: {{ .Values.replicas }}'),
  'templates/secret.yaml': `apiVersion: v1
kind: Secret
metadata: {name: key}
stringData: {key: {{ randAlpha 9 }}, old: "{{ lookup "v1" "Secret" "default" "key" }}"}
`,
}

function write(path: string, content: string): string {
  mkdirSync(dirname(at(path)), { recursive: true })
  writeFileSync(at(path), content)
  return at(path)
}

let connections = 0
const server = createServer((socket) => {
  connections++
  socket.destroy()
})

beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  for (const [name, content] of Object.entries(chart)) write(`chart/${name}`, content)
  mkdirSync(at('tmp'))
  mkdirSync(at('home/.kube'), { recursive: true })
  // A process that opened this kubeconfig would wait for ever.
  execFileSync('mkfifo', [environment.KUBECONFIG])
})
afterEach(() => {
  expect(connections).toBe(0)
  expect(readdirSync(at('tmp'))).toEqual([])
  for (const [name, content] of Object.entries(chart)) expect(readFileSync(at(`chart/${name}`), 'utf8')).toBe(content)
})
afterAll(() => {
  server.close()
  rmSync(folder, { recursive: true })
})

test("reports a chart's finding and saves its replay; the package's function gives the same report", async () => {
  const name = 'default.deployment.web.delete-pod.lost-requests'
  const earlier = write(`replays/${name}.orrery-replay`, 'mine')
  const { code, stdout, stderr } = await rehearse(
    ...[at('chart'), '--set=replicas=3', '--scenario=delete-pod', '--seeds=1', '--first-seed=4', '--no-fixes'],
    ...['-o', 'json', '--junit-file', at('reports/junit.xml'), '--save-replays', at('replays')],
  )
  expect(code, stderr).toBe(1)
  expect(JSON.parse(stdout)).toMatchObject({
    version: 1,
    seeds: [4],
    workloads: [{ name: 'web', source: 'templates/web.yaml' }],
    findings: [{ id: name }],
  })
  expect(stdout).not.toContain(folder)
  expect(readFileSync(at('reports/junit.xml'), 'utf8')).toContain('<failure type="lost-requests"')
  expect(stderr).toMatch(
    /^Saved the replay of finding 1: .*-2.orrery-replay\nPasswords were replaced in Secret\/key\..*\n$/,
  )
  expect(readFileSync(earlier, 'utf8')).toBe('mine')
  expect(JSON.parse(readFileSync(at(`replays/${name}-2.orrery-replay`), 'utf8'))).toMatchObject({ run: { seed: 4 } })

  cpSync(at('chart'), at('copy'), { recursive: true })
  const options = { paths: [at('copy')], set: ['replicas=3'], scenarios: ['delete-pod'], seeds: [4], fixes: false }
  const script = write(
    'script.mjs',
    `import { rehearse } from '${pathToFileURL(join(root, 'out/main/library.js')).href}'
    console.log(JSON.stringify(await rehearse(${JSON.stringify(options)}), null, 2))`,
  )
  expect(await run(process.execPath, [script], { ...environment, TZ: 'Asia/Tokyo' })).toMatchObject({ code: 0, stdout })
})

test('downloads nothing', async () => {
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/a/b`
  write('remote/kustomization.yaml', `resources: ["${url}"]`)
  write('parent/Chart.yaml', `${chart['Chart.yaml']}dependencies: [{name: db, version: 1.0.0, repository: "${url}"}]`)
  for (const [args, message] of [
    [[url], 'nothing is downloaded'],
    [[at('chart'), '-f', url], 'nothing is downloaded'],
    [[at('remote')], 'the remote resource'],
    [[at('parent')], 'helm dependency build'],
  ] as const)
    expect(await rehearse(...args)).toMatchObject({ code: 3, stdout: '', stderr: expect.stringContaining(message) })
})

test('bad input exits with 3 and still gives CI a report; bad flags exit with 2', async () => {
  const broken = write('broken.yaml', 'a: b\n c: d\n')
  const { code, stdout } = await rehearse(broken, '-o', 'json')
  expect({ code, ...JSON.parse(stdout) }).toMatchObject({
    code: 3,
    outcome: 'not-tested',
    errors: [expect.stringContaining('broken.yaml:2: invalid YAML')],
  })
  expect(await rehearse(at('chart'), '--junit-file', at('chart/Chart.yaml'))).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('is not a JUnit report'),
  })
})

test('shows progress on a terminal, and Ctrl-C ends it', async () => {
  const args = [orrery, 'rehearse', at('chart'), '--set=replicas=3', '--seeds=200', '--save-replays', at('tmp/replays')]
  const terminal = spawnInTerminal(process.execPath, args, { env: { ...process.env, ...environment } })
  const exited = new Promise((resolve) => terminal.onExit(resolve))
  let screen = ''
  terminal.onData((text) => (screen += text))
  try {
    await until(
      () => `progress in ${screen}`,
      45_000,
      () => /Running scenarios: \d+ of \d+ runs/.test(screen),
    )
  } finally {
    terminal.write('\x03')
  }
  expect(await exited).toMatchObject({ signal: 2 })
  expect(screen).toMatch(/ {20}\r$/)
})
