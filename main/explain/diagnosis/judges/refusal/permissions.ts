/** Refusals that come from who the process is: its user, its groups and its capabilities. */
import type { Suspect } from '../../../../../preload/contract/finding.ts'
import type { Ownership } from '../../../../api/machinery/refusal.ts'
import { proseList } from '../../../../api/machinery/prose-list.ts'
import { prose, type Prose } from '../../../../text/marked-text.ts'
import { code } from '../../diagnosis.ts'
import { withoutValue } from '../../rules/advice.ts'
import { containerNamed, containerField } from '../../rules/container-subject.ts'
import { podField } from '../../suspects.ts'
import {
  containerPatch,
  containerTitle,
  nameOf,
  userFields,
  type Case,
  type Mounted,
  type ReasonOf,
  type Ruling,
} from './case.ts'
import { scratchVolumes } from './patches.ts'

const bits = { read: 4, write: 2, execute: 1 } as const
const octal = (mode: number): string => (mode & 0o7777).toString(8).padStart(4, '0')
const userText = (uid: number | undefined): Prose => (uid === 0 ? 'root' : prose`user ${code(uid)}`)

function ownerText({ path, isDirectory, uid, gid, mode }: Ownership, { mounted, path: refused }: Case): Prose {
  const group = gid === uid ? '' : prose` and group ${code(gid)}`
  const noun = isDirectory ? 'directory' : 'file'
  const subject = path === refused ? `the ${noun}` : prose`the ${noun} ${code(path)}`
  const place = mounted ? prose` in ${mounted.title}` : ''
  return prose`${subject}${place} belongs to ${userText(uid)}${group} and has mode ${code(octal(mode))}`
}

const podSecurity = ({ subject: { object, snapshot } }: Case, name: string): Suspect =>
  podField(object, ['spec', 'securityContext', name], snapshot)

/** Explains a refusal for root, which lacks a capability. */
function capabilityRuling({ subject, needs, reason }: Case, lacks: string): Ruling {
  const { add = [], drop = [] } = subject.spec.securityContext?.capabilities ?? {}
  const wanted = [...new Set([lacks, ...(needs?.capabilities ?? [])])]
  const named = drop.findIndex((name) => name.toUpperCase() === lacks)
  const dropped = named >= 0 ? named : drop.findIndex((name) => name.toUpperCase() === 'ALL')
  const kept = drop.filter((name) => !wanted.includes(name.toUpperCase()))
  const isOnlyDropped = named >= 0 && !kept.some((name) => name.toUpperCase() === 'ALL')
  const field = (list: string): Suspect => containerField(subject, ['securityContext', 'capabilities', list])
  const others =
    wanted.length > 1 ? prose` The program also needs ${proseList(wanted.slice(1).map(code), Infinity)}.` : ''
  const needed = reason.type === 'capability' ? '' : prose`Even root needs the capability ${code(lacks)} for that. `
  const source =
    dropped < 0
      ? 'A container has that capability only if its `securityContext` adds it.'
      : prose`The container's ${code(`drop: [${drop[dropped]}]`)} removes that capability.`
  const capabilities = { add: [...new Set([...add, ...wanted])], ...(kept.length < drop.length && { drop: kept }) }
  return {
    title: `It lacks the capability ${lacks}`,
    why: prose`${needed}${source}${others}`,
    suspects: dropped < 0 ? [field('add')] : [field('drop'), field('add')],
    advice: prose`${isOnlyDropped ? 'Keep' : 'Add'} the ${wanted.length > 1 ? 'capabilities' : 'capability'} ${proseList(wanted.map(code), Infinity)} in the container's ${code('securityContext')}`,
    patch: containerPatch(subject, { securityContext: { capabilities } }),
  }
}

export function ruleOnCapability(refusal: Case<ReasonOf<'capability'>>): Ruling {
  const { subject, reason, user, lacks } = refusal
  if (user?.uid === 0 && lacks) return capabilityRuling(refusal, lacks)
  const rule = reason.capability ? ", and only root gets a container's capabilities" : ''
  return {
    title: 'It does not run as root',
    why: prose`It runs as ${userText(user?.uid)}${rule}.`,
    suspects: userFields(subject),
    advice: reason.capability
      ? 'Remove that step from the command, or move it to an init container that has the capability'
      : 'Do that step when you build the image, not when the container runs',
    ...(!reason.capability && { edited: 'image' }),
  }
}

