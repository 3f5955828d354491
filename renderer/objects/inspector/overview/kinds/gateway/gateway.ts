import { facts } from '../../../../parts/section.ts'
import { inline, lines, link, words, type Value } from '../../../../parts/value.ts'
import { resolveReference, type TypedReference } from '../../../../../../main/explain/objects/relations/uses.ts'
import { defineOverview } from '../../overview.ts'
import { conditionValue, type AnyCondition } from '../../../../parts/sections/conditions.ts'

interface Gateway {
  readonly spec: {
    readonly gatewayClassName: string
    readonly listeners: readonly { name: string; tls?: { certificateRefs?: TypedReference[] } }[]
  }
  readonly status?: {
    readonly addresses?: readonly { type?: string; value: string }[]
    readonly listeners?: readonly { name: string; attachedRoutes: number; conditions?: AnyCondition[] }[]
  }
}

export const overview = defineOverview<Gateway>('Gateway.gateway.networking.k8s.io', ({ spec, status, metadata }) => [
  facts('', undefined, {
    Class: ['spec.gatewayClassName', link('GatewayClass.gateway.networking.k8s.io', spec.gatewayClassName)],
    Addresses: [
      'status.addresses',
      lines(status?.addresses?.map(({ type, value }) => inline(value, words(type)))) ?? words('None'),
    ],
  }),
  ...spec.listeners.map((listener) => {
    const state = status?.listeners?.find(({ name }) => name === listener.name)
    const certificates = listener.tls?.certificateRefs?.map((each): Value => ({
      type: 'link',
      reference: resolveReference(each, 'Secret', metadata.namespace),
    }))
    return facts(
      `Listener ${listener.name}`,
      listener,
      {
        Protocol: 'protocol',
        Port: 'port',
        Hostname: 'hostname',
        'TLS mode': 'tls.mode',
        Certificates: ['tls.certificateRefs', lines(certificates)],
        'Route namespaces': 'allowedRoutes.namespaces',
        'Attached routes': ['/status.listeners.attachedRoutes', state?.attachedRoutes],
        Conditions: ['/status.listeners.conditions', lines(state?.conditions?.map(conditionValue))],
      },
      { field: 'spec.listeners' },
    )
  }),
])
