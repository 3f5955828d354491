import { beforeAll, expect, test } from 'vitest'
import { controlPlaneLab } from '../support/control-plane-lab.ts'

let lab: Awaited<ReturnType<typeof controlPlaneLab>>
beforeAll(async () => {
  lab = await controlPlaneLab()
})

const volumes = [
  { name: 'ram', emptyDir: { medium: 'Memory' } },
  { name: 'small', emptyDir: { medium: 'Memory', sizeLimit: '8Mi' } },
  { name: 'disk', emptyDir: {} },
]

/** Starts a pod with a container for each memory limit, named c0, c1 and so on. */
async function start(name: string, limits: (string | undefined)[], spec = {}) {
  const containers = limits.map((memory, index) => ({
    name: `c${index}`,
    image: 'busybox',
    args: ['sleep', '9d'],
    resources: { limits: { memory } },
    volumeMounts: volumes.map(({ name }) => ({ name, mountPath: `/${name}` })),
  }))
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers, volumes, ...spec } }
  await lab.run(`echo '${JSON.stringify(pod)}' | kubectl create -f - && kubectl wait --for=condition=Ready pod/${name}`)
  const exec = (script: string, container = 'c0') =>
    lab.run(`kubectl exec ${name} -c ${container} -- sh -c '${script}'`)
  const states = `kubectl get pod ${name} -o 'jsonpath={range .status.containerStatuses[*]}{.name}:{..terminated.reason} {end}'`
  return {
    exec,
    usedMib: async (container?: string) =>
      Math.floor(Number(await exec('cat /sys/fs/cgroup/memory.current', container)) / 1_048_576),
    endReasons: (wanted: RegExp) => lab.eventually(states, wanted),
  }
}
const fill = (path: string, mib: number) => `dd if=/dev/zero of=${path} bs=1M count=${mib}`

test('files count as the memory of the container that wrote them, until they are removed', async () => {
  const pod = await start('counted', ['32Mi', undefined])
  const idle = await pod.usedMib()
  await pod.exec(`${fill('/ram/a', 10)}; ${fill('/ram/a', 10)}; ${fill('/dev/shm/b', 5)}; ${fill('/disk/c', 100)}`)
  expect([await pod.usedMib(), await pod.usedMib('c1')]).toEqual([idle + 15, idle])
  await lab.eventually('kubectl top pod counted --containers', /c0 +\d+m +1[5-9]Mi/)
  await pod.exec('rm /ram/a /dev/shm/b', 'c1')
  expect(await pod.usedMib()).toBe(idle)
  expect(await pod.exec(`for i in 1 2 3 4; do ${fill('/ram/$i', 20)}; rm /ram/$i; done; echo alive`)).toContain('alive')
  expect(await pod.exec(fill('/small/a', 100))).toContain('No space left on device')
  await pod.endReasons(/^c0: c1: $/)
})

test.each([
  ['write', fill('/ram/a', 200)],
  ['shm', fill('/dev/shm/a', 50)],
  ['allocate', 'fallocate -l 200M /ram/a'],
  ['copy', `${fill('/disk/a', 50)}; cp /disk/a /ram`],
  ['move', `mkdir /disk/d; ${fill('/disk/d/a', 50)}; mv /disk/d /ram`],
])('a container is OOM-killed when it exceeds its limit: %s', async (name, script) => {
  const pod = await start(name, ['32Mi', undefined])
  const output = await pod.exec(script)
  expect(output).toContain('exit code 137')
  expect(output).not.toMatch(/memory/i)
  await pod.endReasons(/^c0:OOMKilled c1: $/)
})

test('files stay charged to the pod after their container restarts', async () => {
  const pod = await start('restarted', ['32Mi'])
  await pod.exec(`${fill('/ram/a', 24)}; ${fill('/dev/shm/b', 20)}`)
  await pod.endReasons(/OOMKilled/)
  await lab.eventually('kubectl get pod restarted', /Running +1/)
  await pod.exec('rm /dev/shm/b')
  expect(await pod.usedMib()).toBeLessThan(8)
  expect(await pod.exec(fill('/dev/shm/c', 12))).toContain('exit code 137')
})

test("a pod-level limit covers all the containers' files, and sizes the volume", async () => {
  const pod = await start('shared', [undefined, undefined], { resources: { limits: { memory: '48Mi' } } })
  expect(await pod.exec('df -m /ram')).toMatch(/tmpfs +48 /)
  expect(await pod.exec(fill('/ram/a', 30))).not.toContain('exit code')
  expect(await pod.exec(fill('/dev/shm/b', 30), 'c1')).toContain('exit code 137')
})
