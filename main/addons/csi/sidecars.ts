import type { ApiClient } from '../../api/client/contract.ts'
import { runController, type ControllerDefinition } from '../../api/client/controller.ts'
import { eventRecorder } from '../../api/client/event-recorder.ts'
import { InformerSet } from '../../api/client/informer.ts'
import { defaultRateLimits, rateLimitFlags } from '../../api/client/rate-limit.ts'
import type { CommandLine } from '../../api/machinery/command-line.ts'
import { withFlags } from '../shared/flags.ts'
import { csiAttacherController } from './attacher/csi-attacher-controller.ts'
import { controllerUsage } from './flags.ts'
import { csiCapacityController } from './provisioner/csi-capacity-controller.ts'
import { csiProvisionerController } from './provisioner/csi-provisioner-controller.ts'
import { csiResizerController } from './resizer/csi-resizer-controller.ts'
import { csiSnapshotterController } from './snapshots/csi-snapshotter-controller.ts'
import { snapshotController } from './snapshots/snapshot-controller.ts'
import type { Machine, Process } from '../../kernel/machine.ts'
import type { RpcService } from '../../api/contracts/csi.ts'
import { inClusterClient } from '../../node/network/in-cluster.ts'
import { connectToDriver } from '../shared/csi-socket.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import type { AddonNode } from '../shared/addon.ts'

interface Driver {
  readonly driver: string
  readonly service: RpcService
}

/** The CSI sidecar containers. Each runs a controller that watches the API and calls the driver's socket. */
const sidecarControllers: Readonly<
  Record<
    `csi-${'attacher' | 'provisioner' | 'resizer' | 'snapshotter'}`,
    (driver: Driver, context: ProcessContext, flags: CommandLine) => readonly ControllerDefinition[]
  >
> = {
  'csi-attacher': (driver) => [csiAttacherController(driver)],
  'csi-provisioner': (driver, context, flags) => {
    const options = {
      ...driver,
      identity: `${context.hostname}_${context.random.uuid()}`,
      defaultFsType: flags.text('default-fstype') ?? '',
    }
    const tellsCapacity = flags.flag('enable-capacity', false)
    return [
      csiProvisionerController(options),
      ...(tellsCapacity ? [csiCapacityController(options, context.env.get('NAMESPACE') ?? 'default')] : []),
    ]
  },
  'csi-resizer': (driver) => [csiResizerController(driver)],
  'csi-snapshotter': (driver) => [csiSnapshotterController(driver)],
}

export type SidecarName = keyof typeof sidecarControllers

export function sidecarProgram(node: AddonNode, name: SidecarName): Program {
  return withFlags(controllerUsage(name), async (context, flags) => {
    const driver = await connectToDriver(context, flags)
    await context.stderr.write(`CSI driver name: ${JSON.stringify(driver.driver)}\n`)
    return controllerProgram(node, name, flags, () => sidecarControllers[name](driver, context, flags))(context)
  })
}

export function snapshotControllerProgram(node: AddonNode): Program {
  const name = 'snapshot-controller'
  return withFlags(controllerUsage(name), (context, flags) =>
    controllerProgram(node, name, flags, () => [snapshotController])(context),
  )
}

function controllerProgram(
  node: AddonNode,
  name: string,
  flags: CommandLine,
  definitions: () => readonly ControllerDefinition[],
): Program {
  return (context) =>
    node.componentProgram(freeName(node.machine, name), (process) => {
      const limit = rateLimitFlags((flag) => flags.text(flag), defaultRateLimits['client-go'])
      const client = inClusterClient(context, name, { limit, journal: process.journal })
      return controllerProcess(process, client, definitions())
    })(context)
}

/** Several drivers' pods may run on one node, so process names are numbered: `csi-attacher`, `csi-attacher-2` … */
function freeName(machine: Machine, name: string): string {
  let free = name
  for (let number = 2; machine.process(free); number++) free = `${name}-${number}`
  return free
}

/** Runs controllers in their own process. */
function controllerProcess(process: Process, client: ApiClient, definitions: readonly ControllerDefinition[]): object {
  const informers = new InformerSet(process, client)
  const controllers = definitions.map((definition) =>
    runController(definition, {
      process,
      client,
      informers,
      events: eventRecorder(process, client, definition.eventSource ?? definition.name),
    }),
  )
  informers.start()
  void informers.whenSynced().then(() => {
    if (!process.scope.closed) for (const controller of controllers) controller.start()
  })
  return {}
}
