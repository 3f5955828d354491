import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { apiVersionOf, type Kind } from '../../../main/api/kinds/kind.ts'
import type { KubeObject } from '../../../main/api/machinery/object.ts'
import { rowObject, tableOf } from '../../../main/api/machinery/table.ts'
import { aggregated } from '../../../main/cli/common/connection/mapper.ts'
import { samplesOf } from './samples.ts'

const scale = {
  subresource: 'scale',
  responseKind: { group: 'autoscaling', version: 'v1', kind: 'Scale' },
  verbs: ['get'],
}

function discovery(kinds: readonly Kind[]): object {
  const distinct = (values: readonly string[]): string[] => [...new Set(values)]
  const items = distinct(kinds.map(({ group }) => group)).map((name) => {
    const members = kinds.filter(({ group }) => group === name)
    const versions = distinct(members.map(({ version }) => version)).map((version) => ({
      version,
      resources: members
        .filter((each) => each.version === version)
        .map(({ kind, plural, singular, namespaced, verbs, subresources }) => ({
          resource: plural,
          singularResource: singular,
          responseKind: { group: name, version, kind },
          scope: namespaced ? 'Namespaced' : 'Cluster',
          verbs,
          subresources: subresources.filter(({ type }) => type === 'scale').map(() => scale),
        })),
    }))
    return { metadata: { name }, versions }
  })
  return { kind: 'APIGroupDiscoveryList', apiVersion: 'apidiscovery.k8s.io/v2', items }
}

function table(kind: Kind, objects: readonly KubeObject[], isWhole: boolean): object {
  return tableOf(
    {},
    kind.columns.map(({ name, type, format = '', priority }) => ({ name, type, format, priority, description: '' })),
    objects.map((object) => ({
      cells: kind.columns.map((column) => column.cell(object, Date.now())),
      object: rowObject(object, isWhole ? 'Object' : 'Metadata'),
    })),
  )
}

/** A read-only API server on loopback, with fixed samples of each kind. Only selectors on names have an effect. */
export async function startSampleServer(kinds: readonly Kind[]): Promise<{ url: string; close(): void }> {
  const samples = new Map(kinds.map((kind) => [kind, samplesOf(kind)]))
  const answer = ({ pathname, searchParams: query }: URL, accept: string): object | undefined => {
    if (/^\/apis?$/.test(pathname))
      return discovery(kinds.filter(({ group }) => (group === '') === (pathname === '/api')))
    const [, version, plural, name] =
      /^\/(?:api|apis(?=\/[^/]+\/))\/((?:[^/]+\/)??v\d\w*)\/(?:namespaces\/[^/]+\/)?([^/]+)(?:\/([^/]+))?$/.exec(
        pathname,
      ) ?? []
    const kind = kinds.find((each) => apiVersionOf(each) === version && each.plural === plural)
    if (!kind) return undefined
    const hasNone = /involvedObject\.name=(?!name-0)/.test(query.get('fieldSelector') ?? '')
    const wanted = name ?? /^metadata\.name=(.*)/.exec(query.get('fieldSelector') ?? '')?.[1]
    const items = samples.get(kind)!.filter(({ metadata }) => !hasNone && (!wanted || metadata.name === wanted))
    if (accept.includes('as=Table')) return table(kind, items, query.get('includeObject') === 'Object')
    return name ? items[0] : { apiVersion: version, kind: `${kind.kind}List`, metadata: {}, items }
  }
  const server = createServer((request, response) => {
    const url = new URL(request.url!, 'http://server')
    const body = answer(url, request.headers.accept ?? '')
    const missing = {
      kind: 'Status',
      apiVersion: 'v1',
      status: 'Failure',
      reason: 'NotFound',
      code: 404,
      message: 'gone',
    }
    response.writeHead(body ? 200 : 404, {
      'content-type': /^\/apis?$/.test(url.pathname) ? aggregated : 'application/json',
    })
    response.end(JSON.stringify(body ?? missing))
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    close() {
      server.closeAllConnections()
      server.close()
    },
  }
}
