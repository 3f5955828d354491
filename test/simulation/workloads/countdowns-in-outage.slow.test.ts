import { expect, test } from 'vitest'
import { adminShell } from '../support/admin-shell.ts'
import { bootedLab } from '../support/simulated-lab.ts'

test('nothing counts down to what no component can do', async () => {
  const lab = await bootedLab({ workers: 1, freeze: false })
  const { ok } = adminShell(() => lab)
  const labelsWithin = async (seconds: number): Promise<string[]> => {
    const labels = new Set<string>()
    for (let second = 0; second < seconds; second++) {
      await lab.cluster.kernel.runFor(1_000)
      for (const { label } of lab.cluster.observer.countdowns()) labels.add(label)
    }
    return [...labels].filter((label) => label !== 'unit restarts').sort()
  }
  await ok(`kubectl create cronjob daily --image=busybox --schedule='0 0 * * *'
    kubectl run crash --image=busybox -- false; sleep 60`)
  for (const component of ['kube-apiserver', 'etcd']) {
    expect(await labelsWithin(20)).toEqual(expect.arrayContaining(['restarts', 'runs']))
    await ok(
      `mv /etc/kubernetes/manifests/${component}.yaml /tmp; while pgrep -x ${component}; do sleep 1; done; sleep 5`,
    )
    const labels = await labelsWithin(40)
    expect(labels).toContain('restarts')
    expect(labels.filter((label) => ['NotReady', 'runs', 'expires'].includes(label))).toEqual([])
    await ok(`mv /tmp/${component}.yaml /etc/kubernetes/manifests; sleep 200`)
  }
  await ok('systemctl stop containerd', 'worker-1')
  expect(await labelsWithin(5)).not.toContain('restarts')
})
