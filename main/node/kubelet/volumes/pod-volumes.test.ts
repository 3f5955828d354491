import { describe, expect, it, test } from 'vitest'
import { configMapKind } from '../../../api/kinds/core/config/config-map.ts'
import { secretKind } from '../../../api/kinds/core/config/secret.ts'
import type { PodSpec, Volume, VolumeMount } from '../../../api/generated/types.ts'
import { podsDirectory } from '../../machine-files.ts'
import { KubeletBench } from '../testing/bench.ts'

function bench(): KubeletBench {
  const b = new KubeletBench()
  b.runtime.programs.set('nginx', { pullMs: 10 })
  b.api.seed(configMapKind, {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'web', namespace: 'default' },
    data: { index: 'one', other: 'x' },
  })
  b.api.seed(secretKind, {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'key', namespace: 'default' },
    data: { key: 'c2VjcmV0' },
  })
  return b
}

/** A pod whose only container mounts one volume. */
function withVolume(
  volume: Omit<Volume, 'name'>,
  mount: Partial<VolumeMount> = {},
  more: Partial<PodSpec> = {},
): Partial<PodSpec> {
  return {
    volumes: [{ name: 'v', ...volume }],
    containers: [{ name: 'main', image: 'nginx:1', volumeMounts: [{ name: 'v', mountPath: '/v', ...mount }] }],
    ...more,
  }
}

/** Lists a directory tree with modes and owners. Timestamped directory names become `..<when>`. */
function tree(b: KubeletBench, directory: string, prefix = ''): string[] {
  const stamp = (text: string): string => text.replace(/\.\.\d{4}_\d\d_\d\d_\d\d_\d\d_\d\d\.\d+/, '..<when>')
  return b.files.list(directory).flatMap((name) => {
    const { kind, mode, uid, gid, ...inode } = b.files.get(`${directory}/${name}`, false)
    const row = `${kind === 'link' ? 'link' : mode.toString(8)} ${uid}:${gid} ${prefix}${stamp(name)}${kind === 'link' && 'target' in inode ? ` -> ${stamp(inode.target)}` : ''}`
    return kind === 'directory' ? [row, ...tree(b, `${directory}/${name}`, `${prefix}${stamp(name)}/`)] : [row]
  })
}

const mounted = (b: KubeletBench): string => b.runtime.configOf('web', 'main')!.mounts[0]!.hostPath

describe('volumes projected from API objects', () => {
  it('expose their files through symlinks to an atomically written directory', async () => {
    const b = bench()
    b.pod(
      'web',
      withVolume({
        configMap: {
          name: 'web',
          items: [
            { key: 'index', path: 'html/index.html' },
            { key: 'other', path: 'other', mode: 0o600 },
          ],
        },
      }),
    )
    await b.run(3_000)
    expect(mounted(b)).toBe(`${podsDirectory}/${b.get('web')!.metadata.uid}/volumes/kubernetes.io~configmap/v`)
    expect(tree(b, mounted(b))).toEqual([
      '755 0:0 ..<when>',
      '755 0:0 ..<when>/html',
      '644 0:0 ..<when>/html/index.html',
      '600 0:0 ..<when>/other',
      'link 0:0 ..data -> ..<when>',
      'link 0:0 html -> ..data/html',
      'link 0:0 other -> ..data/other',
    ])
    const before = b.files.list(mounted(b))
    await b.run(200_000)
    expect(b.files.list(mounted(b))).toEqual(before)
    b.api.mutate(configMapKind, 'default', 'web', (map) => void (map.data!['index'] = 'two'))
    await b.run(100_000)
    expect(b.files.readText(`${mounted(b)}/html/index.html`)).toBe('two')
    expect(b.files.list(mounted(b))).not.toEqual(before)
  })

  it('are owned by fsGroup', async () => {
    const b = bench()
    b.pod(
      'web',
      withVolume(
        { secret: { secretName: 'key', defaultMode: 0o400 } },
        {},
        { securityContext: { runAsUser: 1000, fsGroup: 2000 } },
      ),
    )
    await b.run(3_000)
    expect(tree(b, mounted(b))).toEqual([
      '2755 0:2000 ..<when>',
      '440 0:2000 ..<when>/key',
      'link 0:0 ..data -> ..<when>',
      'link 0:0 key -> ..data/key',
    ])
    expect(b.files.get(mounted(b)).mode.toString(8)).toBe('3777')
    expect(b.runtime.configOf('web', 'main')!.supplementalGroups).toEqual([2000])
  })

  it('are not set up if no container mounts them', async () => {
    const b = bench()
    b.pod('web', {
      volumes: [{ name: 'v', configMap: { name: 'missing' } }],
      containers: [{ name: 'main', image: 'nginx:1' }],
    })
    await b.run(3_000)
    expect(b.get('web')!.status!.phase).toBe('Running')
  })
})

