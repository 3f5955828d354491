import { waitingMeanings } from '../../../../main/explain/objects/waiting-meanings.ts'
import type { Tone } from '../../../../preload/contract/terminal-marks.ts'
import { code, prose, type Prose } from '../../../../main/text/marked-text.ts'
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { terms } from '../../glossary/terms.ts'

type Meanings = Readonly<Record<string, Prose | undefined>>

export const glossaryMeaning = (term: string): string | undefined =>
  terms.find(({ name }) => name.toLowerCase() === term.toLowerCase())?.meaning

const refused = (why: Prose): Prose => prose`The kubelet refused to run the pod, because ${why}.`

/** `container` is "a container" or "an init container". */
const podMeanings = (container: string): Meanings => ({
  Pending: glossaryMeaning('Pending'),
  SchedulingGated: 'The scheduler leaves the pod alone until all its scheduling gates are removed.',
  ContainerCreating: 'The pod has a node. The kubelet is setting up its volumes and network, and pulling its images.',
  PodInitializing: 'The main containers have not started yet. They start after the init containers.',
  Waiting: 'The container is not running yet, or waits to be restarted.',
  Running: 'The pod is on a node, and at least one of its containers has started.',
  NotReady: 'One container has finished and another still runs, but the pod is not ready.',
  Completed: `${capitalized(container)} finished its work, and exited with code 0.`,
  Succeeded: 'Every container exited with code 0, and none will be restarted.',
  Failed: 'The pod has ended with a failure, and its containers will not be restarted.',
  Error: `${capitalized(container)} exited with a code other than 0. Its log usually says why.`,
  OOMKilled: `The kernel killed ${container} that used more memory than its limit, or than the node had left.`,
  StartError: `The container runtime could not start ${container}’s command.`,
  ContainerCannotRun: `The container runtime could not start ${container}’s command.`,
  ContainerStatusUnknown: `The kubelet could not find ${container} any more, so it does not know how it ended.`,
  ImageInspectError: `The container runtime cannot read ${container}’s image.`,
  RegistryUnavailable: `The kubelet cannot reach the registry that has ${container}’s image.`,
  SignatureValidationFailed: `The signature of ${container}’s image was not accepted.`,
  PreCreateHookError: `The kubelet could not prepare the resources of ${container} before creating it.`,
  PreStartHookError: `The kubelet could not prepare the resources of ${container} before starting it.`,
  PostStartHookError: prose`${capitalized(container)}’s ${code('postStart')} hook failed, so the kubelet stopped the container.`,
  RestartingAllContainers: `${capitalized(container)}’s restart rule makes the kubelet restart all the containers of the pod.`,
  Terminating: 'The pod was deleted. It stays until its containers have stopped and its finalizers are removed.',
  Terminated: 'It has stopped. As the status of a whole pod, this means that its node shut down.',
  Evicted: 'The kubelet ended the pod, because the node ran short of a resource or the pod exceeded a storage limit.',
  Preempting: 'The kubelet ended the pod to make room for a critical pod.',
  DeadlineExceeded: 'The pod ran for longer than its `activeDeadlineSeconds`, so the kubelet ended it.',
  Unknown: 'The state of the pod is not known, usually because its node stopped reporting or was restarted.',
  NodeLost: 'The pod’s node has stopped reporting.',
  NodeShutdown: refused('the node is shutting down'),
  NodeAffinity: refused('the node’s labels do not match its node selector or affinity'),
  NodeName: refused('it names another node'),
  NodePorts: refused('a host port that it needs is in use'),
  TaintToleration: refused('it does not tolerate a taint of the node'),
  SysctlForbidden: refused('it sets a sysctl that the node does not allow'),
  AppArmor: refused('the node cannot enforce its AppArmor profile'),
  PodOSNotSupported: refused('it asks for another operating system'),
  PodOSSelectorNodeLabelDoesNotMatch: refused('it selects another operating system'),
  TopologyAffinityError: refused('its resources cannot be aligned as the node’s topology policy demands'),
  UnexpectedAdmissionError: refused('it could not give the pod a resource, such as a device'),
})

