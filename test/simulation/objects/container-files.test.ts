import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, test } from 'vitest'
import type { Pod } from '../../../main/api/generated/types.ts'
import { podKind } from '../../../main/api/kinds/core/pod/pod.ts'
import { mask } from '../../../main/api/machinery/masking/text-mask.ts'
import { isPodReady } from '../../../main/api/machinery/pod.ts'
import { fileSources } from '../../../main/cluster/lab-snapshot.ts'
import { readFiles, readPath } from '../../../main/explain/observer/container-files/files-reader.ts'
import { usedManualEdits } from '../../../main/node/runtime/files/manual-edits.ts'
import { knownRuntimeState } from '../../../main/node/runtime/state.ts'
import {
  fileLimits,
  type FileEntry,
  type PathQuery,
  type RunQuery,
} from '../../../preload/contract/topics/container-files.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'

const manifest = readFileSync(new URL('../../e2e/fixtures/files.yaml', import.meta.url), 'utf8')
const password = 'tangerine-walrus-7731'
const account = '/var/run/secrets/kubernetes.io/serviceaccount'

class Scene {
  readonly lab: SimulatedLab

  constructor(lab: SimulatedLab) {
    this.lab = lab
  }

  static async start(): Promise<Scene> {
    const scene = new Scene(await bootedLab({ workers: 1, digest: true }))
    await scene.sh(`kubectl apply -f - <<'END'\n${manifest}END`)
    await scene.lab.until(() => isPodReady(scene.pod('shop')))
    return scene
  }

  pod(name: string): Pod {
    return this.lab.cluster.load.objects.get<Pod>(podKind, 'default', name)!
  }

  async sh(script: string): Promise<string> {
    const { out, err, code } = await runOnMachine(this.lab, script, 'controlplane')
    expect(code, `${script}\n${err}`).toBe(0)
    return out
  }

  inApp(script: string): Promise<string> {
    return this.sh(`kubectl exec -i shop -c app -- sh -e <<'END'\n${script}\nEND`)
  }

  run(name: string, container: string, isPrevious = false): RunQuery {
    const { metadata, spec } = this.pod(name)
    return { machine: spec!.nodeName!, namespace: 'default', name, uid: metadata.uid!, container, isPrevious }
  }

  files(name: string, container: string, isPrevious = false) {
    return readFiles(fileSources(this.lab.cluster), this.run(name, container, isPrevious))!
  }

  read(path: string, more: Partial<PathQuery> = {}, run = this.run('shop', 'app')) {
    return readPath(fileSources(this.lab.cluster), { ...run, path, from: 0, ...more })!
  }

  /** Returns how many paths it read. */
  readAll(run: RunQuery, path = '/'): number {
    const entries: FileEntry[] = []
    for (let from = 0; from === entries.length; from += fileLimits.entries)
      entries.push(...(this.read(path, { from }, run).listing?.entries ?? []))
    const below = entries.filter(({ type, target }) => type !== 'directory' || !target)
    return below.reduce((sum, { name }) => sum + this.readAll(run, `${path}/${name}`), 1)
  }
}

