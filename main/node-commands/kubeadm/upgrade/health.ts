import type { Job } from '../../../api/generated/types.ts'
import { jobKind } from '../../../api/kinds/batch/job.ts'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import { kubeadmReleases } from '../../../api/machinery/kubeadm-releases.ts'
import { formatDuration } from '../../../api/machinery/time.ts'
import { components, manifestPath } from '../phases/control-plane.ts'
import { preflight } from '../phases/preflight.ts'
import type { Run } from '../run.ts'
import { registry } from '../versions.ts'
import { system } from './cluster-state.ts'

const controlPlaneRole = 'node-role.kubernetes.io/control-plane'

/** The health checks of `upgrade plan` and `upgrade apply`. */
export async function checkClusterHealth(run: Run): Promise<void> {
  await run.print('[upgrade] Running cluster health checks')
  const missing = [...components, 'etcd'].map(manifestPath).filter((path) => !run.context.files.exists(path))
  await preflight(run, [
    { name: 'CreateJob', problem: run.isSet('dry-run') ? undefined : await runJob(run) },
    { name: 'ControlPlaneNodesReady', problem: await controlPlanesProblem(run) },
    {
      name: 'StaticPodManifest',
      problem: missing.length > 0 ? `manifest files not found: [${missing.join(' ')}]` : undefined,
    },
  ])
}

async function controlPlanesProblem(run: Run): Promise<string | undefined> {
  const { items } = await run.client().list(nodeKind, { labelSelector: controlPlaneRole })
  const down = items
    .filter(({ status }) => status?.conditions?.some(({ type, status: is }) => type === 'Ready' && is !== 'True'))
    .map(({ metadata }) => metadata.name)
  return down.length > 0 ? `there are NotReady control-planes in the cluster: [${down.join(' ')}]` : undefined
}

/** Shows that the controllers, the scheduler and a kubelet work. Returns the problem, if any. */
async function runJob(run: Run): Promise<string | undefined> {
  const client = run.client()
  const { items } = await client.list(nodeKind, { fieldSelector: 'spec.unschedulable=false', limit: 1 })
  if (items.length === 0) {
    await run.warn('The preflight check "CreateJob" was skipped because there are no schedulable Nodes in the cluster.')
    return undefined
  }
  const { pause, healthCheckJobMs: limitMs } = kubeadmReleases[run.release]
  const name = `upgrade-health-check-${Math.floor(run.now)}`
  const seconds = limitMs / 1_000 + 5
  const job: Job = {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name, namespace: system },
    spec: {
      backoffLimit: 0,
      ttlSecondsAfterFinished: seconds,
      activeDeadlineSeconds: seconds,
      template: {
        spec: {
          restartPolicy: 'Never',
          securityContext: { runAsUser: 999, runAsGroup: 999, runAsNonRoot: true },
          tolerations: [{ key: controlPlaneRole, effect: 'NoSchedule' }],
          containers: [{ name: 'upgrade-health-check', image: `${registry}/pause:${pause}`, args: ['-v'] }],
        },
      },
    },
  }
  const subject = `Job "${name}" in the namespace "${system}"`
  try {
    await run.retry(limitMs, `could not create ${subject}`, () => client.create(jobKind, job))
    await run.retry(limitMs, `${subject} did not complete in ${formatDuration(limitMs)}`, async () => {
      const { status } = await client.get(jobKind, name, system)
      if (!status?.conditions?.some(({ type }) => type === 'Complete')) throw new Error('no condition of type Complete')
    })
    return undefined
  } catch (error) {
    if (run.context.scope.closed) throw error
    return (error as Error).message
  }
}
