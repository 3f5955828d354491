/** Leads from a refusal to the field that set the user, mode, mount or capability, and to the narrowest fix. */
import type { NextStep, Suspect } from '../../../../../preload/contract/finding.ts'
import type { Holder, Refusal } from '../../../../api/machinery/refusal.ts'
import { buildCommand } from '../../../../text/build-command.ts'
import { prose, type Prose } from '../../../../text/marked-text.ts'
import { code, kubectl } from '../../diagnosis.ts'
import { fixStep, withoutValue } from '../../rules/advice.ts'
import { inputsOf, mountedFiles, occurrences } from '../../rules/container-inputs.ts'
import { containerField, containerNamed, type PodContainer } from '../../rules/container-subject.ts'
import { podField, workloadOf } from '../../suspects.ts'
import { mountedAt, nameOf, type Case, type ReasonOf, type Ruling, type SpecPatch } from './case.ts'
import { ruleOnDataLayout } from './data-layout.ts'
import { ruleOnMissing, windowsLineEnds } from './missing.ts'
import { ruleOnFull, ruleOnMountPoint, ruleOnReadOnly, ruleOnWrongType, wrongSubPath } from './mounts.ts'
import { ruleOnCapability, ruleOnMode, ruleOnOwner } from './permissions.ts'

export interface RefusalVerdict extends Pick<Ruling, 'title' | 'why' | 'suspects' | 'advice' | 'checked'> {
  /** Follows the program's name, as in "cannot find `/etc/app.conf`". */
  readonly what: Prose
  readonly fix: NextStep
}

function ruleOnInterpreter(refusal: Case<ReasonOf<'interpreter'>>): Ruling {
  const { subject, path, reason, mounted } = refusal
  if (reason.interpreter?.endsWith('\r')) return windowsLineEnds(refusal)
  const file = mountedFiles(subject).find((each) => each.path === path)
  const source = file ? [withoutValue(file.suspect())] : []
  if (reason.interpreter !== undefined)
    return {
      title: `It cannot run ${reason.interpreter}`,
      why: prose`The script's first line names the interpreter ${code(reason.interpreter)}, but the container does not have that program.`,
      suspects: [...source, containerField(subject, ['image'])],
      advice: "Change the script's first line to an interpreter that the image has",
    }
  return {
    title: `${nameOf(path)} has no #! line`,
    why: reason.hasBom
      ? prose`The script starts with a byte order mark, but ${code('#!')} must be its first two bytes.`
      : prose`The file has no ${code('#!')} line to name its interpreter.`,
    // A script in UTF-16 is binary data, and so none of the container's inputs.
    suspects: !file && mounted?.isProjected ? [withoutValue(mounted.volumeField())] : source,
    advice: reason.hasBom
      ? 'Save the script as UTF-8 without a byte order mark'
      : 'Start the script with a line such as `#!/bin/sh`',
  }
}

function holderText({ container, pod, program }: Holder, subject: PodContainer): Prose {
  if (pod) return prose`Pod ${code(pod.name)}`
  if (container === undefined) return 'A process on the node'
  return container === subject.spec.name
    ? prose`The container's own ${code(program)}`
    : prose`Container ${code(container)}`
}

/** The setting that has the number, or else the image, whose default it is. */
function portSource(subject: PodContainer, port: number): Suspect {
  const [given] = occurrences(String(port), inputsOf(subject))
  return given ? given.input.suspect(given.line) : containerField(subject, ['image'])
}

function ruleOnPort({ subject, reason: { port, holder } }: Case<ReasonOf<'port'>>): Ruling {
  const title = `Port ${port} is taken`
  const holds = prose`${holderText(holder, subject)} already listens on that port`
  const other = !holder.pod && holder.container !== subject.spec.name && containerNamed(subject, holder.container)
  if (other)
    return {
      title,
      why: prose`${holds}, and the containers of a pod share their ports.`,
      suspects: [subject, other].map((each) => portSource(each, port)),
      advice: 'Give one of the two containers another port',
      edited: containerField(subject, []),
    }
  if (!holder.pod && holder.container !== undefined)
    return { title, why: prose`${holds}.`, suspects: [], advice: 'Start only one server on that port' }
  return {
    title,
    why: prose`${holds}, and with ${code('hostNetwork')} the pod shares its node's ports.`,
    suspects: [podField(subject.object, 'spec.hostNetwork', subject.snapshot)],
    advice: 'Use another port, or turn off `hostNetwork`',
  }
}

function ruleOnLock({ subject, mounted, reason }: Case<ReasonOf<'lock'>>): Ruling {
  const isShared =
    mounted &&
    reason.holder.container !== undefined &&
    (reason.holder.pod || reason.holder.container !== subject.spec.name)
  return {
    title: 'Another process has the lock',
    why: prose`${holderText(reason.holder, subject)} holds the lock${isShared ? prose`, because both containers use ${mounted.title}` : ''}.`,
    suspects: isShared ? [withoutValue(mounted.volumeField())] : [],
    advice: isShared
      ? 'Give each container its own volume, or stop one before the other starts'
      : 'Run only one of the two programs at a time',
  }
}

