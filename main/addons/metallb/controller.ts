import type { ApiClient } from '../../api/client/contract.ts'
import { eventRecorder } from '../../api/client/event-recorder.ts'
import { InformerSet } from '../../api/client/informer.ts'
import type { Service } from '../../api/generated/types.ts'
import { validatingWebhookConfigurationKind } from '../../api/kinds/admissionregistration/validating-webhook-configuration.ts'
import { namespaceKind } from '../../api/kinds/core/cluster/namespace.ts'
import { secretKind } from '../../api/kinds/core/config/secret.ts'
import { serviceKind } from '../../api/kinds/core/service/service.ts'
import { isAlreadyExists } from '../../api/machinery/status-error.ts'
import { hosted, inClusterClient } from '../../node/network/in-cluster.ts'
import { type HttpContainer, daemonDecided } from '../../node/network/daemon-host.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import { withFlags } from '../shared/flags.ts'
import { code, joined, prose } from '../../text/marked-text.ts'
import { allocate, assignedIps, keyOf, type Allocation } from './allocate.ts'
import { poolAnnotation, poolKind } from './kinds.ts'
import { balancedServices, namespaceOf, serveHealth, syncOnChange, usage } from './watch.ts'
import { serveWebhook } from './webhook.ts'
import { objectKeyOf } from '../../api/machinery/component-record.ts'

/** MetalLB's controller: gives LoadBalancer Services addresses from IPAddressPools, and validates the pools. */
export const metallbController: Program = withFlags(usage, async (context, flags) => {
  const host = hosted(context, 'metallb-controller')
  const client = inClusterClient(context, 'metallb-controller')
  const events = eventRecorder(host, client, 'metallb-controller')
  const namespace = namespaceOf(context, flags)
  const informers = new InformerSet(host, client)
  const services = informers.of(serviceKind)
  // Older releases have no namespace selectors, and no permission to list namespaces.
  const lateInformers = new InformerSet(host, client)
  const namespaces = lateInformers.of(namespaceKind)
  const pools = informers.of(poolKind, { namespace })
  let reported = new Map<string | undefined, string>()
  syncOnChange(host, informers, [services, namespaces, pools], async () => {
    if (pools.list().some(({ spec }) => spec.serviceAllocation?.namespaceSelectors)) {
      lateInformers.start()
      await lateInformers.whenSynced()
    }
    const labelsOf = (name: string) => namespaces.get(undefined, name)?.metadata.labels
    const failures = new Map<string | undefined, string>()
    for (const [service, allocation] of allocate(balancedServices(flags, services), pools.list(), labelsOf)) {
      const changed = await publish(client, service, allocation)
      const { uid } = service.metadata
      if ('error' in allocation) {
        failures.set(uid, allocation.error)
        const message = `Failed to allocate IP for "${keyOf(service)}": ${allocation.error}`
        daemonDecided(host, {
          type: 'waits',
          object: objectKeyOf('Service', service),
          saw: prose`no address pool can serve Service ${code(service.metadata.name)} (${allocation.error})`,
          action: 'leaves the external IP pending',
          awaits: [`IPAddressPool/${namespace}/*`],
        })
        if (reported.get(uid) !== allocation.error) events.event(service, 'Warning', 'AllocationFailed', message)
      } else if (changed) {
        daemonDecided(host, {
          type: 'acts',
          object: objectKeyOf('Service', service),
          saw: prose`Service ${code(service.metadata.name)} has the type LoadBalancer, and pool ${code(allocation.pool)} has an address for it`,
          action: prose`assigns ${joined(allocation.ips.map(code), ' and ')} to the Service`,
          others: [`IPAddressPool/${namespace}/${allocation.pool}`],
        })
        events.event(service, 'Normal', 'IPAllocated', `Assigned IP ${JSON.stringify(allocation.ips)}`)
        host.journal.info('IP address assigned by controller', { service: keyOf(service), ip: String(allocation.ips) })
      }
    }
    reported = failures
  })
  if (flags.text('webhook-mode') !== 'disabled') {
    const publishCertificate = serveWebhook(context, namespace, () => pools.list())
    const own = new InformerSet(host, client)
    const configurations = own.of(validatingWebhookConfigurationKind)
    syncOnChange(host, own, [configurations], () => publishCertificate(client, configurations.list()))
  }
  const secret = context.env.get('METALLB_ML_SECRET_NAME')
  try {
    if (secret) await createMemberlistSecret(context, client, secret, namespace)
  } catch (err) {
    host.journal.error('failed to create memberlist secret', { err })
    return 1
  }
  serveHealth(context, flags)
  host.journal.info('MetalLB controller starting')
  await context.untilSignal('TERM', 'INT')
  return 0
})

/** Returns whether the Service's addresses changed. */
async function publish(client: ApiClient, service: Service, allocation: Allocation): Promise<boolean> {
  const { ips = [], pool } = 'error' in allocation ? {} : allocation
  if (String(ips) === String(assignedIps(service))) return false
  const annotations = { ...service.metadata.annotations }
  if (pool) annotations[poolAnnotation] = pool
  else delete annotations[poolAnnotation]
  const loadBalancer = ips.length > 0 ? { ingress: ips.map((ip) => ({ ip })) } : {}
  await client.update(
    serviceKind,
    { ...service, metadata: { ...service.metadata, annotations }, status: { ...service.status, loadBalancer } },
    { subresource: 'status' },
  )
  return true
}

/** The speaker pods mount this Secret. */
async function createMemberlistSecret(
  context: HttpContainer,
  client: ApiClient,
  name: string,
  namespace: string,
): Promise<void> {
  const data = { secretkey: btoa(context.random.suffix(32)) }
  try {
    await client.create(secretKind, { apiVersion: 'v1', kind: 'Secret', metadata: { name, namespace }, data })
  } catch (error) {
    if (!isAlreadyExists(error)) throw error
  }
}
