/** The words for what a pod's status reports. Each gives the meaning first, and then Kubernetes' term. */
import { sizeText } from '../../../api/client/loop/wording.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'
import { waitingMeanings } from '../../objects/waiting-meanings.ts'
import type { ActOf } from './event.ts'
import { deedOf, deedSentence, messageSentence, named, oneOr, who, type Group, type Words } from './phrases.ts'
import { writeSentence } from './write-sentences.ts'

const results = {
  Succeeded: ['completes', 'complete'],
  Failed: ['fails', 'fail'],
  Ready: ['starts', 'start'],
  'not ready': ['stops being ready', 'stop being ready'],
} as const

function exitText({ reason, exitCode, memoryLimit }: ActOf<'exited'>): string {
  if (reason === 'OOMKilled') {
    const limit = memoryLimit ? `than its memory limit of ${sizeText(memoryLimit)}` : 'memory than the node has left'
    return `uses more ${limit}, so the kernel kills it (OOMKilled, exit code ${exitCode})`
  }
  if (reason === 'StartError') return `cannot start its command (StartError, exit code ${exitCode})`
  if (reason === 'Unknown')
    return `stopped while nothing was watching it, for example during a reboot (Unknown, exit code ${exitCode})`
  if (exitCode === 0) return 'exits with code 0 (Completed)'
  if (exitCode === 137 || exitCode === 143)
    return `is stopped by ${exitCode === 137 ? 'SIGKILL' : 'SIGTERM'}, and exits with code ${exitCode} (${reason})`
  return `fails with exit code ${exitCode} (${reason})`
}

const isOneContainer = ({ events }: Group<ActOf<'exited' | 'waiting'>>): boolean =>
  new Set(events.map(({ act }) => act.container)).size === 1

export function exitedWords(group: Group<ActOf<'exited'>>): Words {
  const { act } = group.shown
  const container = isOneContainer(group) ? prose`Container ${code(act.container)}` : 'A container'
  return {
    noun: 'Pod',
    title: act.reason,
    isHeading: true,
    result: ['exits', 'exit'],
    sentence: prose`${container} ${oneOr(group, 'of', 'in each of')} ${named(group, 'Pod')} ${exitText(act)}.`,
  }
}

export function waitingWords(group: Group<ActOf<'waiting'>>): Words {
  const { act, actor } = group.shown
  const meaning = waitingMeanings.get(act.reason) ?? 'cannot yet run'
  const isBackOff = act.reason.endsWith('BackOff')
  const container = isOneContainer(group) ? prose`container ${code(act.container)}` : 'a container'
  const hasMessage = isOneContainer(group) && act.message && !isBackOff && act.reason !== 'ErrImagePull'
  const message = hasMessage ? prose` ${messageSentence(act.message)}` : ''
  const short = prose`${who(actor)} ${meaning} ${container} (${act.reason}).`
  return {
    noun: 'Pod',
    title: act.reason,
    isHeading: !isBackOff,
    sentence: prose`${who(actor)} ${meaning} ${container} in ${named(group, 'Pod')} (${act.reason}).${message}`,
    forms: [prose`${short}${message}`, short],
  }
}

/** Says why the kubelet reports a phase or a change of readiness. */
function kubeletSentence(group: Group<ActOf<'phase'>>): Prose {
  const { phase, isProbed, isHooked, isStopped, message } = group.shown.act
  const pods = named(group, 'Pod')
  const reports = prose`the kubelet reports ${oneOr(group, 'the pod', 'the pods')} as ${phase}`
  const has = oneOr(group, 'has', 'have')
  switch (phase) {
    case 'Succeeded':
      if (isStopped) return prose`The containers of ${pods} exited with code 0 when they were stopped, so ${reports}.`
      return prose`${pods} ${has} finished without an error, so the kubelet reports ${oneOr(group, 'it', 'them')} as Succeeded.`
    case 'Failed': {
      const sentence = prose`${pods} cannot continue, so the kubelet reports ${oneOr(group, 'it', 'them')} as Failed.`
      return message ? prose`${sentence} ${messageSentence(message)}` : sentence
    }
    case 'Ready':
      if (isProbed) return prose`The readiness probe of ${pods} passes, so ${reports}.`
      if (isHooked)
        return prose`The containers of ${pods} are running, and their ${code('postStart')} hook has ended. They have no readiness probe, so ${reports}.`
      return prose`The containers of ${pods} are running and have no readiness probe, so ${reports}.`
    case 'not ready':
      if (isProbed) return prose`The readiness probe of ${pods} does not pass, so ${reports}.`
      return prose`A container of ${pods} is not running, so ${reports}.`
  }
}

export function phaseWords(group: Group<ActOf<'phase'>>): Words {
  const { act, actor, saw } = group.shown
  const { phase, isProbed } = act
  const deed = deedOf(group, 'Pod', (pods) => prose`${actor === 'kubelet' ? 'reports' : 'marks'} ${pods} as ${phase}`)
  const whole = group.events.every((event) => event.saw === saw) ? writeSentence(group) : undefined
  const sentence = actor === 'kubelet' ? kubeletSentence(group) : (whole ?? deedSentence(actor, deed))
  const is = isProbed
    ? (['passes its readiness probe', 'pass their readiness probes'] as const)
    : (['becomes Ready', 'become Ready'] as const)
  return {
    noun: 'Pod',
    title: phase,
    result: results[phase],
    sentence,
    deed,
    forms: [sentence, deedSentence(actor, { action: deed.action })],
    clause: phase === 'Ready' ? { is } : undefined,
  }
}
