import type { Usage } from '../shared/flags.ts'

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

export const livenessProbeUsage: Usage = {
  program: 'livenessprobe',
  syntax: 'go',
  simulated: { int: 'health-port', text: 'csi-address' },
}

export const registrarUsage: Usage = {
  program: 'csi-node-driver-registrar',
  syntax: 'go',
  simulated: { text: 'csi-address kubelet-registration-path plugin-registration-path' },
}

export function controllerUsage(program: string): Usage {
  const common = { float: 'kube-api-qps', int: 'kube-api-burst', text: 'csi-address' }
  const provisioner = { ...common, bool: 'enable-capacity', text: 'csi-address default-fstype' }
  return {
    program,
    syntax: 'go',
    simulated: program === 'csi-provisioner' ? provisioner : common,
    noEffect: 'capacity-ownerref-level worker-threads workers',
  }
}
