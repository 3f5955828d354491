import { NotSimulatedError } from '../../../kernel/not-simulated.ts'

/** Volume types that a real kubelet mounts, itself or through a CSI driver. */
const notSimulatedTypes: readonly string[] = `awsElasticBlockStore azureDisk azureFile cinder fc flexVolume
  gcePersistentDisk iscsi nfs portworxVolume vsphereVolume`.split(/\s+/)

/** Throws NotSimulatedError if a pod's volume or a PersistentVolume's spec has one of those types. */
export function refuseMissingPlugin(source: object): void {
  const type = notSimulatedTypes.find((each) => each in source)
  if (type === undefined) return
  throw new NotSimulatedError(
    `the ${type} volume type`,
    'the pod does not start; use a local, hostPath or CSI volume',
    {
      manual: 'differences.md#nodes-and-storage',
    },
  )
}
