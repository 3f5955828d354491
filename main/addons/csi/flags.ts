import type { Usage } from '../shared/flags.ts'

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
