import type { RehearsalObject } from '../../../../../preload/contract/rehearsal.ts'
import { errorOf, pathOf } from '../../../../api/client/rest-client.ts'
import type { CustomResourceDefinition, Job, Pod } from '../../../../api/generated/types.ts'
import { kindFor } from '../../../../api/kinds/registry.ts'
import type { JsonObject } from '../../../../api/machinery/json-value.ts'
import { createThreeWayMergePatch } from '../../../../api/machinery/merge-patch.ts'
import { parseGroupVersion } from '../../../../api/machinery/object.ts'
import type { StatusError } from '../../../../api/machinery/status-error.ts'
import { hooksOf, idOf, keyOfId, outlivesRelease } from '../../input/objects.ts'
import { jobLimitMs, recordUnfinished } from '../observe/jobs.ts'
import type { Stage } from '../observe/stage.ts'

/** What pods need comes before the objects that create pods, as in Helm. Other kinds come last. */
const installOrder = (
  'Namespace CustomResourceDefinition PriorityClass RuntimeClass ResourceQuota LimitRange PodDisruptionBudget ' +
  'ServiceAccount Secret ConfigMap StorageClass CSIDriver PersistentVolume PersistentVolumeClaim ClusterRole ' +
  'ClusterRoleBinding Role RoleBinding Service DaemonSet Pod ReplicaSet Deployment HorizontalPodAutoscaler StatefulSet'
).split(' ')
const retriesMax = 20

const rankOf = ({ kind }: RehearsalObject): number => (installOrder.indexOf(kind) + 1 || Infinity) as number
const inOrder = (objects: readonly RehearsalObject[]): RehearsalObject[] =>
  objects.toSorted((a, b) => (rankOf(a) === rankOf(b) ? 0 : rankOf(a) - rankOf(b)))
const keyOf = (object: RehearsalObject): string => keyOfId(idOf(object, ''))

/** Installs and upgrades a release through the API, with its Helm hooks. Objects must have their namespaces set. */
export class Installer {
  /** The API server's message for each object that it refused, by key. */
  readonly refused = new Map<string, string>()
  readonly #stage: Stage
  readonly #namespaces = new Set(['default', 'kube-system'])
  readonly #definitions: CustomResourceDefinition[] = []

  constructor(stage: Stage) {
    this.#stage = stage
  }

  async release(objects: readonly RehearsalObject[], previous?: readonly RehearsalObject[]): Promise<void> {
    const event = previous ? 'upgrade' : 'install'
    const before = new Map(previous?.map((object) => [keyOf(object), object]))
    const ordinary = inOrder(objects.filter((object) => hooksOf(object).length === 0))
    // Hooks may need these, and objects that are assumed to exist already.
    const isEarly = (object: RehearsalObject): boolean => rankOf(object) <= installOrder.indexOf('ConfigMap') + 1
    for (const object of ordinary.filter(isEarly)) await this.#apply(object, before.get(keyOf(object)))
    await this.#runHooks(objects, `pre-${event}`)
    for (const object of ordinary.filter((each) => !isEarly(each))) await this.#apply(object, before.get(keyOf(object)))
    const kept = new Set(objects.map(keyOf))
    for (const [key, object] of before)
      if (!kept.has(key) && !outlivesRelease(object) && object.kind !== 'Namespace') await this.#delete(object)
    await this.#runHooks(objects, `post-${event}`)
  }

