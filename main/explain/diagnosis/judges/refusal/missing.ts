/** A file that is not where a program looks. Without a second place that has it, no field is at fault. */
import type { PodSpec } from '../../../../api/generated/types.ts'
import type { Elsewhere } from '../../../../api/machinery/refusal.ts'
import { isNear } from '../../../../api/machinery/nearest-name.ts'
import { prose, type Prose } from '../../../../text/marked-text.ts'
import { code } from '../../diagnosis.ts'
import { alternativesText, didYouMean, withoutValue } from '../../rules/advice.ts'
import { commandInputs, mountedFiles, narrowPath, occurrences, volumeFiles } from '../../rules/container-inputs.ts'
import { containerField, containerNamed, type PodContainer } from '../../rules/container-subject.ts'
import {
  askedAt,
  containerPatch,
  containerTitle,
  isBelow,
  mountedAt,
  mountsField,
  nameOf,
  parentOf,
  volumeNameFor,
  volumeTitle,
  type Case,
  type Mounted,
  type ReasonOf,
  type Ruling,
  type SpecPatch,
} from './case.ts'
import { omittedKey } from './mounts.ts'
import { singleFiles } from './patches.ts'
import { fieldOf } from '../../suspects.ts'

type Miss = Case<ReasonOf<'missing'>>

/** The directory at which a volume must be mounted for its file `inner` to be at `path`. */
const mountPathFor = (path: string, inner: string): string | undefined =>
  (path.endsWith(`/${inner}`) && path.slice(0, -inner.length - 1)) || undefined

/** A mount there hides nothing, since the directory does not exist yet. */
const isFree = ({ reason }: Miss, mountPath: string | undefined): mountPath is string =>
  mountPath !== undefined && reason.directory !== undefined && !isBelow(reason.directory, mountPath)

function hidden({ subject, path, reason }: Miss, mounted: Mounted): Ruling {
  const needed = reason.isCreation ? parentOf(path) : path
  // A writable volume is often meant to be there, and may hold data.
  const advice = mounted.isProjected
    ? 'Mount the volume at a path that the image does not use'
    : prose`Copy ${code(nameOf(needed))} into the volume, for example with an init container, or mount the volume elsewhere`
  return {
    title: `A volume hides ${nameOf(needed)}`,
    why: prose`The image has ${reason.isCreation ? code(needed) : 'that path'}, but ${mounted.title} is mounted at ${code(mounted.mount.mountPath)} and hides it.`,
    suspects: [mounted.mountField(), mounted.mountField('subPath')],
    ...((mounted.isProjected && singleFiles(subject, mounted)) || { advice }),
  }
}

/** A path that leads through a process, as `/proc/1/root/etc` does. */
const processPath = /^\/proc\/\d+(?:\/|$)/

/** Both containers' patches, which may be in one list. */
function merged(one: SpecPatch, other: SpecPatch): SpecPatch {
  const lists = Object.entries(other).map(([key, list]) => [key, [one[key as keyof SpecPatch] ?? [], list].flat()])
  return { ...one, ...(Object.fromEntries(lists) as SpecPatch) }
}

