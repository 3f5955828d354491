import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, onTestFinished, test } from 'vitest'
import { realKubectl } from '../../parity/real-tools.ts'
import { has } from '../../support/host.ts'
import { root, run, type CommandOutcome } from '../support/lab-process.ts'

/** Runs a script that has a started `lab`, and lists what it leaves in the temporary folder. */
async function withLab(
  script: string,
  options: object = { spec: 'single' },
): Promise<CommandOutcome & { left: string[] }> {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-library-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const source = `import { startLab } from '${pathToFileURL(join(root, 'out/main/library.js')).href}'
    const lab = await startLab(${JSON.stringify(options)})
    ${script}`
  const outcome = await run(process.execPath, ['--input-type=module', '-e', source], { TMPDIR: folder })
  return { ...outcome, left: readdirSync(folder) }
}

test('stopping a lab rejects a running and a queued advance', async () => {
  const outcome = await withLab(`
    const advances = [lab.advance('24h'), lab.advance('1s')].map((each) => each.catch((error) => error.message))
    await new Promise((resolve) => setTimeout(resolve, 300))
    await lab.stop()
    console.log((await Promise.all(advances)).join())`)
  expect(outcome).toMatchObject({ code: 0, stdout: 'the lab has stopped,the lab has stopped\n', left: [] })
})

test('a branch continues from the time that now() returned, and outlives its original', async () => {
  const outcome = await withLab(`
    const before = await lab.now()
    await lab.advance('5m')
    const branch = await lab.branch(before)
    const errors = await Promise.all(['soon', 0].map((time) => lab.branch(time).catch((error) => error.message)))
    const lead = (await lab.now()) - before
    await lab.stop()
    const since = (await branch.now()) - before
    await branch.stop()
    console.log(lead >= 300_000, since >= 0 && since < 300_000, branch.server !== lab.server, errors.join('|'))`)
  expect(outcome).toMatchObject({ code: 0, left: [] })
  expect(outcome.stdout).toMatch(/^true true true a time is a Date .*\|Cannot branch: that moment is not in/)
})

test('a branch has the notes of its own past', async () => {
  const outcome = await withLab(`
    const { execFile } = await import('node:child_process')
    const before = await lab.now()
    const kubectl = [${JSON.stringify(join(root, 'out/main/orrery.js'))}, 'kubectl', '--kubeconfig', lab.kubeconfig]
    const { promisify } = await import('node:util')
    await promisify(execFile)(process.execPath, [...kubectl, 'run', 'op', '--image=quay.io/strimzi/operator:0.49'])
    await lab.advance('1m')
    for (const each of [lab, await lab.branch(before), await lab.branch(await lab.now())])
      console.log((await each.notSimulated()).map(({ feature }) => feature).join())
    process.exit()`)
  const feature = 'the image quay.io/strimzi/operator:0.49'
  expect(outcome).toMatchObject({ code: 0, stdout: `${feature}\n\n${feature}\n` })
})

test("an uncaught error removes the lab's folder", async () => {
  const { code, stderr, left } = await withLab(`throw new Error('failed with ' + lab.kubeconfig)`)
  expect(stderr).toMatch(/failed with .*orrery-library-.*kubeconfig/)
  expect({ code, left }).toEqual({ code: 1, left: [] })
})

test('the manual names the client release with which npm-package.slow.test.ts runs its example', () => {
  const manifest = readFileSync(join(root, 'package.json'), 'utf8')
  const [, client] = /"client-node-1": "npm:(.*?\d+\.\d+)/.exec(manifest)!
  expect(readFileSync(join(root, 'docs/testing.md'), 'utf8')).toContain(`\`${client}\``)
})

test('faults take effect and are undone, and add-ons come and go', async () => {
  const outcome = await withLab(
    `const { faults, addons } = lab
    const { execFileSync } = await import('node:child_process')
    const kubectl = [${JSON.stringify(join(root, 'out/main/orrery.js'))}, 'kubectl', '--kubeconfig', lab.kubeconfig]
    const query = ['get', 'nodes', '-o', 'jsonpath={..conditions[?(@.type=="Ready")].status}']
    const ready = () => String(execFileSync(process.execPath, [...kubectl, ...query]))
    const status = async () => (await addons.list()).find(({ name }) => name === 'ingress').status
    const worker = async (name) => (await faults.machines()).find((machine) => machine.name === name)
    const seen = [await status()]
    await addons.disable('ingress')
    seen.push(await status())

    await faults.powerOff('worker-1')
    await faults.partition('worker-2')
    await faults.degradeCloudApi({ latencyMs: 100 })
    seen.push((await worker('worker-1')).poweredOn, (await worker('worker-2')).partitionedFrom.includes('controlplane'))
    await lab.advance('1m')
    seen.push(ready())
    await faults.healAll()
    await lab.advance('1m')
    seen.push(ready())

    await faults.kill('worker-1', 'kubelet')
    seen.push((await worker('worker-1')).processes.includes('kubelet'))
    await faults.terminateInstance('worker-2')
    await lab.advance('1m')
    seen.push((await worker('worker-1')).processes.includes('kubelet'), await worker('worker-2'))
    for (const call of [
      () => faults.partition('worker-1', ['controlplane', 'none']),
      () => faults.degradeCloudApi({ errorRate: 50 }),
      () => startLab({ addons: ['none'] }),
      () => lab.stop().then(() => faults.powerOn('worker-1')),
    ])
      seen.push(await call().catch((error) => error.message))
    console.log(JSON.stringify(seen))`,
    { nodes: 2, cloud: true, addons: ['ingress'] },
  )
  expect(outcome).toMatchObject({ code: 0, stderr: '', left: [] })
  expect(JSON.parse(outcome.stdout)).toEqual([
    ...['enabled', 'disabled', false, true, 'True Unknown Unknown', 'True True True', false, true, null],
    'there is no machine none',
    'errorRate must be a number from 0 to 1, not 50',
    expect.stringContaining('unknown add-on "none"'),
    'the lab has stopped',
  ])
})

