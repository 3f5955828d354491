import type { CriContainer, CriSandbox, CriView } from '../../../preload/contract/topics/node.ts'
import { shortText } from '../../kernel/short-text.ts'
import type { ContainerNetwork } from '../cni.ts'
import type { ContainerConfig, Mount } from '../cri.ts'
import type { CallRing } from './call-record.ts'
import type { Container } from './container.ts'
import type { RuntimeIdentity } from './identity.ts'
import type { Sandbox } from './sandbox.ts'
import type { RuntimeState } from './state.ts'
import { withoutSecrets } from './without-secrets.ts'

const sandboxesMax = 500
const containersMax = 1000
const processesMax = 20
const mountsMax = 20
const portsMax = 8

/** A bounded, plain-data snapshot of the runtime, for the dashboard. */
export function runtimeView(
  identity: RuntimeIdentity,
  state: RuntimeState,
  calls: CallRing,
  network: ContainerNetwork,
  time: number,
): CriView {
  return {
    identity: `${identity.name}://${identity.version.replace(/^v/, '')}`,
    ...calls.snapshot(),
    networkProblem: network.ready ? undefined : network.message || 'cni plugin not initialized',
    sandboxes: [...state.sandboxes.values()].slice(0, sandboxesMax).map((sandbox) => ({
      ...sandboxFacts(sandbox, time),
      ports: sandbox.config.hostNetwork
        ? []
        : [...new Set(sandbox.stack?.listening().map(({ port }) => port))].filter(Boolean).slice(0, portsMax),
    })),
    containers: [...state.containers.values()].slice(0, containersMax).map((container) => ({
      ...containerFacts(container),
      cpuMs: container.processes?.cpuMs ?? container.endedCpuMs,
      memoryBytes: container.processes?.workingSetBytes ?? 0,
      processes: (container.processes?.entries() ?? [])
        .slice(0, processesMax)
        .map(({ pid, command }) => ({ pid, command: commandText(command, container) })),
    })),
    removedCpuMs: state.removedCpuMs,
    images: state.images.details(),
  }
}

export const podKeyOf = ({ config }: Sandbox): string => `${config.namespace}/${config.name}`
const commandText = (command: readonly string[], { config }: Container): string =>
  shortText(withoutSecrets(command.join(' '), config.env), 200)

/** Without its ports, which change without a call. */
export function sandboxFacts(sandbox: Sandbox, time: number): CriSandbox {
  const { id, state, ips, createdAt, config } = sandbox
  return { id, pod: podKeyOf(sandbox), state, ips, ageMs: time - createdAt, hostNetwork: config.hostNetwork, ports: [] }
}

const mountsByConfig = new WeakMap<ContainerConfig, CriContainer['mounts']>()

/** Without its usage and its later processes, which change without a call. */
export function containerFacts(container: Container): CriContainer {
  const { config, processes } = container
  const { memoryLimitBytes, cpuLimitMillis } = container.resources ?? config.resources
  let mounts = mountsByConfig.get(config)
  if (!mounts) mountsByConfig.set(config, (mounts = config.mounts.slice(0, mountsMax).map(mountView)))
  return {
    id: container.id,
    sandboxId: container.sandboxId,
    name: config.name,
    attempt: config.attempt,
    image: config.image,
    state: container.state,
    exitCode: container.exitCode,
    reason: container.reason,
    cpuMs: 0,
    memoryBytes: undefined,
    imageId: container.image.id,
    memoryLimitBytes,
    cpuLimitMillis,
    processes: processes ? [{ pid: processes.mainPid, command: commandText(container.command, container) }] : [],
    mounts,
  }
}

function mountView({ hostPath, containerPath, readOnly, image }: Mount): CriContainer['mounts'][number] {
  const volume = /\/(?:volumes\/[^/]+~[^/]+|volume-subpaths)\/([^/]+)/.exec(hostPath)?.[1]
  return { volume: volume ?? image?.image.slice(0, 19) ?? hostPath, path: containerPath, readOnly }
}
