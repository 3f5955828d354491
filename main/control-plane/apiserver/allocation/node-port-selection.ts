import type { Service, ServicePort } from '../../../api/generated/types.ts'
import { needsHealthCheckPort, needsNodePort } from '../../../api/kinds/core/service/service-defaults.ts'
import { fieldInvalid } from '../../../api/machinery/field-error.ts'
import type { FieldError } from '../../../api/machinery/field-error.ts'
import { internalError, invalid } from '../../../api/machinery/status-error.ts'
import type { AllocationRange } from './range.ts'

/** A dry run's fake port numbers start after this one. */
const dryRunPortBase = 32768

/** Chooses a Service's node ports in a range, without changing the Service. */
export class NodePortSelection {
  readonly taken: number[] = []
  readonly #service: Service
  readonly #range: AllocationRange
  readonly #first: number
  readonly #owned: ReadonlySet<number>

  /**
   * A dry run allocates nothing. It checks whether requested ports are in use, and returns fake numbers for the others.
   */
  readonly #isDry: boolean

  constructor(service: Service, range: AllocationRange, first: number, owned: ReadonlySet<number>, isDry: boolean) {
    this.#isDry = isDry
    this.#service = service
    this.#range = range
    this.#first = first
    this.#owned = owned
  }

  /** Returns the ports with their node ports. If `wanted`, allocates one for each port that has none. */
  ports(wanted: boolean): ServicePort[] {
    /** One Service may use the same node port for TCP and UDP. */
    const used = new Map<number, Set<string>>()
    const ports = (this.#service.spec?.ports ?? []).map((port) => ({ ...port }))
    ports.forEach((port, index) => {
      if (!port.nodePort) return
      const protocol = port.protocol ?? 'TCP'
      const known = used.get(port.nodePort)
      if (known) {
        if (known.has(protocol)) throw this.#alreadyAllocated(`spec.ports[${index}].nodePort`, port.nodePort)
        known.add(protocol)
        return
      }
      used.set(port.nodePort, new Set([protocol]))
      this.#takeGiven(`spec.ports[${index}].nodePort`, port.nodePort)
    })
    if (!wanted) return ports
    for (const port of ports) {
      if (port.nodePort) continue
      const protocol = port.protocol ?? 'TCP'
      const shared = ports.find(
        (other) =>
          other !== port && other.port === port.port && other.nodePort && !used.get(other.nodePort)?.has(protocol),
      )
      if (shared?.nodePort) {
        port.nodePort = shared.nodePort
        used.get(shared.nodePort)!.add(protocol)
        continue
      }
      port.nodePort = this.#takeAny('failed to allocate a nodePort')
      used.set(port.nodePort, new Set([protocol]))
    }
    return ports
  }

  healthCheckPort(): number {
    const given = this.#service.spec?.healthCheckNodePort
    if (!given) return this.#takeAny('failed to allocate a HealthCheck NodePort')
    this.#takeGiven('spec.healthCheckNodePort', given)
    return given
  }

  #takeGiven(field: string, port: number): void {
    if (this.#owned.has(port)) return
    const offset = port - this.#first
    if (this.#isDry && (offset < 0 || offset >= this.#range.size)) {
      this.taken.push(port)
      return
    }
    if (offset < 0 || offset >= this.#range.size)
      throw refused(this.#service, [
        fieldInvalid(
          field,
          port,
          `provided port is not in the valid range. The range of valid ports is ${this.#first}-${this.#first + this.#range.size - 1}`,
        ),
      ])
    if (!this.#range.take(offset)) throw this.#alreadyAllocated(field, port)
    this.taken.push(port)
  }

  #takeAny(failure: string): number {
    if (this.#isDry) {
      const port = Math.max(dryRunPortBase, ...this.taken) + 1
      this.taken.push(port)
      return port
    }
    const offset = this.#range.takeAny()
    if (offset === undefined) throw internalError(`${failure}: range is full`)
    this.taken.push(this.#first + offset)
    return this.#first + offset
  }

  #alreadyAllocated(field: string, port: number): Error {
    return refused(this.#service, [fieldInvalid(field, port, 'provided port is already allocated')])
  }
}

/** All node ports of a Service, including the health check port. */
export function portsOf(service: Service | undefined): number[] {
  const { ports = [], healthCheckNodePort } = service?.spec ?? {}
  const numbers = ports.map(({ nodePort }) => nodePort)
  return [...new Set([...numbers, healthCheckNodePort].filter((port): port is number => Boolean(port)))]
}

/** Whether the Service already owns every node port that it needs. */
export function ownsAllPorts(service: Service, owned: ReadonlySet<number>): boolean {
  const { ports = [], healthCheckNodePort } = service.spec ?? {}
  if (needsHealthCheckPort(service) && !(healthCheckNodePort && owned.has(healthCheckNodePort))) return false
  const numbers = ports.map(({ nodePort }) => nodePort)
  return (
    new Set(numbers).size === numbers.length &&
    numbers.every((port) => (port ? owned.has(port) : !needsNodePort(service)))
  )
}

export function refused({ metadata }: Service, errors: readonly FieldError[]): Error {
  return invalid({ group: '', kind: 'Service' }, metadata.name ?? '', errors)
}
