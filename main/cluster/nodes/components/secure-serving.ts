import type { SecureServing } from '../../../api/client/secure-port.ts'
import { FlagError } from '../../../api/machinery/flags/parse.ts'
import { parseIp } from '../../../api/machinery/ip.ts'
import type { HttpTransport } from '../../../kernel/http.ts'
import type { Process } from '../../../kernel/machine.ts'
import { bindProblem } from '../../../kernel/network/bind.ts'
import { hostPort } from '../../../kernel/network/connection.ts'
import { loadKubeconfig } from '../../../node/kubelet/config/credentials.ts'
import { tokenPath } from '../../../node/network/in-cluster.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { apiConnection, connectionOf } from './api-connection.ts'
import { ComponentFiles } from './component-files.ts'
import { because } from '../../../kernel/failure-cause.ts'

export function addressFlag(files: ComponentFiles, flag: string): string | undefined {
  const address = files.flag(flag)
  if (address === undefined || parseIp(address)) return address
  throw new FlagError(`invalid argument "${address}" for "${flag}" flag: failed to parse IP: "${address}"`)
}

/** Returns --bind-address. Throws if --secure-port cannot be opened on it. */
export function bindAddress({ stack }: Process, files: ComponentFiles, defaultPort: number): string {
  const address = addressFlag(files, '--bind-address') ?? '0.0.0.0'
  const port = Number(files.flag('--secure-port') ?? defaultPort)
  const problem = port === 0 ? undefined : bindProblem(stack, { address, port })
  if (problem)
    throw because(
      new Error(`failed to create listener: failed to listen on ${hostPort({ address, port })}: ${problem}`),
      { reason: 'cannot-listen', address, port },
    )
  return address
}

/** The secure port of a scheduler or controller manager, as its flags configure it. */
export function secureServing(process: Process, context: ProcessContext, defaultPort: number): SecureServing {
  const files = new ComponentFiles(context)
  const delegate = (flag: string): HttpTransport | undefined => {
    const path = files.flag(flag)
    if (path !== undefined) return connectionOf(context, loadKubeconfig(files.relative, path)).transport(process)
    return context.files.exists(tokenPath) ? apiConnection(context).transport(process) : undefined
  }
  return {
    address: bindAddress(process, files, defaultPort),
    certificate: files.keyPair('--tls-cert-file', '--tls-private-key-file'),
    clientAuthority: files.authorities('--client-ca-file'),
    authentication: delegate('--authentication-kubeconfig'),
    authorization: delegate('--authorization-kubeconfig'),
  }
}
