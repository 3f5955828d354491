/**
 * registry.k8s.io/e2e-test-images/sample-apiserver: the example aggregated API server, with its own etcd in its pod. It
 * serves wardle.example.com/v1alpha1 and v1beta1. The BanFlunder admission plugin is not simulated.
 */
import type { CustomResourceDefinition, CustomResourceDefinitionVersion } from '../../api/generated/types.ts'
import type { CommandLine } from '../../api/machinery/command-line.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import { extensionServer } from '../../control-plane/apiserver/aggregation/extension-server.ts'
import { etcdClient } from '../../control-plane/etcd/network-client.ts'
import type { Process, Program } from '../../kernel/machine.ts'
import type { ProcessContext, Program as ContainerProgram } from '../../node/runtime/processes/program.ts'
import { goKeyPair } from '../../programs/network/tls/key-pair.ts'
import type { AddonNode } from '../shared/addon.ts'
import { withFlags, type Usage } from '../shared/flags.ts'

type Properties = NonNullable<
  NonNullable<NonNullable<CustomResourceDefinitionVersion['schema']>['openAPIV3Schema']>['properties']
>

const group = 'wardle.example.com'
const text = { type: 'string' } as const
const referenceType = { ...text, enum: ['Flunder', 'Fischer'] as unknown as object[] }
const flunder = (spec: Properties): Properties => ({
  spec: { type: 'object', properties: { ...spec, referenceType } },
  status: { type: 'object' },
})

const definitions = [
  definition('Flunder', 'flunders', 'Namespaced', {
    v1alpha1: flunder({ reference: text }),
    v1beta1: flunder({ flunderReference: text, fischerReference: text }),
  }),
  definition('Fischer', 'fischers', 'Cluster', { v1alpha1: { disallowedFlunders: { type: 'array', items: text } } }),
]

/** `versions` maps each version to its schema properties. The first is the storage version. */
function definition(
  kind: string,
  plural: string,
  scope: 'Namespaced' | 'Cluster',
  versions: Readonly<Record<string, Properties>>,
): CustomResourceDefinition {
  const names = { kind, plural, singular: kind.toLowerCase(), listKind: `${kind}List` }
  const schemaOf = (properties: Properties) => ({
    openAPIV3Schema: {
      type: 'object',
      properties: { apiVersion: text, kind: text, metadata: { type: 'object' }, ...properties },
    },
  })
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: {
      group,
      names,
      scope,
      versions: Object.entries(versions).map(([name, properties], at) => ({
        name,
        served: true,
        storage: at === 0,
        schema: schemaOf(properties),
      })),
    },
    status: { acceptedNames: names },
  } as unknown as CustomResourceDefinition
}

interface FlunderSpec {
  readonly reference?: string
  readonly flunderReference?: string
  readonly fischerReference?: string
  readonly referenceType?: 'Flunder' | 'Fischer'
}

/** v1alpha1 has one reference field, and v1beta1 has one per type. As upstream, a reference without a type is lost. */
function convert(object: KubeObject, apiVersion: string): KubeObject {
  if (object.apiVersion === apiVersion) return object
  const { spec } = object as KubeObject & { readonly spec?: FlunderSpec }
  if (!spec) return { ...object, apiVersion }
  const { referenceType } = spec
  const field = referenceType === 'Fischer' ? 'fischerReference' : 'flunderReference'
  const isBeta = apiVersion === `${group}/v1beta1`
  const reference = isBeta ? spec.reference : spec[field]
  return {
    ...object,
    apiVersion,
    spec: referenceType ? { ...(reference ? { [isBeta ? field : 'reference']: reference } : {}), referenceType } : {},
  } as KubeObject
}

const usage: Usage = {
  program: 'sample-apiserver',
  simulated: { int: 'secure-port', text: 'etcd-servers tls-cert-file tls-private-key-file' },
  noEffect: 'cert-dir',
}

export function wardleProgram(node: AddonNode): ContainerProgram {
  return withFlags(usage, (context, flags) =>
    node.podProgram(usage.program, (process) => wardleServer(process, context, flags), [3, 45])(context),
  )
}

function wardleServer(process: Process, context: ProcessContext, flags: CommandLine): Program {
  const endpoints = (flags.text('etcd-servers') ?? '').split(',').map((url) => {
    const [, address = '127.0.0.1', port = '2379'] = /^https?:\/\/\[?([^/\]]+?)\]?(?::(\d+))?\/?$/.exec(url) ?? []
    return { address, port: Number(port) }
  })
  const pair =
    flags.text('tls-cert-file') === undefined
      ? undefined
      : goKeyPair(context, flags.text('tls-cert-file') ?? '', flags.text('tls-private-key-file') ?? '')
  if (typeof pair === 'string') process.journal.error('unable to load server certificate', { err: pair })
  return extensionServer({
    etcd: etcdClient(process, endpoints),
    definitions,
    convert,
    port: flags.number('secure-port', 443),
    ...(typeof pair === 'object' ? { serving: pair } : {}),
  })(process)
}
