import type { StartFailure } from '../../../../preload/contract/object-failure.ts'
import type { ContainerStateTerminated } from '../../../api/generated/types.ts'
import { buildCommand } from '../../../text/build-command.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code, evidence, kubectl, reportEvidence, type Finding, type LogSource } from '../diagnosis.ts'
import {
  exitCodeText,
  failingStage,
  finalReason,
  killIn,
  memoryLimitOf,
  runEnd,
  runEndText,
  type Kill,
  type RunEnd,
} from '../judges/container.ts'
import { present } from '../present.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { podField } from '../suspects.ts'
import { fixStep, withoutValue } from './advice.ts'
import { containerField, securityField, type ContainerSubject, type Explanation } from './container-subject.ts'
import { oversizedInput } from './exec-size.ts'
import { failureEvidence, fetchedLog, workingDirectoryIn } from './failure-messages.ts'
import { failureOf } from './failures.ts'
import { imageFailure } from './image.ts'
import { restartsWithLab } from './lab-start.ts'
import { isExecTooLong, explainFromLog } from './log-causes.ts'
import { missingData } from './missing-data.ts'
import { quantityText, tinyMemoryLimit } from './pod-resources.ts'
import { probeFinding, unreadyContainer } from './probe.ts'
import { causedByRefusal, refusalEvidence } from './refused-calls.ts'
import { isPlainMiss } from '../judges/refusal/judge.ts'
import { isBelow, mountedAt } from '../judges/refusal/case.ts'
import { mountedFiles, narrowPath } from './container-inputs.ts'

/** A crash-looping container runs briefly between crashes; its diagnosis should not flicker. */
const stableAfterSeconds = 30
/** A container that lives longer between two kills is not in a loop. */
const killLoopSeconds = 300

export function diagnoseContainers(pod: Stored<'Pod'>, snapshot: Snapshot): Finding | undefined {
  const groups = [
    ['Init container', 'initContainers', pod.status?.initContainerStatuses],
    ['Container', 'containers', pod.status?.containerStatuses],
  ] as const
  let symptom: Finding | undefined
  for (const [label, list, statuses] of groups) {
    for (const status of statuses ?? []) {
      const index = pod.spec?.[list]?.findIndex(({ name }) => name === status.name) ?? -1
      const spec = pod.spec?.[list]?.[index]
      if (!spec) continue
      const title = prose`${label} ${code(spec.name)}`
      const subject = { object: pod, container: spec.name, spec, status, snapshot, title, path: ['spec', list, index] }
      const finding = imageFailure(subject) ?? creationFailure(subject) ?? crash(subject) ?? unreadyContainer(subject)
      // One container may fail only because another cannot start.
      if (finding && !finding.isSymptom) return finding
      symptom ??= finding
    }
  }
  return symptom
}

function explainCommand(subject: ContainerSubject, command: string, why: Prose): Explanation {
  const list = (['command', 'args'] as const).find((each) => subject.spec[each]?.[0] === command)
  const suspect = containerField(subject, list ? [list, 0] : ['image'])
  // Without a lab's record, the mode is not known.
  const file = mountedFiles(subject).find(({ path }) => path === command)
  const mounted = file && mountedAt(subject, subject.spec.volumeMounts?.[file.mount]?.mountPath)
  if (file && mounted)
    return {
      why: prose`${why}. The file comes from ${file.place}. To run, it needs a ${code('#!')} line and an executable mode, such as ${code('0755')}`,
      suspects: [withoutValue(mounted.volumeField()), suspect],
      fix: "Set the volume's `defaultMode`, or run the file with a shell",
    }
  const hint = /\s/.test(command) ? '. Write the program and each argument as separate list items' : ''
  return {
    why: prose`${why}${hint}`,
    suspects: list ? [suspect, containerField(subject, ['image'])] : [suspect],
    fix: 'Correct the command',
  }
}