describe('a pod’s files', () => {
  let scene: Scene
  beforeAll(async () => void (scene = await Scene.start()), 120_000)

  test('a volume hides what the image has, and a crashed run keeps what it wrote', async () => {
    await scene.lab.until(() => scene.files('web', 'nginx')?.exitCode === 1)
    const { mounts, changes } = scene.files('web', 'nginx')
    expect(mounts[0]).toMatchObject({ path: '/etc/nginx', isReadOnly: true, holds: { first: ['nginx.conf'] } })
    expect(mounts[0].hides.first).toContain('mime.types')
    expect(changes).toMatchObject([{ path: '/tmp', written: { first: ['started'] } }])
    expect(scene.read('/tmp/started', {}, scene.run('web', 'nginx'))).toMatchObject({
      entry: { layer: 'written' },
      content: { text: 'yes\n' },
      command: { obstacle: 'ended' },
    })
  })

  test('an init container and an image without a shell can be read', () => {
    expect(scene.read('/tmp/prepared', {}, scene.run('shop', 'prepare')).content?.text).toBe('scratch\n')
    expect(scene.read('/tmp/prepared')).toBeNull()
    expect(scene.read('/work/index.html', {}, scene.run('shop', 'bare'))).toMatchObject({
      entry: { layer: 'volume' },
      content: { text: '<h1>Shop</h1>\n' },
      command: { obstacle: 'tools' },
    })
  })

  test('a repeated miss learns of a file that has appeared beside it', async () => {
    const nearest = async (script: string) => {
      await scene.inApp(`${script}; cat /tmp/settings.conf || true`)
      const { refusals } = scene.files('shop', 'app')
      const { reason } = refusals.find(({ refusal }) => refusal.path === '/tmp/settings.conf')!.refusal
      return reason.type === 'missing' && reason.nearest
    }
    expect(await nearest('cat /tmp/settings.conf || true')).toBeUndefined()
    expect(await nearest('touch /tmp/setting.conf')).toBe('/tmp/setting.conf')
    expect(await nearest('rm /tmp/setting.conf')).toBeUndefined()
  })

  test('a listing has the names that ls prints, in pages', async () => {
    for (const path of ['/', '/etc', '/secrets', account]) {
      const names = scene.read(path).listing!.entries.map(({ name }) => name)
      expect(names).toEqual((await scene.inApp(`ls -A ${path}`)).trim().split('\n').sort())
    }
    await scene.inApp('mkdir /tmp/many; cd /tmp/many; touch $(seq 1000 1449)')
    const page = (more: Partial<PathQuery>) => scene.read('/tmp/many', more).listing!
    expect([page({}).count, page({}).entries.length]).toEqual([450, fileLimits.entries])
    expect(page({ from: 400 }).entries.at(-1)?.name).toBe('1449')
    expect(page({ filter: '1337' })).toMatchObject({ count: 1, entries: [{ name: '1337' }] })
  })

  test('Secrets and tokens are masked until asked for, also in copies', async () => {
    await scene.inApp(`cp ${account}/token /tmp/token; ln -s /secrets/pin /tmp/pin`)
    for (const path of ['/secrets/pin', '/secrets/..data/password', '/tmp/pin', `${account}/token`, '/tmp/token'])
      expect(scene.read(path).content, path).toMatchObject({ text: mask, hasSecrets: true })
    expect(scene.read('/tmp/settings.ini').content?.text).toBe(`password=${mask}\n`)
    expect(scene.read('/tmp/settings.ini', { showsSecrets: true }).content?.text).toBe(`password=${password}\n`)
    expect(scene.read(`${account}/namespace`).content).toMatchObject({ text: 'default', hasSecrets: false })
  })

  test('each offered command works, whatever the name', async () => {
    await scene.inApp(String.raw`mkdir /tmp/odd; cd /tmp/odd
      echo one > "it's \$(here) & *"; echo two > ./-n; printf 'a\0b' > 'bin: ary'; ln -s 'bin: ary' link
      echo three > locked; chmod 0 locked; ln -s nowhere broken; mkfifo pipe; mkdir closed; chmod 0 closed
      truncate -s 10G sparse; seq 3000 > long`)
    const commands = new Map<string, string>()
    for (const { name } of scene.read('/tmp/odd').listing!.entries) {
      const { command, content } = scene.read(`/tmp/odd/${name}`)
      commands.set(name, 'line' in command ? /cp|cat|ls/.exec(command.line)![0] : command.obstacle)
      if (!('line' in command)) continue
      const out = await scene.sh(command.line)
      if (commands.get(name) === 'cat') expect(out).toBe(content?.text)
    }
    expect(Object.fromEntries(commands)).toEqual({
      "it's $(here) & *": 'cat',
      '-n': 'cat',
      'bin: ary': 'cp',
      link: 'cp',
      long: 'cp',
      locked: 'ls',
      broken: 'ls',
      pipe: 'ls',
      sparse: 'ls',
      closed: 'permission',
    })
    expect(await scene.sh('cat /tmp/bin__ary /tmp/link; wc -l < /tmp/long')).toBe('a\0ba\0b3000\n')
  })

  test('a restart loses what was written, which the previous run still has', async () => {
    await scene.sh('kubectl run store --image=nginx:1.27 && kubectl wait pod/store --for=condition=Ready')
    const restart = async (script: string): Promise<void> => {
      const count = (): number => scene.pod('store').status!.containerStatuses![0].restartCount
      const before = count()
      await scene.sh(`kubectl exec store -- sh -c '${script}; nginx -s stop'`)
      await scene.lab.until(() => count() > before && isPodReady(scene.pod('store')))
    }
    await restart('seq 300000 > /tmp/large; rm /etc/nginx/fastcgi_params')
    const previous = scene.run('store', 'store', true)
    expect(scene.read('/tmp/large', {}, scene.run('store', 'store'))).toBeNull()
    expect(scene.read('/tmp/large', {}, previous)).toMatchObject({
      entry: { bytes: 1_988_895 },
      content: { isCut: true },
    })
    expect(scene.files('store', 'store', true).changes).toContainEqual(
      expect.objectContaining({ path: '/etc/nginx', removed: { first: ['fastcgi_params'], count: 1 } }),
    )
    await restart('for i in $(seq 20); do seq 20000 > /tmp/$i; done')
    expect(scene.files('store', 'store', true)).toMatchObject({ hasLostWrites: true, changes: [] })
  })
})

test('reading every file changes nothing in the lab', async () => {
  const inspector = `kubectl run host --image=busybox:1.36 --overrides='{"spec":{"hostNetwork":true,
    "volumes":[{"name":"root","hostPath":{"path":"/"}},{"name":"new","hostPath":{"path":"/srv/unused"}}],
    "containers":[{"name":"host","image":"busybox:1.36","command":["sleep","1d"],
    "volumeMounts":[{"name":"root","mountPath":"/host"},{"name":"new","mountPath":"/new"}]}]}}'`
  async function outcome(reads: boolean) {
    const scene = await Scene.start()
    const { cluster } = scene.lab
    await scene.sh(`${inspector} && kubectl wait pod/host --for=condition=Ready`)
    await scene.inApp('echo by hand > /tmp/manual')
    const runs = [
      scene.run('web', 'nginx'),
      scene.run('host', 'host'),
      scene.run('shop', 'bare'),
      scene.run('shop', 'app'),
    ]
    for (const run of reads ? runs : []) {
      expect(scene.files(run.name, run.container).mounts).not.toEqual([])
      expect(scene.readAll(run)).toBeGreaterThan(20)
    }
    const state = knownRuntimeState(cluster.machines.get(runs[0].machine)!)!
    const untouched = {
      hasHostPath: state.files.exists('/srv/unused'),
      runs: [...state.containers.values()].map(({ processes }) => [
        processes?.files.writtenRoot !== undefined,
        processes && usedManualEdits(processes.files),
      ]),
    }
    const random = await scene.inApp('sleep 45; od -N8 -x /dev/urandom; ls -ld /dev/shm')
    return { untouched, random, ...scene.lab.fingerprint() }
  }
  expect(await outcome(true)).toEqual(await outcome(false))
}, 240_000)