const byKind: Readonly<Record<string, Meanings>> = {
  Node: {
    Ready: 'The node’s kubelet reports that it is healthy and can run pods.',
    NotReady: 'The node’s kubelet reports a problem, or has stopped reporting. The node gets no new pods.',
    Unknown: 'The node has not reported whether it is ready.',
    SchedulingDisabled: 'The node is cordoned. Its pods keep running, but the scheduler puts no new pods on it.',
  },
  PersistentVolumeClaim: {
    Pending: 'The claim has no volume yet. Some storage classes create the volume only when a pod uses the claim.',
    Bound: 'The claim has its volume, and pods can mount it.',
    Lost: 'The volume that the claim was bound to no longer exists, or belongs to another claim.',
    Terminating: 'The claim was deleted. It stays until no pod uses it.',
  },
  PersistentVolume: {
    Pending: 'The volume is not available yet.',
    Available: 'The volume is free, and a claim that fits can take it.',
    Bound: 'The volume belongs to a claim.',
    Released: 'The volume’s claim was deleted. The volume still has its data, so no other claim can take it yet.',
    Failed: 'The volume could not be cleaned up or deleted after its claim was deleted.',
    Terminating: 'The volume was deleted. It stays until no claim is bound to it.',
  },
  Job: {
    Running: 'The Job has neither completed nor failed yet.',
    Suspended: 'The Job is paused. It has no running pods until `spec.suspend` is `false`.',
    SuccessCriteriaMet: 'The Job has succeeded. It becomes Complete when its last pods have stopped.',
    Complete: 'The Job has all the successful pods that it needs.',
    FailureTarget: 'The Job is going to fail. It becomes Failed when its last pods have stopped.',
    Failed: 'The Job has given up, for example after too many failed pods or at its deadline.',
  },
  Namespace: {
    Active: 'The namespace is in use, and you can create objects in it.',
    Terminating: 'The namespace was deleted. It stays until every object in it is gone.',
  },
  CertificateSigningRequest: {
    Pending: 'Nobody has approved or denied the request yet.',
    Approved: 'The request is approved, so its signer may issue the certificate.',
    Denied: 'The request was denied, and gets no certificate.',
    Issued: 'The certificate is in the request’s `status.certificate`.',
    Failed: 'The signer could not issue the certificate.',
  },
  ResourceClaim: {
    pending: 'No device is allocated to the claim yet.',
    allocated: 'Devices are allocated to the claim.',
    reserved: 'A pod has reserved the claim’s devices.',
    deleted: 'The claim was deleted. It stays until its devices are released.',
  },
}

const anyKind: Meanings = { Terminating: 'The object was deleted. It stays until its finalizers are removed.' }

const own = <T>(table: Readonly<Record<string, T>> | undefined, key: string): T | undefined =>
  table && Object.hasOwn(table, key) ? table[key] : undefined

function podMeaning(word: string, container = 'a container'): Prose | undefined {
  const waiting = waitingMeanings.get(word)
  if (waiting) return `The kubelet ${waiting} ${container}.`
  const [, form, value = ''] = /^(Init:|ExitCode:|Signal:|OutOf)(.+)/.exec(word) ?? []
  if (form === 'ExitCode:') return `${capitalized(container)} exited with code ${value}.`
  if (form === 'Signal:') return `${capitalized(container)} was ended by signal ${value}.`
  if (form === 'OutOf') return refused(prose`the node does not have enough of the resource ${code(value)}`)
  if (form !== 'Init:') return own(podMeanings(container), word)
  const [, done, all] = /^(\d+)\/(\d+)$/.exec(value) ?? []
  if (all)
    return `The pod has finished ${done} of its ${all} init containers. Its main containers start after the last.`
  const inner = podMeaning(value, 'an init container')
  return inner && prose`${inner} The main containers wait for it.`
}

/** What a word in a STATUS column means. It never says why this object has it, which is a finding's job. */
export function stateMeaning(kind: string, word: string, tone?: Tone): Prose | undefined {
  if (kind !== 'Pod') return own(own(byKind, kind), word) ?? own(anyKind, word)
  const isUnready = word === 'Running' && tone === 'pending'
  return isUnready
    ? prose`${podMeaning(word)} Not all of them are ready, so Services send it no traffic.`
    : podMeaning(word)
}
