import type { PersistentVolume } from '../../../../main/api/generated/types.ts'
import { buildCommand } from '../../../../main/text/build-command.ts'
import { sentences, type Effect } from '../frame/effects.ts'
import { managerOf } from '../frame/manager-of.ts'
import { fateOf } from '../frame/volume-data.ts'
import { find, type OutlookOf } from './subject.ts'

export const ofVolume: OutlookOf<PersistentVolume> = (volume, reader) => {
  const { claimRef, persistentVolumeReclaimPolicy: policy = 'Retain', storageClassName } = volume.spec ?? {}
  const { phase, message } = volume.status ?? {}
  const provisioner = volume.metadata.annotations?.['pv.kubernetes.io/provisioned-by']
  const found = find(reader, 'StorageClass.storage.k8s.io', storageClassName)
  const claim = find(reader, 'PersistentVolumeClaim', claimRef?.name, claimRef?.namespace)
  const title = `claim ${claimRef?.namespace}/${claimRef?.name}`
  const manager = managerOf(volume, 'f:spec', 'f:persistentVolumeReclaimPolicy')
  const effects: Effect[] = [
    {
      label: 'Reclaim policy',
      text: sentences(
        `${policy}${manager ? `, set by ${manager}` : ''}.`,
        provisioner && "A provisioned volume starts with its class's policy, and can be given another.",
      ),
      objects: [found],
    },
  ]
  const patch = (body: object): string =>
    buildCommand('kubectl patch pv', [volume.metadata.name], { '-p': JSON.stringify(body) })
  if (phase === 'Failed')
    return {
      verdict: sentences(`The data is still there, because reclaiming it failed${message ? `: ${message}` : ''}.`),
      mark: 'failed',
      effects,
    }
  if (phase === 'Released' && policy === 'Retain')
    return {
      verdict: `The data stays, because the reclaim policy is Retain. Its ${title} was deleted, and no other can bind until spec.claimRef is cleared.`,
      effects,
      command: patch({ spec: { claimRef: null } }),
    }
  const fate = fateOf(volume, reader)
  if (phase === 'Released')
    return { verdict: `Its ${title} was deleted. Next, ${fate.text}.`, mark: 'pending', effects }
  if (claim) effects.push({ label: 'Claim', text: '', objects: [claim] })
  const when = claimRef ? `When ${title} is deleted` : 'It has no claim yet. When one has bound to it and is deleted'
  if (!fate.isErased) return { verdict: `${when}, ${fate.text}.`, effects }
  return {
    verdict: `${when}, ${fate.text}. To keep it, change the policy first.`,
    effects,
    command: patch({ spec: { persistentVolumeReclaimPolicy: 'Retain' } }),
  }
}
