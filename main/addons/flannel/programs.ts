import { nodeKind } from '../../api/kinds/core/cluster/node.ts'
import { isInNetwork } from '../../api/machinery/ip.ts'
import { textResponse } from '../../kernel/http.ts'
import { hosted, inClusterClient } from '../../node/network/in-cluster.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { withFlags, type Usage } from '../shared/flags.ts'

const subnetPath = '/run/flannel/subnet.env'

const usage: Usage = {
  program: 'flanneld',
  syntax: 'go',
  simulated: { int: 'healthz-port' },
  noEffect: 'ip-masq kube-subnet-mgr',
}

/** Flannel's node agent: checks the node's pod CIDR against its network and records it for the CNI plugin. The
 *  simulated network routes between nodes, so there is no VXLAN device. */
export const flanneld: Program = withFlags(usage, async (context, flags) => {
  const { journal } = hosted(context, 'flanneld')
  try {
    await registerSubnet(context)
  } catch (error) {
    journal.error(`Error registering network: ${(error as Error).message}`)
    return 1
  }
  const healthPort = flags.number('healthz-port', 0)
  if (healthPort > 0) context.serveHttp(healthPort, (exchange) => exchange.respond(textResponse(200, 'ok')))
  journal.info(`Wrote subnet file to ${subnetPath}`)
  context.notSimulated("Flannel's backend", 'packets between nodes are routed without encapsulation', {
    manual: 'addons.md',
  })
  await context.untilSignal('TERM', 'INT')
  return 0
})

async function registerSubnet(context: ProcessContext): Promise<void> {
  const { files, hostname } = context
  const { Network: network = '' } = JSON.parse(files.readText('/etc/kube-flannel/net-conf.json')) as {
    Network?: string
  }
  const subnet = (await inClusterClient(context, 'flanneld').get(nodeKind, hostname)).spec?.podCIDR
  if (!subnet) throw new Error(`failed to acquire lease: node "${hostname}" pod cidr not assigned`)
  if (!isInNetwork(subnet.split('/')[0]!, network))
    throw new Error(
      `failed to acquire lease: subnet "${network}" specified in the flannel net config ` +
        `doesn't contain "${subnet}" PodCIDR of the "${hostname}" node`,
    )
  files.makeDirectory('/run/flannel', { parents: true })
  files.write(
    subnetPath,
    `FLANNEL_NETWORK=${network}\nFLANNEL_SUBNET=${subnet.replace('.0/', '.1/')}\n` +
      `FLANNEL_MTU=1450\nFLANNEL_IPMASQ=true\n`,
  )
}