function runAsOwner({ subject }: Case, { uid }: Ownership): Pick<Ruling, 'advice' | 'patch'> {
  return {
    advice: prose`Run the container as user ${code(uid)}`,
    patch: containerPatch(subject, { securityContext: { runAsUser: uid } }),
  }
}

export function ruleOnOwner(refusal: Case<ReasonOf<'owner'>>): Ruling {
  const { subject, reason, user, lacks, mount, program } = refusal
  if (user?.uid === 0 && lacks) return capabilityRuling(refusal, lacks)
  const { change, file } = reason
  const rule = {
    owner: 'Only root may give a file to another user or group',
    mode: "Only a file's owner may change its mode",
    entry: "In a directory with the sticky bit, only a file's owner may remove the file",
  }[change]
  let advice = prose`Remove ${code(program)} from the command`
  if (change === 'owner' && mount?.honoursFsGroup)
    advice = prose`${advice}, and set the pod's ${code('fsGroup')} instead`
  else if (file.isDirectory && change === 'mode') advice = 'Make the program use a subdirectory that it creates itself'
  return {
    title: `It does not own ${nameOf(file.path)}`,
    why: prose`It runs as ${userText(user?.uid)}, but ${ownerText(file, refusal)}. ${rule}.`,
    suspects: userFields(subject),
    ...(change !== 'owner' && file.uid !== 0 ? runAsOwner(refusal, file) : { advice }),
  }
}

/** The field that gives a projected file its mode. */
function modeField({ volume, mount, volumeField }: Mounted, { path }: Case): { suspect: Suspect; isOwn: boolean } {
  const source = (['configMap', 'secret', 'downwardAPI'] as const).find((each) => volume[each])
  const items = (source && volume[source]?.items) ?? []
  const index = items.findIndex(
    (item) => item.mode !== undefined && `/${mount.subPath ?? path}`.endsWith(`/${item.path}`),
  )
  const field = index < 0 ? ['defaultMode'] : ['items', index, 'mode']
  return { suspect: volumeField(source ?? 'projected', ...field), isOwn: index >= 0 }
}

function notExecutable(refusal: Case<ReasonOf<'mode'>>): Ruling {
  const { subject, mounted, reason } = refusal
  const title = `${nameOf(reason.file.path)} is not executable`
  const mode = prose`has mode ${code(octal(reason.file.mode))}, which has no execute permission`
  if (!mounted?.isProjected) {
    const writer = containerNamed(subject, reason.file.createdBy)
    return {
      title,
      why: prose`The file ${mode}.${writer ? prose` The pod's ${containerTitle(writer)} created it.` : ''}`,
      suspects: reason.file.isInImage ? [containerField(subject, ['image'])] : [],
      advice: prose`Run ${code('chmod +x')} on the file ${reason.file.isInImage ? 'when you build the image' : 'before you execute it'}`,
      ...(reason.file.isInImage && { edited: 'image' }),
    }
  }
  return {
    title,
    why: prose`The file comes from ${mounted.title}, and ${mode}.`,
    ...otherMode(refusal, mounted, 0o555),
  }
}

function otherMode(refusal: Case, mounted: Mounted, defaultMode: number): Remedy {
  const { suspect, isOwn } = modeField(mounted, refusal)
  const source = Object.keys(mounted.volume).find((key) => key !== 'name')!
  return {
    suspects: [suspect],
    advice: prose`Set the ${isOwn ? "file's mode" : "volume's `defaultMode`"} to ${code(octal(defaultMode))}`,
    patch: isOwn ? undefined : { volumes: [{ name: mounted.volume.name, [source]: { defaultMode } }] },
  }
}

/** Neither runAsUser nor the pod's groups reach a process that has switched to another user. */
function switchedRemedy(refusal: Case<ReasonOf<'mode'>>): Remedy {
  const { subject, mounted, user, reason } = refusal
  if (mounted?.isProjected) return otherMode(refusal, mounted, reason.access === 'read' ? 0o444 : 0o555)
  const writer = containerNamed(subject, reason.file.createdBy)
  return {
    also: writer && prose`The pod's ${containerTitle(writer)} created it.`,
    suspects: mounted && !writer ? [withoutValue(mounted.volumeField())] : [],
    advice: prose`Change the file's owner or mode so that user ${code(user?.uid)} has access`,
  }
}

type Remedy = Pick<Ruling, 'suspects' | 'advice' | 'patch'> & { readonly also?: Prose }

