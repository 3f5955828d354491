import type { Usage } from '../../shared/flags.ts'

export const diskDriverUsage: Usage = {
  program: 'the disk CSI driver',
  syntax: 'go',
  simulated: { int: 'max-volumes-per-node v', text: 'capacity drivername endpoint nodeid' },
}

export const hostPathDriverUsage: Usage = {
  program: 'hostpathplugin',
  syntax: 'go',
  simulated: {
    bool: 'check-volume-lifecycle disable-node-expansion enable-attach enable-controller-modify-volume enable-topology',
    int: 'attach-limit maxvolumespernode v',
    text: 'accepted-mutable-parameter-names drivername endpoint max-volume-size nodeid statedir',
  },
}
