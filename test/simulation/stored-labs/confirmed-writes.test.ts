/**
 * Random commands on a stored lab, with kills and a host disk that fills. Whatever a command confirmed must be there
 * after every kill. ORRERY_DURABILITY_SEEDS=50 runs more seeds.
 */
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setImmediate as turn } from 'node:timers/promises'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { withConsoleServices } from '../../../main/cluster/console/console-services.ts'
import { StoredDisks } from '../../../main/cluster-thread/disk-storage/stored-disks.node.ts'
import { FileBacking } from '../../../main/kernel/disk.node.ts'
import { RandomSource } from '../../../main/kernel/random.ts'
import { diskArray } from '../../../main/node/runtime/network-disks.ts'
import { apply, sample } from '../support/admin-shell.ts'
import { bootedLab, createLab, epoch } from '../support/simulated-lab.ts'

let scratch: string
/** The largest write that the host's disk accepts. */
let freeBytes: number

beforeEach(() => {
  scratch = mkdtempSync(join(tmpdir(), 'orrery-confirmed-'))
  freeBytes = Infinity
  for (const name of ['write', 'append'] as const) {
    const real = FileBacking.prototype[name]
    vi.spyOn(FileBacking.prototype, name).mockImplementation(function (this: FileBacking, path, bytes) {
      if (bytes.length > freeBytes) throw new Error('ENOSPC: no space left on device, write')
      real.call(this, path, bytes)
    })
  }
  // A kill loses no unflushed data. test/e2e/stored-labs/power-loss.test.ts covers flushes.
  vi.spyOn(FileBacking.prototype, 'sync').mockResolvedValue()
})

afterEach(() => {
  vi.restoreAllMocks()
  rmSync(scratch, { recursive: true })
})

/** A running stored lab, whose commands take the path of a terminal tab's. */
async function open(folder = mkdtempSync(join(scratch, 'lab-')), time = epoch, isBooted = true) {
  const warnings: string[] = []
  const disks = new StoredDisks(join(folder, 'disks'), { warn: (text) => warnings.push(text), retryMs: 5 })
  let held = 0
  const lab = await (isBooted ? bootedLab : createLab)({
    workers: 0,
    epoch: time,
    backingOf: disks.backingOf,
    commandGate(send, onBlocked) {
      held++
      disks.commandGate(() => (held--, send()), onBlocked)
    },
  })
  const { kernel } = lab.cluster
  const { streams } = withConsoleServices(lab.cluster, { calls: {}, streams: {} }, expect.fail)
  let nextId = 1
  return {
    lab,
    warnings,
    start(command: string) {
      const run = { output: '', blocked: '', exitCode: undefined as number | undefined }
      const login = { type: 'open', id: nextId++, machine: '', command, tty: false, stdin: false }
      streams['console.login'](login, (event) => {
        if (event.type === 'output') run.output += Buffer.from(event.bytes).toString()
        else if (event.type === 'blocked') run.blocked = event.message
        else run.exitCode = event.exitCode
      })
      return run
    },
    /** The clock stands still while output waits, so that no periodic save can hide an omission. */
    async until(condition: () => boolean) {
      while (!condition()) await (held > 0 ? turn() : kernel.runUntil(kernel.now() + 500, Infinity, () => held > 0))
    },
    async run(command: string) {
      const run = this.start(command)
      await this.until(() => run.exitCode !== undefined)
      return run
    },
    /** Waits as a response of the API does. */
    respond: () => new Promise<void>((resolve) => disks.gate(resolve)),
    /** Reopens the files as they are at this instant. */
    async kill(boots = true) {
      const copy = mkdtempSync(join(scratch, 'lab-'))
      cpSync(folder, copy, { recursive: true })
      freeBytes = Infinity
      await disks.close()
      return open(copy, kernel.now() + 1_000, boots)
    },
    close: () => disks.close(),
  }
}

/** A command, and a check that prints `expected` afterwards. */
type Step = readonly [command: string, check: string, expected: string]

const build = (tool: string, name: string) =>
  `printf 'FROM busybox\\nRUN echo ${name} > /name\\n' | ${tool} build -q -t ${name} -`
const listed = (list: string, name: string) => `${list} | grep -c '${name} '`
const large = (name: string, fill: string) => `head -c 1100000 /dev/zero | tr '\\0' ${fill} > /srv/${name}`
const release = (name: string) => `helm get values ${name} -o json; kubectl get cm ${name} -o jsonpath='{.data.v}'`

