import type { ComponentName } from '../../../preload/contract/components.ts'

/** The components of a minimal cluster, each with what cannot happen without it and what it adds. */
export const assemblySteps: readonly { component: ComponentName; title: string; lacks: string; adds: string }[] = [
  { component: 'etcd', title: 'etcd', lacks: 'Without etcd, nothing can be stored.', adds: 'etcd stores keys.' },
  {
    component: 'api-server',
    title: 'API server',
    lacks: 'Without an API server, kubectl has nothing to call.',
    adds: 'The API server stores objects.',
  },
  {
    component: 'controllers',
    title: 'Controllers',
    lacks: 'Without controllers, a Deployment gets no pods.',
    adds: 'Controllers create pods.',
  },
  {
    component: 'runtime',
    title: 'Runtime',
    lacks: 'Without a runtime, no machine can run a container.',
    adds: 'The runtime waits for calls.',
  },
  {
    component: 'kubelet',
    title: 'kubelet',
    lacks: 'Without a kubelet, no machine is a node.',
    adds: 'A kubelet runs the pods of its node.',
  },
  {
    component: 'scheduler',
    title: 'Scheduler',
    lacks: 'Without a scheduler, new pods get no node.',
    adds: 'The scheduler gives pods a node.',
  },
  {
    component: 'kube-proxy',
    title: 'kube-proxy',
    lacks: 'Without kube-proxy, a Service’s address leads nowhere.',
    adds: 'All seven components work.',
  },
]

/** How far the cluster has come, and the first thing that it cannot do. */
export function progressText(works: (component: ComponentName) => boolean): readonly [done: string, next: string] {
  const missing = assemblySteps.findIndex(({ component }) => !works(component))
  if (missing < 0)
    return [assemblySteps.at(-1)!.adds, works('dns') ? '' : 'Pods need a DNS add-on to find Services by name.']
  return [assemblySteps[missing - 1]?.adds ?? 'There is no cluster yet.', assemblySteps[missing]!.lacks]
}
