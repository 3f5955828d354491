import { defineController } from '../../../api/client/controller.ts'
import type { Informer } from '../../../api/client/contract.ts'
import type { ResourceQuota, ResourceQuotaStatus } from '../../../api/generated/types.ts'
import { resourceQuotaKind } from '../../../api/kinds/core/resources/resource-quota.ts'
import type { Kind } from '../../../api/kinds/kind.ts'
import { quotaEvaluator } from '../../../api/kinds/quota/evaluator.ts'
import { kindsOf } from '../../../api/kinds/registry.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { keyOf, splitKey } from '../../../api/machinery/object.ts'
import type { CountedResource } from '../../../api/kinds/quota/recount.ts'
import { recount, resourcesOf } from '../../../api/kinds/quota/recount.ts'
import { runningRelease } from '../../../api/machinery/kubernetes-version.ts'
import { objectKeyOf } from '../../../api/machinery/component-record.ts'
import { quantityValue } from '../../../api/machinery/quantity.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'

/** --resource-quota-sync-period: a full recount catches changes that no watch reports. */
const syncPeriodMs = 5 * 60_000
const listPeriodMs = 10_000
const notYetMs = 50

/**
 * Recomputes a quota's usage when the quota changes, when an object is deleted, and every five minutes, because
 * admission only increases usage. Follows pkg/controller/resourcequota. A kind is watched once a quota names it; custom
 * resources are counted by listing.
 */
export const resourceQuotaController = defineController({
  name: 'resourcequota-controller',
  noun: 'resourcequota',
  queueName: 'resourcequota_primary',
  workers: 5,
  setUp({ because, decided, client, informers, process }, queue) {
    const quotas = informers.of(resourceQuotaKind)
    const watched = new Map<string, Informer<KubeObject>>()
    quotas.onChange({
      added: (quota) => queue.add(keyOf(quota)),
      updated: (quota, old) => {
        if (!jsonEqual(quota.spec, old.spec)) queue.add(keyOf(quota))
      },
    })

    /** Enqueues the namespace's quotas that count this resource. */
    const replenish = ({ group, plural }: CountedResource, namespace: string): void => {
      for (const quota of quotas.list(namespace))
        if (resourcesOf(quota.spec?.hard ?? {}).some((each) => each.group === group && each.plural === plural))
          queue.add(keyOf(quota))
    }
    const watch = (resource: CountedResource): Informer<KubeObject> | undefined => {
      const key = `${resource.plural}.${resource.group}`
      const known = watched.get(key)
      if (known) return known
      const kind = kindsOf(runningRelease(process)).find(
        (each: Kind) =>
          each.group === resource.group &&
          each.plural === resource.plural &&
          each.namespaced &&
          each.storagePrefix !== undefined,
      )
      if (!kind) return undefined
      const informer = informers.of(kind)
      watched.set(key, informer)
      const evaluator = quotaEvaluator(resource.group, resource.plural)
      informer.onChange({
        deleted: ({ metadata }) => replenish(resource, metadata.namespace ?? ''),
        updated(object, old) {
          if (quotas.list(object.metadata.namespace).length === 0) return
          const now = process.clock.now()
          if (
            evaluator.changesUsage?.(object, old) ||
            !jsonEqual(evaluator.usage(object, now), evaluator.usage(old, now))
          )
            replenish(resource, object.metadata.namespace ?? '')
        },
      })
      informers.start()
      return informer
    }

    return async (key) => {
      const { namespace, name } = splitKey(key)
      const quota = quotas.get(namespace, name)
      if (!quota) return undefined
      const lists = new Map<CountedResource, readonly KubeObject[] | undefined>()
      const resources = resourcesOf(quota.spec?.hard ?? {})
      if (resources.map(watch).some((informer) => informer?.synced === false)) return { requeueAfterMs: notYetMs }
      let isListed = false
      for (const resource of resources) {
        const informer = watch(resource)
        isListed ||= !informer
        lists.set(resource, informer ? informer.list(namespace) : await listed(resource, namespace))
      }
      const status = recount(
        quota,
        ({ group, plural }) => lists.get(resources.find((each) => each.group === group && each.plural === plural)!),
        process.clock.now(),
      )
      if (status) {
        because(key, 'ResourceQuota', () => usageReason(status, quota.status))
        await client.update<ResourceQuota>(resourceQuotaKind, { ...quota, status }, { subresource: 'status' })
        const { used = {}, hard = {} } = status
        const over = Object.keys(hard).find((each) => quantityValue(used[each]) > quantityValue(hard[each]))
        if (over)
          decided(key, {
            type: 'keeps',
            object: objectKeyOf('ResourceQuota', quota),
            saw: prose`the namespace already uses ${used[over]} of ${code(over)}, which is above the limit of ${hard[over]}`,
            action: 'stops only new objects, and deletes nothing',
          })
      }
      // Custom resources are not watched, so poll them.
      return { requeueAfterMs: isListed ? listPeriodMs : syncPeriodMs }
    }

    /** Lists a resource that is not built in; undefined if it is not served. */
    async function listed(
      { group, plural }: CountedResource,
      namespace: string,
    ): Promise<readonly KubeObject[] | undefined> {
      if (group === '') return undefined
      const found = await client.raw('GET', `/apis/${group}`).catch(() => undefined)
      const version =
        found?.status === 200
          ? (bodyOf(found.body) as { preferredVersion?: { version?: string } }).preferredVersion?.version
          : undefined
      if (version === undefined) return undefined
      const list = await client
        .raw('GET', `/apis/${group}/${version}/namespaces/${namespace}/${plural}`)
        .catch(() => undefined)
      return list?.status === 200 ? (bodyOf(list.body) as { items?: KubeObject[] }).items : undefined
    }
  },
})

/** Names the first resource whose usage or limit changed. */
function usageReason({ used = {}, hard = {} }: ResourceQuotaStatus, old: ResourceQuotaStatus = {}): Prose {
  const names = Object.keys(hard)
  const name = names.find((each) => used[each] !== old.used?.[each] || hard[each] !== old.hard?.[each]) ?? names[0]
  return name
    ? prose`a recount of ${code(name)} gives ${used[name] ?? 'no value'}, with a limit of ${hard[name]}`
    : 'the quota has no limits'
}

function bodyOf(body: unknown): unknown {
  return body instanceof Uint8Array ? JSON.parse(new TextDecoder().decode(body)) : body
}
