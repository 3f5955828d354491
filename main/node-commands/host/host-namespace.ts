import type { PidNamespaceOptions } from '../../node/runtime/processes/pid-namespace.ts'
import type { Host } from './host.ts'
import { missingTool } from './missing-tools.ts'

/** What the processes of logins and of services have in common. */
export function hostNamespace({
  facts,
  programs,
  state,
}: Host): Omit<PidNamespaceOptions, 'random' | 'noteOutput' | 'files' | 'onEnd'> {
  return {
    kernel: facts.machine.kernel,
    stack: facts.machine.stack,
    hostname: () => state.hostname,
    place: `node ${facts.machine.name}`,
    rights: { privileged: true, oomScoreAdj: 0 },
    limits: {
      cpuRequestMillis: 0,
      cpuLimitMillis: 0,
      memoryLimitBytes: 0,
      machineCpus: facts.cpus,
      machineMemoryBytes: facts.memoryBytes,
    },
    programs,
    whenMissing: missingTool,
    resolver: facts.resolver,
    keepsOrphans: true,
  }
}
