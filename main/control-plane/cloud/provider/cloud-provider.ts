import type { CloudView } from '../../../../preload/contract/topics/cloud.ts'
import { serveHttp } from '../../../kernel/http.ts'
import type { Process, Program } from '../../../kernel/machine.ts'
import type { Random } from '../../../kernel/random.ts'
import {
  CloudError,
  cloudProviderName,
  noCloudFaults,
  type CloudFaults,
  type Instance,
  type InstanceTemplate,
  type LoadBalancer,
  type LoadBalancerRequest,
  type NodeGroup,
  type Route,
} from '../cloud-api.ts'
import { Balancer } from './balancer.ts'
import { cloudHandler } from './cloud-server.ts'

/** Creates, starts, stops and deletes the machines that back the instances. */
export interface InstanceHost {
  /** Creates and starts a machine. Returns its address, which is `previous` if that is still free. */
  launch(name: string, template: InstanceTemplate, zone: string, previous?: string): string
  isOn(name: string): boolean
  switchOn(name: string): void
  switchOff(name: string): void
  destroy(name: string): void
}

export interface CloudProviderOptions {
  readonly region: string
  readonly zones: readonly string[]
  /** The instances that exist from the start. */
  readonly instances: readonly {
    readonly name: string
    readonly address: string
    readonly zone: string
    readonly type: string
    /** Which of the seeded IDs it gets, so that its Node's providerID stays valid. Default: its position. */
    readonly slot?: number
  }[]
  readonly groups: readonly Omit<NodeGroup, 'target' | 'type'>[]
  readonly host: InstanceHost
  readonly saved?: CloudState | undefined
  /** The first three octets of load balancer addresses. */
  readonly addressPrefix?: string
}

interface InstanceRecord {
  readonly id: string
  readonly name: string
  readonly type: string
  readonly zone: string
  readonly group: string
  readonly launchedAt: number
  address: string
}

/** The provider state that is saved with the lab. */
export interface CloudState {
  /** Members of node groups. */
  readonly instances: readonly InstanceRecord[]
  /** Initial instances that were terminated. */
  readonly terminated: readonly string[]
  readonly routes: readonly Route[]
  readonly balancers: readonly (readonly [
    string,
    { readonly address: string; readonly request: LoadBalancerRequest },
  ])[]
  readonly targets: readonly (readonly [string, number])[]
}

export const cloudPort = 443
/** The delay between requesting an instance and its boot. */
const launchMs = 15_000
const balancersMax = 250

function instanceId(random: Random): string {
  return `i-${random.uint32().toString(16).padStart(8, '0')}${random.uint32().toString(16).padStart(8, '0')}`
}

/**
 * The simulated cloud: instances in zones, a route table, load balancers and node groups. It runs outside the cluster
 * and has no knowledge of Kubernetes. Injected faults apply to all clients.
 */
export class CloudProvider {
  readonly options: CloudProviderOptions
  faults: CloudFaults = noCloudFaults
  #process: Process | undefined
  readonly #instances = new Map<string, InstanceRecord>()
  readonly #routes = new Map<string, Route>()
  readonly #balancers = new Map<string, Balancer>()
  /** The desired load balancers. They survive a crash of the provider's process. */
  readonly #wanted = new Map<string, { readonly address: string; readonly request: LoadBalancerRequest }>()
  readonly #targets = new Map<string, number>()
  readonly #listeners = new Set<() => void>()
  readonly #calls = new Map<string, { count: number; failed: number }>()
  /** The real host ports forwarded to each load balancer, set by the port forwarder. Not part of the simulation. */
  readonly hostPorts = new Map<string, readonly { readonly port: number; readonly hostPort: number }[]>()

  constructor(options: CloudProviderOptions) {
    this.options = options
    for (const group of options.groups) this.#targets.set(group.name, group.min)
  }

