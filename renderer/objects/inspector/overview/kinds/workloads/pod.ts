import type { Pod } from '../../../../../../main/api/generated/types.ts'
import { facts } from '../../../../parts/section.ts'
import { labelChips, lines, link, words } from '../../../../parts/value.ts'
import { defineOverview } from '../../overview.ts'
import { amountText } from '../../../../parts/sections/amounts.ts'
import { podSpecSections } from '../../sections/pod-spec.ts'

export const overview = defineOverview<Pod>('Pod', (pod, context) => {
  const { spec, status } = pod
  const { usage } = context
  return [
    facts('', pod, {
      Phase: 'status.phase',
      Reason: 'status.reason',
      Message: ['status.message', words(status?.message)],
      'Pod IP': ['status.podIPs', lines(status?.podIPs?.map(({ ip }) => ip)) ?? status?.podIP ?? words('None')],
      Node: ['spec.nodeName', link('Node', spec?.nodeName) ?? words('Not scheduled')],
      'Nominated node': ['status.nominatedNodeName', link('Node', status?.nominatedNodeName)],
      'Host IP': ['status.hostIPs', lines(status?.hostIPs?.map(({ ip }) => ip)) ?? status?.hostIP],
      'QoS class': 'status.qosClass',
      Usage: [
        '',
        usage && labelChips({ cpu: amountText('cpu', usage.cpu), memory: amountText('memory', usage.memory) }),
      ],
      Started: 'status.startTime',
    }),
    ...podSpecSections(pod, context),
  ]
})
