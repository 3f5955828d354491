import type { LabValues } from '../../../api/machinery/settings/settings.ts'
import { runtimeIdentities } from '../../../node/runtime/identity.ts'
import { addressesOfMachine, type ClusterSpec, type MachineSpec } from '../../spec/spec.ts'

/** The settings whose values always come from the lab's spec, regardless of a node's files. */
export function labValues(cluster: ClusterSpec, machine: MachineSpec): LabValues {
  const { socketPath } = runtimeIdentities[machine.containerRuntime]
  const endpoints = [`unix://${socketPath}`, `unix:///var${socketPath}`]
  return {
    '--cloud-provider': [cluster.cloud ? 'external' : ''],
    '--container-runtime-endpoint': endpoints,
    '--hostname-override': [machine.name],
    '--node-ip': [addressesOfMachine(cluster, machine).join(',')],
    containerRuntimeEndpoint: endpoints,
  }
}
