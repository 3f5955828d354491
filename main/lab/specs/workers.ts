import type { Bridge } from '../../../preload/contract/bridge.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import { addressOfMachine, standardSpec, workersMax, type ClusterSpec } from '../../cluster/spec/spec.ts'
import { LabUsageError } from '../errors/usage-error.ts'

const requestTimeoutMs = 15_000

/** Adds a default-size worker with the first free name and address. */
export function withWorker(spec: ClusterSpec): ClusterSpec {
  const { machines } = spec
  const nodesMax = 2 ** (24 - parseInt(spec.podCidr.split('/')[1]!))
  if (machines.length >= nodesMax) throw new LabUsageError(`this lab's pod CIDR has room for ${nodesMax} nodes`)
  if (machines.filter(({ role }) => role === 'worker').length >= workersMax) {
    throw new LabUsageError(`a lab has at most ${workersMax} workers`)
  }
  const taken = new Set(machines.flatMap(({ name, address }) => [name, address]))
  const firstFree = (candidate: (index: number) => string): string => {
    for (let index = 1; ; index++) if (!taken.has(candidate(index))) return candidate(index)
  }
  const worker = {
    ...standardSpec(spec.name, spec.seed, 1).machines[1]!,
    name: firstFree((index) => workerName(spec, index)),
    address: firstFree(addressOfMachine),
    containerRuntime: machines[0]!.containerRuntime,
  }
  return { initialMachines: machines, ...spec, machines: [...machines, worker] }
}

function workerName({ kind, machines }: ClusterSpec, number: number): string {
  if (kind) return `${kind.name}-worker${number > 1 ? number : ''}`
  return machines[0]!.jumpBox ? `node-${number - 1}` : `worker-${number}`
}

export function withoutWorker(spec: ClusterSpec, node: string): ClusterSpec {
  const worker = spec.machines.find(({ name, role }) => name === node && role === 'worker')
  if (!worker || worker.jumpBox) throw new LabUsageError(`this lab has no worker named ${JSON.stringify(node)}`)
  return { initialMachines: spec.machines, ...spec, machines: spec.machines.filter((machine) => machine !== worker) }
}

/** Deletes a Node and its pods, so that controllers replace them without waiting for pod garbage collection. */
export async function deleteNode(bridge: Bridge, node: string): Promise<void> {
  // A paused cluster answers no requests.
  await bridge.call('time.resume', null)
  const pods = await request(bridge, 'GET', `/api/v1/pods?fieldSelector=spec.nodeName%3D${node}`)
  await request(bridge, 'DELETE', `/api/v1/nodes/${node}`)
  const { items } = JSON.parse(pods) as { items: KubeObject[] }
  // Pod garbage collection removes any pod that fails here.
  await Promise.allSettled(
    items.map(({ metadata: { namespace, name } }) =>
      request(bridge, 'DELETE', `/api/v1/namespaces/${namespace}/pods/${name}?gracePeriodSeconds=0`),
    ),
  )
}

async function request(bridge: Bridge, method: 'GET' | 'DELETE', path: string): Promise<string> {
  const timeout = new Promise<never>((_, reject) => {
    setTimeout(() => reject(new Error('the API server did not respond')), requestTimeoutMs).unref()
  })
  const { status, body } = await Promise.race([bridge.call('api.request', { method, path }), timeout])
  if (status >= 400 && status !== 404) throw new Error(`${method} ${path} failed with status ${status}: ${body}`)
  return body
}
