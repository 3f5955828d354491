import type { ControllerDefinition } from '../../api/client/controller.ts'
import { mutatingWebhookConfigurationKind } from '../../api/kinds/admissionregistration/mutating-webhook-configuration.ts'
import { validatingWebhookConfigurationKind } from '../../api/kinds/admissionregistration/validating-webhook-configuration.ts'
import { customResourceDefinitionKind } from '../../api/kinds/apiextensions/custom-resource-definition.ts'
import { apiServiceKind } from '../../api/kinds/apiregistration/api-service.ts'
import { secretKind } from '../../api/kinds/core/config/secret.ts'
import type { Kind } from '../../api/kinds/kind.ts'
import { encodeBase64Text } from '../../api/machinery/codec/base64.ts'
import { keyOf, type KubeObject } from '../../api/machinery/object.ts'
import { code, prose } from '../../text/marked-text.ts'
import { annotationOf, certificateKind } from './kinds.ts'
import { enqueueOn } from './watches.ts'
import { anyKind } from '../../api/client/reconcile-record.ts'

/** The objects that have a `caBundle` field, by JSON pointer. */
type Holders = readonly (readonly [pointer: string, holder: { readonly caBundle?: string } | undefined])[]

const webhookHolders = ({ webhooks = [] }: { webhooks?: { clientConfig: { caBundle?: string } }[] }): Holders =>
  webhooks.map(({ clientConfig }, index) => [`/webhooks/${index}/clientConfig`, clientConfig])

/** Copies a CA into the webhook configurations, CRDs and APIServices whose annotations ask for one. */
export function injectors(apiServerCa: () => string): ControllerDefinition[] {
  return [
    injector(validatingWebhookConfigurationKind, apiServerCa, webhookHolders),
    injector(mutatingWebhookConfigurationKind, apiServerCa, webhookHolders),
    injector(apiServiceKind, apiServerCa, ({ spec }) => [['/spec', spec]]),
    injector(customResourceDefinitionKind, apiServerCa, ({ spec }) => [
      ['/spec/conversion/webhook/clientConfig', spec.conversion?.webhook?.clientConfig],
    ]),
  ]
}

function injector<T extends KubeObject>(
  kind: Kind<T>,
  apiServerCa: () => string,
  holdersOf: (object: T) => Holders,
): ControllerDefinition {
  const noun = kind.kind.toLowerCase()
  return {
    name: `cert-manager-cainjector-${noun}`,
    noun,
    setUp({ informers, client, process, because }, queue) {
      const targets = informers.of(kind)
      const secrets = informers.of(secretKind)
      const certificates = informers.of(certificateKind)
      const certificateOf = (target: T) => {
        const [namespace, name = ''] = annotationOf(target, 'inject-ca-from')?.split('/') ?? []
        return certificates.get(namespace, name)
      }
      const sourceOf = (target: T): string => {
        const certificate = certificateOf(target)
        if (certificate) return `${certificate.metadata.namespace}/${certificate.spec.secretName}`
        return annotationOf(target, 'inject-ca-from-secret') ?? ''
      }
      const bundleFor = (target: T): string | undefined => {
        if (annotationOf(target, 'inject-apiserver-ca') === 'true') return encodeBase64Text(apiServerCa())
        const [namespace, name = ''] = sourceOf(target).split('/')
        const secret = secrets.get(namespace, name)
        const isAllowed = secret && (certificateOf(target) || annotationOf(secret, 'allow-direct-injection') === 'true')
        return isAllowed ? secret.data?.['ca.crt'] : undefined
      }
      const keysWhere = (test: (target: T) => boolean) => targets.list().filter(test).map(keyOf)
      enqueueOn(queue, targets)
      enqueueOn(queue, secrets, (secret) => keysWhere((each) => sourceOf(each) === keyOf(secret)))
      enqueueOn(queue, certificates, (own) => keysWhere((each) => annotationOf(each, 'inject-ca-from') === keyOf(own)))
      return async (name) => {
        because(
          name,
          anyKind,
          () => prose`${code(name)} asks for a CA certificate in an annotation, and does not have the current one`,
        )
        const target = targets.get(undefined, name)
        const value = target && bundleFor(target)
        if (!target || !value) return undefined
        const patch = holdersOf(target)
          .filter(([, holder]) => holder && holder.caBundle !== value)
          .map(([pointer]) => ({ op: 'add', path: `${pointer}/caBundle`, value }))
        if (patch.length === 0) return undefined
        await client.patch(kind, name, undefined, 'json', patch)
        process.journal.info('Updated object', { kind: noun, name })
        return undefined
      }
    },
  }
}
