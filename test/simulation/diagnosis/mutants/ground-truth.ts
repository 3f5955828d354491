import { quoteWord } from '../../../../main/text/quote.ts'
import { namespaceOf, type Application } from './application.ts'
import type { TrialLab } from './trial-lab.ts'

interface Workload {
  readonly metadata: { readonly name?: string; readonly namespace?: string; readonly generation?: number }
  readonly spec?: { readonly replicas?: number; readonly completions?: number }
  readonly status?: Readonly<Record<string, number | undefined>>
}

const isCurrent = ({ metadata, status }: Workload): boolean => status?.observedGeneration === metadata.generation

function hasReplicas(workload: Workload): boolean {
  const { replicas = 0, readyReplicas = 0, updatedReplicas = 0 } = workload.status ?? {}
  const wanted = workload.spec?.replicas ?? 1
  return isCurrent(workload) && [replicas, readyReplicas, updatedReplicas].every((count) => count === wanted)
}

const isRolledOut: Readonly<Record<string, (workload: Workload) => boolean>> = {
  Deployment: hasReplicas,
  StatefulSet: hasReplicas,
  DaemonSet: (workload) => {
    const { desiredNumberScheduled = 0, numberReady = 0, updatedNumberScheduled = 0 } = workload.status ?? {}
    return isCurrent(workload) && Math.min(numberReady, updatedNumberScheduled) === desiredNumberScheduled
  },
  Job: ({ spec, status }) => (status?.succeeded ?? 0) >= (spec?.completions ?? 1),
}

/** Why the application does not work, or undefined. The Jobs of a CronJob are left to the proof. */
export async function breakage(
  lab: TrialLab,
  namespace: string,
  application: Application,
): Promise<string | undefined> {
  const { objects } = lab.cluster.load
  for (const object of application.objects) {
    const { kind: kindName, metadata } = object
    const check = isRolledOut[kindName]
    const kind = [...objects.kinds()].find((each) => each.kind === kindName)
    if (!check || !kind) continue
    const workload = (objects.list(kind) as readonly Workload[]).find(
      (each) =>
        each.metadata.namespace === namespaceOf(object, application, namespace) && each.metadata.name === metadata.name,
    )
    if (!workload || !check(workload)) return `${metadata.name} is not rolled out`
  }
  const tries = `for try in 1 2; do (${application.proof}) && exit; sleep 1; done; exit 1`
  const { exitCode, output } = await lab.shell(
    `kubectl -n ${namespace} exec client -- sh -c ${quoteWord(tries, 'posix')}`,
  )
  return exitCode === 0 ? undefined : `the proof fails (${output.split('\n', 1)[0].slice(0, 80)})`
}
