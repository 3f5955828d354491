import { EtcdError } from '../../../control-plane/etcd/client.ts'
import { etcdClient } from '../../../control-plane/etcd/network-client.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import type { NodeContext } from './node-context.ts'

/**
 * A marker file on the node's disk. Once it exists, the user manages membership: a removed member does not rejoin by
 * itself.
 */
const joinedMarker = 'etcd-joined'

/** The etcd step of `kubeadm join --control-plane` for a preinstalled node: adds it as a learner, resolves so that its
 *  member can start, and promotes that once it has caught up. An HA lab of version 0.1 grows the same way. */
export async function joinOnFirstBoot({ machine, spec, options }: NodeContext, context: ProcessContext): Promise<void> {
  const controlPlanes = options.spec.machines.filter(({ role }) => role === 'control-plane')
  const position = controlPlanes.findIndex(({ name }) => name === spec.name)
  if (options.spec.bare || position <= 0 || machine.disk.read(joinedMarker)) return
  const { stack, clock, scope } = context
  const etcd = etcdClient(
    { name: 'kubeadm', stack, clock, scope, kernel: machine.kernel },
    controlPlanes.slice(0, position).map(({ address }) => ({ address, port: 2379 })),
  )
  const peerUrl = `https://${spec.address}:2380`
  const retry = async (step: () => Promise<boolean>): Promise<void> => {
    for (let attempt = 1; ; attempt++) {
      try {
        if (await step()) return
      } catch (error) {
        if (!(error instanceof EtcdError)) throw error
        if (attempt % 100 === 0) await context.stderr.write(`waiting to join the etcd cluster: ${error.message}\n`)
      }
      await clock.sleep(attempt < 100 ? 20 : 1_000)
    }
  }
  await retry(async () => {
    // A serializable read, because after an interrupted join the quorum may already need this member.
    const members = await etcd.memberList()
    if (members.some(({ peerUrls }) => peerUrls.includes(peerUrl))) return true
    // Nodes join in order, because each --initial-cluster lists the nodes before it.
    if (members.length < position) return false
    await etcd.changeMember({ action: 'add', peerUrls: [peerUrl], isLearner: true })
    return true
  })
  void retry(async () => {
    const self = (await etcd.memberList(true)).find(({ peerUrls }) => peerUrls.includes(peerUrl))
    if (self?.isLearner) await etcd.changeMember({ action: 'promote', id: self.id })
    await machine.disk.replace(joinedMarker, new Uint8Array(0))
    return true
  }).catch((error: Error) => machine.disk.report(`cannot record that ${spec.name} joined etcd: ${error.message}`))
}
