import type { FlagDeclaration } from '../../api/machinery/flags/flag.ts'
import type { FlagValues } from '../../api/machinery/flags/values.ts'
import { parseArguments, type Invocation } from '../shared/flags.ts'
import { group } from './kinds.ts'

const managerFlags: readonly FlagDeclaration[] = [
  { name: 'leader-elect', type: 'bool', default: 'true' },
  { name: 'leader-election-namespace', type: 'string', default: 'kube-system' },
  // These three have no effect. An ACME issuer's status reports that it is not simulated.
  { name: 'v', short: 'v', type: 'string' },
  { name: 'acme-http01-solver-image', type: 'string' },
  { name: 'max-concurrent-challenges', type: 'int' },
]

export const controllerFlags: readonly FlagDeclaration[] = [
  ...managerFlags,
  { name: 'cluster-resource-namespace', type: 'string', default: 'kube-system' },
  { name: 'default-issuer-group', type: 'string', default: group },
  { name: 'default-issuer-kind', type: 'string', default: 'Issuer' },
  { name: 'default-issuer-name', type: 'string' },
  { name: 'enable-certificate-owner-ref', type: 'bool' },
  { name: 'kube-api-burst', type: 'int', default: '50' },
  { name: 'kube-api-qps', type: 'float', default: '20' },
]

export const cainjectorFlags = managerFlags

export const webhookFlags: readonly FlagDeclaration[] = [
  ...managerFlags,
  { name: 'dynamic-serving-ca-secret-name', type: 'string' },
  { name: 'dynamic-serving-ca-secret-namespace', type: 'string' },
  { name: 'dynamic-serving-dns-names', type: 'list' },
  { name: 'healthz-port', type: 'int', default: '6080' },
  { name: 'secure-port', type: 'int', default: '6443' },
]

export const startupCheckFlags: readonly FlagDeclaration[] = [
  { name: 'interval', type: 'duration' },
  { name: 'namespace', short: 'n', type: 'string' },
  { name: 'v', short: 'v', type: 'string', bare: '2' },
  { name: 'wait', type: 'duration' },
]

/** The real programs have more flags, so others count as not simulated. Throws FlagError. */
export function readFlags(
  declared: readonly FlagDeclaration[],
  invocation: Invocation,
): { readonly flags: FlagValues; readonly notSimulated: string[] } {
  const { values, unknown } = parseArguments(invocation, declared, { allowUnknown: true })
  return { flags: values, notSimulated: [...new Set(unknown)] }
}
