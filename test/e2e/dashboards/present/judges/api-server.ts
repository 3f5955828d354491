import type { Claim, Judge } from '../judge.ts'

const isReady = ({ status }): boolean =>
  status.conditions?.some(({ type, status: value }) => type === 'Ready' && value === 'True')

/** These must be connected while a pod of theirs runs. The first two also watch pods. */
const watchers = ['kube-controller-manager', 'kube-scheduler', 'kube-proxy', 'coredns']

/** These clients do not run in a pod. */
const withoutPod = ['this window', 'kube-network-policies']

export const judge: Judge = async ({ figure, state, cluster }) => {
  const [nodes, pods] = await Promise.all([cluster.list('/api/v1/nodes'), cluster.list('/api/v1/pods')])
  const running = pods.filter(isReady)
  const runs = (name: string): boolean =>
    running.some(({ metadata, spec }) => metadata.name.startsWith(name) || spec.serviceAccountName === name)
  const etcd: Claim = {
    about: 'etcd can store changes',
    drawn: !(await figure.locator('[data-part=etcd]').innerText()).includes('Nothing can be stored'),
    actual: runs('etcd'),
  }
  // A request's way is drawn as past.
  if (state === 'work') return [etcd]

  const ofPods = await figure.getByRole('group', { name: 'Watching clients' }).locator('.tile').allInnerTexts()
  const opener = figure.getByRole('button', { name: 'Who keeps a watch open' })
  await opener.click()
  const connected = figure.getByRole('group', { name: 'Connected clients' }).locator('.fact')
  await connected.first().waitFor()
  const clients = await connected.allInnerTexts()
  await opener.click()
  const kubelets = `kubelet on ${nodes.filter(isReady).length} nodes`
  const isKubelet = (name: string): boolean => name.startsWith('kubelet')
  const programs = [...new Set([...clients, ...ofPods])].filter(
    (name) => !withoutPod.includes(name) && !isKubelet(name),
  )
  return [
    etcd,
    { about: 'connected kubelets', drawn: clients.find(isKubelet), actual: kubelets },
    { about: 'kubelets that watch pods', drawn: ofPods.find(isKubelet), actual: kubelets },
    ...watchers.map((name) => ({ about: `${name} is connected`, drawn: clients.includes(name), actual: runs(name) })),
    ...watchers
      .slice(0, 2)
      .map((name) => ({ about: `${name} watches pods`, drawn: ofPods.includes(name), actual: runs(name) })),
    { about: 'the listed clients run', drawn: programs, actual: programs.filter(runs) },
  ]
}
