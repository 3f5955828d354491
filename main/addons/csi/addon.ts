import type { Addon } from '../shared/addon.ts'
import { volumeSnapshotsEntry } from './catalogue.ts'
import { diskDriver } from './drivers/disk-driver.ts'
import { hostPathDriver } from './drivers/hostpath-driver.ts'
import { csiLivenessProbe } from './liveness-probe.ts'
import { nodeDriverRegistrar } from './node-driver-registrar.ts'
import { sidecarProgram, snapshotControllerProgram } from './sidecars.ts'

/** Two CSI drivers, the sidecars that run beside any driver, and the snapshot controller. */
export const csi: Addon = {
  catalogue: { 'volume-snapshots': volumeSnapshotsEntry },
  programs: {
    'csi-disk-driver': () => diskDriver,
    'csi-hostpath-driver': () => hostPathDriver,
    'csi-liveness-probe': () => csiLivenessProbe,
    'csi-node-driver-registrar': () => nodeDriverRegistrar,
    'csi-attacher': (node) => sidecarProgram(node, 'csi-attacher'),
    'csi-provisioner': (node) => sidecarProgram(node, 'csi-provisioner'),
    'csi-resizer': (node) => sidecarProgram(node, 'csi-resizer'),
    'csi-snapshotter': (node) => sidecarProgram(node, 'csi-snapshotter'),
    'snapshot-controller': snapshotControllerProgram,
  },
}
