/** Refusals that come from how something is mounted. */
import { isNear } from '../../../../api/machinery/nearest-name.ts'
import { prose, type Prose } from '../../../../text/marked-text.ts'
import { code } from '../../diagnosis.ts'
import { alternativesText, withoutValue } from '../../rules/advice.ts'
import { mountedFiles, volumeFiles } from '../../rules/container-inputs.ts'
import { containerField, type PodContainer } from '../../rules/container-subject.ts'
import {
  askedAt,
  containerPatch,
  mountsField,
  nameOf,
  type Case,
  type Mounted,
  type ReasonOf,
  type Ruling,
} from './case.ts'
import { scratchVolumes, singleFiles } from './patches.ts'
import { podField } from '../../suspects.ts'

function inProjectedVolume(refusal: Case<ReasonOf<'read-only'>>, mounted: Mounted): Ruling {
  const { subject, reason, path } = refusal
  const isOwnFile = reason.changesAttributes || mountedFiles(subject).some((file) => file.path === path)
  const asked = askedAt(refusal)
  const advice =
    reason.changesAttributes && asked.length > 0
      ? "Remove that step from the command, and set the volume's `defaultMode` instead"
      : 'Use an init container to copy the files to an `emptyDir` volume, and mount that volume instead'
  return {
    title: 'The volume is read-only',
    why: prose`That path is in ${mounted.title}, and this type of volume is always read-only.`,
    suspects: [mounted.mountField(), withoutValue(mounted.volumeField()), ...asked],
    ...((!isOwnFile && singleFiles(subject, mounted, true)) || { advice }),
  }
}

/** A pod has its own copy of these parameters. */
const namespacedParameters = /^\/proc\/sys\/(?:net\/|fs\/mqueue\/|kernel\/(?:shm|msg|sem))/

function kernelParameter({ subject, path }: Case): Ruling {
  const common = {
    title: '/proc/sys is read-only',
    why: prose`The container runtime mounts ${code('/proc/sys')} read-only.`,
  }
  const privileged = containerField(subject, ['securityContext', 'privileged'])
  if (!namespacedParameters.test(path))
    return {
      ...common,
      why: prose`${common.why} This kernel parameter applies to the whole node.`,
      suspects: [privileged],
      advice: 'Set the parameter on the node, or in a privileged init container',
    }
  const sysctls = withoutValue(podField(subject.object, 'spec.securityContext.sysctls', subject.snapshot))
  return {
    ...common,
    suspects: [sysctls, privileged],
    advice: "Set the parameter in the pod's `securityContext.sysctls` instead",
  }
}

export function ruleOnReadOnly(refusal: Case<ReasonOf<'read-only'>>): Ruling {
  const { subject, mount, mounted, path } = refusal
  if (mounted?.isProjected || mounted?.volume.image) return inProjectedVolume(refusal, mounted)
  if (mounted) {
    const { name, persistentVolumeClaim: claim } = mounted.volume
    const { mountPath, readOnly } = mounted.mount
    const suspects = [
      ...(readOnly ? [mounted.mountField('readOnly')] : []),
      ...(claim?.readOnly ? [mounted.volumeField('persistentVolumeClaim', 'readOnly')] : []),
    ]
    const patch = {
      ...(readOnly && containerPatch(subject, { volumeMounts: [{ mountPath, readOnly: false }] })),
      ...(claim?.readOnly && { volumes: [{ name, persistentVolumeClaim: { readOnly: false } }] }),
    }
    const title = 'The volume is mounted read-only'
    const why = prose`That path is in ${mounted.title}, which is mounted read-only.`
    if (suspects.length > 0) return { title, why, suspects, advice: 'Set `readOnly` to `false` for the volume', patch }
    return { title, why, suspects: [withoutValue(mounted.volumeField())], advice: 'Use a writable volume' }
  }
  if (mount?.path === '/proc/sys') return kernelParameter(refusal)
  if (mount || !subject.spec.securityContext?.readOnlyRootFilesystem)
    return {
      title: `${mount?.path ?? nameOf(path)} is read-only`,
      why: mount ? prose`The container runtime mounts ${code(mount.path)} read-only.` : '',
      suspects: [],
      advice: 'Make the program write to another path',
    }
  return {
    title: 'The root file system is read-only',
    why: prose`The container has ${code('readOnlyRootFilesystem')}, so it can write only to volumes. No volume is mounted at that path.`,
    suspects: [containerField(subject, ['securityContext', 'readOnlyRootFilesystem']), mountsField(subject)],
    ...(scratchVolumes(refusal) ?? { advice: 'Mount a volume at the path that the program writes to' }),
  }
}

