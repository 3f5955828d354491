import { defineController, type ControllerDefinition } from '../../../api/client/controller.ts'
import type { Node, NodeAddress } from '../../../api/generated/types.ts'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import { semanticEqual } from '../../../api/machinery/equality.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import type { Instance } from '../cloud-api.ts'
import { instanceIdOf } from '../cloud-api.ts'
import { untracked, type TrackAction } from '../action-log.ts'
import type { Cloud } from '../cloud-client.ts'
import { code, prose } from '../../../text/marked-text.ts'

/**
 * A kubelet with --cloud-provider=external registers with this taint, which blocks scheduling until the node is
 * initialized.
 */
export const uninitializedTaint = 'node.cloudprovider.kubernetes.io/uninitialized'

/** --node-status-update-frequency. */
const updatePeriodMs = 300_000

/**
 * Initializes new nodes from their instances (providerID, addresses, zone, region, type), removes the uninitialized
 * taint, and keeps addresses and labels up to date. Follows k8s.io/cloud-provider/controllers/node, with a timer per
 * node instead of a periodic scan.
 */
export function cloudNodeController(cloud: Cloud, track: TrackAction = untracked): ControllerDefinition {
  return defineController({
    name: 'cloud-node-controller',
    noun: 'node',
    workers: 1,
    actsAsManager: true,
    setUp({ because, client, informers, events, process }, queue) {
      const nodes = informers.of(nodeKind)
      nodes.onChange({
        added: (node) => queue.add(node.metadata.name),
        updated: (node, old) => {
          if (isUninitialized(node) || (old.spec?.providerID ?? '') !== (node.spec?.providerID ?? ''))
            queue.add(node.metadata.name)
        },
      })
      return async (name) => {
        const node = nodes.get(undefined, name)
        if (!node) return undefined
        const lookup = instanceOf(cloud, node)
        const instance = await (isUninitialized(node)
          ? track(
              {
                kind: 'node',
                key: name,
                operation: 'DescribeInstances',
                reason: prose`Node ${code(name)} registered without a zone`,
              },
              lookup,
              (found) =>
                found
                  ? {
                      result: prose`its instance was in ${code(found.zone)}`,
                      resource: { name: found.id, detail: `zone ${found.zone}` },
                    }
                  : { result: 'it had no instance' },
            )
          : lookup)
        if (!instance) {
          if (!isUninitialized(node)) return { requeueAfterMs: updatePeriodMs }
          throw new Error(`failed to get instance metadata for node ${name}: instance not found`)
        }
        because(
          name,
          'Node',
          () => prose`the instance of ${code(name)} is in ${code(instance.zone)}, at ${code(instance.address)}`,
        )
        const addresses = addressesOf(instance)
        if (!semanticEqual(node.status?.addresses ?? [], addresses))
          await client.patch(nodeKind, name, undefined, 'merge', { status: { addresses } }, { subresource: 'status' })
        const patch = initializationPatch(node, instance)
        if (patch) {
          await client.patch(nodeKind, name, undefined, 'merge', patch).catch((error: unknown) => {
            if (!isNotFound(error)) throw error
          })
          if (isUninitialized(node)) {
            process.journal.info(`Successfully initialized node ${name} with cloud provider`)
            events.event(node, 'Normal', 'Synced', 'Node synced successfully')
          }
        }
        return { requeueAfterMs: updatePeriodMs }
      }
    },
  })
}

/** Looks up a node's instance by providerID, or by name if the node has no providerID yet. */
export function instanceOf(cloud: Cloud, node: Node): Promise<Instance | undefined> {
  const providerId = node.spec?.providerID
  if (!providerId) return cloud.instance(node.metadata.name)
  const id = instanceIdOf(providerId)
  return id === undefined
    ? Promise.reject(
        new Error(`providerID ${JSON.stringify(providerId)} didn't match expected format "orrery://zone/InstanceID"`),
      )
    : cloud.instance(id)
}

function isUninitialized(node: Node): boolean {
  return node.spec?.taints?.some(({ key }) => key === uninitializedTaint) ?? false
}

/** Must equal the addresses that the kubelet reports, or the two would keep overwriting each other. */
function addressesOf({ name, address }: Instance): NodeAddress[] {
  return [
    { type: 'InternalIP', address },
    { type: 'Hostname', address: name },
  ]
}

/**
 * The patch that makes a node match its instance, or undefined if it already does. Existing labels are kept. A change
 * of taints carries the resourceVersion, because it replaces a list that other clients also write.
 */
function initializationPatch(node: Node, instance: Instance): object | undefined {
  const wanted: Readonly<Record<string, string>> = {
    'beta.kubernetes.io/instance-type': instance.type,
    'node.kubernetes.io/instance-type': instance.type,
    'failure-domain.beta.kubernetes.io/zone': instance.zone,
    'topology.kubernetes.io/zone': instance.zone,
    'failure-domain.beta.kubernetes.io/region': instance.region,
    'topology.kubernetes.io/region': instance.region,
  }
  const labels = Object.fromEntries(
    Object.entries(wanted).filter(([key, value]) => node.metadata.labels?.[key] !== value),
  )
  const fresh = isUninitialized(node)
  const needsId = !node.spec?.providerID
  if (!fresh && !needsId && Object.keys(labels).length === 0) return undefined
  const taints = node.spec?.taints?.filter(({ key }) => key !== uninitializedTaint)
  return {
    metadata: { labels, ...(fresh ? { resourceVersion: node.metadata.resourceVersion } : {}) },
    spec: {
      ...(needsId ? { providerID: instance.providerId } : {}),
      ...(fresh ? { taints: taints?.length ? taints : null } : {}),
    },
  }
}
