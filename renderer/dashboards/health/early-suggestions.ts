import type { ComponentName } from '../../../preload/contract/components.ts'
import { buildCommand } from '../../../main/text/build-command.ts'

type Suggestions = readonly { readonly label: string; readonly command: string }[]

const forPods: readonly ComponentName[] = ['api-server', 'controllers', 'scheduler', 'kubelet']

/** The other components that a dashboard's usual commands need. */
const needs: Partial<Record<ComponentName, readonly ComponentName[]>> = {
  etcd: ['api-server'],
  'api-server': ['controllers'],
  scheduler: ['controllers'],
  kubelet: forPods,
  runtime: forPods,
  'kube-proxy': forPods,
}

/** The commands to try in a cluster that is only partly built. Undefined if the usual ones work. */
export function earlySuggestions(
  component: ComponentName,
  node: string,
  has: (component: ComponentName) => boolean,
): Suggestions | undefined {
  if (needs[component]?.every(has) !== false) return undefined
  const onNode = (label: string, line: string): Suggestions[number] => ({
    label,
    command: buildCommand(line, [], {}, { node }),
  })
  switch (component) {
    case 'etcd':
      return [
        onNode('Create a key', 'etcdctl put /greeting hello'),
        onNode('Change it', 'etcdctl put /greeting bye'),
        onNode('Delete it', 'etcdctl del /greeting'),
      ]
    case 'api-server':
      return [{ label: 'Pass every gate', command: 'kubectl create configmap hello' }]
    case 'runtime':
      return [onNode('Pull an image', 'crictl pull nginx')]
    default:
      return []
  }
}
