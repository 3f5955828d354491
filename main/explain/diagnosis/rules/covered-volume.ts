import type { CoveredVolume } from '../../../../preload/contract/images.ts'
import { prose } from '../../../text/marked-text.ts'
import { code, evidence, type Diagnosis } from '../diagnosis.ts'
import type { Snapshot } from '../snapshot.ts'
import { podField } from '../suspects.ts'
import { fixStep } from './advice.ts'

/** Reports persistent storage that is mounted above a VOLUME of the image, and so does not get its data. */
export function diagnoseCoveredVolume(covered: CoveredVolume, snapshot: Snapshot): Diagnosis | undefined {
  const { namespace, container, volume, mountPath, hidesFiles } = covered
  const pod = snapshot.get('Pod', covered.pod, namespace)
  if (!pod?.spec || pod.metadata.deletionTimestamp || snapshot.sources.hidesDiagnoses()) return undefined
  const index = pod.spec.containers.findIndex(({ name }) => name === container)
  const { image, volumeMounts = [] } = pod.spec.containers[index] ?? {}
  const mountIndex = volumeMounts.findIndex((each) => each.mountPath === mountPath)
  const source = pod.spec.volumes?.find(({ name }) => name === volumeMounts[mountIndex]?.name)
  if (!source || !(source.persistentVolumeClaim ?? source.hostPath ?? source.nfs)) return undefined
  const storage = source.persistentVolumeClaim ? 'The claim' : 'The volume'
  const suspect = podField(pod, ['spec', 'containers', index, 'volumeMounts', mountIndex, 'mountPath'], snapshot)
  const subPath = subPathOf(covered, volumeMounts[mountIndex]?.subPath)
  const mount = prose`${code('mountPath')} to ${code(volume)} and ${code('subPath')} to ${code(subPath)}`
  const loss = hidesFiles
    ? prose`${storage} has files in its directory ${code(subPath)}, but the container cannot see them.`
    : prose`The files in ${code(volume)} are stored with the container, and are lost when it restarts or its pod is replaced.`
  return {
    origin: pod,
    code: 'covered-volume',
    reason: 'Data not on the volume',
    warning: true,
    cause: prose`${loss} Image ${code(image)} declares ${hidesFiles ? code(volume) : 'that directory'} as a ${code('VOLUME')}, so the runtime mounts a new directory there. ${storage} is mounted at the parent directory ${code(mountPath)}, so it does not receive ${hidesFiles ? 'new' : 'the'} files.`,
    suspects: [suspect],
    evidence: evidence(`Image ${image}`, `VOLUME ${volume}`),
    next: fixStep(
      suspect,
      prose`Copy the files that you need out of the container, because this change replaces it. Then set ${mount}`,
      pod,
      snapshot,
    ),
  }
}

/** The VOLUME's directory in the mounted volume. It exists even without files, so the volume's root is not empty. */
function subPathOf({ volume, mountPath }: CoveredVolume, subPath = ''): string {
  return `${subPath}/${volume.slice(mountPath.replace(/\/$/, '').length)}`.split('/').filter(Boolean).join('/')
}