function notShared(miss: Miss, writer: PodContainer, written: string): Ruling {
  const { subject, mounted, path } = miss
  const title = `${writer.spec.name} wrote it outside a volume`
  const why = prose`The pod's ${containerTitle(writer)} wrote ${written === path ? 'that file' : code(written)} outside its volumes. Containers share only the files in their volumes.`
  if (mounted && !mounted.isProjected) {
    const { name, subPath } = mounted.mount
    const mountPath = written.slice(0, written.length - (path.length - (miss.mount?.path ?? path).length))
    const there = mountedAt(writer, writer.spec.volumeMounts?.find((each) => each.name === name)?.mountPath)
    return {
      title,
      why: there ? prose`${why} That container mounts ${mounted.title} at ${code(there.mount.mountPath)}.` : why,
      suspects: [there?.mountField() ?? mountsField(writer), mounted.mountField()],
      advice: prose`Mount volume ${code(name)} at ${code(mountPath)} in container ${code(writer.spec.name)} too`,
      patch: mountPath ? containerPatch(writer, { volumeMounts: [{ name, mountPath, subPath }] }) : undefined,
    }
  }
  const mountPath = parentOf(path)
  const volumeMounts = [{ name: volumeNameFor(subject, mountPath), mountPath }]
  const both = merged(containerPatch(writer, { volumeMounts }), containerPatch(subject, { volumeMounts }))
  return {
    title,
    why,
    suspects: [mountsField(writer), mountsField(subject)],
    advice: prose`Mount the same ${code('emptyDir')} volume at ${code(mountPath)} in both containers`,
    patch:
      !mounted && isFree(miss, mountPath)
        ? { ...both, volumes: [{ name: volumeMounts[0]!.name, emptyDir: {} }] }
        : undefined,
  }
}

/** A volume of the pod has the file as `inner`, and this container has that volume elsewhere, or not at all. */
function inOtherVolume(miss: Miss, { volume }: Pick<Mounted, 'volume'>, inner: string, owner?: Mounted): Ruling {
  const { subject, path, mounted } = miss
  const own = mountedAt(subject, subject.spec.volumeMounts?.find(({ name }) => name === volume.name)?.mountPath)
  const mountPath = mountPathFor(path, inner)
  const added = { name: volume.name, mountPath, subPath: owner?.mount.subPath }
  const title = `${nameOf(path)} is in another place`
  if (!own) {
    const instead = mounted && mounted.mount.mountPath === mountPath ? mounted : undefined
    return {
      title,
      why: prose`The file is in ${volumeTitle(volume)}, ${instead ? prose`but ${instead.title} is mounted at that path instead` : 'which the container does not mount'}.`,
      suspects: [instead?.mountField('name') ?? mountsField(subject), ...(owner ? [owner.mountField('name')] : [])],
      advice: prose`Mount volume ${code(volume.name)} ${mountPath ? prose`at ${code(mountPath)}` : 'in the container'}`,
      patch: isFree(miss, mountPath) ? containerPatch(subject, { volumeMounts: [added] }) : undefined,
    }
  }
  const isOtherPart = own.mount.subPath !== owner?.mount.subPath && owner !== undefined
  return {
    title,
    why: prose`The file is in ${own.title}, ${isOtherPart ? 'outside the part that the container mounts' : prose`which is mounted at ${code(own.mount.mountPath)}`}.`,
    suspects: isOtherPart
      ? [own.mountField('subPath'), owner.mountField('subPath')]
      : [own.mountField(), ...askedAt(miss)],
    advice: 'Mount the volume where the program looks for the file, or change the path that the program uses',
  }
}

