/** Reads the EnvoyGateway configuration file. */
import { parseYaml } from '../../api/machinery/codec/yaml.ts'
import { isObject } from '../../api/machinery/json-value.ts'
import type { ProxySettings } from './infrastructure.ts'

export interface EnvoyProxySpec {
  readonly provider?: { readonly kubernetes?: ProxySettings }
}

export interface Configuration {
  readonly kind?: string
  readonly gateway?: { readonly controllerName?: string }
  /** The defaults of every Gateway's EnvoyProxy. */
  readonly envoyProxy?: EnvoyProxySpec
  readonly provider?: {
    readonly kubernetes?: {
      readonly leaderElection?: { readonly disable?: boolean }
      readonly proxyTopologyInjector?: { readonly disabled?: boolean }
      readonly shutdownManager?: { readonly image?: string }
    }
  }
}

/** Rate limits and `extensionApis` matter only to kinds that say themselves that they are not simulated. */
const simulated =
  /^(?:apiVersion|kind|gateway\.controllerName|envoyProxy\..*|extensionApis\..*|logging\.level\.default=info|provider\.type=Kubernetes|provider\.kubernetes\.(?:leaderElection\.disable|proxyTopologyInjector\..*|rateLimitDeployment\..*|shutdownManager\.image))$/

/** These could protect routes, or keep the controller from them. */
export const failingSettings = /^(?:extensionManager|provider\.(?:type|custom|kubernetes\.watch))/

function leaves(value: unknown, path: string): [path: string, value: unknown][] {
  if (!isObject(value)) return value === null ? [] : [[path, value]]
  return Object.entries(value).flatMap(([name, each]) => leaves(each, path ? `${path}.${name}` : name))
}

/** Throws if the text is not such a file. */
export function parseConfiguration(text: string): {
  readonly configuration: Configuration
  readonly notSimulated: string[]
} {
  const parsed = parseYaml(text)
  if (!isObject(parsed) || parsed.kind !== 'EnvoyGateway')
    throw new Error('failed to convert object to EnvoyGateway type: the file must have "kind: EnvoyGateway"')
  const configuration = parsed as Configuration
  if (typeof (configuration.gateway?.controllerName ?? '') !== 'string')
    throw new Error('gateway.controllerName must be a string')
  const notSimulated = leaves(parsed, '')
    .filter(([path, value]) => !simulated.test(path) && !simulated.test(`${path}=${String(value)}`))
    .map(([path]) => path)
  return { configuration, notSimulated }
}
