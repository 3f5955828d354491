import {
  causedBy,
  code,
  eventEvidence,
  evidence,
  kubectl,
  listStep,
  type Context,
  type RuleResult,
} from '../diagnosis.ts'
import type { Stored } from '../snapshot.ts'

export function diagnoseClaim(claim: Stored<'PersistentVolumeClaim'>, context: Context): RuleResult {
  const { snapshot } = context
  const { phase = 'Pending' } = claim.status ?? {}
  if (phase === 'Bound') return undefined
  const { storageClassName: className = '', volumeName, accessModes = [], resources } = claim.spec ?? {}
  const [event] = snapshot.events(claim, /Failed|Mismatch|Lost|Misbound/)
  const volumes = snapshot.list('PersistentVolume').filter(({ spec }) => (spec?.storageClassName ?? '') === className)
  const finding = (
    cause: string,
    next = listStep('pv', '', 'Compare with the class, size and access modes of the volumes'),
  ): RuleResult => ({
    reason: `Claim ${phase.toLowerCase()}`,
    cause,
    evidence: [
      ...evidence(
        'Request',
        `${resources?.requests?.['storage']}, ${accessModes.join(', ')}, class ${className || 'none'}`,
      ),
      ...eventEvidence(event),
      ...volumes
        .slice(0, 3)
        .flatMap(({ metadata, spec, status }) =>
          evidence(
            `Volume ${metadata.name}`,
            `${spec?.capacity?.['storage']}, ${spec?.accessModes?.join(', ')}, ${status?.phase}`,
          ),
        ),
    ],
    next,
  })
  if (volumeName && snapshot.lacks('PersistentVolume', volumeName))
    return finding(`The claim names PersistentVolume ${code(volumeName)}, which does not exist.`)
  if (className && volumes.length === 0 && snapshot.lacks('StorageClass', className))
    return finding(
      `The claim requests StorageClass ${code(className)}, which does not exist.`,
      listStep('storageclasses', '', 'List the classes that exist'),
    )
  const storageClass = snapshot.get('StorageClass', className)
  const hasConsumer = claim.metadata.annotations?.['volume.kubernetes.io/selected-node'] !== undefined
  if (!volumeName && storageClass?.volumeBindingMode === 'WaitForFirstConsumer' && !hasConsumer) return undefined
  if (!event && (!snapshot.knows('StorageClass') || snapshot.secondsSince(claim.metadata.creationTimestamp) < 30))
    return undefined
  const stopped = causedBy(
    context,
    [snapshot.get('Lease', 'kube-controller-manager', 'kube-system')],
    'The claim is not bound.',
  )
  if (stopped) return stopped
  if (!snapshot.knows('StorageClass') || !snapshot.knows('PersistentVolume'))
    return finding(
      'The claim is not bound. Volumes or StorageClasses cannot be read, so only its events can say why.',
      kubectl('describe', claim, 'Read its events'),
    )
  if (volumeName) return finding(`PersistentVolume ${code(volumeName)} is already bound or does not satisfy the claim.`)
  if (!storageClass || storageClass.provisioner === 'kubernetes.io/no-provisioner')
    return finding('No available PersistentVolume matches the claim, and it has no provisioner to create one.')
  return finding(
    `Provisioner ${code(storageClass.provisioner)} ` +
      `${event ? 'failed to create the volume' : 'has not created the volume and may not be running'}.`,
    kubectl('describe', claim, 'Read the provisioning events'),
  )
}
