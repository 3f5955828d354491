import { HttpClient, type HttpTransport } from '../../../kernel/http.ts'
import type { Process } from '../../../kernel/machine.ts'
import type { Endpoint } from '../../../kernel/network/connection.ts'
import { readPair } from '../../../node/kubelet/certificates/certificate-store.ts'
import {
  kubeconfigPem,
  loadKubeconfig,
  serverOf,
  serverTrust,
  textOfData,
  type Kubeconfig,
} from '../../../node/kubelet/config/credentials.ts'
import { BearerTransport, tokenPath } from '../../../node/network/in-cluster.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { ignores } from '../../../programs/lib/lenient-flags.ts'
import { ComponentFiles } from './component-files.ts'
import { resolveHost } from '../../../node-commands/host/etc-hosts.ts'
import { absolutePath } from '../../../node/runtime/files/path.ts'
import { because } from '../../../kernel/failure-cause.ts'
import { parsePrivateKey } from '../../../api/machinery/x509/keys.ts'

export interface ApiConnection {
  readonly server: Endpoint
  /** The CA certificates (PEM) that the kubeconfig embeds. */
  readonly authority: string
  readonly transport: (process: Process) => HttpTransport
  /** Verifies the server, but presents no credentials. */
  readonly anonymousTransport: (process: Process) => HttpTransport
}

/** A component's connection to the API server: from its kubeconfig and --master, or else as its pod's service account. */
export function apiConnection(context: ProcessContext): ApiConnection {
  const files = new ComponentFiles(context)
  // As upstream, --config makes a component ignore --kubeconfig.
  const path = files.flag('--config')
    ? files.fields().find(({ name }) => name === 'clientConnection.kubeconfig')?.value
    : files.flag('--kubeconfig')
  const config = path === undefined ? undefined : loadKubeconfig(files.relative, path)
  const master = files.flag('--master')
  if (master === undefined || ignores(context, '--master'))
    return connectionOf(context, config ?? inClusterConfig(context))
  const server = master.includes('://') ? master : `${config ? 'https' : 'http'}://${master}`
  return connectionOf(context, { path: '', cluster: {}, user: {}, ...config, server })
}

export function connectionOf(
  context: Pick<ProcessContext, 'argv' | 'clock' | 'cwd' | 'files'>,
  loaded: Kubeconfig,
): ApiConnection {
  const { files } = context
  const config = { ...loaded, path: absolutePath(context.cwd, loaded.path) }
  const { address, port } = serverOf(config)
  const server = (): Endpoint => ({ address: resolveHost(context, address), port })
  const chain = kubeconfigPem(files, config, 'client-certificate')
  const key = chain === undefined ? '' : (kubeconfigPem(files, config, 'client-key') ?? '')
  try {
    if (chain !== undefined) readPair(chain, key)
  } catch (error) {
    const field = parsePrivateKey(key) ? 'client-certificate' : 'client-key'
    throw because(error as Error, { reason: 'invalid-file', path: config.path, field })
  }
  const trust = serverTrust(files, config, () => context.clock.now())
  const { token, tokenFile } = config.user
  const tokenAt = tokenFile && absolutePath(config.path.replace(/[^/]*$/, ''), tokenFile)
  const reader = new ComponentFiles(context)
  const readToken = (): string => (tokenAt ? reader.read(tokenAt).trim() : (token ?? ''))
  const hasToken = readToken() !== ''
  return {
    server: server(),
    authority: textOfData(config.cluster['certificate-authority-data'] as string | undefined) ?? '',
    transport(process) {
      const client = new HttpClient(process, server, undefined, trust === 'plain' ? trust : { ...trust, chain })
      client.origin = config.server.replace(/\/$/, '')
      return hasToken ? new BearerTransport(client, readToken) : client
    },
    anonymousTransport: (process) => new HttpClient(process, server, undefined, trust),
  }
}

function inClusterConfig({ env, files }: ProcessContext): Kubeconfig {
  const host = env.get('KUBERNETES_SERVICE_HOST')
  if (!host || !files.exists(tokenPath))
    throw because(
      new Error(
        'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable',
      ),
      { reason: 'missing-setting', setting: '--kubeconfig' },
    )
  return {
    path: tokenPath,
    server: `https://${host.includes(':') ? `[${host}]` : host}:${env.get('KUBERNETES_SERVICE_PORT') ?? 443}`,
    cluster: { 'certificate-authority': 'ca.crt' },
    user: { tokenFile: tokenPath },
  }
}
