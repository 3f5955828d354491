import type { Pod } from '../../../api/generated/types.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { isNotFound, StatusError } from '../../../api/machinery/status-error.ts'
import { mistakeOf } from '../../../cli/common/mistake.ts'
import { prose } from '../../../text/marked-text.ts'
import { code, plain, state } from '../base/advice.ts'
import { withoutRepairs, type SyntaxRepairs } from '../syntax/diagnosis.ts'
import { missingObject } from './names.ts'
import type { KubectlRun } from './run.ts'
import { objectOf, objectsOf } from '../base/resource-objects.ts'

interface ApiService extends KubeObject {
  readonly spec?: { readonly group?: string }
  readonly status?: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] }
}

const isAvailable = ({ status }: ApiService): boolean =>
  status?.conditions?.some((each) => each.type === 'Available' && each.status === 'True') ?? false

/** Explains why `kubectl top` has no numbers. metrics-server answers it, so the API server records no refusal. */
export function missingMetrics(run: KubectlRun): SyntaxRepairs | undefined {
  const { cluster, namespace } = run
  const error = run.client?.error
  const resource = run.verb === 'top' ? cluster.resourceNamed(run.command.name) : undefined
  const isUnavailable = error instanceof StatusError && error.code === 503
  if (!resource || !(isNotFound(error) || isUnavailable || mistakeOf(error)?.reason === 'no-metrics')) return undefined
  const needs = prose`${code('kubectl top')} needs metrics-server`
  const all = (cluster.snapshot.listOf('APIService.apiregistration.k8s.io') ?? []) as readonly ApiService[]
  const services = all.filter(({ spec }) => spec?.group === 'metrics.k8s.io')
  if (services.length === 0)
    return withoutRepairs(state(prose`${needs}, which is not installed. Install it from its published manifest`))
  if (isUnavailable || !services.some(isAvailable))
    return withoutRepairs(
      state(
        prose`${needs}, which is installed but does not answer. If its pod has just started, wait until the pod is Ready`,
      ),
    )
  const name = run.args[0]?.text
  const objects = name
    ? [objectOf<Pod>(cluster.snapshot, resource, namespace, name) ?? []].flat()
    : objectsOf<Pod>(cluster.snapshot, resource, namespace)
  if (name && objects.length === 0) {
    const { certain, otherwise } = missingObject(run, resource, namespace, name)
    return withoutRepairs(certain ?? otherwise)
  }
  const runs = ({ status }: Pod): boolean => status?.containerStatuses?.some((each) => each.state?.running) ?? false
  if (resource.kind === 'Pod' && objects.length > 0 && !objects.some(runs))
    return withoutRepairs(
      state(
        prose`${name ? prose`Pod ${code(name)}` : prose`Namespace ${code(namespace)}`} has no running containers. Only running containers have metrics`,
      ),
    )
  const what = name ? code(name) : `these ${plain(resource.plural)}`
  return withoutRepairs(state(prose`metrics-server has not measured ${what} yet. Wait a minute, and try again`))
}