/** Finds the smallest change that gives access to a file that another user owns. */
function accessRemedy(refusal: Case<ReasonOf<'mode'>>): Remedy {
  const { subject, mounted, mount, user, reason } = refusal
  const { file, access } = reason
  const { fsGroup, supplementalGroups = [] } = subject.object.spec?.securityContext ?? {}
  const users = userFields(subject)
  const allows = (shift: number): boolean => ((file.mode >> shift) & bits[access]) !== 0
  const writer = containerNamed(subject, file.createdBy)
  if (writer && allows(6))
    return {
      also: prose`The pod's ${containerTitle(writer)} created it.`,
      suspects: [...userFields(writer).slice(-1), ...users],
      advice: prose`Run container ${code(writer.spec.name)} as user ${code(user?.uid)} too, or make it set a file mode that gives this user access`,
    }
  const fsGroupField = podSecurity(refusal, 'fsGroup')
  if (mounted && mount?.honoursFsGroup && fsGroup === undefined && (access !== 'execute' || file.isDirectory))
    return {
      also: 'The pod does not set `fsGroup`, which would give its containers access to the volume.',
      suspects: [...(mounted.isProjected ? [modeField(mounted, refusal).suspect] : []), fsGroupField, ...users],
      advice: "Set `fsGroup` in the pod's `securityContext`",
      patch: { securityContext: { fsGroup: user?.gid || user?.uid } },
    }
  if (mounted?.isProjected) return otherMode(refusal, mounted, access === 'read' ? 0o444 : 0o555)
  const ignored = mounted && !mount?.honoursFsGroup ? '`fsGroup` has no effect on this volume.' : undefined
  const groups = withoutValue(podSecurity(refusal, 'supplementalGroups'))
  if (allows(3) && file.gid !== 0 && file.uid !== user?.uid)
    return {
      also: ignored,
      suspects: [groups, ...users, podSecurity(refusal, 'runAsGroup')],
      advice: prose`Add group ${code(file.gid)} to the pod's ${code('supplementalGroups')}`,
      patch: { securityContext: { supplementalGroups: [...supplementalGroups, file.gid] } },
    }
  const scratch = !mount && access === 'write' ? scratchVolumes(refusal) : undefined
  if (allows(6) && file.uid !== 0 && !(scratch && file.uid === user?.uid))
    return { also: ignored, suspects: users, ...runAsOwner(refusal, file) }
  if (scratch) return { suspects: users, ...scratch }
  if (!mounted)
    return {
      suspects: users,
      advice: 'Use a path that this user has access to, or an image that was built for this user',
    }
  return {
    also: ignored,
    suspects: [...users, withoutValue(mounted.volumeField())],
    advice: prose`Make user ${code(user?.uid)} the owner of ${mounted.volume.hostPath ? 'the directory on the node' : 'the volume'}, for example with ${code('chown')} in an init container`,
  }
}

/** As decimal numbers, these are permissions that no one wants. */
const octalModes = ['400', '440', '444', '500']

export function ruleOnMode(refusal: Case<ReasonOf<'mode'>>): Ruling {
  const ruling = ruleOnAccess(refusal)
  const { field = '', value = '' } = refusal.mounted?.isProjected ? modeField(refusal.mounted, refusal).suspect : {}
  if (!octalModes.includes(value)) return ruling
  const written = code(`${field.split('.').at(-1)}: ${value}`)
  return {
    ...ruling,
    why: prose`${ruling.why} ${written} is read as a decimal number, not as an octal mode. For mode ${code(`0${value}`)}, write ${code(`0${value}`)} in YAML or ${code(parseInt(value, 8))} in JSON.`,
  }
}

function ruleOnAccess(refusal: Case<ReasonOf<'mode'>>): Ruling {
  const { reason, user, lacks } = refusal
  const { access, file } = reason
  if (access === 'execute' && !file.isDirectory && (file.mode & 0o111) === 0) return notExecutable(refusal)
  const facts = prose`It runs as ${userText(user?.uid)}, but ${ownerText(file, refusal)}.`
  if (user?.uid === 0 && lacks) {
    const ruling = capabilityRuling(refusal, lacks)
    return { ...ruling, why: prose`${facts} ${ruling.why}` }
  }
  const { also, ...remedy } = refusal.hasSwitched ? switchedRemedy(refusal) : accessRemedy(refusal)
  const verb = { read: 'read', write: 'write to', execute: file.isDirectory ? 'enter' : 'execute' }[access]
  return {
    title: `User ${user?.uid} may not ${verb} ${nameOf(file.path) || '/'}`,
    why: also ? prose`${facts} ${also}` : facts,
    ...remedy,
  }
}
