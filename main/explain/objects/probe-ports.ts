import type { Container } from '../../api/generated/types.ts'
import type { FieldPath } from './field-path.ts'

/** The ports of a container's probes that it does not name, or that none of the pod's `containers` declares. */
export function undeclaredProbes(
  container: Container,
  containers: readonly Container[],
): { readonly path: FieldPath; readonly port: number | string }[] {
  const portsOf = ({ ports }: Container): NonNullable<Container['ports']> =>
    Array.isArray(ports) ? ports.filter(Boolean) : []
  const isDeclared = (port: number | string): boolean =>
    typeof port === 'number'
      ? containers.flatMap(portsOf).some((each) => each.containerPort === port && (each.protocol || 'TCP') === 'TCP')
      : portsOf(container).some(({ name }) => name === port)
  return (['startupProbe', 'readinessProbe', 'livenessProbe'] as const).flatMap((probe) =>
    (['httpGet', 'tcpSocket', 'grpc'] as const).flatMap((handler) => {
      const { port, host }: { port?: number | string; host?: string } = container[probe]?.[handler] ?? {}
      return !port || host || isDeclared(port) ? [] : { path: [probe, handler, 'port'], port }
    }),
  )
}