/** Explains a working directory that is missing from a read-only volume, where the runtime cannot create it. */
function explainWorkingDirectory(subject: ContainerSubject): Explanation | undefined {
  const directory = workingDirectoryIn(failureEvidence(subject, 'start')[0]?.text)
  if (!directory) return undefined
  const [mountPath] = (subject.spec.volumeMounts ?? [])
    .map((each) => each.mountPath)
    .filter((each) => isBelow(directory, each))
    .sort((a, b) => b.length - a.length)
  const mounted = mountedAt(subject, mountPath)
  if (!mounted || !(mounted.isProjected || mounted.mount.readOnly)) return undefined
  return {
    why: prose`${mounted.title} is mounted read-only over ${code(mountPath)} and does not contain the working directory ${code(directory)}`,
    suspects: [mounted.mountField(), containerField(subject, [subject.spec.workingDir ? 'workingDir' : 'image'])],
    fix: 'Mount the volume at another path, or set a different `workingDir`',
  }
}

/** Explains why the container does not start. Here, `why` is a clause that follows "because". */
function explainStartFailure(subject: ContainerSubject, failure: StartFailure | undefined): Explanation | undefined {
  const user = (why: string): Explanation => ({
    why: prose`${code('runAsNonRoot')} forbids running as root, but ${why}`,
    suspects: [securityField(subject, 'runAsUser'), securityField(subject, 'runAsNonRoot')],
    fix: 'Set `runAsUser` to a user ID other than 0',
  })
  switch (failure?.reason) {
    case 'root-image':
      return user('its image runs as root')
    case 'root-user':
      return user('`runAsUser` is 0, which is root')
    case 'named-user':
      return user('its image gives the user as a name. The kubelet can check only a numeric user ID')
    case 'no-command':
      return {
        why: 'neither the pod nor the image specifies a command',
        suspects: [containerField(subject, ['command'])],
        fix: 'Add a `command` to the container',
      }
    case 'no-executable': {
      const path = failure.command.includes('/') ? undefined : narrowPath(subject)
      if (!path)
        return explainCommand(subject, failure.command, prose`its image has no executable ${code(failure.command)}`)
      return {
        why: prose`no directory in its ${code('PATH')} contains ${code(failure.command)}. The container's ${code('PATH')} variable replaces the one from the image`,
        suspects: [path.suspect()],
        fix: "Add the image's directories to `PATH`",
      }
    }
    case 'not-executable':
      return explainCommand(subject, failure.command, prose`${code(failure.command)} cannot be executed`)
    default: {
      const covered = explainWorkingDirectory(subject)
      if (covered) return covered
      const tiny = failure?.reason === 'other' ? tinyMemoryLimit(subject.object.spec) : undefined
      const limit = tiny && podField(subject.object, tiny, subject.snapshot)
      return (
        limit && {
          why: prose`the memory limit of ${quantityText('memory', limit.value)} is too low to start any process`,
          suspects: [limit],
          fix: 'Raise the memory limit',
        }
      )
    }
  }
}

/** Reports a container that does not start. `opening` is a clause that says what fails. */
function startFinding(subject: ContainerSubject, reason: string, opening: Prose): Finding {
  const { object: pod, snapshot } = subject
  const failure = failureOf(subject, 'start')
  const facts = failureEvidence(subject, 'start')
  const refused = failure?.refusal && causedByRefusal(prose`${opening}.`, failure.refusal, subject)
  // A command that is simply not in the image is explained below.
  if (
    refused &&
    (refused.suspects || !isPlainMiss(refused.refusal!.refusal)) &&
    failure?.refusal?.path?.startsWith('/')
  )
    return { code: 'cannot-start', reason, evidence: facts, ...refused }
  const explanation = explainStartFailure(subject, failure)
  const isMissing = failure?.reason === 'missing-key' || failure?.reason === 'missing-object'
  const advice = explanation
    ? {
        cause: prose`${opening}, because ${explanation.why}.`,
        suspects: explanation.suspects,
        next: fixStep(explanation.suspects[0], explanation.fix, pod, snapshot),
      }
    : isMissing && missingData(pod, failure, opening, snapshot)
  return {
    code: 'cannot-start',
    reason,
    evidence: facts,
    ...(advice || {
      cause: facts[0]
        ? prose`${opening}: ${code(facts[0].text.replace(/\.$/, ''))}.`
        : prose`${opening}, because its configuration is invalid.`,
      next: kubectl('get', pod, "Check the container's spec", { '-o': 'yaml' }),
    }),
  }
}

function creationFailure(subject: ContainerSubject): Finding | undefined {
  if (failingStage(subject.status) !== 'creation') return undefined
  return startFinding(subject, subject.status.state?.waiting?.reason ?? '', prose`${subject.title} cannot be created`)
}

