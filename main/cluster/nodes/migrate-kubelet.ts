import { isObject } from '../../api/machinery/json-value.ts'
import { parseDuration } from '../../api/machinery/time.ts'
import { kubeletFlags } from '../../node/kubelet/config/flag-names.ts'
import { kubeletDropInPath } from '../../node/kubelet/config/paths.ts'
import { defaultMaxPods } from '../../node/kubelet/config/defaults.ts'
import { readRegistration } from '../../node/kubelet/config/registration.ts'
import { readOwnYaml, writeOwnYaml } from '../../node/kubelet/config/yaml-cache.ts'
import { absolutePath } from '../../node/runtime/files/path.ts'
import { runtimeIdentities } from '../../node/runtime/identity.ts'
import { socketAddress } from '../../node/runtime/socket.ts'
import { environmentAssignments } from '../../node/systemd/unit-file/syntax.ts'
import { kubeletFlagsPath } from '../../node-commands/kubeadm/kubelet-config.ts'
import { addressesOfMachine, type ClusterSpec, type MachineSpec } from '../spec/spec.ts'
import type { MigrationEditor } from './migration-editor.ts'
import { nodeFlags } from './node-files.ts'
import { StoredFlags } from './stored-flags.ts'

const containerdSocket = runtimeIdentities.containerd.socketPath

/** Orrery 0.4 took many kubelet settings from the lab's spec, whatever the files said. This writes down what was in effect. */
export function migrateKubelet(editor: MigrationEditor, spec: ClusterSpec, machine: MachineSpec): void {
  for (const path of [kubeletDropInPath, ...environmentFiles(editor)])
    editor.edit(path, (text) =>
      withoutPauseImage(text).replace(/^[ \t]*\w+=.*/gm, (line) => kubeletArguments(line, spec, machine)),
    )
  const words = formerCommand(editor)
  const flags = new StoredFlags(words, kubeletFlags)
  const configPath = flags.value('config')
  if (configPath) editor.edit(absolutePath('/', configPath), (text) => kubeletConfiguration(text, spec, machine))
  // Without a kubeconfig, the kubelet did not run.
  if (!flags.find('kubeconfig') || editor.read(absolutePath('/', flags.value('kubeconfig'))) === '') return
  const missing = [
    ...nodeFlags(spec, machine).filter((flag) => !words.includes(flag) && flag !== `--node-ip=${machine.address}`),
    ...(configPath ? [] : configurationFlags(spec, machine, flags)),
  ]
  if (missing.length > 0) addFlags(editor, missing)
}

/** To kubeadm-flags.env if the unit reads it, and otherwise to the unit's command. */
function addFlags(editor: MigrationEditor, flags: readonly string[]): void {
  const variable = /^KUBELET_KUBEADM_ARGS="/m
  const isRead =
    environmentFiles(editor).includes(kubeletFlagsPath) &&
    editor.read(kubeletDropInPath).includes('$KUBELET_KUBEADM_ARGS') &&
    variable.test(editor.read(kubeletFlagsPath))
  editor.edit(isRead ? kubeletFlagsPath : kubeletDropInPath, (text, details) => {
    details.push(...flags.map((flag) => `set ${flag}`))
    return text.replace(isRead ? variable : /^ExecStart=\S+ /gm, `$&${flags.join(' ')} `)
  })
}

function environmentFiles(editor: MigrationEditor): string[] {
  return [...editor.read(kubeletDropInPath).matchAll(/^EnvironmentFile=-?(\S+)$/gm)].map(([, path]) => path!)
}

/** The kubelet's arguments. They came from kubeadm's drop-in alone. */
function formerCommand(editor: MigrationEditor): string[] {
  const dropIn = editor.read(kubeletDropInPath)
  const assignments = [
    ...[...dropIn.matchAll(/^Environment="?([^"\n]*)"?$/gm)].map(([, pair]) => pair!),
    ...environmentFiles(editor).map((path) => editor.read(path)),
  ]
  const variables = new Map(assignments.flatMap((text) => [...environmentAssignments(text)]))
  const command = [...dropIn.matchAll(/^ExecStart=(.+)$/gm)].at(-1)?.[1] ?? ''
  const words = command.replace(/\$\{?(\w+)\}?/g, (_, name: string) => variables.get(name) ?? '').match(/\S+/g) ?? []
  return words.slice(1).map((word) => word.replace(/["']/g, ''))
}

function withoutPauseImage(text: string): string {
  const removed = /--pod-infra-container-image[= ](["']?)[^\s"']+\1/g
  const comments = (text.match(removed) ?? []).map((flag) => `# Removed in Kubernetes 1.35: ${flag}\n`)
  return comments.join('') + text.replace(removed, '')
}

/** For a kubelet without a configuration file. */
function configurationFlags(spec: ClusterSpec, machine: MachineSpec, given: StoredFlags): string[] {
  return Object.entries({
    'cluster-dns': spec.dnsAddress,
    'cluster-domain': spec.clusterDomain,
    'container-runtime-endpoint': `unix://${runtimeIdentities[machine.containerRuntime].socketPath}`,
    'max-pods': machine.podsMax,
  }).flatMap(([name, value]) => (given.find(name) ? [] : `--${name}=${value}`))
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
    if (name === '--node-status-update-frequency') return parseDuration(value) !== undefined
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

/** Fields that could have any type. */
const uncheckedFields = {
  address: 'string',
  enableServer: 'boolean',
  podCIDR: 'string',
  providerID: 'string',
  registerNode: 'boolean',
  runtimeRequestTimeout: 'string',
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
  if (machine.podsMax !== defaultMaxPods) config.maxPods ||= machine.podsMax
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
  for (const [field, type] of Object.entries(uncheckedFields))
    if (config[field] !== null && typeof config[field] !== type) delete config[field]
  return JSON.stringify(config) === JSON.stringify(stored) ? text : writeOwnYaml(config)
}
