import { expect, test } from 'vitest'
import type { Pod } from '../../../main/api/generated/types.ts'
import { configMapKind } from '../../../main/api/kinds/core/config/config-map.ts'
import { secretKind } from '../../../main/api/kinds/core/config/secret.ts'
import { podKind } from '../../../main/api/kinds/core/pod/pod.ts'
import { hiddenValue } from '../../../main/api/machinery/container-command.ts'
import { isPodReady } from '../../../main/api/machinery/pod.ts'
import { parseImages } from '../../../main/cluster/spec/image-spec.ts'
import { standardSpec } from '../../../main/cluster/spec/spec.ts'
import { PodReader } from '../../../main/explain/observer/pod-interior/pod-reader.ts'
import type { PodInterior } from '../../../preload/contract/topics/pod-interior.ts'
import { argvText, commandOf } from '../../../renderer/objects/parts/container-text.ts'
import { commandView } from '../../../renderer/objects/pictures/pod/command.ts'
import { mountRows, otherVariableRows, variableRows } from '../../../renderer/objects/pictures/pod/inputs.ts'
import { podModel, type PodModel } from '../../../renderer/objects/pictures/pod/pod-model.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'
import { images, randomScene, secretMark, twinOf } from './random-pods.ts'

const seed = Number(process.env.POD_SEED ?? 1)
const count = Number(process.env.POD_COUNT ?? 30)

async function pictureOf(
  { cluster }: SimulatedLab,
  name: string,
): Promise<{ pod: Pod; interior: PodInterior; model: PodModel }> {
  const pod = cluster.load.objects.get<Pod>(podKind, 'default', name)!
  const query = { machine: pod.spec!.nodeName!, namespace: 'default', name, uid: pod.metadata.uid! }
  const interior = await new PodReader(
    cluster.machines.get(query.machine)!,
    cluster.machines,
    cluster.load.objects,
    query,
  ).read()
  const facts = { pod, node: undefined, interior, history: interior.history, services: [], now: cluster.kernel.now() }
  return { pod, interior, model: podModel(facts)! }
}

/** What a container's first process has, and what it finds in each mount. */
async function processOf(
  lab: SimulatedLab,
  name: string,
): Promise<{ argv: string[]; env: Map<string, string>; mounts: string[] }> {
  const script =
    'cat /proc/1/cmdline; echo; cat /proc/1/environ; for m in /mnt/m?; do echo; for f in $m $m/*; do [ -f $f ] && printf "%s=%s;" $f "$(cat $f)"; done; done; true'
  const { out, err, code } = await runOnMachine(lab, `kubectl exec ${name} -- sh -c '${script}'`, 'controlplane')
  expect({ code, err }).toEqual({ code: 0, err: '' })
  const [argv, env, ...mounts] = out.split('\n')
  const pairs = env
    .split('\0')
    .slice(0, -1)
    .map((pair) => [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)] as const)
  return { argv: argv.split('\0').slice(0, -1), env: new Map(pairs), mounts }
}

const allReady = (lab: SimulatedLab, pods: number): Promise<void> =>
  lab.pollEachSecond(
    () => lab.cluster.load.objects.list<Pod>(podKind, 'default').filter(isPodReady).length === pods,
    300_000,
  )