/**
 * Returns the seconds after which a restarted container counts as stable. One that a probe killed must outlive its last
 * run.
 */
function stableAfter(subject: ContainerSubject, { startedAt, finishedAt }: ContainerStateTerminated): number {
  const ranSeconds = (Date.parse(finishedAt ?? '') - Date.parse(startedAt ?? '')) / 1_000
  return failureOf(subject, 'kill') && ranSeconds < killLoopSeconds
    ? ranSeconds + stableAfterSeconds
    : stableAfterSeconds
}

/** Lists the kubelet's reasons to stop the container during a run. */
function killsDuring(subject: ContainerSubject, { startedAt, finishedAt }: ContainerStateTerminated): Kill[] {
  const { object: pod, container, status, snapshot } = subject
  const kill = failureOf(subject, 'kill')
  const [start, end] = [Date.parse(startedAt ?? ''), Date.parse(finishedAt ?? '')]
  const others = snapshot
    .events(pod, /^(Killing|SandboxChanged)$/)
    .filter(({ involvedObject: { fieldPath } }) => !fieldPath || fieldPath.endsWith(`{${container}}`))
    // Timestamps are in whole seconds, so the first one may belong to the run before.
    .filter(({ lastTimestamp }) => Date.parse(lastTimestamp ?? '') > start && Date.parse(lastTimestamp ?? '') <= end)
  return present(
    kill && !(kill.time < start) && kill.reason,
    status.state?.waiting?.reason === 'PostStartHookError' && 'post-start',
    ...others.map(({ message = '' }) => killIn(message)),
  )
}

function crash(subject: ContainerSubject): Finding | undefined {
  const { object: pod, spec, status, title, snapshot } = subject
  const { running, terminated } = status.state ?? {}
  const exit = terminated ?? status.lastState?.terminated
  const end = exit && runEnd(exit, killsDuring(subject, exit))
  if (!exit || !end || end === 'restart-all' || restartsWithLab(pod, status, snapshot)) return undefined
  // A container that was lost with its node, and runs again, has not crashed.
  if (running && end === 'lost') return undefined
  if (running && (status.restartCount < 2 || snapshot.secondsSince(running.startedAt) > stableAfter(subject, exit)))
    return undefined
  if (terminated?.exitCode === 0 && finalReason(pod, spec, 0)) return undefined

  const ending = `${exit.reason ?? 'Terminated'}, exit code ${exit.exitCode}, restart count ${status.restartCount}`
  if (end === 'not-started') {
    const finding = startFinding(subject, 'StartError', prose`${title} cannot start`)
    return { ...finding, evidence: [...evidence('Last termination', ending), ...finding.evidence] }
  }
  const { name, namespace = '' } = pod.metadata
  const log = { namespace, pod: name, container: spec.name, previous: !terminated, restarts: status.restartCount }
  const finding =
    end === 'out-of-memory' ? outOfMemory(subject) : (killed(subject, end) ?? exited(subject, exit, end, log))
  const facts = [...evidence('Last termination', ending), ...reportEvidence('Termination message', exit.message)]
  const tail = evidence('Last log lines', fetchedLog(subject)?.text.split('\n').slice(-5).join('\n'))
  return { ...finding, log, evidence: [...finding.evidence, ...facts, ...tail] }
}

function outOfMemory(subject: ContainerSubject): Finding {
  const { object: pod, spec, title, snapshot } = subject
  const { amount: limit, isShared } = memoryLimitOf(pod, spec)
  const side = limit ? 'limits' : 'requests'
  const suspect = isShared
    ? podField(pod, 'spec.resources.limits.memory', snapshot)
    : containerField(subject, ['resources', side, 'memory'])
  const inMemory = (spec.volumeMounts ?? [])
    .map(({ mountPath }) => mountedAt(subject, mountPath))
    .find((each) => each?.volume.emptyDir?.medium === 'Memory' && !each.mount.readOnly)
  const killing = limit
    ? prose`${title} was killed for exceeding its memory limit of ${quantityText('memory', limit)}.`
    : prose`${title} has no memory limit and was killed when its node ran out of memory.`
  const fix = limit ? 'Raise the memory limit' : 'Request as much memory as the container needs'
  return {
    code: 'out-of-memory',
    reason: 'OOMKilled',
    cause: inMemory
      ? prose`${killing} The files that it writes to ${inMemory.title} count toward its memory use, because that volume has ${code('medium: Memory')}.`
      : killing,
    suspects: present(suspect, inMemory?.volumeField('emptyDir', 'medium')),
    evidence: [],
    next: fixStep(suspect, inMemory ? `${fix}, or keep that volume on disk` : fix, pod, snapshot),
  }
}

