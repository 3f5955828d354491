import type { ProgramTable } from '../../node/runtime/processes/program.ts'
import { runtimeState } from '../../node/runtime/state.ts'
import type { ContainerTools, ContainerToolsOptions } from '../../node-commands/docker/container-tools.ts'
import { lazyProgram } from '../../node/runtime/processes/lazy-program.ts'

const directory = '/var/lib/local-images'

export interface LazyContainerTools {
  readonly programs: ProgramTable
  /** Runs outside virtual time. */
  readonly load: () => Promise<ContainerTools>
}

/** docker, podman and ctr. They load on first use, or at once if the node has stored images that the kubelet needs. */
export function lazyContainerTools(options: Omit<ContainerToolsOptions, 'directory'>): LazyContainerTools {
  const { machine } = options
  let tools: Promise<ContainerTools> | undefined
  const load = (): Promise<ContainerTools> =>
    (tools ??= import('../../node-commands/docker/container-tools.ts').then(({ containerTools }) =>
      containerTools({ ...options, directory }),
    ))
  if (runtimeState(machine).files.exists(`${directory}/runtime`)) machine.kernel.hold(load())
  const names = ['docker', 'podman', 'ctr'] as const
  const programs = new Map(names.map((name) => [name, lazyProgram(async () => (await load())[name])]))
  return { programs, load }
}