/** Each story's steps change one object, in order. */
const stories: ((name: string) => Step[])[] = [
  (name) => [
    [`echo one > /root/${name}`, `cat /root/${name}`, 'one'],
    [`chmod 640 /root/${name}`, `stat -c %a /root/${name}`, '640'],
    [`exec 3>> /root/${name}; echo; sleep 1; echo two >&3`, `tail -1 /root/${name}`, 'two'],
    [`mv /root/${name} /etc/${name}`, `ls /root/${name} /etc/${name} 2>/dev/null`, `/etc/${name}`],
  ],
  (name) => [
    [`${large(name, 'a')}; touch -d @5 /srv/${name}`, `tail -c 1 /srv/${name}`, 'a'],
    [`${large(name, 'b')}; touch -d @5 /srv/${name}`, `tail -c 1 /srv/${name}`, 'b'],
  ],
  (name) => [
    [build('docker', name), `docker run --rm ${name} cat /name`, name],
    [`docker tag ${name} ${name}-b`, `docker run --rm ${name}-b cat /name`, name],
    [`docker rmi ${name}`, listed('docker images', name), '0'],
  ],
  (name) => [
    [build('podman', name), `podman run --rm ${name} cat /name`, name],
    [`podman save ${name} | ctr -n k8s.io images import -`, listed('crictl images', name), '1'],
    [`crictl rmi localhost/${name}`, listed('crictl images', name), '0'],
  ],
  (name) => [
    [`docker pull -q alpine && docker tag alpine ${name}`, listed('docker images', name), '1'],
    [`docker run --rm -v /srv:/out ${name} sh -c 'echo in > /out/${name}'`, `cat /srv/${name}`, 'in'],
  ],
  (name) => [
    [`helm install ${name} /srv/chart --set v=1`, release(name), '{"v":1}\n1'],
    [`helm upgrade ${name} /srv/chart --set v=2`, release(name), '{"v":2}\n2'],
    [`helm uninstall ${name}`, `helm list -q | grep -cx ${name}`, '0'],
  ],
]

const chart = `mkdir -p /srv/chart/templates; cd /srv/chart
  printf 'apiVersion: v2\\nname: chart\\nversion: 1.0.0\\n' > Chart.yaml
  echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: {{ .Release.Name }} }, data: {v: "{{ .Values.v }}"}}' \\
    > templates/map.yaml`

const seeds = Array.from({ length: Number(process.env.ORRERY_DURABILITY_SEEDS ?? 1) }, (_, index) => index + 1)

test.each(seeds)('what a command confirmed survives kills and a full disk, seed %i', async (seed) => {
  const random = new RandomSource(seed).stream('commands')
  let lab = await open()
  await lab.run(chart)
  const confirmed = new Map<string, Step>()
  const unfinished = new Map<string, Step[]>()
  let count = 0
  const begin = (story: (typeof stories)[number]) => unfinished.set(`item${++count}x`, story(`item${count}x`))
  const killAndCheck = async () => {
    lab = await lab.kill()
    const steps = [...confirmed.values()]
    const { output } = await lab.run(steps.map(([, check]) => `{ ${check}; } 2>&1; echo @`).join('\n'))
    const found = output.split('@').map((text) => text.trim())
    expect(steps.map(([command], index) => [command, found[index]])).toEqual(
      steps.map(([command, , expected]) => [command, expected]),
    )
    expect(lab.warnings).toEqual([])
  }
  stories.forEach(begin)
  while (unfinished.size > 0) {
    const name = [...unfinished.keys()][random.below(unfinished.size)]!
    const steps = unfinished.get(name)!
    const step = steps.shift()!
    if (steps.length === 0) unfinished.delete(name)
    confirmed.delete(name)
    if (random.chance(0.3)) freeBytes = random.chance(0.5) ? 0 : 500_000
    const run = lab.start(step[0])
    let turnsLeft = random.chance(0.1) ? random.below(6) : Infinity
    await lab.until(() => run.exitCode !== undefined || run.blocked !== '' || turnsLeft-- === 0)
    if (run.blocked) {
      expect([run.blocked, run.exitCode]).toEqual([expect.stringContaining('waiting for disk space'), undefined])
      if (random.chance(0.7)) freeBytes = Infinity
      if (freeBytes === Infinity) await lab.until(() => run.exitCode !== undefined)
    }
    if (run.exitCode === undefined) {
      // The outcome is unknown, so this story ends, and another begins.
      unfinished.delete(name)
      if (count < 2 * stories.length) begin(stories[random.below(stories.length)]!)
    } else {
      expect(run.exitCode, `${step[0]}: ${run.output}`).toBe(0)
      confirmed.set(name, step)
    }
    if (run.exitCode === undefined || unfinished.size === 0 || random.chance(0.3)) await killAndCheck()
    freeBytes = Infinity
  }
  await lab.close()
})

