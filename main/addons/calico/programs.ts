import { nodeKind } from '../../api/kinds/core/cluster/node.ts'
import { addressAt, cidrText, maskedNetwork, parseCidr } from '../../api/machinery/ip.ts'
import { hosted, inClusterClient } from '../../node/network/in-cluster.ts'
import { PolicyAgent } from '../../node/network/policy/policy-agent.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import type { AddonNode, AddonSpec } from '../shared/addon.ts'
import { openFlags } from '../shared/flags.ts'

const nodeNamePath = '/var/lib/calico/nodename'
const ownAgent = 'kube-network-policies'
const blockPrefixLength = 24

/** calico-node: registers the node for the CNI plugin, and enforces NetworkPolicies. The lab routes pods itself. */
export function calicoNode({ machine, network, spec }: AddonNode): Program {
  return async (context) => {
    const { env, files, hostname } = context
    const { flags, args } = openFlags(context)
    const [option] = [...flags.keys(), ...args]
    if (option !== undefined) return helper(context, option)
    const host = hosted(context, 'calico-node')
    const { journal } = host
    const client = inClusterClient(context, 'calico-node')
    const name = env.get('NODENAME') ?? hostname
    const node = await client
      .get(nodeKind, name)
      .catch((err: unknown) => journal.error('Unable to query node configuration', { err }))
    if (!node) return 1
    // Calico has its own IPAM, so it also works where kubeadm was given no pod network.
    if (!node.spec?.podCIDR) network.usePodCidrs(blockOf(spec, context.stack.machine))
    files.makeDirectory('/var/lib/calico', { parents: true })
    files.write(nodeNamePath, name)
    journal.info(`Using node name: ${name}`)
    journal.info('Calico node started successfully')
    context.notSimulated(
      "Calico's data plane",
      'BGP, encapsulation, IPPools and its own policy kinds have no effect; Kubernetes NetworkPolicies apply',
      { manual: 'addons.md' },
    )
    // A node has one policy filter, so Felix takes it over only while the lab's own agent is not running.
    const enforce = (): void => void (machine.process(ownAgent) ?? new PolicyAgent(host, client, network))
    context.scope.onClose(
      machine.onEvent(
        ({ type, process }) => type === 'process-ended' && process?.name === ownAgent && machine.poweredOn && enforce(),
      ),
    )
    enforce()
    await context.untilSignal('TERM', 'INT')
    return 0
  }
}

/** The calico-node binary also serves as the pod's init container, probes and preStop hook. */
async function helper(context: ProcessContext, option: string): Promise<number> {
  const { files, stderr } = context
  if (/^--(?:init|shutdown)$/.test(option)) return 0
  const isProbe = /^--(?:felix|bird6?)-(?:live|ready)$/.test(option)
  if (isProbe && files.exists(nodeNamePath)) return 0
  if (isProbe) await stderr.write('calico/node is not ready\n')
  else context.notSimulated(`calico-node ${option}`, 'the command fails', { manual: 'addons.md', fatal: true })
  return 1
}

/** The node's block of the lab's pod CIDR. */
function blockOf({ podCidr, machines }: AddonSpec, machine: string): string[] {
  const index = machines.findIndex(({ name }) => name === machine)
  const range = parseCidr(podCidr.split(',')[0]!)
  const address =
    range && index >= 0 ? addressAt(maskedNetwork(range), index * 2 ** (32 - blockPrefixLength)) : undefined
  return address?.family === 4 ? [cidrText({ address, prefixLength: blockPrefixLength })] : []
}
