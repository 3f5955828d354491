/** Searches that end at a node, a fault or a deletion. */
import { expect, test } from 'vitest'
import { bisectCalls } from '../../../main/experiments/bisect/calls.ts'
import { application, brokenBy, expectRepair, harmless, labWith, titled } from './broken-lab.ts'

test.each([
  [
    'an edit of a file',
    'sed -i s/leader-elect=/leader-elekt=/ /etc/kubernetes/manifests/kube-scheduler.yaml',
    'sed -i',
  ],
  ['a moved file', 'mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/', 'mv /etc'],
  ['a stopped unit', 'ssh worker-1 systemctl stop kubelet', 'ssh worker-1 systemctl stop kubelet'],
  ['a deletion', 'kubectl delete service web; kubectl create service clusterip web --tcp=80:81', 'delete service'],
])('%s is found', async (_, command, title) => {
  const lab = await brokenBy(command)
  const result = await lab.search()
  expect(result).toMatchObject({ state: 'found', change: titled(title) })
  await expectRepair(lab, result)
})

test('a signal from the shell’s own kill is found, and not the program that gave it the PID', async () => {
  const lab = await brokenBy(
    `ssh worker-1 'kill -STOP $(pidof kube-proxy); true'`,
    'kubectl rollout restart deployment/web; sleep 60',
  )
  const result = await lab.search()
  expect(result).toMatchObject({ state: 'found', change: titled('ssh worker-1 kill -STOP') })
  await expectRepair(lab, result)
})

test('a redirection is a change if it sets a kernel parameter, and a builtin that only reads is none', async () => {
  const { cluster } = await labWith(
    `ssh worker-1 'kill -0 1; kill -l; echo a > /tmp/a; echo 0 > /proc/sys/net/ipv4/ip_forward; echo a > /etc/a'`,
  )
  const described = cluster.observer.log.changes.list.map(({ changeId: id }) =>
    bisectCalls(cluster)['bisect.describe']({ id }),
  )
  expect(described).toMatchObject([
    { title: `ssh worker-1 'echo 0 > /proc/sys/net/ipv4/ip_forward'`, effects: [] },
    { effects: [{ target: { path: '/etc/a' } }] },
  ])
})

test('a file that breaks a unit at its next restart is found', async () => {
  const lab = await brokenBy(
    `ssh worker-1 "echo 'maxPods: many' >> /var/lib/kubelet/config.yaml"; sleep 60`,
    'ssh worker-1 systemctl restart kubelet',
  )
  const result = await lab.search()
  expect(result).toMatchObject({
    state: 'found',
    change: { effects: [{ target: { machine: 'worker-1', path: '/var/lib/kubelet/config.yaml' } }] },
    other: { ...titled('restart kubelet'), role: 'exposed' },
  })
  await expectRepair(lab, result)
})

test('an injected fault is undone by its recovery', async () => {
  const lab = await labWith(`${application}; ${harmless('first')}`)
  lab.cluster.fault({ type: 'powerOff', machine: 'worker-1' })
  await lab.must(`${harmless('second')}; sleep 90`)
  expect(await lab.search()).toMatchObject({
    state: 'found',
    change: { title: 'Power off worker-1' },
    undo: { recoveries: [{ call: 'faults.powerOn' }], commands: [] },
  })
})
