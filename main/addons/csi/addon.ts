import { lazyProgram } from '../../node/runtime/processes/lazy-program.ts'
import type { Addon } from '../shared/addon.ts'
import { volumeSnapshotsEntry } from './catalogue.ts'

/** Two CSI drivers, the sidecars that run beside any driver, and the snapshot controller. */
export const csi: Addon = {
  catalogue: { 'volume-snapshots': volumeSnapshotsEntry },
  programs: {
    'csi-disk-driver': () => lazyProgram(async () => (await import('./drivers/disk-driver.ts')).diskDriver),
    'csi-hostpath-driver': () => lazyProgram(async () => (await import('./drivers/hostpath-driver.ts')).hostPathDriver),
    'csi-liveness-probe': () => lazyProgram(async () => (await import('./liveness-probe.ts')).csiLivenessProbe),
    'csi-node-driver-registrar': () =>
      lazyProgram(async () => (await import('./node-driver-registrar.ts')).nodeDriverRegistrar),
    'csi-attacher': (node) =>
      lazyProgram(async () => (await import('./sidecars.ts')).sidecarProgram(node, 'csi-attacher')),
    'csi-provisioner': (node) =>
      lazyProgram(async () => (await import('./sidecars.ts')).sidecarProgram(node, 'csi-provisioner')),
    'csi-resizer': (node) =>
      lazyProgram(async () => (await import('./sidecars.ts')).sidecarProgram(node, 'csi-resizer')),
    'csi-snapshotter': (node) =>
      lazyProgram(async () => (await import('./sidecars.ts')).sidecarProgram(node, 'csi-snapshotter')),
    'snapshot-controller': (node) =>
      lazyProgram(async () => (await import('./sidecars.ts')).snapshotControllerProgram(node)),
  },
}
