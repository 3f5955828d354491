/** The changes that several rulings offer. */
import { proseList } from '../../../../api/machinery/prose-list.ts'
import { prose } from '../../../../text/marked-text.ts'
import { code } from '../../diagnosis.ts'
import { volumeFiles } from '../../rules/container-inputs.ts'
import type { PodContainer } from '../../rules/container-subject.ts'
import { containerPatch, isBelow, volumeNameFor, type Case, type Mounted, type Ruling, type SpecPatch } from './case.ts'

type Offer = Pick<Ruling, 'advice' | 'patch'>

const keysMax = 8

/** An emptyDir on each directory that the program writes to, if that hides nothing. */
export function scratchVolumes({ subject, emptyDirectory, needs, path }: Case): Offer | undefined {
  const declared = needs?.directories ?? []
  const directories = declared.some((each) => isBelow(path, each)) ? declared : emptyDirectory && [emptyDirectory]
  if (!directories) return undefined
  const volumeMounts = directories.map((mountPath) => ({ name: volumeNameFor(subject, mountPath), mountPath }))
  return {
    advice: prose`Mount an ${code('emptyDir')} volume at ${proseList(directories.map(code))}`,
    patch: {
      ...containerPatch(subject, { volumeMounts }),
      volumes: volumeMounts.map(({ name }) => ({ name, emptyDir: {} })),
    },
  }
}

/** Mounts each file of a ConfigMap or Secret by itself. With `onEmptyDir`, their directory becomes writable. */
export function singleFiles(subject: PodContainer, { mount, volume }: Mounted, onEmptyDir = false): Offer | undefined {
  const names = volumeFiles(subject, volume).map(([name]) => name)
  if (mount.subPath || mount.subPathExpr || volume.projected || names.length === 0 || names.length > keysMax)
    return undefined
  const { name, mountPath } = mount
  const files = names.map((subPath) => ({ name, mountPath: `${mountPath.replace(/\/$/, '')}/${subPath}`, subPath }))
  const only = names.length > 2 ? 'each file separately' : prose`only ${proseList(names.map(code))}`
  if (!onEmptyDir)
    return {
      advice: prose`Use ${code('subPath')} to mount ${only}, instead of the whole volume`,
      patch: containerPatch(subject, { volumeMounts: [{ mountPath, $patch: 'delete' }, ...files] }),
    }
  const scratch = volumeNameFor(subject, mountPath)
  const patch: SpecPatch = {
    ...containerPatch(subject, { volumeMounts: [{ mountPath, name: scratch, readOnly: null }, ...files] }),
    volumes: [{ name: scratch, emptyDir: {} }],
  }
  return {
    advice: prose`Mount an ${code('emptyDir')} volume at ${code(mountPath)}. Inside it, use ${code('subPath')} to mount ${only}`,
    patch,
  }
}
