import { isObject } from '../../api/machinery/json-value.ts'
import { kubeletDropInPath } from '../../node/kubelet/config/paths.ts'
import { readRegistration } from '../../node/kubelet/config/registration.ts'
import { readOwnYaml, writeOwnYaml } from '../../node/kubelet/config/yaml-cache.ts'
import { defaultCniPaths } from '../../node/runtime/cni-configuration.ts'
import { runtimeIdentities } from '../../node/runtime/identity.ts'
import { socketAddress } from '../../node/runtime/socket.ts'
import { addressesOfMachine, type ClusterSpec, type MachineSpec } from '../spec/spec.ts'
import type { MigrationEditor } from './migration-editor.ts'

export const kubeletFlagFiles = ['/etc/default/kubelet', '/var/lib/kubelet/kubeadm-flags.env', kubeletDropInPath]
const containerdSocket = runtimeIdentities.containerd.socketPath

/** Orrery 0.4 took these settings from the lab's spec, whatever the files said. This writes down what was in effect. */
export function migrateSettings(editor: MigrationEditor, spec: ClusterSpec, machine: MachineSpec): void {
  for (const path of kubeletFlagFiles)
    editor.edit(path, (text) => text.replace(/^[ \t]*\w+=.*/gm, (line) => kubeletArguments(line, spec, machine)))
  editor.edit('/var/lib/kubelet/config.yaml', (text) => kubeletConfiguration(text, spec, machine))
  editor.edit('/etc/containerd/config.toml', (text) =>
    text.replace(/(^[ \t]*\[grpc\][^[]*?^[ \t]*address *= *["'])[^"']+/m, `$1${containerdSocket}`),
  )
  // Unlike a bridge, ptp still follows the node's pod CIDR and needs no routes.
  for (const path of editor.pathsIn(defaultCniPaths.confDir).filter((each) => /\.(?:conf|conflist|json)$/.test(each)))
    editor.edit(path, (text) =>
      text.includes('"host-local"') ? text.replace(/("type"\s*:\s*)"bridge"/g, '$1"ptp"') : text,
    )
  migrateManifests(editor, spec)
}

const isOwnSocket = (endpoint: string, { containerRuntime }: MachineSpec): boolean =>
  socketAddress(endpoint) === socketAddress(runtimeIdentities[containerRuntime].socketPath)

function kubeletArguments(line: string, spec: ClusterSpec, machine: MachineSpec): string {
  const inEffect: Readonly<Record<string, string>> = {
    '--address': '0.0.0.0',
    '--cloud-provider': spec.cloud ? 'external' : '',
    '--cluster-dns': spec.dnsAddress,
    '--cluster-domain': spec.clusterDomain,
    '--config-dir': '',
    '--healthz-port': '10248',
    '--hostname-override': machine.name,
    '--port': '10250',
  }
  const mayStay = (name: string, value: string): boolean => {
    if (name === '--container-runtime-endpoint') return isOwnSocket(value, machine)
    if (name in inEffect) return value === inEffect[name]
    return typeof readRegistration(new Map([[name.slice(2), value]]), [{ name, value }], {}, machine.name) !== 'string'
  }
  const addresses = addressesOfMachine(spec, machine).join(',')
  const strayWords = /(--[\w-]+=[^\s"']+)(?: +\w[^\s"']*)+/g
  return line
    .replace(strayWords, '$1')
    .replace(/(--[\w-]+)(?:=| +(?![-$]))(["']?)([^\s"']+)\2/g, (flag, name: string, _quote, value: string) => {
      if (name === '--node-ip') return value === addresses ? flag : `${name}=${addresses}`
      return mayStay(name, value) ? flag : ''
    })
}

function kubeletConfiguration(text: string, spec: ClusterSpec, machine: MachineSpec): string {
  let stored: unknown
  try {
    stored = readOwnYaml(text)
  } catch {
    // It already stopped the kubelet, perhaps as a lesson's fault.
    return text
  }
  if (!isObject(stored) || stored.kind !== 'KubeletConfiguration') return text
  const config: Record<string, unknown> = { ...stored }
  config.clusterDNS ??= [spec.dnsAddress]
  config.clusterDomain ??= spec.clusterDomain
  const endpoint = config.containerRuntimeEndpoint || containerdSocket
  if (typeof endpoint === 'string' && !isOwnSocket(endpoint, machine))
    config.containerRuntimeEndpoint = `unix://${runtimeIdentities[machine.containerRuntime].socketPath}`
  const listeners = {
    address: '0.0.0.0',
    port: 10_250,
    enableServer: true,
    healthzBindAddress: '127.0.0.1',
    healthzPort: 10_248,
  }
  for (const [field, value] of Object.entries(listeners))
    if (typeof config[field] === typeof value) config[field] = value
  return JSON.stringify(config) === JSON.stringify(stored) ? text : writeOwnYaml(config)
}

function migrateManifests(editor: MigrationEditor, { serviceCidr }: ClusterSpec): void {
  const set = (component: string, flag: string, values: readonly string[], isRequired = false): void =>
    editor.edit(`/etc/kubernetes/manifests/${component}.yaml`, (text) => {
      if (isRequired && !new RegExp(`^[^#\n]*${flag}`, 'm').test(text))
        return text.replace(new RegExp(`^( *- )${component}$`, 'm'), `$&\n$1${flag}=${values[0]}`)
      return text.replace(new RegExp(`^( *- ["']?${flag}=)([^\\s"']*)`, 'gm'), (item, start: string, value: string) =>
        values.includes(value) ? item : `${start}${values[0]}`,
      )
    })
  set('kube-apiserver', '--allow-privileged', ['true'], true)
  set('kube-apiserver', '--enable-bootstrap-token-auth', ['true'], true)
  set('kube-apiserver', '--kubelet-preferred-address-types', ['InternalIP,ExternalIP,Hostname'], true)
  set('kube-apiserver', '--service-cluster-ip-range', [serviceCidr], true)
  set('kube-apiserver', '--bind-address', ['0.0.0.0'])
  set('kube-controller-manager', '--use-service-account-credentials', ['true'], true)
  set('kube-controller-manager', '--service-cluster-ip-range', [serviceCidr])
  for (const component of ['kube-controller-manager', 'kube-scheduler'])
    set(component, '--bind-address', ['0.0.0.0', '127.0.0.1'])
}
