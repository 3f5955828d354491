import { runController } from '../../api/client/controller.ts'
import { eventRecorder } from '../../api/client/event-recorder.ts'
import { InformerSet } from '../../api/client/informer.ts'
import { defaultRateLimits, rateLimitFlags } from '../../api/client/rate-limit.ts'
import { resourceClaimKind } from '../../api/kinds/resource/resource-claim.ts'
import type { CommandLine } from '../../api/machinery/command-line.ts'
import { withFlags, type Usage } from '../shared/flags.ts'
import { resourceSliceController } from './resource-slice-controller.ts'
import { serveHttp } from '../../kernel/http.ts'
import type { Process, Program as Component } from '../../kernel/machine.ts'
import { csiService } from '../../api/contracts/csi.ts'
import { inClusterClient } from '../../node/network/in-cluster.ts'
import { serveCsi } from '../shared/csi-socket.ts'
import { gpuDriver } from './gpu-driver.ts'
import { gpuSlices } from './gpu-devices.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import type { AddonNode } from '../shared/addon.ts'

const usage: Usage = {
  program: 'dra-example-kubeletplugin',
  syntax: 'go',
  simulated: { float: 'kube-api-qps', int: 'kube-api-burst' },
}

/**
 * dra-example-kubeletplugin of the official example driver, with its mock device profile `gpu`. Publishes a node's
 * GPUs, registers with the kubelet and prepares claims.
 */
export function kubeletPlugin(node: AddonNode): Program {
  return withFlags(usage, async (context, flags) => {
    const run = node.podProgram(usage.program, (process) => plugin(process, context, flags))
    const profile = context.env.get('DEVICE_PROFILE') ?? 'gpu'
    const problem = !context.env.get('NODE_NAME')
      ? 'Required flag "node-name" not set'
      : profile === 'gpu'
        ? undefined
        : `invalid device profile ${JSON.stringify(profile)}, valid profiles are ["gpu"]`
    if (problem === undefined) return run(context)
    await context.stderr.write(`Error: ${problem}\n`)
    return 1
  })
}

function plugin(process: Process, context: ProcessContext, flags: CommandLine): Component {
  const setting = (name: string, otherwise: string): string => context.env.get(name) || otherwise
  const nodeName = setting('NODE_NAME', '')
  const driver = setting('DRIVER_NAME', 'gpu.example.com')
  const slices = gpuSlices({
    nodeName,
    count: Number(setting('NUM_DEVICES', '8')),
    partitions: Number(setting('GPU_PARTITIONS', '0')),
    shared: setting('GPU_ALLOW_MULTIPLE_ALLOCATIONS', 'false') === 'true',
  })
  const names = new Set(slices.flatMap(({ devices = [] }) => devices.map(({ name }) => name)))
  const limit = rateLimitFlags(
    (name) => flags.text(name) ?? context.env.get(name.toUpperCase().replaceAll('-', '_')),
    defaultRateLimits['client-go'],
  )
  const client = inClusterClient(context, 'dra-example-kubeletplugin', { limit, journal: process.journal })

  // Each driver pod has its own sockets, because a rolling update may run two at a time.
  const uid = context.env.get('POD_UID')
  const suffix = uid ? `-${uid}` : ''
  const folder = `${setting('KUBELET_PLUGINS_DIRECTORY_PATH', '/var/lib/kubelet/plugins')}/${driver}`
  const endpoint = `${folder}/dra${suffix}.sock`
  const registration = `${setting('KUBELET_REGISTRAR_DIRECTORY_PATH', '/var/lib/kubelet/plugins_registry')}/${driver}${suffix}-reg.sock`
  context.files.makeDirectory(folder, { parents: true, mode: 0o750 })
  serveCsi(
    context,
    endpoint,
    gpuDriver({
      driver,
      nodeName,
      files: context.files,
      journal: process.journal,
      cdiRoot: setting('CDI_ROOT', '/etc/cdi'),
      isHere: (device) => names.has(device),
      readClaim: async ({ namespace, name, uid: claimUid }) => {
        const claim = await client.get(resourceClaimKind, name, namespace)
        if (!claim.status?.allocation) throw new Error(`claim ${namespace}/${name} not allocated`)
        if (claim.metadata.uid !== claimUid) throw new Error(`claim ${namespace}/${name} got replaced`)
        return claim
      },
    }),
  )
  serveCsi(
    context,
    registration,
    csiService({
      GetInfo: () => ({
        type: 'DRAPlugin',
        name: driver,
        endpoint,
        supportedVersions: ['v1.DRAPlugin', 'v1beta1.DRAPlugin'],
      }),
      NotifyRegistrationStatus: ({ pluginRegistered, error }) => {
        if (!pluginRegistered) process.journal.error('Registration failed', { err: error })
        return {}
      },
    }),
  )

  const healthPort = Number(setting('HEALTHCHECK_PORT', '-1'))
  if (healthPort > 0)
    serveHttp(
      process.stack,
      healthPort,
      (exchange) =>
        exchange.respond({
          status: 200,
          headers: { 'content-type': 'application/grpc', 'grpc-status': '0' },
          body: { status: 'SERVING' },
        }),
      { scope: process.scope },
    )

  const informers = new InformerSet(process, client)
  const controller = runController(resourceSliceController({ driver, nodeName, slices }), {
    process,
    client,
    informers,
    events: eventRecorder(process, client, driver),
  })
  informers.start()
  void informers.whenSynced().then(() => {
    if (!process.scope.closed) controller.start()
  })
  return {
    stop: () => {
      for (const path of [registration, endpoint]) if (context.files.exists(path)) context.files.remove(path)
    },
  }
}
