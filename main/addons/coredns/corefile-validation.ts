/** The checks that CoreDNS's plugins make when they are set up. */
import { parseDuration } from '../../api/machinery/time.ts'
import type { Setting } from '../../api/machinery/settings/settings.ts'
import { parseError } from './corefile-tokens.ts'
import { SetupError, type Directive, type ServerBlock } from './corefile.ts'
import { because } from '../../kernel/failure-cause.ts'

const oncePerBlock = new Set(['cache', 'errors', 'hosts', 'kubernetes', 'loop', 'prometheus', 'ready'])

const properties: Readonly<Record<string, string>> = {
  cache: 'success denial prefetch serve_stale servfail disable keepttl',
  errors: 'consolidate stacktrace',
  forward: `except force_tcp prefer_udp expire max_age max_fails max_connect_attempts max_idle_conns tls tls_servername
    policy health_check max_concurrent next failfast_all_unhealthy_upstreams failover`,
  health: 'lameduck',
  kubernetes: `endpoint tls kubeconfig namespaces namespace_labels labels pods endpoint_pod_names ttl noendpoints
    fallthrough ignore multicluster startup_timeout apiserver_qps apiserver_burst apiserver_max_inflight`,
  log: 'class',
}

const propertyValues: Readonly<Record<string, (value: string) => boolean>> = {
  'forward/max_concurrent': (value) => /^\d+$/.test(value),
  'forward/policy': (value) => ['random', 'round_robin', 'sequential'].includes(value),
  'health/lameduck': (value) => parseDuration(value) !== undefined,
  'hosts/reload': (value) => (parseDuration(value) ?? -1) >= 0,
  'kubernetes/pods': (value) => ['disabled', 'insecure', 'verified'].includes(value),
  'kubernetes/ttl': (value) => /^\d+$/.test(value) && Number(value) <= 3_600,
}

/** Throws a SetupError. */
export function validateCorefile(blocks: readonly ServerBlock[]): void {
  const served = new Set<string>()
  for (const { zones, port, directives } of blocks) {
    for (const address of zones.map((zone) => `dns://${zone}.:${port}`)) {
      if (served.has(address)) throw new SetupError(`cannot serve ${address} - it is already defined`)
      served.add(address)
    }
    const seen = new Set<string>()
    for (const directive of directives) {
      const { name } = directive
      const rejected = (why: string): SetupError =>
        because(new SetupError(`plugin/${name}: ${why}`), {
          reason: 'invalid-file',
          path: directive.file,
          line: directive.line,
        })
      if (seen.has(name) && oncePerBlock.has(name)) throw rejected('this plugin can only be used once per Server Block')
      seen.add(name)
      const problem = problemOf(directive)
      if (problem) throw rejected(parseError(directive, problem).message)
    }
  }
}

function problemOf({ name, args, block }: Directive): string | undefined {
  if ((name === 'forward' && args.length < 2) || (name === 'loop' && args.length > 0))
    return `Wrong argument count or unexpected line ending after '${args.at(-1) ?? name}'`
  const known = properties[name]?.split(/\s+/)
  for (const [property = '', value = ''] of block) {
    if (known && !known.includes(property)) return `unknown property '${property}'`
    if (propertyValues[`${name}/${property}`]?.(value) === false) return `wrong value for ${property}: '${value}'`
  }
  return undefined
}

/** Plugins as `name`, and their properties as `name/property`. */
export function corefileSettings(blocks: readonly ServerBlock[]): Setting[] {
  return blocks
    .flatMap(({ directives }) => directives)
    .flatMap(({ name, args, block }) => [
      { name, value: args.join(' ') },
      ...block
        .filter(([first = '']) => name !== 'hosts' || /^[a-z_]+$/.test(first))
        .map(([property, ...values]) => ({ name: `${name}/${property}`, value: values.join(' ') })),
    ])
}