test(`the picture shows what the process has, and no Secret (seed ${seed})`, async () => {
  const lab = await bootedLab({
    spec: { ...standardSpec('test', seed, Math.ceil(count / 40)), images: parseImages(images) },
  })
  const { client, cluster } = lab
  const random = cluster.kernel.random.stream('pod pictures')
  const scenes = Array.from({ length: count }, (_, index) => randomScene(random, `p${index}`))
  for (const { configMap, secret, pod } of scenes) {
    await lab.settle(client.create(configMapKind, configMap))
    await lab.settle(client.create(secretKind, secret))
    await lab.settle(client.create(podKind, pod))
  }
  await allReady(lab, count)
  for (const { pod, later } of scenes) {
    const { name } = pod.metadata
    const { interior } = await pictureOf(lab, name)
    expect(JSON.stringify(interior), 'nothing is stale at first').not.toMatch(/"stale"|"staleMounts":\[\{/)
    await lab.settle(client.patch(podKind, name, 'default', 'merge', { metadata: { labels: { tier: later.tier } } }))
  }
  await cluster.kernel.runFor(2_000)
  for (const scene of scenes) {
    const { configMap, secret, later } = scene
    const { name } = configMap.metadata
    await lab.settle<unknown>(
      later.configMap
        ? client.update(configMapKind, { ...configMap, data: later.configMap })
        : client.delete(configMapKind, name, 'default'),
    )
    await lab.settle<unknown>(
      later.secret
        ? client.update(secretKind, { ...secret, data: later.secret })
        : client.delete(secretKind, name, 'default'),
    )
    await lab.settle(client.create(podKind, twinOf(scene)))
  }
  await allReady(lab, 2 * count)

  const seen = new Set<string>()
  for (const scene of scenes) {
    const { name } = scene.pod.metadata
    const about = JSON.stringify(scene)
    const twin = await processOf(lab, `${name}-twin`)
    const before = await pictureOf(lab, name)
    const real = await processOf(lab, name)
    const { pod, interior, model } = await pictureOf(lab, name)
    const [inside] = interior.containers

    const command = commandOf(model.opened.spec, inside.command)!
    const patterns = command.map((word) =>
      word.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&').replaceAll(hiddenValue, `.*${secretMark}.*`),
    )
    expect(real.argv, about).toEqual(patterns.map((pattern) => expect.stringMatching(new RegExp(`^${pattern}$`))))
    expect(
      commandView(model.opened)
        .result.map(({ text }) => text)
        .join(' '),
      about,
    ).toBe(argvText(command))
    if (command.join().includes(hiddenValue)) seen.add('hidden in a command')

    const rows = [...variableRows(model.opened), ...otherVariableRows(model.opened)]
    const lines = [...real.env].map(([key, value]) => `${key}=${value.includes(secretMark) ? hiddenValue : value}`)
    expect(
      rows
        .map(({ target }) => target)
        .filter((target) => !target.endsWith(' is not set'))
        .sort(),
      about,
    ).toEqual(lines.sort())

    const keys = new Set([...real.env.keys(), ...twin.env.keys()])
    const differing = [...keys].filter((key) => key !== 'HOSTNAME' && real.env.get(key) !== twin.env.get(key))
    expect(inside.variables.flatMap((each) => (each.stale ? each.name : [])).sort(), about).toEqual(differing.sort())
    for (const { name: key, stale, valueNow } of inside.variables) {
      if (valueNow !== undefined) expect(valueNow, about).toBe(twin.env.get(key))
      if (stale) seen.add(`variable ${stale}`)
    }

    // The kubelet may have rewritten a volume while the files were read.
    if (JSON.stringify(before.interior.containers[0].staleMounts) === JSON.stringify(inside.staleMounts)) {
      const outdated = [0, 1, 2].filter((index) => real.mounts[index] !== twin.mounts[index])
      expect(
        inside.staleMounts.map(({ index }) => index),
        about,
      ).toEqual(outdated)
      for (const { state } of inside.staleMounts) seen.add(`mount ${state}`)
    }

    const drawn = [interior, model, rows, commandView(model.opened), mountRows(pod, model.opened, '')]
    expect(JSON.stringify(drawn), about).not.toMatch(new RegExp(`${secretMark}|${btoa(secretMark.slice(0, 3))}`))
  }
  expect([...seen].sort()).toEqual([
    'hidden in a command',
    'mount frozen',
    'mount gone',
    'mount pending',
    'variable added',
    'variable changed',
    'variable gone',
  ])
  expect(JSON.stringify(cluster.machines.get('worker-1')!.process('containerd')!.view('cri'))).not.toContain(secretMark)

  const promised = await Promise.all(scenes.map(({ pod }) => pictureOf(lab, pod.metadata.name)))
  await cluster.kernel.runFor(
    Math.max(...promised.map(({ interior }) => interior.refreshAt ?? 0)) + 1_000 - cluster.kernel.now(),
  )
  for (const { pod, interior } of promised) {
    const lasting = interior.containers[0].staleMounts.filter(({ state }) => state !== 'pending')
    const { staleMounts } = (await pictureOf(lab, pod.metadata.name)).interior.containers[0]
    expect(staleMounts, 'only pending mounts are refreshed, and when it was said').toEqual(lasting)
  }
})

test('the times that the picture gives are those at which the kubelet acts', async () => {
  const lab = await bootedLab({ workers: 1 })
  const { kernel } = lab.cluster
  const run = async (line: string): Promise<void> =>
    expect(await runOnMachine(lab, line, 'controlplane')).toMatchObject({ code: 0 })
  const verdictOf = async (name: string): Promise<string> => (await pictureOf(lab, name)).model.verdict.text
  await run('kubectl run crash --image=busybox; kubectl run slow --image=busybox -- sleep 1d')
  await run('echo FROM nginx > Dockerfile; docker build -q -t hello:1.0 .; kubectl run built --image=hello:1.0')
  await kernel.runFor(60_000)
  expect(await verdictOf('built')).toContain("It is only in docker's own store on controlplane")

  await lab.pollEachSecond(async () => (await verdictOf('crash')).includes('It starts again in 20s'), 200_000)
  const restarts = async (): Promise<number | undefined> =>
    (await pictureOf(lab, 'crash')).model.opened.status?.restartCount
  const before = (await restarts())!
  await kernel.runFor(18_000)
  expect(await restarts()).toBe(before)
  await kernel.runFor(4_000)
  expect(await restarts()).toBe(before + 1)

  await run('kubectl delete pod slow --wait=false')
  await kernel.runFor(10_500)
  expect(await verdictOf('slow')).toContain('got SIGTERM and has not exited. It is killed in 20s')
  await kernel.runFor(23_000)
  expect(lab.cluster.load.objects.get(podKind, 'default', 'slow')).toBeUndefined()
})
