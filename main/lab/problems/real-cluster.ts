import { setTimeout as sleep } from 'node:timers/promises'
import { problemList, type ListOptions, type ProblemList } from '../../explain/problems/problem-list.ts'
import { readFromApi } from '../../explain/diagnosis/read/from-api.ts'
import { reportOf } from '../../explain/problems/report.ts'
import { snapshotKinds, type KindName } from '../../explain/diagnosis/snapshot.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import { listContexts } from '../remote/client/kubeconfig.ts'
import { RemoteCluster } from '../remote/client/remote-cluster.ts'

export interface ClusterChoice {
  /** Default: KUBECONFIG, or ~/.kube/config. */
  readonly kubeconfig?: string | undefined
  /** Default: the current one. */
  readonly context?: string | undefined
}

function currentContext(kubeconfig: string | undefined): string {
  const { files, contexts } = listContexts(kubeconfig)
  const name = contexts.find(({ current }) => current)?.name
  if (name === undefined) throw new LabUsageError(`${files.join(', ')} has no current context; pass --context`)
  return name
}

/** The user asked about all namespaces, so an answer about one is incomplete. */
const otherNamespaces = (namespace: string) => ({
  plural: 'other namespaces',
  message: `you may not list their pods; pass -n ${namespace} to check only this namespace`,
  isFailure: true,
})

/** Reads a real cluster once. Its connection refuses every request but a GET, and drops the values of Secrets. */
export async function realClusterProblems(
  { kubeconfig, context = currentContext(kubeconfig) }: ClusterChoice,
  options: ListOptions,
  onPrompt: (prompt: string) => void,
): Promise<ProblemList> {
  let shown: string | undefined
  const cluster: RemoteCluster = new RemoteCluster({ context, kubeconfig, namespace: options.namespace }, () => {
    const { prompt } = cluster.connection.state
    if (prompt && prompt !== shown) onPrompt(prompt)
    shown = prompt
  })
  try {
    // For a user who may not list all pods, the connection chooses the context's namespace.
    const { status, server, message, namespace } = await cluster.connection.retry()
    if (status !== 'connected') throw new Error(`cannot connect to ${server}. ${message}`)
    const { snapshot, gaps, outage } = await readFromApi((each) => cluster.request(each), cluster.connection.now(), {
      namespace,
      sleep,
    })
    if (!outage && !(Object.keys(snapshotKinds) as KindName[]).some((kind) => snapshot.knows(kind)))
      throw new Error(`nothing could be listed on ${server}: ${gaps[0]?.message}`)
    if (namespace && snapshot.knows('Namespace') && !snapshot.get('Namespace', namespace))
      throw new LabUsageError(`${server} has no namespace "${namespace}"`)
    const unseen = namespace && !options.namespace ? [otherNamespaces(namespace)] : []
    return problemList(reportOf(snapshot, outage), { ...options, namespace }, [...gaps, ...unseen])
  } finally {
    cluster.connection.close()
  }
}
