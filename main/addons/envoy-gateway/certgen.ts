import { mutatingWebhookConfigurationKind } from '../../api/kinds/admissionregistration/mutating-webhook-configuration.ts'
import { secretKind } from '../../api/kinds/core/config/secret.ts'
import type { FlagValues } from '../../api/machinery/flags/values.ts'
import { inClusterClient } from '../../node/network/in-cluster.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { newAuthority, storeSecret } from '../shared/published/certificate-secrets.ts'
import { domainOf, log, namespaceOf } from './environment.ts'

/** `envoy-gateway certgen`: stores the Secrets that the controller and its proxies mount. */
export async function certgen(context: ProcessContext, flags: FlagValues): Promise<number> {
  const namespace = namespaceOf(context)
  const client = inClusterClient(context, 'envoy-gateway')
  const issue = newAuthority(context, 'envoy-gateway', 5)
  const service = `envoy-gateway.${namespace}`
  const hmac = btoa(String.fromCharCode(...Array.from({ length: 32 }, () => context.random.below(256))))
  const secrets = [
    issue(namespace, 'envoy-gateway', [
      'envoy-gateway',
      service,
      `${service}.svc`,
      `${service}.svc.${domainOf(context)}`,
    ]),
    issue(namespace, 'envoy', [`*.${namespace}`]),
    issue(namespace, 'envoy-rate-limit', [`*.${namespace}`]),
    {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { namespace, name: 'envoy-oidc-hmac' },
      data: { 'hmac-secret': hmac },
    },
  ]
  log(context, 'INFO', 'certgen', 'generated certificates')
  for (const secret of secrets) {
    const isStored = await storeSecret(client, secret, flags.bool('overwrite'))
    const { name } = secret.metadata
    log(context, 'INFO', 'certgen', isStored ? 'created secret' : 'skipped creating secret since it already exists', {
      namespace,
      name,
    })
  }
  // The injector came with v1.4.
  if (flags.bool('disable-topology-injector') || /:v(?:0|1\.[0-3])\./.test(context.image)) return 0
  const configuration = await client.get(
    mutatingWebhookConfigurationKind,
    `envoy-gateway-topology-injector.${namespace}`,
  )
  const caBundle = (await client.get(secretKind, 'envoy-gateway', namespace)).data?.['ca.crt']
  const webhooks = configuration.webhooks?.map((each) => ({
    ...each,
    clientConfig: { ...each.clientConfig, caBundle },
  }))
  await client.update(mutatingWebhookConfigurationKind, { ...configuration, webhooks })
  return 0
}
