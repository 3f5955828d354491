import { fieldSettings, notSimulated } from '../../../api/machinery/settings/settings.ts'
import type { Process, Program } from '../../../kernel/machine.ts'
import { ConfiguredNetwork, type CniPlugin } from '../../../node/runtime/cni-configuration.ts'
import { containerRuntime, type ContainerRuntimeOptions } from '../../../node/runtime/runtime.ts'
import { runtimeState } from '../../../node/runtime/state.ts'
import { exitUnit } from '../../../node/systemd/systemd.ts'
import { warnNotSimulated } from './setting-warnings.ts'
import type { RuntimeSettings } from './containerd-settings.ts'
import { readRuntimeSettings } from './runtime-settings.ts'

/** Starts the container runtime as the node's files configure it. */
export function configuredRuntime(options: ContainerRuntimeOptions): (process: Process) => Program {
  return (process) => {
    const { journal } = process
    const state = runtimeState(process.machine)
    let settings: RuntimeSettings
    try {
      settings = readRuntimeSettings(state.identity.name, state.files)
    } catch (error) {
      const { message, cause } = error as Error
      journal.error(`${process.name}: ${message}`, { error: cause })
      process.clock.after(1, () => exitUnit(process, 1))
      return {}
    }
    state.criDisabled = settings.criDisabled
    warnNotSimulated(process, settings.warnings)
    const onChange = (plugins: readonly CniPlugin[]): void =>
      warnNotSimulated(process, [...settings.warnings, ...cniWarnings(plugins, options.network.podCidrs ?? [])])
    const network = new ConfiguredNetwork({
      ...settings.cni,
      network: options.network,
      files: state.files,
      journal,
      onChange,
    })
    return containerRuntime({ ...options, network })(process)
  }
}

function cniWarnings(plugins: readonly CniPlugin[], podCidrs: readonly string[]): string[] {
  const ranges = podCidrs.map((subnet) => JSON.stringify([{ subnet }])).join(',')
  const routes = podCidrs
    .map((subnet) => JSON.stringify({ dst: subnet.includes(':') ? '::/0' : '0.0.0.0/0' }))
    .join(',')
  const lab = { 'ipam.ranges': [ranges], 'ipam.routes': [routes], 'ipam.subnet': podCidrs }
  return notSimulated(
    'cni',
    plugins.flatMap((plugin) => fieldSettings(plugin)),
    lab,
  ).map((setting) => `CNI ${setting}`)
}
