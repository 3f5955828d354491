import type { Suspect } from '../../../../preload/contract/finding.ts'
import type { FieldPath } from '../../objects/field-path.ts'
import { buildCommand } from '../../../text/build-command.ts'
import { counted } from '../../../text/number.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code, reportText, type Finding } from '../diagnosis.ts'
import { isKind, type Snapshot, type Stored } from '../snapshot.ts'
import { podField } from '../suspects.ts'
import { fixStep } from './advice.ts'
import { failureEvidence, forbiddenSysctlIn, kubeletStop } from './failure-messages.ts'
import { failureOf } from './failures.ts'
import { hostPortField, largestField, resourceText } from './pod-resources.ts'
import { controllerOf, recoveryOf } from './recovery.ts'

/** Reports a pod that its kubelet rejected, evicted or stopped. */
export function endedByKubelet(pod: Stored<'Pod'>, snapshot: Snapshot): Finding | undefined {
  const subject = { object: pod, snapshot }
  const { reason, text: message } = kubeletStop(subject) ?? {}
  if (!reason) return undefined
  const { spec } = pod
  const success =
    pod.status?.phase === 'Succeeded' ? ' Its containers exited with code 0, so its phase is `Succeeded`.' : ''
  const node = prose`Node ${code(spec?.nodeName)}`
  const finding = (cause: Prose, ...suspects: Suspect[]): Finding => ({
    code: 'ended-by-kubelet',
    reason,
    cause: prose`${cause}${success}`,
    suspects: suspects.length > 0 ? suspects : undefined,
    evidence: failureEvidence(subject, 'eviction'),
    next: {
      purpose: "Check the node's labels, conditions and pods",
      command: buildCommand('kubectl describe node', [spec?.nodeName ?? '']),
    },
  })
  const field = (path: FieldPath | string): Suspect => podField(pod, path, snapshot)
  const overLimit = (cause: Prose, limit: string, path: FieldPath): Finding => ({
    ...finding(cause, field(path)),
    next: fixStep(field(path), `Raise ${limit}`, pod, snapshot),
  })
  if (reason.startsWith('OutOf')) {
    const resource = reason.slice('OutOf'.length)
    const cause =
      resource === 'pods'
        ? prose`${node} rejected the pod, because the node has reached its pod limit.`
        : prose`${node} rejected the pod, because the pod requests more ${resourceText(resource)} than the node has left.`
    return finding(cause, field(resource === 'pods' ? 'spec.nodeName' : largestField(spec, 'requests', resource)))
  }
  if (reason === 'NodeAffinity') {
    const selector = field(spec?.nodeSelector ? 'spec.nodeSelector' : 'spec.affinity.nodeAffinity')
    return finding(
      prose`${node} rejected the pod, because the node does not match the pod's node selector or affinity.`,
      selector,
    )
  }
  if (reason === 'NodePorts')
    return finding(
      prose`${node} rejected the pod, because the pod's host port is already in use.`,
      field(hostPortField(spec)),
    )
  const sysctl = reason === 'SysctlForbidden' ? forbiddenSysctlIn(pod.status?.message) : undefined
  const listed = spec?.securityContext?.sysctls?.findIndex(({ name }) => name.replaceAll('/', '.') === sysctl) ?? -1
  if (listed >= 0) {
    const suspect = field(['spec', 'securityContext', 'sysctls', listed, 'name'])
    const cause = prose`${node} rejected the pod, because the kubelet does not allow the pod to set sysctl ${code(sysctl)}. A kubelet allows only the safe sysctls and those listed in its ${code('allowedUnsafeSysctls')}.`
    return { ...finding(cause, suspect), next: fixStep(suspect, 'Remove the sysctl', pod, snapshot) }
  }
  if (reason === 'Preempting') return finding('The kubelet stopped the pod to make room for a critical pod.')
  if (reason === 'DeadlineExceeded') {
    const cause = prose`The pod was stopped because it ran longer than the ${counted(spec?.activeDeadlineSeconds ?? 0, 'second')} that ${code('activeDeadlineSeconds')} allows.`
    return overLimit(cause, '`activeDeadlineSeconds`', ['spec', 'activeDeadlineSeconds'])
  }
  const eviction = failureOf(subject, 'eviction')
  switch (eviction?.reason) {
    case 'node-low':
      return finding(prose`${node} ran low on ${resourceText(eviction.resource)} and evicted the pod.`)
    case 'node-condition':
      return finding(prose`${node} rejected the pod, because the node has the condition ${code(eviction.condition)}.`)
    case 'volume-limit': {
      const index = spec?.volumes?.findIndex(({ name }) => name === eviction.volume) ?? 0
      const cause = prose`The pod was evicted because its ${code('emptyDir')} volume ${code(eviction.volume)} grew larger than the volume's ${code('sizeLimit')}.`
      return overLimit(cause, "the volume's `sizeLimit`", ['spec', 'volumes', index, 'emptyDir', 'sizeLimit'])
    }
    case 'storage-limit': {
      const index = spec?.containers.findIndex(({ name }) => name === eviction.container) ?? -1
      const own = ['spec', 'containers', index, 'resources', 'limits', 'ephemeral-storage']
      const path = index < 0 ? largestField(spec, 'limits', 'ephemeral-storage') : own
      return overLimit(
        'The pod was evicted for exceeding its `ephemeral-storage` limit.',
        'the `ephemeral-storage` limit',
        path,
      )
    }
    default:
      return finding(prose`${node} terminated the pod${reportText({ reason, message })}`)
  }
}

/** Reports a pod that has succeeded only because its containers exited with 0 when the kubelet stopped them. */
export function stoppedCleanly(pod: Stored<'Pod'>, snapshot: Snapshot): Finding | undefined {
  const ending = pod.metadata.deletionTimestamp ? undefined : endedByKubelet(pod, snapshot)
  if (!ending) return undefined
  const owner = controllerOf(pod, snapshot)
  if (owner && isKind(owner, 'Job')) {
    const cause = prose`${ending.cause} The Job counts the pod as a success, although its work may be unfinished.`
    return { ...ending, cause, isSymptom: false, warning: true }
  }
  return recoveryOf(pod, snapshot) ? { ...ending, isSymptom: false, warning: true } : ending
}