  async #runHooks(objects: readonly RehearsalObject[], event: string): Promise<void> {
    const annotation = ({ metadata }: RehearsalObject, name: string): string =>
      String(metadata.annotations?.[`helm.sh/hook-${name}`] ?? '')
    const weightOf = (object: RehearsalObject): number => Number(annotation(object, 'weight')) || 0
    const hooks = inOrder(objects.filter((object) => hooksOf(object).includes(event))).sort(
      (a, b) => weightOf(a) - weightOf(b),
    )
    for (const hook of hooks) {
      const { kind, metadata } = hook
      const isTask = kind === 'Job' || kind === 'Pod'
      if (isTask) await this.#delete(hook)
      await this.#apply(hook, undefined)
      if (!isTask || metadata.name === undefined || this.refused.has(keyOf(hook))) continue
      const group = parseGroupVersion(hook.apiVersion).group
      let wasSeen = false
      const hasSucceeded = (): boolean => {
        const live = this.#stage.objects.get<Job & Pod>({ group, kind }, metadata.namespace, metadata.name!)
        // A Job with ttlSecondsAfterFinished may be gone before it is seen to end.
        if (!live) return wasSeen
        wasSeen = true
        return live.status?.phase === 'Succeeded' || live.status?.completionTime !== undefined
      }
      if (!(await this.#stage.until(hasSucceeded, jobLimitMs))) {
        recordUnfinished(this.#stage, hook)
        this.#stage.assume(`The ${event} hook ${kind} ${metadata.name} did not end here, and is assumed to succeed.`)
      }
      if (annotation(hook, 'delete-policy').includes('hook-succeeded')) await this.#delete(hook)
    }
  }

  async #apply(object: RehearsalObject, previous: RehearsalObject | undefined): Promise<void> {
    const { namespace, name } = object.metadata
    if (object.kind === 'Namespace') this.#namespaces.add(name!)
    else if (namespace !== undefined && !this.#namespaces.has(namespace))
      await this.#apply({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } }, undefined)
    let error = await this.#send('POST', object, object)
    // A namespace gets its default account, and a definition its API, a moment after it is created.
    for (let retry = 0; retry < retriesMax && error && this.#isEarly(object, error); retry++) {
      await this.#stage.sleep()
      error = await this.#send('POST', object, object)
    }
    if (error?.reason === 'AlreadyExists' || (error && previous)) error = await this.#update(object, previous)
    if (error)
      this.refused.set(
        keyOf(object),
        error.code === 404 ? `the cluster does not serve ${object.apiVersion} ${object.kind}` : error.message,
      )
    else if (object.kind === 'CustomResourceDefinition')
      this.#definitions.push(object as unknown as CustomResourceDefinition)
  }

  #isEarly(object: RehearsalObject, { code, message }: StatusError): boolean {
    return code === 404
      ? this.#definitionOf(object) !== undefined
      : code === 403 && /service ?account|status unknown/.test(message)
  }

  async #update(object: RehearsalObject, previous: RehearsalObject | undefined): Promise<StatusError | undefined> {
    const current = await this.#stage.client.raw('GET', this.#pathOf(object, object.metadata.name))
    const wanted = JSON.parse(JSON.stringify(object, (_, value: unknown) => value ?? undefined)) as JsonObject
    const patch = createThreeWayMergePatch((previous ?? {}) as JsonObject, wanted, (current.body ?? {}) as JsonObject)
    // A strategic merge patch clears these defaults itself.
    const { strategy, updateStrategy } = (patch.spec ?? {}) as Record<string, JsonObject | undefined>
    for (const each of [strategy, updateStrategy])
      if (each?.type && each.type !== 'RollingUpdate') each.rollingUpdate = null
    return this.#send('PATCH', object, patch)
  }

  async #delete(object: RehearsalObject): Promise<void> {
    if (object.metadata.name !== undefined) await this.#send('DELETE', object, { propagationPolicy: 'Background' })
  }

  async #send(method: string, object: RehearsalObject, body: object): Promise<StatusError | undefined> {
    const path = this.#pathOf(object, method === 'POST' ? undefined : object.metadata.name)
    const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json'
    // As bytes, so that the API server checks the types as it does for any client.
    const bytes = new TextEncoder().encode(JSON.stringify(body))
    const response = await this.#stage.client.raw(method, path, bytes, { 'content-type': type })
    return response.status < 400 ? undefined : errorOf(response, method, { group: '', plural: object.kind }, '')
  }

  #definitionOf({ apiVersion, kind }: RehearsalObject): CustomResourceDefinition | undefined {
    const { group } = parseGroupVersion(apiVersion)
    return [...this.#definitions, ...this.#stage.objects.list<CustomResourceDefinition>(definitionKind)].find(
      ({ spec }) => spec.group === group && spec.names.kind === kind,
    )
  }

  #pathOf(object: RehearsalObject, name: string | undefined): string {
    const { group, version } = parseGroupVersion(object.apiVersion)
    const plural = kindFor(group, object.kind)?.plural ?? this.#definitionOf(object)?.spec.names.plural ?? 'unknown'
    const [namespace, encoded] = [object.metadata.namespace, name].map((each) => each && encodeURIComponent(each))
    return pathOf({ group, version, plural, namespaced: true }, namespace, encoded)
  }
}

const definitionKind = { group: 'apiextensions.k8s.io', kind: 'CustomResourceDefinition' }
