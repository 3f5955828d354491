import { lazyProgram } from '../../node/runtime/processes/lazy-program.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import type { Addon, AddonNode } from '../shared/addon.ts'
import { volumeSnapshotsEntry } from './catalogue.ts'
import type { SidecarName } from './sidecars.ts'

function sidecar(name: SidecarName): (node: AddonNode) => Program {
  return (node) => lazyProgram(async () => (await import('./sidecars.ts')).sidecarProgram(node, name))
}

/** Two CSI drivers, the sidecars that run beside any driver, and the snapshot controller. */
export const csi: Addon = {
  catalogue: { 'volume-snapshots': volumeSnapshotsEntry },
  programs: {
    'csi-disk-driver': () => lazyProgram(async () => (await import('./drivers/disk-driver.ts')).diskDriver),
    'csi-hostpath-driver': (node) =>
      lazyProgram(async () => (await import('./drivers/hostpath-driver.ts')).hostPathDriver(node)),
    'csi-liveness-probe': () => lazyProgram(async () => (await import('./liveness-probe.ts')).csiLivenessProbe),
    'csi-node-driver-registrar': () =>
      lazyProgram(async () => (await import('./node-driver-registrar.ts')).nodeDriverRegistrar),
    'csi-attacher': sidecar('csi-attacher'),
    'csi-provisioner': sidecar('csi-provisioner'),
    'csi-resizer': sidecar('csi-resizer'),
    'csi-snapshotter': sidecar('csi-snapshotter'),
    'snapshot-controller': (node) =>
      lazyProgram(async () => (await import('./sidecars.ts')).snapshotControllerProgram(node)),
  },
}
