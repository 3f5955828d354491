import { beforeAll, expect, test } from 'vitest'
import { adminShell } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

let lab: SimulatedLab
const { ok } = adminShell(() => lab)

const run = (name: string, script: string, cpu?: string) => {
  const resources = { limits: { cpu }, requests: { cpu: '10m' } }
  const container = { name, image: 'polinux/stress', command: ['sh', '-c', script], resources }
  return `kubectl run ${name} --image=busybox --overrides='${JSON.stringify({ spec: { containers: [container] } })}'`
}

beforeAll(async () => {
  lab = await bootedLab({ workers: 0 })
  await ok(`${run('spin', 'while :; do :; done', '10m')}
    ${run('stress', 'stress --cpu 1', '250m')}
    ${run('roomy', 'stress --cpu 1', '1500m')}
    ${run('free', 'stress --cpu 1')}
    kubectl wait --for=condition=Ready pods --all --timeout=1m; sleep 20`)
})

async function cpuStat(pod: string): Promise<Record<string, number>> {
  const lines = (await ok(`kubectl exec ${pod} -- cat /sys/fs/cgroup/cpu.stat`)).split('\n')
  return Object.fromEntries(lines.map((line) => [line.split(' ')[0]!, Number(line.split(' ')[1])]))
}

test.each([
  ['spin', 0.99],
  ['stress', 0.75],
])('%s is throttled in nearly every period, for the time that its limit withholds', async (pod, share) => {
  const { nr_periods, nr_throttled, throttled_usec } = await cpuStat(pod)
  expect(nr_periods).toBeGreaterThan(150)
  expect(nr_throttled! / nr_periods!).toBeGreaterThan(0.9)
  expect(throttled_usec! / (nr_throttled! * 100_000)).toBeCloseTo(share, 1)
})

test('a container within its limit is not throttled, and one without a limit counts no periods', async () => {
  expect(await cpuStat('roomy')).toMatchObject({ nr_throttled: 0, throttled_usec: 0 })
  expect((await cpuStat('roomy')).nr_periods).toBeGreaterThan(150)
  expect(await cpuStat('free')).toMatchObject({ nr_periods: 0, nr_throttled: 0 })
})

test("cAdvisor's metrics show the throttling", async () => {
  const text = await ok('kubectl get --raw /api/v1/nodes/controlplane/proxy/metrics/cadvisor | grep cfs')
  expect(text).toMatch(/^container_cpu_cfs_throttled_periods_total\{container="stress".*\} \d{3} /m)
  expect(text).toMatch(/^container_cpu_cfs_throttled_seconds_total\{container="roomy".*\} 0 /m)
  expect(text).not.toMatch(/^container_cpu_cfs_periods_total\{container="free"/m)
})

test('a deleted CoreDNS pod answers through its lameduck period, and is not ready meanwhile', async () => {
  const output =
    await ok(`read pod ip < <(kubectl -n kube-system get pods -l k8s-app=kube-dns -o wide --no-headers | awk '{print $1, $6}')
    ask() { dig +short +time=1 +tries=1 @$ip kubernetes.default.svc.cluster.local >/dev/null && echo answers || echo silent; }
    kubectl -n kube-system delete pod $pod --wait=false >/dev/null
    sleep 4; ask; curl -s $ip:8181/ready || echo unready; kubectl -n kube-system logs $pod --tail=1; sleep 2; ask`)
  expect(output).toBe('answers\nunready\n[INFO] plugin/health: Going into lameduck mode for 5s\nsilent')
})