function rule(refusal: Case): Ruling {
  const { reason } = refusal
  switch (reason.type) {
    case 'mode':
      return ruleOnMode({ ...refusal, reason })
    case 'owner':
      return ruleOnOwner({ ...refusal, reason })
    case 'capability':
      return ruleOnCapability({ ...refusal, reason })
    case 'read-only':
      return ruleOnReadOnly({ ...refusal, reason })
    case 'missing':
      return wrongSubPath(refusal) ?? ruleOnMissing({ ...refusal, reason })
    case 'wrong-type':
      return wrongSubPath(refusal) ?? ruleOnWrongType({ ...refusal, reason })
    case 'mount-point':
      return ruleOnMountPoint(refusal)
    case 'full':
      return ruleOnFull(refusal)
    case 'interpreter':
      return ruleOnInterpreter({ ...refusal, reason })
    case 'port':
      return ruleOnPort({ ...refusal, reason })
    case 'lock':
      return ruleOnLock({ ...refusal, reason })
    case 'data-layout':
      return ruleOnDataLayout({ ...refusal, reason })
  }
}

/** Says what was refused, as a phrase that follows the program's name. */
export function refusedText({ reason, path: given = '' }: Refusal): Prose {
  const path = code(given.replaceAll('\r', '\\r'))
  switch (reason.type) {
    case 'mode':
      return prose`cannot ${reason.access === 'execute' && reason.file.isDirectory ? 'reach' : reason.access} ${path}`
    case 'owner':
      return prose`cannot ${reason.change === 'entry' ? 'remove' : `change the ${reason.change} of`} ${path}`
    case 'capability':
      return reason.capability
        ? prose`needs the capability ${code(reason.capability)}`
        : 'works only when it runs as root'
    case 'read-only':
      return prose`cannot ${reason.changesAttributes ? 'change' : 'write'} ${path}`
    case 'missing':
      return prose`cannot ${reason.isCreation ? 'create' : 'find'} ${path}`
    case 'wrong-type':
      if (reason.isMount)
        return prose`cannot mount a ${reason.isDirectory ? 'directory on the file' : 'file on the directory'} ${path}`
      return prose`cannot ${reason.isDirectory ? prose`open ${path} as a file` : prose`use ${path} as a directory`}`
    case 'mount-point':
      return prose`cannot replace ${path}`
    case 'full':
      return prose`cannot write ${path}`
    case 'interpreter':
      return prose`cannot execute ${path}`
    case 'port':
      return prose`cannot listen on port ${code(reason.port)}`
    case 'lock':
      return prose`cannot lock ${path}`
    case 'data-layout':
      return prose`does not use the ${reason.hasData ? 'database in' : 'volume at'} ${path}`
  }
}

/** Undefined where no command would make the patch take effect. */
function patchCommand({ object: pod, snapshot }: PodContainer, spec: SpecPatch): string | undefined {
  const { kind, metadata } = workloadOf(pod, snapshot)
  const flags = { '-n': metadata.namespace }
  if (metadata.ownerReferences?.some(({ controller }) => controller)) return undefined
  if (kind === 'Pod')
    return [
      buildCommand('kubectl get pod', [metadata.name], { ...flags, '-o': 'yaml' }),
      buildCommand('kubectl patch --local -f -', [], { '-p': JSON.stringify({ spec }), '-o': 'yaml' }),
      'kubectl replace --force -f -',
    ].join(' | ')
  if (!['Deployment', 'DaemonSet', 'StatefulSet'].includes(kind)) return undefined
  const patch = JSON.stringify({ spec: { template: { spec } } })
  const command = buildCommand('kubectl patch', [kind.toLowerCase(), metadata.name], { ...flags, '-p': patch })
  // A StatefulSet does not replace a pod that is not ready.
  return kind === 'StatefulSet'
    ? `${command} && ${buildCommand('kubectl delete pod', [pod.metadata.name], flags)}`
    : command
}

function stepOf({ suspects, advice, patch, edited = suspects[0] }: Ruling, subject: PodContainer): NextStep {
  const { object: pod, snapshot } = subject
  const command = patch && subject.path[1] !== 'ephemeralContainers' && patchCommand(subject, patch)
  const isReplaced = workloadOf(pod, snapshot) === pod
  if (command)
    return { type: 'repair', purpose: isReplaced ? prose`${advice}. This command replaces the pod` : advice, command }
  if (edited === 'image') return kubectl('describe', pod, prose`${advice}. This command shows which image the pod uses`)
  if (edited) return fixStep(edited, advice, pod, snapshot)
  const flags = { '-n': pod.metadata.namespace, '-c': subject.spec.name }
  return {
    purpose: prose`${advice}. The container's log may say more`,
    command: buildCommand('kubectl logs', [pod.metadata.name], flags),
  }
}

/** Says in whole sentences what was refused, and why. `starter` stands for the program if that could not start at all. */
export function verdictText(
  { program, path }: Refusal,
  { what, why }: Pick<RefusalVerdict, 'what' | 'why'>,
  starter: Prose,
): Prose {
  return prose`${path !== undefined && nameOf(path) === program ? starter : code(program)} ${what}.${why && prose` ${why}`}`
}

/** A file that the pod has nowhere. The client may simply have the wrong path. */
export const isPlainMiss = ({ reason }: Refusal): boolean =>
  reason.type === 'missing' && !reason.isHidden && !reason.elsewhere

export function judgeRefusal(refusal: Refusal, subject: PodContainer): RefusalVerdict {
  const mounted = mountedAt(subject, refusal.mount?.mountPath)
  const ruling = rule({ ...refusal, path: refusal.path ?? '', subject, mounted })
  const { title, why, suspects, advice, checked } = ruling
  return { title, what: refusedText(refusal), why, suspects, advice, checked, fix: stepOf(ruling, subject) }
}
