import type { NetworkClient, NetworkObstacle } from '../../../preload/contract/topics/node-network.ts'
import { nameIn } from './story.ts'

export const clientName = ({ pod, machine }: NetworkClient): string =>
  pod ? `Pod ${nameIn(pod)}` : machine === 'host' ? 'This computer' : `Machine ${machine}`

/** Why a packet was not delivered, as a label and as a sentence. */
export const obstacleTexts: Readonly<Record<NetworkObstacle, readonly [label: string, sentence: string]>> = {
  'no-rule': ['no rule', 'No rule on the node matches that address and port.'],
  'no-endpoints': ['no endpoints', 'The Service had no ready endpoints, so its rule rejected the packet.'],
  'no-local-endpoints': ['none local', 'The Service’s traffic policy is Local, and it had no endpoint on this node.'],
  'source-range': ['dropped', 'The client is not in the Service’s loadBalancerSourceRanges.'],
  filter: ['blocked', 'A NetworkPolicy or a firewall rule blocked the packet.'],
  down: ['node off', 'The endpoint’s node is powered off.'],
  partition: ['unreachable', 'The network to the endpoint’s node is partitioned.'],
  'no-route': ['no route', 'A machine on the way there or back has no route to the pod’s subnet.'],
  'no-host': ['no such pod', 'The rule leads to an address that no pod has.'],
  'no-listener': ['port closed', 'Nothing listens on the endpoint’s port.'],
}