/** The volume's ConfigMap or Secret has `key`, and its `items` leave that out or give it another name. */
export function omittedKey(subject: PodContainer, mounted: Mounted, key: string): Ruling | undefined {
  const { volume } = mounted
  const sources = volume.projected?.sources ?? [volume]
  for (const [index, each] of sources.entries()) {
    const type = each.configMap ? 'configMap' : 'secret'
    const { items = [], ...named } = each[type] ?? {}
    const whole = volume.projected ? { projected: { sources: [{ [type]: named }] } } : { [type]: named }
    const [, file] = volumeFiles(subject, { name: volume.name, ...whole }).find(([name]) => name === key) ?? []
    if (items.length === 0 || !file) continue
    const path = [...(volume.projected ? ['projected', 'sources', index] : []), type, 'items']
    const at = items.findIndex((item) => item.key === key)
    const title = `The volume's items leave out ${key}`
    if (at >= 0)
      return {
        title,
        why: prose`The volume's ${code('items')} list gives ${file.place} the file name ${code(items[at]!.path)}.`,
        suspects: [mounted.volumeField(...path, at, 'path')],
        advice: prose`Set that item's ${code('path')} to ${code(key)}`,
      }
    return {
      title,
      why: prose`The volume's ${code('items')} list leaves out ${file.place}, and only the listed keys become files.`,
      suspects: [mounted.volumeField(...path)],
      advice: prose`Add the key ${code(key)} to the volume's ${code('items')}`,
      patch: volume.projected
        ? undefined
        : { volumes: [{ name: volume.name, [type]: { items: [...items, { key, path: key }] } }] },
    }
  }
  return undefined
}

/** The kubelet creates a directory for a subPath that its volume lacks. */
export function wrongSubPath({ subject, mounted }: Case): Ruling | undefined {
  const subPath = mounted?.mount.subPath
  if (!mounted?.isProjected || !subPath) return undefined
  const names = volumeFiles(subject, mounted.volume).map(([name]) => name)
  if (names.length === 0 || names.some((name) => `${name}/`.startsWith(`${subPath}/`))) return undefined
  const omitted = omittedKey(subject, mounted, subPath)
  if (omitted) return omitted
  const { mountPath } = mounted.mount
  // A file with an unrelated name may hold something else.
  const meant = names.find((name) => isNear(name, subPath)) ?? names.find((name) => name === nameOf(mountPath))
  return {
    title: 'The subPath names no file',
    why: prose`The mount's ${code('subPath')} is ${code(subPath)}, but ${mounted.title} has no such file. So an empty directory is mounted instead.${alternativesText(subPath, names, 'file')}`,
    suspects: [mounted.mountField('subPath'), withoutValue(mounted.volumeField())],
    advice: meant
      ? "Correct the mount's `subPath`"
      : prose`Correct the mount's ${code('subPath')}, or add ${code(subPath)} to the volume`,
    patch: meant ? containerPatch(subject, { volumeMounts: [{ mountPath, subPath: meant }] }) : undefined,
  }
}

export function ruleOnWrongType(refusal: Case<ReasonOf<'wrong-type'>>): Ruling {
  const { subject, mounted, mount, path, reason } = refusal
  const title = `${nameOf(path)} is ${reason.isDirectory ? 'a' : 'not a'} directory`
  if (!mounted || mount?.path !== path)
    return { title, why: '', suspects: [], advice: 'Check the path that the program uses' }
  const names = volumeFiles(subject, mounted.volume).map(([name]) => name)
  const subPath = names.length === 1 ? names[0] : names.find((name) => name === nameOf(path))
  const { mountPath, subPath: given } = mounted.mount
  if (reason.isMount && !reason.isDirectory && given !== undefined)
    return {
      title,
      why: 'When `subPath` names a file, `mountPath` must be the full path of a file too.',
      suspects: [mounted.mountField(), mounted.mountField('subPath')],
      advice: "Add the file's name to `mountPath`",
    }
  const isWhole = reason.isDirectory && given === undefined
  return {
    title,
    why: prose`${isWhole ? prose`All of ${mounted.title}` : prose`A part of ${mounted.title}`} is mounted there, as a ${reason.isDirectory ? 'directory' : 'file'}.`,
    suspects: [mounted.mountField('subPath'), mounted.mountField()],
    advice: isWhole ? 'Use `subPath` to mount a single file' : "Correct the mount's `subPath`",
    patch: isWhole && subPath ? containerPatch(subject, { volumeMounts: [{ mountPath, subPath }] }) : undefined,
  }
}

export function ruleOnMountPoint({ mounted, path }: Case): Ruling {
  return {
    title: `${nameOf(path)} is a mount point`,
    why: prose`${mounted ? prose`That path is the mount point of ${mounted.title}` : 'That path is a mount point'}, so it cannot be removed or replaced.`,
    suspects: mounted ? [mounted.mountField()] : [],
    advice: 'Make the program change the contents in place, or work on a copy of the file',
  }
}

export function ruleOnFull({ mounted, mount }: Case): Ruling {
  const title = 'No space is left'
  const { emptyDir, persistentVolumeClaim } = mounted?.volume ?? {}
  let why: Prose = "The node's disk is full."
  if (mounted) why = prose`There is no space left in ${mounted.title}.`
  else if (mount) why = prose`${code(mount.path)} is full.`
  if (mounted && emptyDir?.medium === 'Memory' && emptyDir.sizeLimit)
    return {
      title,
      why,
      suspects: [mounted.volumeField('emptyDir', 'sizeLimit')],
      advice: "Raise the volume's `sizeLimit`",
    }
  if (!mounted && mount?.path === '/dev/shm')
    return { title, why, suspects: [], advice: 'Mount an `emptyDir` volume with `medium: Memory` at `/dev/shm`' }
  return {
    title,
    why,
    suspects: [],
    advice: persistentVolumeClaim
      ? 'Expand the claim, or delete files from the volume'
      : 'Delete files to free some space',
  }
}
