import type { EtcdView } from '../../../../preload/contract/topics/etcd.ts'
import { etcdServer } from '../../../control-plane/etcd/server.ts'
import type { Program as Component, Process } from '../../../kernel/machine.ts'
import { FileError } from '../../../node/file-error.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { lockDatabase, podEtcd } from '../etcd/pod-etcd.ts'
import { machineEtcdctl } from '../../../node-commands/clients/etcdctl.ts'
import { etcdutl } from '../../../node-commands/clients/etcdutl.ts'
import { controlPlaneProgram, podProgram } from './component-programs.ts'
import { etcdDataFiles, type OpenDataDirectory } from '../etcd/data-files.ts'
import { joinOnFirstBoot } from './etcd-first-join.ts'
import { readEtcdFlags } from '../etcd/flags.ts'
import { etcdPeerTls, etcdTls } from '../etcd/tls.ts'
import type { NodeContext, ProgramEntry } from './node-context.ts'
import { bindProblem } from '../../../kernel/network/bind.ts'
import { notifyReady } from '../../../node/systemd/notify.ts'
import { etcdCommandLine } from '../etcd/command-line.ts'
import { because } from '../../../kernel/failure-cause.ts'

/** Rounding gives members that stopped at slightly different revisions the same floor. */
const revisionStep = 1_000_000

export function etcdPrograms(node: NodeContext): ProgramEntry[] {
  const { machine, options } = node
  const dataFiles = etcdDataFiles(machine)
  let previous: EtcdView | undefined

  const openData = (context: ProcessContext, path: string, owner?: 'workload'): OpenDataDirectory => {
    try {
      return dataFiles.open(context.files, path, owner)
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      throw new Error(`cannot access data directory: ${error.path}: ${error.message}`, { cause: error })
    }
  }

  const start = (process: Process, context: ProcessContext): Component => {
    const line = etcdCommandLine(context)
    const flags = readEtcdFlags(context, line)
    const tls = etcdTls(context, line, 'client')
    const peerTls = etcdPeerTls(context, line)
    for (const listener of [...flags.listen!.peer, ...flags.listen!.client, ...flags.listen!.metrics]) {
      const problem = bindProblem(process.stack, listener)
      if (problem)
        throw because(new Error(problem), { reason: 'cannot-listen', address: listener.address, port: listener.port })
    }
    const data = openData(context, flags.dataDir)
    if (!data.isPersistent)
      process.journal.warning('--data-dir is not on a volume, so its data is lost when the container exits', {
        path: flags.dataDir,
      })
    const running = machine.process(process.name)!
    process.scope.onClose(() => {
      if (process.name === 'etcd') previous = running.view('etcd') ?? previous
      data.close()
    })
    const isFounding = flags.initialClusterState === 'new' && data.disk.list(`${data.dataDir}/member/`).length === 0
    // After a restore or a reset, running components hold old revisions. Jumping past those makes them relist.
    const floorAfterRestore = (clusterId: string): number =>
      process.name === 'etcd' && previous && (isFounding || previous.clusterId !== clusterId)
        ? (Math.floor(previous.revision / revisionStep) + 1) * revisionStep
        : 0
    return etcdServer({
      ...flags,
      version: (context.settings as { version?: string } | undefined)?.version?.replace(/^v|-\d+$/g, ''),
      disk: data.disk,
      dataDir: data.dataDir,
      tls,
      peerTls,
      onServing: () => notifyReady(context),
      revisionFloor: (clusterId) => Math.max(options.revisionFloor ?? 0, floorAfterRestore(clusterId)),
    })(process)
  }

  return [
    [
      'etcd',
      async (context) => {
        // The cluster's etcd uses the host network. Any other etcd belongs to a user's pod.
        if (context.stack !== machine.stack) {
          await lockDatabase(context)
          const open = (path: string): OpenDataDirectory => openData(context, path, 'workload')
          return podProgram(machine, 'etcd', (process) => podEtcd(process, context, open))(context)
        }
        await joinOnFirstBoot(node, context)
        return controlPlaneProgram(node, 'etcd', start)(context)
      },
    ],
    ['etcdctl', machineEtcdctl(machine.kernel)],
    ['etcdutl', etcdutl],
  ]
}
