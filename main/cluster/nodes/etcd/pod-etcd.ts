import { etcdServer } from '../../../control-plane/etcd/server.ts'
import type { Process, Program } from '../../../kernel/machine.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { readEtcdCommandLine } from './flag-names.ts'

/** An etcd in a user's pod. Its data is deleted when the container exits. */
export function podEtcd(process: Process, context: ProcessContext): Program {
  const directory = `var/lib/containers/${process.name}-${context.containerStartedAt}`
  process.scope.onClose(() => {
    for (const path of process.disk.list(`${directory}/`)) process.disk.remove(path)
  })
  return etcdServer({
    name: readEtcdCommandLine(context.argv, context.env).text('name') ?? 'default',
    dataDir: directory,
  })(process)
}
