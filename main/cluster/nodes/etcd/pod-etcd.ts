import { defaultListeners, etcdServer } from '../../../control-plane/etcd/server.ts'
import type { Process, Program } from '../../../kernel/machine.ts'
import type { Endpoint } from '../../../kernel/network/connection.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { goFlagValue } from '../../../programs/lib/go-flags.ts'
import type { OpenDataDirectory } from './data-files.ts'

/** An etcd in a user's pod. Its data outlasts the container if its data directory is on a volume. */
export function podEtcd(
  process: Process,
  context: ProcessContext,
  openData: (path: string) => OpenDataDirectory,
): Program {
  const setting = (flag: string): string =>
    goFlagValue(context, flag) || context.env.get(`ETCD_${flag.toUpperCase().replaceAll('-', '_')}`) || ''
  const listeners = (flag: string, usual: readonly Endpoint[]): readonly Endpoint[] => {
    const ports = new Set([...setting(flag).matchAll(/:(\d+)(?:,|$)/g)].map(([, port]) => Number(port)))
    return ports.size > 0 ? [...ports].map((port) => ({ address: '*', port })) : usual
  }
  const path = setting('data-dir')
  const data = path ? openData(context.path(path)) : temporaryData(process, context)
  process.scope.onClose(() => data.close())
  return etcdServer({
    name: setting('name') || 'default',
    disk: data.disk,
    dataDir: data.dataDir,
    listen: {
      client: listeners('listen-client-urls', defaultListeners.client),
      peer: listeners('listen-peer-urls', defaultListeners.peer),
      metrics: listeners('listen-metrics-urls', defaultListeners.metrics),
    },
  })(process)
}

/** For an etcd that names no data directory. */
function temporaryData({ name, disk }: Process, context: ProcessContext): OpenDataDirectory {
  const dataDir = `var/lib/containers/${name}-${context.containerStartedAt}`
  return {
    disk,
    dataDir,
    isPersistent: false,
    close() {
      for (const path of disk.list(`${dataDir}/`)) disk.remove(path)
    },
  }
}
