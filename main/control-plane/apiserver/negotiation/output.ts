import { notAcceptable } from '../../../api/machinery/status-error.ts'
import type { Query } from '../../../api/machinery/request-info/query.ts'
import { clauseAccepts, parseAccept } from './accept.ts'

/** A response encoding. `reference` passes the object without serializing it. */
export type Encoding = 'reference' | 'json' | 'yaml' | 'protobuf'

export interface Transform {
  readonly as: 'Table' | 'PartialObjectMetadata' | 'PartialObjectMetadataList'
  readonly version: 'v1' | 'v1beta1'
}

/** The negotiated format of one response. */
export interface OutputForm {
  readonly encoding: Encoding
  readonly pretty: boolean
  readonly transform?: Transform
  /** Set for watches, which send a sequence of encoded frames. */
  readonly stream?: boolean
}

export const mediaTypes: Readonly<Record<Exclude<Encoding, 'reference'>, string>> = {
  json: 'application/json',
  yaml: 'application/yaml',
  protobuf: 'application/vnd.kubernetes.protobuf',
}

/** In the order in which upstream offers them. */
const offered = [
  ['application', 'json', 'json'],
  ['application', 'yaml', 'yaml'],
  ['application', 'vnd.kubernetes.protobuf', 'protobuf'],
] as const

export interface NegotiationOptions {
  readonly byReference: boolean
  /** The transforms that this endpoint supports. */
  readonly transforms: readonly Transform['as'][]
  /** Whether the response is a watch. */
  readonly stream?: boolean
}

const transformKinds: readonly string[] = ['Table', 'PartialObjectMetadata', 'PartialObjectMetadataList']

/**
 * Negotiates the response format, or throws 406. Clients that accept anything get JSON, or the object by reference
 * inside the simulation.
 */
export function negotiateOutput(
  headers: Readonly<Record<string, string>>,
  query: Query,
  options: NegotiationOptions,
): OutputForm {
  const accept = headers['accept'] ?? ''
  const stream = options.stream ? { stream: true } : {}
  const pretty = isPretty(query, headers)
  // People read what curl and wget print, so those get the JSON of the wire instead of the object itself.
  const byReference = options.byReference && (!pretty || options.stream)
  if (accept === '' || accept === '*/*') return { encoding: byReference ? 'reference' : 'json', pretty, ...stream }
  const listed: string[] = []
  for (const clause of parseAccept(accept)) {
    for (const [type, subtype, encoding] of offered) {
      // YAML cannot be streamed.
      if (!clauseAccepts(clause, type, subtype) || (options.stream && encoding === 'yaml')) continue
      const { as, g: group, v: version } = clause.parameters
      if (options.stream && clause.parameters['stream'] !== undefined && clause.parameters['stream'] !== 'watch')
        continue
      const handedOver: Encoding = encoding === 'json' && byReference ? 'reference' : encoding
      const form = { encoding: handedOver, pretty: pretty || clause.parameters['pretty'] === '1', ...stream }
      if (!as) return form
      if (
        group !== 'meta.k8s.io' ||
        (version !== 'v1' && version !== 'v1beta1') ||
        !transformKinds.includes(as) ||
        !options.transforms.includes(as as Transform['as'])
      )
        continue
      return { ...form, transform: { as: as as Transform['as'], version } }
    }
  }
  for (const encoding of ['json', 'yaml', 'protobuf'] as const)
    listed.push(options.stream ? `${mediaTypes[encoding]};stream=watch` : mediaTypes[encoding])
  throw notAcceptable(options.stream ? listed.filter((media) => !media.includes('yaml')) : listed)
}

const truths = new Set(['1', 't', 'T', 'true', 'TRUE', 'True'])

/** Upstream pretty-prints for `pretty=true`, and by default for browsers, curl and wget. */
function isPretty(query: Query, headers: Readonly<Record<string, string>>): boolean {
  const requested = query.get('pretty')
  if (requested !== '') return truths.has(requested)
  return /^(curl|Wget|Mozilla\/5\.0)/.test(headers['user-agent'] ?? '')
}