function foundElsewhere(miss: Miss, { container, path, mountPath }: Elsewhere): Ruling | undefined {
  const other = containerNamed(miss.subject, container)
  if (!other || mountPath === undefined) return other && notShared(miss, other, path)
  const owner = mountedAt(other, mountPath)
  return owner && inOtherVolume(miss, owner, path.slice(mountPath.length).replace(/^\//, ''), owner)
}

/** The ConfigMap or Secret at the path lacks the file, or leaves it out. */
function notProjected(miss: Miss, mounted: Mounted): Ruling {
  const { subject, path } = miss
  const { volume } = mounted
  const name = nameOf(path)
  const omitted = omittedKey(subject, mounted, path.slice((miss.mount?.path ?? parentOf(path)).length + 1))
  if (omitted) return omitted
  const source = volume.configMap ? 'configMap' : 'secret'
  const nameField = source === 'secret' ? 'secretName' : 'name'
  const whole = volume[source] ? mounted.volumeField(source, nameField) : mounted.mountField()
  const kind = volume.configMap ? 'ConfigMap' : 'Secret'
  if (volume[source]?.optional && subject.snapshot.lacks(kind, whole.value ?? '', subject.object.metadata.namespace))
    return {
      title: `The ${kind} does not exist`,
      why: prose`${mounted.title} does not exist. The volume is optional, so an empty directory is mounted in its place.`,
      suspects: [whole],
      advice: `Correct the name in the volume, or create the ${kind}`,
    }
  const files = mountedFiles(subject).filter((file) => parentOf(file.path) === parentOf(path))
  const names = files.map((file) => nameOf(file.path))
  const near = files.find((file) => isNear(file.path, path))
  const items = volume[source]?.items && mounted.volumeField(source, 'items')
  const common = {
    title: `The volume has no ${name}`,
    why: prose`${mounted.title} is mounted there, but ${items ? prose`the volume's ${code('items')} list` : 'it'} has no such file.${alternativesText(name, names, 'file')}`,
  }
  if (near) {
    const suspects = items ? [items, ...askedAt(miss)] : [...askedAt(miss), withoutValue(near.suspect())]
    return { ...common, suspects, advice: 'Use the same file name in the volume and in the program' }
  }
  const data = files[0]?.source ? [withoutValue(fieldOf(files[0].source, 'data'))] : []
  // Another file of the volume may hold something else, so renaming it is no safe advice.
  return {
    ...common,
    suspects: items ? [items, ...askedAt(miss)] : [...data, ...askedAt(miss), whole],
    advice: prose`Add ${code(name)} to the volume, or make the program read another path`,
    checked: ['no file in the volume has a similar name'],
  }
}

/** A mount has nearly the path, or a volume that nothing mounts has the file. */
function inSpec(miss: Miss): Ruling | undefined {
  const { subject, path, mounted } = miss
  const mounts = subject.spec.volumeMounts ?? []
  const start = ({ mountPath }: { mountPath: string }): string => path.split('/', mountPath.split('/').length).join('/')
  const near = !mounted && mountedAt(subject, mounts.find((each) => isNear(start(each), each.mountPath))?.mountPath)
  if (near)
    return {
      title: 'The volume is at another path',
      why: prose`The container mounts ${near.title} at ${code(near.mount.mountPath)}.`,
      suspects: [near.mountField(), ...askedAt(miss)],
      advice: 'Mount the volume where the program looks for the file, or change the path that the program uses',
    }
  for (const volume of subject.object.spec?.volumes ?? []) {
    const [inner] = volumeFiles(subject, volume).find(([name]) => mountPathFor(path, name)) ?? []
    if (inner && volume !== mounted?.volume && !volume.name.startsWith('kube-api-access-'))
      return inOtherVolume(miss, { volume }, inner)
    const isNamed =
      !mounted && path.split('/').includes(volume.name) && !mounts.some(({ name }) => name === volume.name)
    if (isNamed)
      return {
        title: 'A volume is not mounted',
        why: prose`The container does not mount the pod's volume ${code(volume.name)}.`,
        suspects: [mountsField(subject)],
        advice: prose`Mount volume ${code(volume.name)} in the container`,
      }
  }
  return undefined
}

function noCommand({ subject, path, reason }: Miss): Ruling {
  const search = narrowPath(subject)
  if (search)
    return {
      title: `Its PATH has no ${path}`,
      why: prose`The container sets its own ${code('PATH')}, which replaces the image's. None of the directories in it has the program.`,
      suspects: [search.suspect()],
      advice: "Add the image's directories to `PATH`",
    }
  const [given] = occurrences(path, [...commandInputs(subject), ...mountedFiles(subject)])
  const image = containerField(subject, ['image'])
  const hint = /\s/.test(path) ? ' Each argument must be a separate list item.' : ''
  return {
    title: `The image has no ${path}`,
    why: prose`The program is not in any directory of the container's ${code('PATH')}.${didYouMean(reason.nearest) || hint}`,
    suspects: given ? [given.input.suspect(given.line), image] : [image],
    advice: 'Correct the command, or use an image that has the program',
  }
}

export function windowsLineEnds(refusal: Case): Ruling {
  const file = mountedFiles(refusal.subject).find(({ path, text }) =>
    refusal.reason.type === 'interpreter' ? path === refusal.path : text.includes(nameOf(refusal.path)),
  )
  return {
    title: 'The script has Windows line ends',
    why: prose`The script${file ? prose` in ${file.place}` : ''} has Windows line endings (CRLF), so the last word of each line ends with a carriage return.`,
    suspects: file ? [withoutValue(file.suspect())] : [],
    advice: 'Save the script with Unix line endings (LF)',
  }
}

/** Finds a container that has the file and can be a target. An init container has ended, unless it is a sidecar. */
function runningContainerWith(spec: PodSpec, { container, mountPath }: Elsewhere): string | undefined {
  const init = spec.initContainers?.find(({ name }) => name === container)
  if (!init || init.restartPolicy === 'Always') return container
  const volume = init.volumeMounts?.find((mount) => mount.mountPath === mountPath)?.name
  return spec.containers.find(({ volumeMounts }) => volumeMounts?.some(({ name }) => name === volume))?.name
}

/** A container of `kubectl debug` has its own files, and reaches another container's through its processes. */
function inDebugContainer({ subject, path, reason }: Miss): Ruling | undefined {
  const { spec } = subject.object
  const own = spec?.ephemeralContainers?.find(({ name }) => name === subject.spec.name)
  const isOfProcess = processPath.test(path)
  if (!own || own.targetContainerName || spec?.shareProcessNamespace || spec?.hostPID) return undefined
  if (!isOfProcess && (!reason.elsewhere || reason.elsewhere.container === own.name)) return undefined
  const holder = spec && reason.elsewhere && runningContainerWith(spec, reason.elsewhere)
  const target = holder ?? (isOfProcess ? spec?.containers[0]?.name : undefined)
  if (!target) return undefined
  const where = isOfProcess ? '' : prose`, and look under ${code('/proc/1/root')}`
  return {
    title: 'The debug container has no target',
    why: prose`Debug container ${code(own.name)} has no target, so it sees only its own processes and files. Run ${code('kubectl debug')} again with ${code(`--target=${target}`)}${where}.`,
    suspects: [],
    advice: prose`Start another debug container with ${code(`--target=${target}`)}`,
  }
}

/** Says where the path is missing. Empty if the refusal itself already says all that is known. */
function absenceText({ path, reason, mounted }: Miss): Prose {
  const missing = reason.isCreation ? prose`The directory ${code(parentOf(path))}` : 'The file'
  if (mounted) return prose`${missing} is not in ${mounted.title}.`
  return reason.isCreation ? prose`${missing} does not exist.` : ''
}

export function ruleOnMissing(miss: Miss): Ruling {
  const { path, reason, mounted } = miss
  if (path.endsWith('\r')) return windowsLineEnds(miss)
  if (!path.startsWith('/')) return noCommand(miss)
  if (reason.isHidden && mounted) return hidden(miss, mounted)
  const untargeted = inDebugContainer(miss)
  if (untargeted) return untargeted
  if (reason.link) {
    const why = prose`${code(reason.link.path)} is a link to ${code(reason.link.target)}, which does not exist.`
    return { title: 'A link leads nowhere', why, suspects: [], advice: 'Create the file that the link points to' }
  }
  const found = (reason.elsewhere && foundElsewhere(miss, reason.elsewhere)) ?? inSpec(miss)
  if (found) return found
  if (mounted?.isProjected) return notProjected(miss, mounted)
  const title = `${nameOf(path)} does not exist`
  const asked = askedAt(miss)
  if (reason.nearest)
    return { title, why: prose`Did you mean ${code(reason.nearest)}?`, suspects: asked, advice: 'Correct the path' }
  return {
    title,
    why: absenceText(miss),
    suspects: [],
    advice: 'Create the missing file or directory, or correct the path',
  }
}
