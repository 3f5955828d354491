import { csiService } from '../../../api/contracts/csi.ts'
import type { ContainerNetwork } from '../../../node/cni.ts'
import { ifReadable } from '../../../node/runtime/files/config-file.ts'
import { SocketInode } from '../../../node/runtime/files/inode.ts'
import { socketAddress } from '../../../node/runtime/socket.ts'
import type { Invocation } from './invocation.ts'
import { fieldSettings, notSimulated } from '../../../api/machinery/settings/settings.ts'
import type { Process, Program } from '../../../kernel/machine.ts'
import { ConfiguredNetwork, hasOwnRanges, mainPlugin, type CniPlugin } from '../../../node/runtime/cni-configuration.ts'
import { followNetworkPlugin } from '../../../node/network/policy/node-policies.ts'
import { containerRuntime, type ContainerRuntimeOptions } from '../../../node/runtime/runtime.ts'
import { runtimeState } from '../../../node/runtime/state.ts'
import { exitUnit } from '../../../node/systemd/systemd.ts'
import { warnNotSimulated } from './setting-warnings.ts'
import type { RuntimeSettings } from './containerd-settings.ts'
import { readRuntimeSettings } from './runtime-settings.ts'
import { causeOf } from '../../../kernel/failure-cause.ts'
import { recordLastFailure } from '../../../kernel/last-failures.ts'

export interface ConfiguredRuntimeOptions extends ContainerRuntimeOptions {
  /** Whether the lab has installed its own network, whose plugin is `ptp`. */
  readonly hasBuiltInNetwork: boolean
}

/** Starts the container runtime as its flags and files configure it. */
export function configuredRuntime(
  options: ConfiguredRuntimeOptions,
): (process: Process, invocation: Invocation) => Program {
  return (process, invocation) => {
    const { journal } = process
    const state = runtimeState(process.machine)
    let settings: RuntimeSettings
    try {
      settings = readRuntimeSettings(state.identity.name, invocation)
      if (invocation.files.uid !== 0) throw new Error(`mkdir ${state.identity.rootPath}: permission denied`)
    } catch (error) {
      const { message, cause } = error as Error
      journal.error(`${process.name}: ${message}`, cause ? { error: cause } : undefined)
      recordLastFailure(process, causeOf(error))
      process.clock.after(1, () => exitUnit(process, 1))
      return {}
    }
    state.criDisabled = settings.criDisabled
    warnNotSimulated(process, settings.warnings)
    const onChange = (plugins: readonly CniPlugin[]): void => {
      warnNotSimulated(process, [...settings.warnings, ...cniWarnings(plugins, options.network)])
      // Without a usable configuration, the running pods stay on the network that they have.
      const type = mainPlugin(plugins)?.type
      if (type) followNetworkPlugin(process.machine, options.hasBuiltInNetwork && type === 'ptp' ? undefined : type)
    }
    const network = new ConfiguredNetwork({
      ...settings.cni,
      network: options.network,
      files: state.files,
      journal,
      onChange,
    })
    const { socketPath } = settings
    const taskProblem = state.isEmpty ? () => missingBinary(invocation) : undefined
    const runtime = containerRuntime({ ...options, network, socketPath, taskProblem })(process)
    if (state.identity.name !== 'containerd') return runtime
    const address = socketAddress(socketPath ?? state.identity.socketPath)
    if (address.startsWith('/run/') && ifReadable(() => state.files.exists(address)) === false)
      state.files.root.plant(address.slice(1), new SocketInode(csiService({})))
    if (!settings.criDisabled) {
      journal.info('loading plugin', { id: 'io.containerd.grpc.v1.cri', type: 'io.containerd.grpc.v1' })
      network.load()
    }
    journal.info('serving...', { address })
    journal.info('containerd successfully booted')
    return runtime
  }
}

/** containerd starts each sandbox through two other programs, which a package would have installed. */
function missingBinary(invocation: Invocation): string | undefined {
  const has = (name: string): boolean => invocation.which?.(name) !== undefined
  const shim = 'containerd-shim-runc-v2'
  if (!has(shim) && !has(invocation.argv[0]!.replace(/[^/]*$/, shim)))
    return `failed to start shim: failed to resolve runtime path: runtime "io.containerd.runc.v2" binary not installed "${shim}": file does not exist`
  if (has('runc')) return undefined
  return 'failed to create shim task: OCI runtime create failed: exec: "runc": executable file not found in $PATH'
}

function cniWarnings(plugins: readonly CniPlugin[], network: ContainerNetwork): string[] {
  const { podCidrs = [] } = network
  const ranges = podCidrs.map((subnet) => JSON.stringify([{ subnet }])).join(',')
  const routes = podCidrs
    .map((subnet) => JSON.stringify({ dst: subnet.includes(':') ? '::/0' : '0.0.0.0/0' }))
    .join(',')
  const lab = { 'ipam.ranges': [ranges], 'ipam.routes': [routes], 'ipam.subnet': podCidrs }
  const warnings = plugins.flatMap((plugin) =>
    notSimulated(hasOwnRanges(plugin, network) ? 'cni-bridge' : 'cni', fieldSettings(plugin), lab),
  )
  return [...new Set(warnings)].map((setting) => `CNI ${setting}`)
}
