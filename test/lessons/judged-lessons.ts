import type { Judges } from './played-solution.ts'

/** A random draw, and those that showed a fault. */
const judgedLessons: readonly string[] = `
exam/custom-reports exam/dns-outage exam/image-entry-points exam/job-failure-rules exam/kubelet-identity
exam/live-config exam/local-volumes exam/lock-down exam/ordinal-claims exam/pull-credentials exam/right-size
exam/team-access exam/traffic-shift exam/triage-pods exam/usage-report
exam/worker-outage incidents/canary-route incidents/cold-start
internals/01-request internals/05-rollout internals/07-endpoints internals/10-raft questions/crash-loop-back-off
questions/headless-service questions/keep-container-running questions/local-image questions/port-forward
repairs/controller-manager repairs/helm-upgrade repairs/network-policy repairs/released-volume tasks/custom-resource
tasks/default-deny tasks/dynamic-volume tasks/edit-objects tasks/expose-deployment tasks/health-probes
tasks/kubelet-access tasks/labels-selectors tasks/migrate-to-gateway tasks/namespaces tasks/pods-to-secrets
tasks/priority-class tasks/user-access tour/02-api-server tour/04-scheduler tour/12-dns-ingress
internals/04-replicaset repairs/crash-loop tasks/ha-control-plane tour/06-kubelet
questions/stuck-terminating repairs/node-credentials internals/09-leader-election`
  .trim()
  .split(/\s+/)

export function judgesOf(id: string): Judges | undefined {
  // A twin costs a cluster for each step.
  if (id === 'tasks/expose-deployment') return 'twin'
  return judgedLessons.includes(id) ? 'stories' : undefined
}