test('a file that does not fit holds back later edits, until a command removes it', async () => {
  const lab = await open()
  // The writes of the start go first, because together they would not fit either.
  await lab.run('true')
  freeBytes = 500_000
  const runs = []
  for (const command of [large('large', 'a'), 'echo mine > /root/notes']) {
    const run = lab.start(command)
    runs.push(run)
    await lab.lab.until(async () => (await turn(), run.blocked !== ''))
  }
  expect(runs.map(({ exitCode }) => exitCode)).toEqual([undefined, undefined])
  const removal = lab.start('rm /srv/large')
  await lab.lab.cluster.kernel.runFor(1_000)
  await lab.until(() => removal.exitCode !== undefined)
  expect(runs.map(({ exitCode }) => exitCode)).toEqual([0, 0])
  const reopened = await lab.kill(false)
  expect(reopened.lab.cluster.nodes.get('controlplane')!.host.files.readText('/root/notes')).toBe('mine\n')
  await reopened.close()
})

test("moving a stopped etcd's data survives a kill", async () => {
  const lab = await open()
  await lab.run(`mv /etc/kubernetes/manifests/etcd.yaml /root; while crictl ps | grep -q etcd; do sleep 1; done
    mv /var/lib/etcd/member /srv/old`)
  const reopened = await lab.kill(false)
  const { files } = reopened.lab.cluster.nodes.get('controlplane')!.host
  expect([files.list('/var/lib/etcd'), files.list('/srv/old/wal').length]).toEqual([[], 1])
  await reopened.close()
})

test('what a completed container wrote survives a kill, since it does not run again', async () => {
  const lab = await open()
  const spec = {
    restartPolicy: 'Never',
    volumes: [{ name: 'out', hostPath: { path: '/srv' } }],
    containers: [
      {
        name: 'helper',
        image: 'busybox',
        command: ['sh', '-c', 'sleep 2; mkdir /out/volume'],
        volumeMounts: [{ name: 'out', mountPath: '/out' }],
      },
    ],
  }
  const pod = JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'helper' }, spec })
  expect((await lab.run(`echo '${pod}' | kubectl create -f -`)).exitCode).toBe(0)
  const hasVolume = ({ lab }: Awaited<ReturnType<typeof open>>): boolean =>
    lab.cluster.nodes.get('controlplane')!.host.files.exists('/srv/volume')
  await lab.respond()
  await lab.until(() => hasVolume(lab))
  await lab.respond()
  const reopened = await lab.kill(false)
  expect(hasVolume(reopened)).toBe(true)
  await reopened.close()
})

test('a network disk survives a kill, since its PersistentVolume does', async () => {
  const lab = await open()
  const claim = `{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: data },
  spec: { storageClassName: at-once, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }
---
{ apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: { name: at-once }, provisioner: disk.csi.orrery }`
  await lab.run(`${apply(sample('volume-snapshots.yaml'))}sleep 5\n${apply(sample('csi-disk.yaml'))}${apply(claim)}`)
  const disksOf = ({ lab }: Awaited<ReturnType<typeof open>>): string[] => [
    ...diskArray(lab.cluster.kernel).disks.keys(),
  ]
  await lab.until(() => disksOf(lab).length > 0)
  await lab.respond()
  const reopened = await lab.kill(false)
  expect(disksOf(reopened)).toEqual(disksOf(lab))
  await reopened.close()
})

test("the hostpath driver's volume survives a kill, since its PersistentVolume does", async () => {
  const lab = await open()
  const mounts = 'volumeMounts: [{ name: csi, mountPath: /csi }]'
  const objects = `{ apiVersion: v1, kind: Pod, metadata: { name: driver }, spec: {
  volumes: [{ name: csi, hostPath: { path: /srv } }],
  containers: [
    { name: driver, image: 'registry.k8s.io/sig-storage/hostpathplugin:v1.17.1', ${mounts},
      args: [--nodeid=controlplane, --statedir=/csi/data, --enable-topology=false] },
    { name: provisioner, image: 'registry.k8s.io/sig-storage/csi-provisioner:v6.1.1', ${mounts},
      args: [--csi-address=/csi/csi.sock] } ] } }
---
{ apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: { name: host }, provisioner: hostpath.csi.k8s.io }
---
{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: data },
  spec: { storageClassName: host, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }`
  const binding =
    'kubectl create clusterrolebinding driver --clusterrole=cluster-admin --serviceaccount=default:default'
  expect((await lab.run(`${binding}\n${apply(objects)}`)).exitCode).toBe(0)
  const entriesOf = ({ lab }: Awaited<ReturnType<typeof open>>): string[] => {
    const { files } = lab.cluster.nodes.get('controlplane')!.host
    return files.exists('/srv/data') ? files.list('/srv/data').toSorted() : []
  }
  await lab.respond()
  await lab.lab.until(() => entriesOf(lab).length > 0)
  await lab.respond()
  const reopened = await lab.kill(false)
  expect(entriesOf(reopened)).toEqual(entriesOf(lab))
  await reopened.close()
})
