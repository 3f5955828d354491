import type { CriContainer, CriView } from '../../../preload/contract/topics/node.ts'
import { shortText } from '../../kernel/short-text.ts'
import type { ContainerNetwork } from '../cni.ts'
import type { Mount } from '../cri.ts'
import type { CallRing } from './call-record.ts'
import type { RuntimeIdentity } from './identity.ts'
import type { RuntimeState } from './state.ts'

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
      id: sandbox.id,
      pod: `${sandbox.config.namespace}/${sandbox.config.name}`,
      state: sandbox.state,
      ips: sandbox.ips,
      ageMs: time - sandbox.createdAt,
      hostNetwork: sandbox.config.hostNetwork,
      ports: sandbox.config.hostNetwork
        ? []
        : [...new Set(sandbox.stack?.listening().map(({ port }) => port))].filter(Boolean).slice(0, portsMax),
    })),
    containers: [...state.containers.values()].slice(0, containersMax).map((container) => ({
      id: container.id,
      sandboxId: container.sandboxId,
      name: container.config.name,
      attempt: container.config.attempt,
      image: container.config.image,
      state: container.state,
      exitCode: container.exitCode,
      reason: container.reason,
      cpuMs: container.processes?.cpuMs ?? container.endedCpuMs,
      memoryBytes: container.processes?.workingSetBytes ?? 0,
      imageId: container.image.id,
      memoryLimitBytes: (container.resources ?? container.config.resources).memoryLimitBytes,
      cpuLimitMillis: (container.resources ?? container.config.resources).cpuLimitMillis,
      processes: (container.processes?.entries() ?? [])
        .slice(0, processesMax)
        .map(({ pid, command }) => ({ pid, command: shortText(command.join(' '), 200) })),
      mounts: container.config.mounts.slice(0, mountsMax).map(mountView),
    })),
    images: state.images.details(),
  }
}

function mountView({ hostPath, containerPath, readOnly, image }: Mount): CriContainer['mounts'][number] {
  const volume = /\/(?:volumes\/[^/]+~[^/]+|volume-subpaths)\/([^/]+)/.exec(hostPath)?.[1]
  return { volume: volume ?? image?.image.slice(0, 19) ?? hostPath, path: containerPath, readOnly }
}
