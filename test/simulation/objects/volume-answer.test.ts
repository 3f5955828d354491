/** Holds "What happens to its data?" against what a lab does when the claim is deleted. */
import { expect, test } from 'vitest'
import { labSnapshot } from '../../../main/cluster/lab-snapshot.ts'
import type { KindName } from '../../../main/explain/diagnosis/snapshot.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { previewOf } from '../../../renderer/objects/answers/deletion/preview.ts'
import { outlooks } from '../../../renderer/objects/answers/outlook/outlooks.ts'
import { loadKinds } from '../../../renderer/shared/api/kinds.ts'
import { readerOf } from '../../../renderer/testing/object-reader.ts'
import { adminShell, apply } from '../support/admin-shell.ts'
import { bootedLab } from '../support/simulated-lab.ts'

const affinity =
  'nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/os, operator: Exists}]}]}}'
const sources: Record<string, (name: string) => string> = {
  host: (name) => `hostPath: {path: /mnt/${name}}`,
  tmp: (name) => `hostPath: {path: /tmp/${name}}`,
  local: (name) => `local: {path: /mnt/${name}}, ${affinity}`,
  nfs: (name) => `nfs: {server: nfs, path: /mnt/${name}}`,
  csi: (name) => `csi: {driver: absent.example.com, volumeHandle: ${name}}`,
}
const claim = (name: string, spec: string): string => `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: ${name}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, ${spec}}`

test('wording: the verdict for each type of volume and each policy', { timeout: 120_000 }, async () => {
  await loadKinds()
  const lab = await bootedLab({ workers: 0, freeze: false })
  const { ok } = adminShell(() => lab)
  const documents = Object.entries(sources).flatMap(([type, source]) =>
    ['Retain', 'Delete', 'Recycle'].flatMap((policy) => {
      const name = `${type}-${policy.toLowerCase()}`
      const spec = `capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: ${policy}`
      return [
        `apiVersion: v1\nkind: PersistentVolume\nmetadata: {name: ${name}}\nspec: {${spec}, ${source(name)}}`,
        claim(name, `storageClassName: "", volumeName: ${name}`),
      ]
    }),
  )
  const user = `apiVersion: v1\nkind: Pod\nmetadata: {name: user}
spec: {nodeSelector: {}, tolerations: [{operator: Exists}], containers: [{name: c, image: nginx}], volumes: [{name: v, persistentVolumeClaim: {claimName: provisioned}}]}`
  await ok(`${apply([...documents, claim('provisioned', ''), user].join('\n---\n'))}
    kubectl wait pvc --all --for=jsonpath={.status.phase}=Bound --timeout=120s; kubectl delete pod user`)
  const read = (...kinds: KindName[]): ApiObject[] => kinds.flatMap((kind) => labSnapshot(lab.cluster).list(kind))
  const objects = read('PersistentVolume', 'PersistentVolumeClaim', 'StorageClass')
  const reader = readerOf(objects)
  const volumes = objects.filter(({ kind }) => kind === 'PersistentVolume')
  const specOf = ({ spec }: ApiObject) => spec as { hostPath?: { path: string }; claimRef: { name: string } }
  const fileOf = (volume: ApiObject): string =>
    `${specOf(volume).hostPath?.path ?? `/mnt/${volume.metadata.name}`}/file`
  const files = volumes.map(fileOf).join(' ')
  await ok(`for file in ${files}; do mkdir -p $(dirname $file); touch $file; done; kubectl delete pvc --all; sleep 60`)
  const kept = (await ok(`ls ${files} 2>/dev/null || true`)).split(/\s+/)
  const left = read('PersistentVolume')

  expect([volumes.length, kept.length]).toEqual([16, 15])
  for (const volume of volumes) {
    const { verdict } = outlooks.reclaim(volume, reader, () => 0)
    const status = left.find(({ metadata }) => metadata.name === volume.metadata.name)?.status as
      { phase: string } | undefined
    const isKept = kept.includes(fileOf(volume))
    expect(verdict).toContain(isKept ? 'the data stays' : 'the data is erased')
    expect(/becomes (\w+)/.exec(verdict)?.[1], verdict).toBe(status?.phase)
    const own = objects.find(
      ({ kind, metadata }) => kind === 'PersistentVolumeClaim' && metadata.name === specOf(volume).claimRef.name,
    )!
    expect(/is lost/.test(previewOf(own, reader, 'Background').verdict), verdict).toBe(!isKept)
  }
  expect(lab.cluster.kernel.notes.list().entries.map(({ feature }) => feature)).toContain('the reclaim policy Recycle')
})
