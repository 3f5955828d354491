import type { Supervisor } from '../../../preload/contract/component-health.ts'
import type { ComponentName } from '../../../preload/contract/components.ts'
import { commonTexts, componentTexts } from './setting-texts.ts'

const fileRoles: Readonly<Record<string, string>> = {
  manifest: 'The static pod that runs it, with its image, flags and volumes.',
  unit: 'The systemd service that starts and restarts it.',
  'drop-in': 'An addition to the service, which can change its command line.',
  environment: 'Extra flags for this node.',
  runtime: 'Its own settings.',
  cni: 'The CNI plugins that give each sandbox its network.',
}

/** Makes a flag equal to its field, such as `--max-pods` and `maxPods`. */
const normalize = (name: string): string => name.replace(/[-_.]/g, '').toLowerCase()

export function describeSetting(component: ComponentName, name: string): string | undefined {
  const wanted = normalize(name)
  return [...Object.entries(componentTexts[component]), ...Object.entries(commonTexts)].find(([key]) =>
    key.endsWith('*') ? wanted.startsWith(normalize(key.slice(0, -1))) : wanted === normalize(key),
  )?.[1]
}

export function describeFile(component: ComponentName, role: string): string {
  return fileRoles[role] ?? describeSetting(component, role) ?? `The file for ${role}.`
}

export function howChangesApply(component: ComponentName, supervisor: Supervisor | undefined): string {
  if (supervisor === 'shell') return 'It was started from a shell. To change a setting, stop it and start it again.'
  if (supervisor === 'unit')
    return 'Changed settings apply once you restart the service. A changed unit needs systemctl daemon-reload first.'
  if (component === 'kube-proxy') return 'Its files come from the ConfigMap kube-proxy. A change applies to new pods.'
  if (component === 'dns')
    return 'The Corefile comes from the ConfigMap coredns. The reload plugin applies a change within two minutes.'
  return 'The kubelet replaces the pod when its manifest changes.'
}