describe('a subPath', () => {
  it('is not updated after the container starts', async () => {
    const b = bench()
    b.pod('web', withVolume({ configMap: { name: 'web' } }, { subPath: 'index' }))
    await b.run(3_000)
    expect(mounted(b)).toBe(`${podsDirectory}/${b.get('web')!.metadata.uid}/volume-subpaths/v/main/0`)
    b.api.mutate(configMapKind, 'default', 'web', (map) => void (map.data!['index'] = 'two'))
    await b.run(100_000)
    expect(b.files.readText(mounted(b))).toBe('one')
  })

  it("is created with the volume's mode", async () => {
    const b = bench()
    b.pod('web', withVolume({ emptyDir: {} }, { subPath: 'a/b' }, { securityContext: { fsGroup: 7 } }))
    await b.run(3_000)
    expect(tree(b, `${podsDirectory}/${b.get('web')!.metadata.uid}/volumes/kubernetes.io~empty-dir/v`)).toEqual([
      '2777 0:7 a',
      '2777 0:7 a/b',
    ])
  })

  it.each([
    ['/abs', 'error SubPath `/abs` must not be an absolute path'],
    ['a/../../b', "unable to provision SubPath `a/../../b`: must not contain '..'"],
    ['out/there', 'failed to create subPath directory for volumeMount "v" of container "main"'],
    ['out', 'failed to prepare subPath for volumeMount "v" of container "main"'],
  ])('is rejected if it escapes the volume: %s', async (subPath, message) => {
    const b = bench()
    b.files.makeDirectory('/srv/data')
    b.files.symbolicLink('/etc', '/srv/data/out')
    b.pod('web', withVolume({ hostPath: { path: '/srv/data' } }, { subPath }))
    await b.run(3_000)
    expect(b.get('web')!.status!.containerStatuses![0]!.state!.waiting).toMatchObject({
      reason: 'CreateContainerConfigError',
      message,
    })
  })
})

test.each([
  ['Directory', '/etc', undefined],
  ['Directory', '/etc/hostname', '/etc/hostname is not a directory'],
  ['Directory', '/none', '/none is not a directory'],
  ['DirectoryOrCreate', '/none', undefined],
  ['File', '/etc/hostname', undefined],
  ['File', '/etc', '/etc is not a file'],
  ['FileOrCreate', '/etc/new', undefined],
  ['Socket', '/run/containerd/containerd.sock', undefined],
  ['Socket', '/etc/hostname', '/etc/hostname is not a socket file'],
  ['CharDevice', '/etc/hostname', '/etc/hostname is not a character device'],
  ['BlockDevice', '/etc/hostname', '/etc/hostname is not a block device'],
])('a hostPath of type %s at %s', async (type, path, problem) => {
  const b = bench()
  b.pod('web', withVolume({ hostPath: { path, type } }))
  await b.run(3_000)
  expect(
    b
      .events('web')
      .filter((event) => event.includes('FailedMount'))
      .map((event) => event.replace(/ x\d+$/, '')),
  ).toEqual(
    problem === undefined
      ? []
      : [`Warning FailedMount MountVolume.SetUp failed for volume "v" : hostPath type check failed: ${problem}`],
  )
  expect(b.get('web')!.status!.phase).toBe(problem === undefined ? 'Running' : 'Pending')
})

test("a memory-backed emptyDir is limited by the pod's memory limit and by sizeLimit", async () => {
  const b = bench()
  const sizeOf = async (name: string, sizeLimit: string | undefined, memory: string | undefined): Promise<number> => {
    const spec = withVolume({ emptyDir: { medium: 'Memory', ...(sizeLimit ? { sizeLimit } : {}) } })
    b.pod(name, {
      ...spec,
      containers: [{ ...spec.containers![0]!, ...(memory ? { resources: { limits: { memory } } } : {}) }],
    })
    await b.run(3_000)
    return b.files.mountable(b.runtime.configOf(name, 'main')!.mounts[0]!.hostPath)!.medium!.capacityBytes / 1024 ** 2
  }
  expect([
    await sizeOf('a', undefined, undefined),
    await sizeOf('b', undefined, '64Mi'),
    await sizeOf('c', '10Mi', '64Mi'),
    await sizeOf('d', '100Mi', '64Mi'),
  ]).toEqual([8192, 64, 10, 64])
})

test('a restarted kubelet keeps existing volumes, and removes those of deleted pods', async () => {
  const b = bench()
  b.pod('web', withVolume({ emptyDir: {} }))
  await b.run(3_000)
  b.files.write(`${mounted(b)}/kept`, 'kept')
  b.files.makeDirectory(`${podsDirectory}/gone/volumes/kubernetes.io~empty-dir/x`, { parents: true })
  b.process.crash()
  b.startKubelet()
  await b.run(90_000)
  expect(b.files.readText(`${mounted(b)}/kept`)).toBe('kept')
  expect(b.files.list(podsDirectory)).toEqual([b.get('web')!.metadata.uid])
})
