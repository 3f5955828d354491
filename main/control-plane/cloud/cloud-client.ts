import { cloudCalls } from '../../../preload/contract/topics/cloud.ts'
import type { HttpTransport } from '../../kernel/http.ts'
import type { Process } from '../../kernel/machine.ts'
import { observedTransport } from '../../kernel/observed-transport.ts'
import {
  CloudError,
  type CloudOperation,
  type Instance,
  type LoadBalancer,
  type LoadBalancerRequest,
  type NodeGroup,
  type Route,
} from './cloud-api.ts'

/** A client of the cloud's API. Calls reject with a CloudError or a network error. */
export interface Cloud {
  instances(): Promise<readonly Instance[]>
  instance(idOrName: string): Promise<Instance | undefined>
  terminate(idOrName: string): Promise<void>
  routes(): Promise<readonly Route[]>
  putRoute(route: Route): Promise<void>
  deleteRoute(name: string): Promise<void>
  loadBalancers(): Promise<readonly LoadBalancer[]>
  loadBalancer(name: string): Promise<LoadBalancer | undefined>
  putLoadBalancer(name: string, request: LoadBalancerRequest): Promise<LoadBalancer>
  /** Succeeds if the load balancer does not exist. */
  deleteLoadBalancer(name: string): Promise<void>
  nodeGroups(): Promise<readonly NodeGroup[]>
  resizeNodeGroup(name: string, target: number): Promise<void>
}

const timeoutMs = 30_000

/** The operations on each collection, by method. */
const operations: Readonly<Record<string, Readonly<Record<string, CloudOperation>>>> = {
  instances: { GET: 'DescribeInstances', DELETE: 'TerminateInstance' },
  routes: { GET: 'DescribeRoutes', PUT: 'PutRoute', DELETE: 'DeleteRoute' },
  'load-balancers': { GET: 'DescribeLoadBalancers', PUT: 'PutLoadBalancer', DELETE: 'DeleteLoadBalancer' },
  'node-groups': { GET: 'DescribeNodeGroups', PUT: 'ResizeNodeGroup' },
}

/** Makes a transport to the cloud count the calls of a process. */
export function countingCalls({ kernel, machine, scope }: Process, transport: HttpTransport): HttpTransport {
  const tally = kernel.tallies.open(cloudCalls, machine.name, scope)
  return observedTransport(transport, ({ method, path }, response) => {
    if (scope.closed) return
    const [, , collection = '', name = ''] = path.split('/')
    tally.add({ operation: operations[collection]![method]!, code: String(response?.status ?? ''), name })
  })
}

/** `agent` is sent as the User-Agent header. */
export function cloudClient(transport: HttpTransport, agent: string): Cloud {
  const call = async (method: string, path: string, body?: object): Promise<unknown> => {
    const response = await transport.request(
      { method, path: `/v1/${path}`, headers: { 'user-agent': agent }, ...(body === undefined ? {} : { body }) },
      { kind: method === 'GET' ? 'read' : 'write', timeoutMs },
    )
    if (response.status < 400) return response.body
    const { code, message } = (response.body ?? {}) as { code?: string; message?: string }
    throw new CloudError(response.status, code ?? 'Unknown', message ?? `status ${response.status}`)
  }
  const list = async <T>(path: string): Promise<readonly T[]> =>
    ((await call('GET', path)) as { items: readonly T[] }).items
  const one = async <T>(path: string): Promise<T | undefined> =>
    (call('GET', path) as Promise<T>).catch((error: unknown) => {
      if (error instanceof CloudError && error.status === 404) return undefined
      throw error
    })
  const gone = async (path: string): Promise<void> => {
    await call('DELETE', path).catch((error: unknown) => {
      if (!(error instanceof CloudError && error.status === 404)) throw error
    })
  }
  return {
    instances: () => list('instances'),
    instance: (id) => one(`instances/${id}`),
    terminate: (id) => gone(`instances/${id}`),
    routes: () => list('routes'),
    putRoute: async (route) => void (await call('PUT', `routes/${route.name}`, route)),
    deleteRoute: (name) => gone(`routes/${name}`),
    loadBalancers: () => list('load-balancers'),
    loadBalancer: (name) => one(`load-balancers/${name}`),
    putLoadBalancer: async (name, request) => (await call('PUT', `load-balancers/${name}`, request)) as LoadBalancer,
    deleteLoadBalancer: (name) => gone(`load-balancers/${name}`),
    nodeGroups: () => list('node-groups'),
    resizeNodeGroup: async (name, target) => void (await call('PUT', `node-groups/${name}`, { target })),
  }
}
