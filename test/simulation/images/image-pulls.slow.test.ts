/** Pulls through the real download gate from Debian's docker-registry. */
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect } from 'vitest'
import { replayRun } from '../../../main/experiments/replay/replay.ts'
import { DownloadGate } from '../../../main/lab/downloads/gate.ts'
import {
  alpineSteps,
  command,
  copy,
  machineCode,
  nginxSteps,
  officialSteps,
  tarOf,
  TestRegistry,
  type Step,
} from '../../support/image-registry.ts'
import { runInSequence } from '../../support/sequence.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { adminShell, apply } from '../support/admin-shell.ts'
import { bootedLab, createLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { UnflushedBacking } from '../support/unflushed-backing.ts'

const test = testThatNeeds('docker-registry', 'umoci')

let registry: TestRegistry
let gate: DownloadGate
let lab: SimulatedLab
const tokenRequests: string[] = []
const requests: string[] = []
const tokens = createServer((request, response) => {
  tokenRequests.push(request.url ?? '')
  response.end(JSON.stringify({ token: 'anonymous' }))
})
const { ok, fails, eventually } = adminShell(() => lab)

type Options = NonNullable<Parameters<typeof bootedLab>[0]>
const online: Options = {
  workers: 1,
  unknownImages: 'ask',
  download(request, onPrompt) {
    if (request.method !== 'HEAD') requests.push(request.url)
    return gate.download(request, onPrompt)
  },
}

const run = (name: string, image = `course/${name}:v1`, more = '') =>
  ok(`kubectl run ${name} --image=${image} ${more}; kubectl wait --for=condition=Ready pod/${name} --timeout=60s`)
const outputOf = (script: string) => eventually(script).then(() => ok(script))
const get = (pod: string, path: string) =>
  outputOf(`curl -sf -m 5 $(kubectl get pod ${pod} -o jsonpath='{.status.podIP}')${path}`)
const pullError = (image: string) => fails(`crictl pull ${image}`)
const placeholderReason = (pod: string) =>
  lab.cluster.images.state().placeholders.find((each) => each.pod === pod)?.reason
const page = (text: string): Step[] => [...nginxSteps, copy({ 'usr/share/nginx/html/index.html': text })]
const expose = (port: number): Step => ({ by: `EXPOSE ${port}`, config: [`--config.exposedports=${port}/tcp`] })

runInSequence()

beforeAll(async () => {
  await once(tokens.listen(0, '127.0.0.1'), 'listening')
  registry = await TestRegistry.start('https://auth.docker.io/token')
  const mirrors = {
    'docker.io': registry.url,
    'auth.docker.io': `http://127.0.0.1:${(tokens.address() as AddressInfo).port}`,
  }
  gate = new DownloadGate({ mirrors })
  lab = await bootedLab(online)
})
afterAll(async () => {
  tokens.close()
  await registry?.stop()
})

describe('an image that can run', () => {
  test("serves a course's page on the built-in nginx, without downloading the base", async () => {
    const pushed = await registry.push('course/web:v1', [
      ...nginxSteps,
      copy({ 'usr/share/nginx/html/old/a.txt': 'a', 'usr/share/nginx/html/draft.txt': 'draft' }),
      copy({
        'usr/share/nginx/html/index.html': '<h1>Chapter 2</h1>',
        'usr/share/nginx/html/.wh.50x.html': '',
        'usr/share/nginx/html/.wh.draft.txt': '',
        'usr/share/nginx/html/old/b.txt': 'b',
        'usr/share/nginx/html/old/.wh..wh..opq': '',
      }),
    ])
    await run('web')
    expect(await get('web', '/')).toBe('<h1>Chapter 2</h1>')
    expect(await ok('kubectl exec web -- sh -c "cd /usr/share/nginx/html; find . -type f | sort"')).toBe(
      './index.html\n./old/b.txt',
    )
    expect(await ok('kubectl exec web -- nginx -v')).toContain('nginx/1.27.2')
    expect(await ok(`kubectl get pod web -o jsonpath='{.status.containerStatuses[0].imageID}'`)).toBe(
      `docker.io/course/web@${pushed.digest}`,
    )
    const downloaded = pushed.layers.map((digest) => requests.some((url) => url.endsWith(digest)))
    expect(downloaded).toEqual([false, false, true, true])
    expect(tokenRequests).toEqual(['/token?scope=repository%3Acourse%2Fweb%3Apull&service=test-registry'])
    expect(placeholderReason('web')).toBeUndefined()
  })

  test('runs a shell script with its user, directory, environment and installed tools', async () => {
    await registry.push('course/script:v1', [
      ...alpineSteps,
      { by: 'RUN apk add bash curl', files: { 'bin/bash': machineCode, 'usr/bin/curl': machineCode } },
      copy({ 'app/loop.sh': '#!/bin/bash\necho "$GREETING from $(id -u) in $PWD"\ncurl --version\nsleep 1d\n' }),
      { by: 'ENV', config: ['--config.env=GREETING=Hello', '--config.user=1234', '--config.workingdir=/app'] },
      command('./loop.sh'),
    ])
    await run('script')
    expect(await ok('kubectl logs script')).toMatch(/^Hello from 1234 in \/app\ncurl \d/)
    expect(placeholderReason('script')).toBeUndefined()
  })

  test("runs a Node server as the base's user, and Flask on the built-in subset", async () => {
    await registry.push('course/node:v1', [
      ...officialSteps('NODE_VERSION=20.11.0', ['node']),
      copy({ 'app.js': "require('http').createServer((_, r) => r.end(process.version)).listen(8080)" }),
      { by: 'USER node', config: ['--config.user=node'] },
      command('node', 'app.js'),
    ])
    await registry.push('course/flask:v1', [
      ...officialSteps('PYTHON_VERSION=3.11.4', ['python3']),
      copy({
        'usr/local/lib/python3.11/site-packages/flask/__init__.py': 'import werkzeug',
        'app.py':
          'from flask import Flask\napp = Flask(__name__)\n@app.route("/")\ndef home():\n  return "flask"\n' +
          'app.run(host="0.0.0.0", port=5000)\n',
      }),
      command('python', 'app.py'),
    ])
    await run('node')
    await run('flask')
    expect([await get('node', ':8080'), await get('flask', ':5000')]).toEqual(['v20.11.0', 'flask'])
    expect(await ok('kubectl exec node -- id -u')).toBe('1000')
  })

  test('runs a flattened image on the built-in BusyBox', async () => {
    const link = { type: 'symlink', target: 'busybox' } as const
    const files = { './bin/busybox': machineCode, './bin/sh': link, './bin/sleep': link }
    await registry.push('course/flat:v1', [copy(files), command('sh', '-c', 'echo flat; sleep 1d')])
    await run('flat')
    expect([await ok('kubectl logs flat'), placeholderReason('flat')]).toEqual(['flat', undefined])
  })

  test('takes linux/amd64 from an index, by tag or digest', async () => {
    const arm64 = await registry.push('course/multi:arm', page('arm'))
    const amd64 = await registry.push('course/multi:amd', page('amd'))
    const digest = await registry.pushIndex('course/multi:v1', { arm64, amd64 })
    await registry.pushIndex('course/multi:mac', { arm64 })
    await run('multi', `course/multi@${digest}`)
    expect(await get('multi', '/')).toBe('amd')
    expect(await ok('crictl pull course/multi:v1')).toContain(amd64.id)
    expect(await pullError('course/multi:mac')).toContain('no match for platform in manifest: not found')
  })

  test('follows a moved tag only if the pull policy is Always', async () => {
    await registry.push('course/moved:v1', page('first'))
    await run('first', 'course/moved:v1')
    await registry.push('course/moved:v1', page('second'))
    await ok('sleep 6')
    await run('kept', 'course/moved:v1')
    await run('fresh', 'course/moved:v1', '--image-pull-policy=Always')
    expect([await get('kept', '/'), await get('fresh', '/')]).toEqual(['first', 'second'])
  })
})

describe('an image that cannot run', () => {
  const settings: Step = { by: 'ENV', config: ['--config.env=MODE=demo', '--config.user=1234'] }
  const node = officialSteps('NODE_VERSION=20.11.0', ['node'])
  let crowdedTar: Uint8Array
  beforeAll(() => {
    const header = tarOf({ empty: '' }).subarray(0, 512)
    crowdedTar = Buffer.concat(Array<Uint8Array>(50_001).fill(header))
  })
  const cases: Record<string, readonly [RegExp, () => Step[]]> = {
    native: [/^\/server is a program that/, () => [...alpineSteps, copy({ server: machineCode }), command('/server')]],
    wrapped: [
      /^\/server is a program that/,
      () => [
        ...alpineSteps,
        copy({ server: machineCode, start: '#!/bin/sh\n/server\necho over\n' }),
        command('/start'),
      ],
    ],
    module: [
      /needs the module express/,
      () => [...node, copy({ 'app.js': "require('express')" }), command('node', 'app.js')],
    ],
    package: [
      /its Node application failed before it opened a port/,
      () => [...node, copy({ 'node_modules/a.js': 'null.b', 'app.js': "require('a')" }), command('node', 'app.js')],
    ],
    addon: [
      /native add-on loader is not simulated/,
      () => [...node, copy({ 'node_modules/a.node': '', 'app.js': "require('a')" }), command('node', 'app.js')],
    ],
    npm: [/^npm failed before/, () => [...node, command('npm', 'start')]],
    watched: [
      /^the file watcher nodemon is not simulated/,
      () => [
        ...node,
        copy({ 'package.json': '{"scripts":{"start":"nodemon"}}', 'node_modules/.bin/nodemon': '#!/usr/bin/env node' }),
        command('npm', 'start'),
      ],
    ],
    installing: [
      /^npm failed before/,
      () => [
        ...node,
        copy({ 'package.json': '{"dependencies":{"a":"1"}}' }),
        command('sh', '-c', 'npm i && npm start'),
      ],
    ],
    lacking: [/base lacks scanelf/, () => [...alpineSteps, command('scanelf')]],
    crowded: [
      /the image has more than 50000 files/,
      () => [...alpineSteps, { by: 'COPY', tar: crowdedTar }, command('/server')],
    ],
    large: [
      /a layer of 17 MiB was left out, because the limit is 16 MiB/,
      () => [...alpineSteps, copy({ server: { content: randomBytes(2 ** 24) } }), command('/server')],
    ],
  }

  test.each(Object.entries(cases))('%s is a placeholder with its ports, user and environment', async (name, each) => {
    const [reason, steps] = each
    await registry.push(`course/${name}:v1`, [...steps(), expose(3000), settings])
    await run(name)
    await get(name, ':3000')
    expect(placeholderReason(name)).toMatch(reason)
    expect(await ok(`kubectl exec ${name} -- sh -c 'echo $MODE $(id -u)'`)).toBe('demo 1234')
    expect(await ok(`kubectl logs ${name}`)).toContain('orrery: ')
    expect(await ok(`kubectl get pod ${name} -o jsonpath='{.status.containerStatuses[0].restartCount}'`)).toBe('0')
    await ok(`kubectl delete pod ${name} --timeout=40s`)
  })

  test('npm start runs an application that Orrery can run', async () => {
    const files = {
      'package.json': '{}',
      'server.js': "require('http').createServer((_, out) => out.end('real')).listen(3000)",
    }
    await registry.push('course/started:v1', [...node, copy(files), command('npm', 'start')])
    await run('started')
    expect([await get('started', ':3000'), placeholderReason('started')]).toEqual(['real', undefined])
  })

  test('an image from scratch has no shell', async () => {
    await registry.push('course/static:v1', [copy({ server: machineCode }), command('/server'), expose(3000)])
    await run('static')
    await get('static', ':3000')
    expect(await fails('kubectl exec static -- sh -c true')).toContain('executable file not found')
  })

  test("a crash after the port has opened is the application's own", async () => {
    const source = "require('http').createServer().listen(3000); setTimeout(() => misspelt(), 2000)"
    await registry.push('course/late:v1', [...node, copy({ 'app.js': source }), command('node', 'app.js')])
    await ok('kubectl run late --image=course/late:v1 --restart=Never')
    await eventually(`kubectl get pod late -o yaml | grep 'exitCode: 1'`)
    expect(placeholderReason('late')).toBeUndefined()
  })

  test('errors in the application or the pod spec still fail the container', async () => {
    await registry.push('course/crash:v1', [...alpineSteps, command('sh', '-c', 'echo no DB_HOST; exit 3')])
    await ok('kubectl run crash --image=course/crash:v1 --restart=Never')
    await ok('kubectl run typo --image=course/crash:v1 --restart=Never --command -- sleeep 5')
    await eventually(`kubectl get pod crash -o yaml | grep 'exitCode: 3'`)
    await eventually(`kubectl get pod typo -o yaml | grep 'executable file not found'`)
    expect([placeholderReason('crash'), placeholderReason('typo')]).toEqual([undefined, undefined])
  })
})

describe('a pull that fails', () => {
  test('reports a missing repository or tag as containerd does', async () => {
    for (const image of ['course/absent:v1', 'course/web:v9']) {
      const error = await pullError(image)
      expect(error).toContain(`docker.io/${image}: not found`)
      expect(error).not.toContain('orrery')
    }
  })

  test.each([
    ['truncated', (bytes: Buffer) => bytes.subarray(0, -20), /unexpected commit digest|unexpected EOF/],
    ['altered', (bytes: Buffer) => Buffer.from(bytes).fill(0, 30, 40), /unexpected commit digest, expected sha256:/],
  ])('refuses a layer that is %s', async (name, change, error) => {
    const { layers } = await registry.push(`course/${name}:v1`, page(name))
    registry.damage(layers.at(-1)!, change)
    expect(await pullError(`course/${name}:v1`)).toMatch(error)
    expect(await ok('crictl images')).not.toContain(name)
  })

  test('a retry downloads nothing of an invalid image, until its tag moves', async () => {
    await registry.push('course/retried:v1', [...alpineSteps, { by: 'ADD', tar: tarOf({ '../escaped': 'x' }) }])
    const error = await pullError('course/retried:v1')
    const before = requests.length
    expect(await pullError('course/retried:v1')).toContain(/failed to extract.*root/.exec(error)![0])
    expect(requests.slice(before)).toEqual([])
    await registry.push('course/retried:v1', page('fixed'))
    await ok('crictl pull course/retried:v1')
  })

  test('a retry after a damaged layer downloads only that layer', async () => {
    const layer = (await registry.push('course/repaired:v1', page('repaired'))).layers.at(-1)!
    const invert = (bytes: Buffer) => bytes.map((byte) => ~byte)
    registry.damage(layer, invert)
    await pullError('course/repaired:v1')
    registry.damage(layer, invert)
    const before = requests.length
    await ok('crictl pull course/repaired:v1')
    expect(requests.slice(before)).toEqual([expect.stringContaining(layer)])
  })

  const badLayers: Record<string, readonly [RegExp, () => Uint8Array]> = {
    bomb: [/a decompression bomb/, () => tarOf({ zeros: { content: Buffer.alloc(100 * 2 ** 20) } })],
    short: [/failed to extract layer.*unexpected EOF/, () => tarOf({ a: 'a'.repeat(5000) }).subarray(0, 2048)],
    escape: [/leaves the image's root/, () => tarOf({ '../../tmp/escaped': 'x' })],
    loop: [/too many levels of symbolic links/, () => tarOf({ a: { type: 'symlink', target: 'a' }, 'a/b': 'x' })],
  }
  test.each(Object.entries(badLayers))(
    'refuses the archive "%s", and the lab keeps running',
    async (name, [error, tar]) => {
      await registry.push(`course/${name}:v1`, [...alpineSteps, { by: 'ADD', tar: tar() }])
      expect(await pullError(`course/${name}:v1`)).toMatch(error)
      await ok('crictl pull course/web:v1')
    },
  )
})

describe('without consent', () => {
  const waiting = (pod: string) => outputOf(`kubectl get pod ${pod} -o jsonpath='{..waiting.message}' | grep rpc`)

  test('the pull reports the missing consent, and a grant or a placeholder ends the back-off immediately', async () => {
    const closed = new DownloadGate()
    let current = closed
    lab = await bootedLab({ ...online, download: (request, onPrompt) => current.download(request, onPrompt) })
    await ok('kubectl run web --image=course/web:v1; kubectl run app --image=myapp:v1; sleep 400')
    const message = await waiting('web')
    expect(message).toContain("this image is not in Orrery's offline catalogue")
    expect(message).not.toContain('does not exist')
    const origin = 'https://registry-1.docker.io'
    expect(lab.cluster.images.state().missing).toContainEqual({ image: 'course/web:v1', origin })

    current = gate
    lab.cluster.network.downloads.granted(origin)
    await ok('kubectl wait --for=condition=Ready pod/web --timeout=10s')
    expect(lab.cluster.images.state().missing).toEqual([{ image: 'myapp:v1' }])
    lab.cluster.images.choose({ image: 'myapp:v1', placeholder: true })
    await ok('kubectl wait --for=condition=Ready pod/app --timeout=10s')
    await get('app', ':8080')
    await run('next', 'myapp:v2')
    expect(lab.cluster.images.state().placeholders).toMatchObject([{ pod: 'app', chosen: true }, { pod: 'next' }])

    lab.cluster.images.choose({ image: 'myapp:v1', placeholder: false })
    await ok('kubectl run again --image=myapp:v1')
    expect(await waiting('again')).toContain('not found')
    expect(() => lab.cluster.images.choose({ image: 'No Image', placeholder: true })).toThrow('invalid image reference')
  })

  test('the policy "placeholder" runs unknown images, completes their Jobs, and keeps wrong tags failing', async () => {
    lab = await bootedLab({ workers: 1, unknownImages: 'placeholder' })
    await ok(
      apply(`
apiVersion: v1
kind: Pod
metadata: {name: app}
spec:
  initContainers: [{name: first, image: 'registry.example.com/team/prepare:1'}]
  containers: [{name: app, image: 'myapp:v1', readinessProbe: {httpGet: {port: 9090}}}]`),
    )
    await ok('kubectl create job batch --image=batch-processor:v1')
    await ok('kubectl wait --for=condition=Ready pod/app; kubectl wait --for=condition=Complete job/batch')
    expect(await pullError('nginx:1.161')).toMatch(/nginx:1.161: not found.*this tag is not in Orrery's/)
  })

  test.each([
    ['fail', /authorization failed"?$/m],
    ['hint', /authorization failed \(orrery: this image is not in/],
  ] as const)('the lesson policy "%s" keeps the real error', async (unknownImages, error) => {
    lab = await bootedLab({ workers: 0, unknownImages })
    expect(await pullError('ngnix')).toMatch(/pull access denied, repository does not exist/)
    expect(await pullError('ngnix')).toMatch(error)
  })
})

test('a stored image runs without its registry, and a damaged blob is downloaded again', async ({ onTestFinished }) => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-images-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const reports: string[] = []
  const problems = { report: (text: string) => reports.push(text), quarantine: join(folder, 'damaged') }
  // Only the images are kept, so that each run starts with an empty cluster.
  let runs = 0
  const backingOf = (name: string) =>
    new UnflushedBacking(join(folder, name === 'image_store' ? name : `${name}-${runs}`), problems)
  const open = async (options: Options) => {
    runs++
    lab = await bootedLab({ workers: 0, unknownImages: 'ask', backingOf, ...options })
  }
  const { layers } = await registry.push('course/kept:v1', page('kept'))
  await open({ download: online.download })
  lab.cluster.images.choose({ image: 'myapp:v1', placeholder: true })
  await run('kept')

  await open({})
  await run('kept')
  await run('app', 'myapp:v3')
  expect(await get('kept', '/')).toBe('kept')

  const blob = join(folder, 'image_store/blobs', ...layers.at(-1)!.split(':'))
  const intact = readFileSync(blob)
  writeFileSync(blob, 'damaged')
  await open({ download: online.download })
  await run('kept')
  expect(readFileSync(blob)).toEqual(intact)
  expect(reports).toEqual([expect.stringContaining('damaged part of a downloaded image')])
  expect(readdirSync(join(folder, 'image_store')).sort()).toEqual(['blobs', 'index.json'])
})

test('a run with a pull and a placeholder replays without the registry', async () => {
  const { cluster } = (lab = createLab({ ...online, digest: true }))
  cluster.boot()
  await cluster.kernel.runFor(30_000)
  const containers = ['course/web:v1', 'myapp:v1'].map((image, index) => ({ name: `c${index}`, image }))
  const body = new TextEncoder().encode(JSON.stringify({ metadata: { name: 'both' }, spec: { containers } }))
  cluster.inputs.send(
    { method: 'POST', path: '/api/v1/namespaces/default/pods', headers: { 'content-type': 'application/json' }, body },
    { onHead() {}, onData() {}, onEnd() {} },
  )
  await cluster.kernel.runFor(10_000)
  cluster.images.choose({ image: 'myapp:v1', placeholder: true })
  await cluster.kernel.runFor(10_000)

  const again = createLab({ workers: 1, unknownImages: 'ask', digest: true })
  again.cluster.boot()
  replayRun(again.cluster, structuredClone(cluster.kernel.inputs.recorded))
  await again.cluster.kernel.runUntil(cluster.kernel.now())
  expect(again.fingerprint()).toEqual(lab.fingerprint())
  expect(again.cluster.images.state()).toMatchObject({ missing: [], placeholders: [{ container: 'c1' }] })
})
