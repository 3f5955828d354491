import { isSystemNamespace } from '../../../api/machinery/system-namespace.ts'
import type { Random } from '../../../kernel/random.ts'
import type { Step } from '../format/lesson.ts'
import type { LessonRunner } from '../runner/runner.ts'

const markedResources =
  'namespaces,nodes,persistentvolumes,storageclasses,ingressclasses,pods,services,configmaps,secrets,serviceaccounts,' +
  'persistentvolumeclaims,resourcequotas,limitranges,deployments,statefulsets,daemonsets,jobs,cronjobs,ingresses,' +
  'networkpolicies,poddisruptionbudgets,horizontalpodautoscalers,roles,rolebindings'

/** By kind, a jq filter that reverses the lists whose order has no effect. */
const reorderings: Readonly<Record<string, string>> = {
  Service: '(.spec.ports | arrays) |= reverse',
  Role: '(.rules | .. | arrays) |= reverse',
  RoleBinding: '(.subjects | arrays) |= reverse',
  NetworkPolicy: '(.spec | .. | arrays) |= reverse',
  Ingress: '(.spec | .rules[]?.http.paths | arrays) |= reverse | (.spec.rules | arrays) |= reverse',
}
/** These replace the pods, so they go with the restart. */
const templateReordering =
  '.spec.template.spec |= ((.volumes, .tolerations, (.containers[] | .ports, .volumeMounts, ' +
  '(.env | select(tostring | contains("$(") | not))) | arrays) |= reverse)'

/** A script's output loses its start after 16,000 characters. */
const listingBytesMax = 15_000

interface Listed {
  readonly kind: string
  /** '' for a cluster-scoped object. */
  readonly namespace: string
  readonly name: string
  /** A workload whose replicas are all up to date and ready. */
  readonly isSettled: boolean
}

/** Whether the step's check has the comment `# additions: EXCEPTION`. */
export function declaresAdditions({ verify = '' }: Step, exception: 'first' | 'no restart'): boolean {
  return verify.includes(`# additions: ${exception}`)
}

/** What a learner might do beside a right answer, and what no check may hold against it. */
export class HarmlessAdditions {
  readonly #runner: Pick<LessonRunner, 'script'>
  readonly #random: Random
  #round = 0

  constructor(runner: Pick<LessonRunner, 'script'>, random: Random) {
    this.#runner = runner
    this.#random = random
  }

  /** Returns the commands that it ran. A lesson may have no API server yet, or rules that refuse some of them. */
  async add({ restarts }: { readonly restarts: boolean }): Promise<string> {
    const objects = await this.#list()
    if (objects.length === 0) return '# no additions, because the API server does not answer'
    this.#round++
    const own = objects.filter(({ namespace }) => !isSystemNamespace(namespace))
    const marked = objects.filter((object) => own.includes(object) || this.#random.chance(0.1))
    const script = [
      ...this.#marks('label', marked, ['done=yes', 'reviewed=true', 'app.kubernetes.io/part-of=practice']),
      ...this.#marks('annotate', marked, ['note=checked', 'example.net/ticket=42', 'kubernetes.io/description=mine']),
      ...own.flatMap((object) =>
        reorderings[object.kind] && this.#random.chance(0.75) ? edit(object, reorderings[object.kind] ?? '.') : [],
      ),
      ...(restarts ? this.#restart(own) : []),
      ...this.#scratchObjects(own),
    ].join('\n')
    const { output } = await this.#runner.script(`exec > /dev/null\n${script}\nsleep 10`)
    return `${script}\n${output}`.trim()
  }

  async #list(): Promise<Listed[]> {
    const columns =
      ':.kind,:.metadata.namespace,:.metadata.name,:.spec.replicas,:.status.updatedReplicas,:.status.readyReplicas,:.spec.paused'
    const { output } = await this.#runner.script(
      `kubectl get ${markedResources} -A --no-headers --request-timeout=3s -o custom-columns=${columns} 2>/dev/null |
        sed -E 's/ +/ /g; s/<none>/-/g' | head -c ${listingBytesMax}`,
    )
    return output.split('\n').flatMap((line) => {
      const [kind = '', namespace = '', name, replicas, updated, ready, paused] = line.split(/\s+/)
      const isSettled = replicas !== '-' && replicas === updated && replicas === ready && paused !== 'true'
      return name && paused ? [{ kind, namespace: namespace === '-' ? '' : namespace, name, isSettled }] : []
    })
  }

  #marks(verb: string, objects: readonly Listed[], marks: readonly string[]): string[] {
    const chosen = objects.filter(() => this.#random.chance(0.75))
    return [...new Set(chosen.map(({ namespace }) => namespace))].map((namespace) => {
      const names = chosen.filter((object) => object.namespace === namespace).map(reference)
      return `${kubectl(namespace)} ${verb} --overwrite ${names.join(' ')} ${this.#random.pick(marks)}`
    })
  }

  /** A restart that cannot finish, as under a full quota, is not harmless, so it is rolled back. */
  #restart(objects: readonly Listed[]): string[] {
    const settled = objects.filter(
      ({ kind, name, isSettled }) => kind === 'Deployment' && isSettled && !name.startsWith('scratch-'),
    )
    if (settled.length === 0) return []
    const deployment = this.#random.pick(settled)
    const rollout = (verb: string): string =>
      `${kubectl(deployment.namespace)} rollout ${verb} ${reference(deployment)}`
    const restarted = '.spec.template.metadata.annotations."kubectl.kubernetes.io/restartedAt" = (now | todate)'
    return [
      edit(deployment, `${templateReordering} | ${restarted}`),
      `${rollout('status')} --timeout=180s || ${rollout('undo')}`,
    ]
  }

  #scratchObjects(objects: readonly Listed[]): string[] {
    const name = `scratch-${this.#round}`
    const busy = objects.filter(({ kind, namespace }) => kind === 'Pod' && namespace !== '')
    const namespace = busy.length > 0 ? this.#random.pick(busy).namespace : 'default'
    const create = `${kubectl(namespace)} create`
    return [
      `kubectl create namespace ${name}`,
      `${create} configmap ${name} --from-literal=a=b`,
      `${create} serviceaccount ${name}`,
      // A Service adds a name to its namespace's DNS, which a task may forbid.
      `${kubectl(name)} create service clusterip ${name} --tcp=80`,
      this.#random.pick([
        `${kubectl(namespace)} run ${name} --image=busybox:1.36 -- sleep infinity`,
        `${create} deployment ${name} --image=nginx:1.27`,
      ]),
    ]
  }
}

function kubectl(namespace: string): string {
  return namespace ? `kubectl -n ${namespace}` : 'kubectl'
}

function reference({ kind, name }: Listed): string {
  return `${kind.toLowerCase()}/${name}`
}

function edit(object: Listed, filter: string): string {
  return `${kubectl(object.namespace)} get ${reference(object)} -o json | jq '${filter}' | kubectl replace -f -`
}
