import { expect, test } from 'vitest'
import { bareSpec, singleSpec, standardSpec, withCloud, withContainerRuntime } from '../../../main/cluster/spec/spec.ts'
import { componentDeclarations, type ComponentName } from '../../../preload/contract/components.ts'
import type { TopicSnapshot } from '../../../preload/contract/topics/topics.ts'
import { describeSetting } from '../../../renderer/dashboards/health/descriptions.ts'
import { commandText } from '../../../main/text/shell-command.ts'
import { faultNamed } from '../../e2e/dashboards/component-faults.ts'
import { checkFault, healthLab } from './component-health-lab.ts'

const components = Object.keys(componentDeclarations) as ComponentName[]

test.each([
  'api-server: wrong etcd port',
  'controllers: bad certificate',
  'kubelet: bad file',
  'kube-proxy: lost RBAC',
])('%s', (name) => checkFault(faultNamed(name), 15_000))

test('a problem names the fault that was injected', async () => {
  const lab = healthLab(standardSpec('test', 1, 2))
  await lab.healthy()
  const histories = () =>
    lab
      .survey()
      .view()
      .problems.map(({ fault }) => fault.history?.injected)
  await lab.perform([
    'sleep 20',
    { type: 'powerOff', machine: 'worker-1' },
    'sleep 5',
    { type: 'partition', a: 'worker-2', b: 'controlplane' },
    'sleep 5',
    { type: 'freeze', processId: 'kube-scheduler@controlplane' },
    'sleep 60',
  ])
  expect(histories()).toEqual(
    expect.arrayContaining([
      'Power off worker-1',
      'Partition worker-2 from controlplane',
      'Freeze kube-scheduler@controlplane',
    ]),
  )
  await lab.perform([{ type: 'powerOn', machine: 'worker-1' }, 'sleep 60', 'ssh worker-1 poweroff || true; sleep 10'])
  expect(histories()).not.toContain('Power off worker-1')
})

test('a start, rollouts and valid changes raise no alarm', async () => {
  const lab = healthLab(withCloud(standardSpec('test', 1, 1)))
  const script = `sleep 70
    kubectl -n kube-system rollout restart deployment/coredns daemonset/kube-proxy; sleep 20
    ssh worker-1 systemctl restart containerd kubelet; sleep 5
    sed -i 's/tier: control-plane/tier: main/' /etc/kubernetes/manifests/kube-*; sleep 60`
  expect(await lab.alarmsDuring(script)).toEqual([])
})

test('a bare lab has only runtimes, and kubeadm init raises no alarm', async () => {
  const lab = healthLab(bareSpec('test', 1, 1))
  const installed = () => components.filter((name) => lab.survey().instances[name].length > 0)
  expect(await lab.alarmsDuring('sleep 90')).toEqual([])
  expect(installed()).toEqual(['runtime'])
  expect(await lab.alarmsDuring('kubeadm init --pod-network-cidr 10.244.0.0/16; sleep 20')).toEqual([])
  expect(installed()).toEqual(components.filter((name) => name !== 'cloud'))
})

test('every component has described settings, valid certificates, and commands that work', async () => {
  const lab = healthLab(withCloud(standardSpec('test', 1, 1)))
  await lab.healthy()
  for (const component of components) {
    const { settings, files, certificates } = lab.setup(component)
    const { logCommand, log } = lab.survey().report(lab.survey().instances[component][0]!, 1)
    expect
      .soft((await lab.run(commandText(logCommand!))).output.replaceAll(/["\\]/g, ''))
      .toContain(/[^"\\]+/.exec(log[0]!.text)![0])
    expect.soft(settings.length * files.length, component).toBeGreaterThan(0)
    expect.soft(settings.filter(({ name }) => !describeSetting(component, name))).toEqual([])
    expect.soft([...files, ...certificates].filter(({ problem }) => problem)).toEqual([])
    expect.soft(JSON.stringify(files)).not.toMatch(/PRIVATE KEY|key-data/)
    expect.soft(certificates.length > 0, component).toBe(component !== 'runtime')
    await lab.perform(files.map(({ command }) => commandText(command!)))
    for (const { command, details } of certificates) {
      const { output } = await lab.run(commandText(command))
      expect.soft(output).toContain(details!.issuer)
      expect.soft(Date.parse(output.split('notAfter=')[1]!)).toBe(details!.notAfter)
    }
  }
  expect(lab.setup('kubelet').identity).toMatchObject({ user: 'system:node:controlplane', groups: ['system:nodes'] })
  expect(lab.setup('dns').identity).toMatchObject({
    user: 'system:serviceaccount:kube-system:coredns',
    token: { issuer: 'https://kubernetes.default.svc.cluster.local' },
  })
})

test.each([
  ['cri-o', 'crio'],
  ['cri-dockerd', 'cri-docker'],
] as const)('%s is described, and its stopped service is found', async (runtime, unit) => {
  const lab = healthLab(withContainerRuntime(singleSpec('test', 1), runtime))
  await lab.healthy()
  expect(lab.setup('runtime').settings.filter(({ name }) => !describeSetting('runtime', name))).toEqual([])
  expect(lab.setup('runtime').settings.filter(({ name }) => /^--?H$/.test(name))).toEqual(
    runtime === 'cri-dockerd' ? [expect.objectContaining({ name: '-H', value: 'fd://' })] : [],
  )
  await lab.run(`systemctl stop ${unit}`)
  expect(
    lab
      .survey()
      .view()
      .problems.map(({ fault }) => fault.next.command),
  ).toEqual([`ssh controlplane systemctl status ${unit}`])
})

test('a scheduler’s last decisions outlast its crash loop, and reading changes nothing', async () => {
  const run = async (reads: boolean) => {
    const lab = healthLab(singleSpec('test', 1), { digest: true })
    for (const action of [
      'sleep 30; kubectl run kept --image=nginx; sleep 1',
      ...faultNamed('scheduler: bad flag').break,
      'sleep 40',
    ]) {
      await lab.perform([action])
      if (!reads) continue
      lab.survey().view()
      for (const component of components) if (component !== 'cloud') lab.setup(component)
    }
    return lab
  }
  const lab = await run(true)
  expect(lab.fingerprint()).toEqual((await run(false)).fingerprint())
  const snapshots: TopicSnapshot[] = []
  lab.cluster.observer.listenTopic(
    'kube-scheduler@controlplane',
    'decisions',
    (each) => snapshots.push(each),
    () => {},
  )()
  expect(snapshots).toMatchObject([{ lastKnown: true }])
  expect(JSON.stringify(snapshots)).toContain('kept')
})