function killed(subject: ContainerSubject, end: RunEnd): Finding | undefined {
  const { object: pod, title, snapshot } = subject
  if (end === 'liveness' || end === 'startup')
    return probeFinding(subject, end, prose`${title} fails its ${end} probe, so the kubelet kills it.`)
  if (end !== 'post-start') return undefined
  const suspect = containerField(subject, ['lifecycle', 'postStart'])
  const cause = prose`${title} is killed because its ${code('postStart')} hook fails.`
  const refusal = failureOf(subject, 'kill')?.refusal
  const refused = refusal && causedByRefusal(cause, refusal, subject)
  return {
    code: 'hook',
    reason: 'PostStartHookError',
    cause,
    evidence: failureEvidence(subject, 'kill'),
    ...refused,
    isSymptom: undefined,
    suspects: [...(refused?.suspects ?? []), suspect],
    next: refused?.suspects ? refused.next : fixStep(suspect, 'Correct the `postStart` hook', pod, snapshot),
  }
}

function execTooLong(subject: ContainerSubject, reason: string): Finding {
  const { object: pod, title, snapshot } = subject
  const explanation = oversizedInput(subject)
  const why = explanation?.why ?? "Together with the variables for the namespace's Services, they exceed Linux's limit."
  return {
    code: 'cannot-start',
    reason,
    cause: prose`${title} cannot start, because its arguments and environment variables are too large (${code('argument list too long')}). ${why}`,
    suspects: explanation?.suspects,
    evidence: [],
    next: explanation
      ? fixStep(explanation.suspects.at(-1)!, explanation.fix, pod, snapshot)
      : kubectl('get', pod, "Check the container's variables and the pod's `enableServiceLinks`", { '-o': 'yaml' }),
  }
}

function exited(
  subject: ContainerSubject,
  { exitCode }: ContainerStateTerminated,
  end: RunEnd,
  log: LogSource,
): Finding {
  const { object: pod, spec, status, title, snapshot } = subject
  const looping = status.restartCount > 0 && pod.status?.phase !== 'Failed'
  const common = { code: 'exits' as const, isSymptom: true, evidence: [] }
  if (exitCode === 0 && end === 'exited')
    return {
      ...common,
      reason: looping ? 'CrashLoopBackOff' : 'Completed',
      cause: prose`${title} finishes with exit code 0, but the pod's restart policy starts it again each time.`,
      next: kubectl('describe', pod, "Check the container's command. It must keep running, unless you run it in a Job"),
    }
  const output = failureOf(subject, 'exit')
  if (output?.code === exitCode && isExecTooLong(output.lines))
    return execTooLong(subject, looping ? 'CrashLoopBackOff' : 'Error')
  const { lines = [], refusals } = (output?.code === exitCode && output) || {}
  const isOwn = looping && end === 'exited'
  const ending = prose`${title} ${isOwn ? `keeps exiting with ${exitCodeText(exitCode, lines)}` : runEndText(end, exitCode, pod, spec)}.`
  const reason = looping ? 'CrashLoopBackOff' : 'Error'
  const refusal = refusals?.find(({ endedRun }) => endedRun)
  if (refusal) return { ...common, reason, ...causedByRefusal(ending, refusal, subject) }
  const explanation = explainFromLog(lines, subject, refusals !== undefined)
  const flags = { '-n': log.namespace, '-c': log.container, '--previous': log.previous }
  return {
    ...common,
    reason,
    evidence: refusalEvidence(refusals),
    cause: explanation ? prose`${ending} ${explanation.why}` : ending,
    suspects: explanation?.suspects,
    ...(explanation && { checked: ["only the container's log points to this field"] }),
    next: explanation
      ? fixStep(explanation.suspects[0], explanation.fix, pod, snapshot)
      : { purpose: 'Read the log of the run that failed', command: buildCommand('kubectl logs', [log.pod], flags) },
  }
}