test("rehearses a lab's workload, and leaves it as it is", async () => {
  const outcome = await withLab(`
    const { execFileSync } = await import('node:child_process')
    const command = [${JSON.stringify(join(root, 'out/main/orrery.js'))}, 'kubectl', '--kubeconfig', lab.kubeconfig]
    const kubectl = (...args) => String(execFileSync(process.execPath, [...command, ...args]))
    kubectl('apply', '-f', ${JSON.stringify(join(root, 'resources/lessons/tasks/rehearse/assets/web.yaml'))})
    const options = { workload: 'Deployment/web', scenarios: ['rolling-restart'], seeds: [1], fixes: false }
    const { findings } = await lab.rehearse(options)
    const refusals = [{ workload: 'web' }, { seeds: 5 }, { signal: AbortSignal.abort(new Error('cancelled')) }]
    for (const each of refusals) console.log(await lab.rehearse(each).catch((error) => error.message))
    console.log(findings[0].kind, kubectl('get', 'deployment/web', '-o', 'jsonpath={.metadata.generation}'))
    await lab.stop()`)
  expect(outcome).toMatchObject({ code: 0, left: [] })
  expect(outcome.stdout).toMatch(
    /^a workload is such as .*\n.*an array of numbers, not 5\ncancelled\nlost-requests 1\n$/,
  )
})

test('problems() says why a lab is broken', async () => {
  const outcome = await withLab(`
    const { execFile } = await import('node:child_process')
    const { promisify } = await import('node:util')
    const kubectl = [${JSON.stringify(join(root, 'out/main/orrery.js'))}, 'kubectl', '--kubeconfig', lab.kubeconfig]
    const healthy = await lab.problems()
    await promisify(execFile)(process.execPath, [...kubectl, 'run', 'web', '--image=ngnix:nope'])
    await lab.advance('1m')
    const lists = [healthy, await lab.problems(), await lab.problems({ namespace: 'kube-public' })]
    const refusal = (options) => lab.problems(options).catch((error) => error.message)
    const errors = [await refusal({ namespace: 'nope' }), await refusal({ all: true }), await lab.stop().then(refusal)]
    console.log(JSON.stringify({ lists, errors }))`)
  expect(JSON.parse(outcome.stdout)).toMatchObject({
    lists: [[], [{ severity: 'error', culprit: { target: { kind: 'Pod', name: 'web' }, value: 'ngnix:nope' } }], []],
    errors: [expect.stringContaining('no namespace "nope"'), expect.stringContaining('"all"'), 'the lab has stopped'],
  })
})

test('assumed() lists a placeholder, which is no problem', async () => {
  const outcome = await withLab(`
    const { execFile } = await import('node:child_process')
    const { promisify } = await import('node:util')
    const kubectl = [${JSON.stringify(join(root, 'out/main/orrery.js'))}, 'kubectl', '--kubeconfig', lab.kubeconfig]
    await promisify(execFile)(process.execPath, [...kubectl, 'run', 'charts', '--image=grafana/grafana'])
    await lab.advance('1m')
    console.log(JSON.stringify([await lab.problems(), await lab.assumed()]))
    await lab.stop()`)
  const record = expect.objectContaining({ kind: 'image', field: 'spec.containers[0].image', image: 'grafana/grafana' })
  expect(JSON.parse(outcome.stdout)).toMatchObject([
    [],
    [{ object: { name: 'charts' }, assumptions: expect.arrayContaining([record]) }],
  ])
})

test.runIf(has('linux-x64')).each([
  [false, 'someone else could know it'],
  [true, 'system:bootstrap:abcdef'],
])('with trust: %s, the port answers a typed token with "%s"', async (trust, answer) => {
  const { stdout } = await withLab(
    `const { execFile } = await import('node:child_process')
    const kubectl = (line) => new Promise((resolve) =>
      execFile(${JSON.stringify(realKubectl())}, ['--kubeconfig', lab.kubeconfig, '--cache-dir', process.env.TMPDIR, ...line.split(' ')],
        (_, out, err) => resolve(out + err)))
    await kubectl('-n kube-system create secret generic bootstrap-token-abcdef --type=bootstrap.kubernetes.io/token' +
      ' --from-literal=token-id=abcdef --from-literal=token-secret=0123456789abcdef' +
      ' --from-literal=usage-bootstrap-authentication=true')
    await lab.advance('5s')
    await kubectl('config set-credentials typed --token=abcdef.0123456789abcdef')
    console.log(await kubectl('auth whoami --user=typed'))
    await lab.stop()`,
    { spec: 'single', trust },
  )
  expect(stdout).toContain(answer)
})