  /** The provider's process: its API on :443, its load balancers. */
  program(): (process: Process) => Program {
    return (process) => {
      this.#process = process
      if (this.#instances.size === 0) {
        const ids: string[] = []
        // These IDs are not saved, and stored Nodes name them. Every release has drawn them from this stream.
        const stable = process.kernel.random.stableStream(`${process.id}#1`)
        for (const [position, { slot = position, ...instance }] of this.options.instances.entries()) {
          while (ids.length <= slot) ids.push(instanceId(stable))
          const launchedAt = process.clock.now()
          this.#instances.set(instance.name, { id: ids[slot]!, ...instance, group: '', launchedAt })
        }
        // At a seeded first start, the process's own stream begins with the same IDs.
        ids.forEach(() => instanceId(process.random))
        if (this.options.saved) this.#restore(this.options.saved)
      }
      serveHttp(process.stack, cloudPort, cloudHandler(process, this), { scope: process.scope })
      for (const [name, { address, request }] of this.#wanted)
        this.#balancers.set(name, this.#balancer(name, address, request))
      process.scope.onClose(() => {
        for (const balancer of this.#balancers.values()) balancer.close()
        this.#balancers.clear()
      })
      process.expose('cloud', () => this.view())
      // Instances that were still pending when the process crashed are requested again.
      for (const [name, { address }] of this.#instances) if (address === '') this.#instances.delete(name)
      for (const { name } of this.options.groups) this.#reconcileGroup(name)
      return {}
    }
  }

  /** Undefined before the first start. */
  state(): CloudState | undefined {
    return (
      this.#process && {
        instances: [...this.#instances.values()].filter(({ group, address }) => group !== '' && address !== ''),
        terminated: this.options.instances.map(({ name }) => name).filter((name) => !this.#instances.has(name)),
        routes: this.routes(),
        balancers: [...this.#wanted],
        targets: [...this.#targets],
      }
    )
  }

  #restore({ instances, terminated, routes, balancers, targets }: CloudState): void {
    const { host, groups } = this.options
    for (const name of terminated) if (this.#instances.delete(name)) host.destroy(name)
    for (const instance of instances) {
      const { name, zone, address } = instance
      const group = groups.find((each) => each.name === instance.group)
      if (group) this.#instances.set(name, { ...instance, address: host.launch(name, group.template, zone, address) })
    }
    for (const route of routes) if (this.#instances.has(route.target)) this.#routes.set(route.name, route)
    for (const [name, balancer] of balancers) this.#wanted.set(name, balancer)
    for (const [name, target] of targets) this.#targets.set(name, target)
  }

  get region(): string {
    return this.options.region
  }

  instances(): Instance[] {
    return [...this.#instances.values()].map((record) => this.#describe(record))
  }

  /** Throws NotFound. */
  instance(idOrName: string): Instance {
    return this.#describe(this.#find(idOrName))
  }

  /** Deletes an instance and reduces its group's target size by one. */
  terminate(idOrName: string): void {
    const { name, group } = this.#find(idOrName)
    this.#instances.delete(name)
    if (group !== '') this.#targets.set(group, Math.max(this.#group(group).min, (this.#targets.get(group) ?? 0) - 1))
    this.#log('Instance terminated', { name })
    this.options.host.destroy(name)
    for (const route of [...this.#routes.values()]) if (route.target === name) this.#routes.delete(route.name)
    this.#changed()
    if (group !== '') this.#reconcileGroup(group)
  }

  stop(idOrName: string): void {
    this.options.host.switchOff(this.#find(idOrName).name)
    this.#changed()
  }

  start(idOrName: string): void {
    this.options.host.switchOn(this.#find(idOrName).name)
    this.#changed()
  }

  routes(): Route[] {
    return [...this.#routes.values()]
  }

  putRoute(route: Route): void {
    if (!this.#instances.has(route.target))
      throw new CloudError(404, 'InstanceNotFound', `the instance '${route.target}' does not exist`)
    this.#routes.set(route.name, route)
    this.#changed()
  }

  deleteRoute(name: string): void {
    if (!this.#routes.delete(name)) throw new CloudError(404, 'RouteNotFound', `the route '${name}' does not exist`)
    this.#changed()
  }

  loadBalancers(): LoadBalancer[] {
    return [...this.#balancers.values()].map((balancer) => balancer.view())
  }

  loadBalancer(name: string): LoadBalancer {
    const balancer = this.#balancers.get(name)
    if (!balancer) throw new CloudError(404, 'LoadBalancerNotFound', `the load balancer '${name}' does not exist`)
    return balancer.view()
  }

  putLoadBalancer(name: string, request: LoadBalancerRequest): LoadBalancer {
    const closed = request.ports.find(({ nodePort }) => nodePort === 0)
    if (closed)
      throw new CloudError(
        400,
        'InvalidPort',
        `port ${closed.port} has no node port, which this cloud's load balancers require`,
      )
    const old = this.#wanted.get(name)
    const address = old?.address ?? this.#freeAddress(request.address)
    this.#wanted.set(name, { address, request })
    const balancer = this.#balancers.get(name)
    if (balancer) balancer.update(request)
    else {
      this.#balancers.set(name, this.#balancer(name, address, request))
      this.#log('Load balancer created', { name, address, for: request.description })
    }
    this.#changed()
    return this.loadBalancer(name)
  }

  deleteLoadBalancer(name: string): void {
    if (!this.#wanted.delete(name))
      throw new CloudError(404, 'LoadBalancerNotFound', `the load balancer '${name}' does not exist`)
    this.#balancers.get(name)?.close()
    this.#balancers.delete(name)
    this.#log('Load balancer deleted', { name })
    this.#changed()
  }

  nodeGroups(): NodeGroup[] {
    return this.options.groups.map((group) => ({
      ...group,
      type: typeOf(group.template),
      target: this.#targets.get(group.name) ?? group.min,
    }))
  }

  /** Sets a group's size. New instances boot after a delay; shrinking terminates the newest. */
  resize(name: string, target: number): void {
    const { min, max } = this.#group(name)
    if (!Number.isInteger(target) || target < min || target > max)
      throw new CloudError(400, 'InvalidSize', `the size of '${name}' must be between ${min} and ${max}, not ${target}`)
    this.#targets.set(name, target)
    const members = [...this.#instances.values()].filter(({ group }) => group === name)
    for (const { name: member } of members.slice(target)) {
      this.#instances.delete(member)
      this.options.host.destroy(member)
    }
    this.#reconcileGroup(name)
    this.#changed()
  }

  /** Calls `listener` whenever the provider's resources or their desired state change. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Refreshes the dashboard after an external change, such as a stopped machine or an opened host port. */
  notifyChanged(): void {
    this.#process?.changed('cloud')
  }

  setFaults(faults: CloudFaults): void {
    this.faults = faults
    this.notifyChanged()
  }

  /** Counts a call for the dashboard. */
  recordCall(operation: string, failed: boolean): void {
    const entry = this.#calls.get(operation) ?? { count: 0, failed: 0 }
    entry.count++
    if (failed) entry.failed++
    this.#calls.set(operation, entry)
    this.notifyChanged()
  }

  view(): CloudView {
    return {
      region: this.region,
      zones: this.options.zones,
      trouble: this.faults,
      instances: this.instances(),
      routes: this.routes(),
      loadBalancers: [...this.#balancers.values()].map((balancer) => ({
        ...balancer.view(),
        connections: balancer.connections,
        hostPorts: this.hostPorts.get(balancer.name) ?? [],
      })),
      nodeGroups: this.nodeGroups().map(({ name, min, max, target, type }) => ({ name, min, max, target, type })),
      calls: [...this.#calls].map(([operation, counts]) => ({ operation, ...counts })),
    }
  }

  #reconcileGroup(group: string): void {
    const { template } = this.#group(group)
    const members = [...this.#instances.values()].filter((record) => record.group === group)
    for (let missing = (this.#targets.get(group) ?? 0) - members.length; missing > 0; missing--) {
      const process = this.#process!
      const zone = this.#emptiestZone(group)
      let name: string, id: string
      do [name, id] = [`${group}-${process.random.suffix(5)}`, instanceId(process.random)]
      while ([...this.#instances.values()].some((other) => other.name === name || other.id === id))
      const record: InstanceRecord = {
        id,
        name,
        zone,
        type: typeOf(template),
        group,
        launchedAt: process.clock.now(),
        address: '',
      }
      this.#instances.set(name, record)
      this.#log('Instance requested', { name, zone, group })
      process.clock.after(launchMs, () => {
        if (this.#instances.get(name) !== record) return
        record.address = this.options.host.launch(name, template, zone)
        this.#log('Instance running', { name, address: record.address })
        this.#changed()
      })
    }
  }

  #emptiestZone(group: string): string {
    const count = (zone: string): number =>
      [...this.#instances.values()].filter((record) => record.zone === zone && record.group === group).length
    return this.options.zones.reduce((best, zone) => (count(zone) < count(best) ? zone : best))
  }

  #group(name: string): Omit<NodeGroup, 'target' | 'type'> {
    const found = this.options.groups.find((group) => group.name === name)
    if (!found) throw new CloudError(404, 'NodeGroupNotFound', `the node group '${name}' does not exist`)
    return found
  }

  #find(idOrName: string): InstanceRecord {
    const found = this.#instances.get(idOrName) ?? [...this.#instances.values()].find(({ id }) => id === idOrName)
    if (!found) throw new CloudError(404, 'InstanceNotFound', `the instance '${idOrName}' does not exist`)
    return found
  }

  #describe({ id, name, type, zone, group, launchedAt, address }: InstanceRecord): Instance {
    const state = address === '' ? 'pending' : this.options.host.isOn(name) ? 'running' : 'stopped'
    return {
      id,
      name,
      providerId: `${cloudProviderName}://${zone}/${id}`,
      type,
      region: this.region,
      zone,
      address,
      state,
      group,
      launchedAt,
    }
  }

  #balancer(name: string, address: string, request: LoadBalancerRequest): Balancer {
    const addressOf = (target: string): string | undefined => this.#instances.get(target)?.address || undefined
    return new Balancer(this.#process!, name, address, request, addressOf, () => this.notifyChanged())
  }

  #freeAddress(wanted: string): string {
    const prefix = this.options.addressPrefix ?? '203.0.113'
    const taken = new Set([...this.#wanted.values()].map(({ address }) => address))
    const own = new RegExp(`^${prefix.replaceAll('.', '\\.')}\\.\\d+$`)
    if (wanted !== '' && own.test(wanted) && !taken.has(wanted)) return wanted
    for (let last = 1; last <= balancersMax; last++) if (!taken.has(`${prefix}.${last}`)) return `${prefix}.${last}`
    throw new CloudError(429, 'AddressLimitExceeded', `all ${balancersMax} addresses for load balancers are in use`)
  }

  #log(text: string, fields: Record<string, unknown>): void {
    this.#process?.journal.info(text, fields)
  }

  #changed(): void {
    this.notifyChanged()
    for (const listener of [...this.#listeners]) listener()
  }
}

/** The instance type, such as `standard-4-8` for 4 CPUs and 8 GiB. */
export function typeOf({ cpuMillis, memoryBytes }: Pick<InstanceTemplate, 'cpuMillis' | 'memoryBytes'>): string {
  return `standard-${Math.max(1, Math.round(cpuMillis / 1_000))}-${Math.max(1, Math.round(memoryBytes / 1024 ** 3))}`
}
