import { buildCommand } from '../../../text/build-command.ts'
import { prose } from '../../../text/marked-text.ts'
import { stoppedWithout } from '../../objects/outage.ts'
import {
  causedBy,
  code,
  condition,
  conditionEvidence,
  evidence,
  kubectl,
  listStep,
  type Context,
  type RuleResult,
} from '../diagnosis.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { nodeLackIn } from './failure-messages.ts'
import { isComingOrGoing } from './conventions.ts'
import { isResuming, precedesStart } from './lab-start.ts'

const pressures = { MemoryPressure: 'memory', DiskPressure: 'disk space', PIDPressure: 'process IDs' }

export const lacksNetwork = (node: Stored<'Node'>): boolean =>
  nodeLackIn(condition(node, 'Ready', 'False')?.message) === 'network'

export function diagnoseNode(node: Stored<'Node'>, { snapshot }: Context): RuleResult {
  if (isComingOrGoing(node, snapshot)) return undefined
  const { name } = node.metadata
  const notReady = condition(node, 'Ready', 'Unknown') ?? condition(node, 'Ready', 'False')
  if (notReady) {
    const finding = (what: string, purpose: string, program: string): RuleResult => ({
      code: 'node-not-ready',
      reason: 'NotReady',
      cause: prose`The kubelet on ${code(name)} ${what}.`,
      evidence: [...conditionEvidence(notReady), ...evidence('Since', notReady.lastTransitionTime)],
      next: { purpose, command: buildCommand(program, [], {}, { node: name }) },
    })
    if (notReady.status === 'Unknown')
      return finding(
        'has stopped reporting. Either the kubelet is not running, or the node is powered off or disconnected',
        'Check the node and its kubelet',
        'systemctl status kubelet',
      )
    const lack = nodeLackIn(notReady.message)
    // It was Ready when the lab stopped, and its network add-on starts after its kubelet.
    const isBack = lack === 'network' && !precedesStart(notReady.lastTransitionTime, snapshot)
    if (isBack && isResuming(node.metadata.creationTimestamp, snapshot)) return undefined
    if (lack === 'network')
      return finding('has no working network (CNI) plugin', 'Check the CNI configuration', 'ls /etc/cni/net.d')
    if (lack === 'runtime') {
      const unit = node.status?.nodeInfo?.containerRuntimeVersion.startsWith('cri-o') ? 'crio' : 'containerd'
      return finding('cannot reach the container runtime', 'Check the container runtime', `systemctl status ${unit}`)
    }
    return finding('reports that it cannot run pods', "Read the kubelet's log", 'journalctl -u kubelet -n 30')
  }
  const pressure = Object.entries(pressures).find(([type]) => condition(node, type, 'True'))
  return (
    pressure && {
      code: 'node-pressure',
      reason: pressure[0],
      cause: prose`Node ${code(name)} ran low on ${pressure[1]}, so its kubelet may evict or reject pods.`,
      evidence: conditionEvidence(condition(node, pressure[0], 'True')),
      next: kubectl('describe', node, "Check the node's pods and eviction events"),
    }
  )
}

const electedPrograms = ['kube-scheduler', 'kube-controller-manager', 'cloud-controller-manager']

/**
 * Returns the time of the newest Lease renewal. Unlike the window's clock, it lags exactly as much as the watch does.
 */
export function lastHeartbeat(snapshot: Snapshot): number {
  return snapshot
    .list('Lease')
    .reduce((newest, { spec }) => Math.max(newest, Date.parse(spec?.renewTime ?? '') || 0), 0)
}

/** Reports a stopped component from its expired leader Lease, which works even if its pod is deleted or not visible. */
export function diagnoseLease(lease: Stored<'Lease'>, context: Context): RuleResult {
  const { snapshot } = context
  const { name, namespace } = lease.metadata
  const { renewTime, holderIdentity, leaseDurationSeconds = 0 } = lease.spec ?? {}
  if (namespace !== 'kube-system' || !electedPrograms.includes(name) || !renewTime) return undefined
  const expiry = Date.parse(renewTime) + Math.max(leaseDurationSeconds, 15) * 1_000
  if (lastHeartbeat(snapshot) <= expiry || snapshot.now() <= expiry) return undefined
  const isBroken = snapshot.sources.componentProblems().some(({ objects }) => objects.includes(`Lease/${name}`))
  if (!isBroken && isResuming(renewTime, snapshot)) return undefined
  const pods = snapshot.list('Pod', namespace).filter(({ metadata }) => metadata.labels?.['component'] === name)
  const node = snapshot
    .list('Node')
    .find(({ metadata }) => metadata.labels?.['node-role.kubernetes.io/control-plane'] !== undefined)
  const cause = prose`No ${code(name)} is active, so ${stoppedWithout(name)}.`
  let next = listStep('pods', namespace, 'Check the control plane pods')
  if (pods[0])
    next = {
      purpose: prose`Read the log of ${code(name)}`,
      command: buildCommand('kubectl logs', [pods[0].metadata.name], { '-n': namespace }),
    }
  else if (node)
    next = {
      purpose: prose`Check the static pod manifest of ${code(name)}`,
      command: buildCommand('ls /etc/kubernetes/manifests', [], {}, { node: node.metadata.name }),
    }
  return (
    causedBy(context, pods, cause) ?? {
      code: 'stopped',
      reason: 'Component down',
      cause,
      evidence: [
        ...evidence(
          'Leader Lease',
          `${holderIdentity ? 'expired, last renewed' : 'released'} at ${renewTime.replace(/\.\d+/, '')}`,
        ),
        ...evidence(`Pods with component=${name}`, pods.map(({ metadata }) => metadata.name).join(', ') || 'none'),
      ],
      next,
    }
  )
}
