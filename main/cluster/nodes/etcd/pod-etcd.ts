import { etcdServer } from '../../../control-plane/etcd/server.ts'
import type { Process, Program } from '../../../kernel/machine.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { goFlagValue } from '../../../programs/lib/go-flags.ts'

/** An etcd in a user's pod. Its data is deleted when the container exits. */
export function podEtcd(process: Process, context: ProcessContext): Program {
  const directory = `var/lib/containers/${process.name}-${context.containerStartedAt}`
  process.scope.onClose(() => {
    for (const path of process.disk.list(`${directory}/`)) process.disk.remove(path)
  })
  return etcdServer({
    name: goFlagValue(context, 'name') || context.env.get('ETCD_NAME') || 'default',
    dataDir: directory,
  })(process)
}
