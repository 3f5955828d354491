import { parseFlags } from '../../api/machinery/flags/parse.ts'
import type { FlagValues } from '../../api/machinery/flags/values.ts'
import { CliError } from '../../cli/common/cli-error.ts'
import { withEntry, type KubeConfig } from '../../cli/common/config/kubeconfig.ts'
import { configStore, type ConfigStore } from '../../cli/common/config/store.ts'
import { readBody, statusErrorOf } from '../../cli/common/connection/responses.ts'
import { globalFlags } from '../../cli/common/global-flags.ts'
import { encodeBytes } from '../../kernel/byte-text.ts'
import { ifInstalled } from '../../kernel/host-advice.ts'
import { localFiles } from '../clients/local-files.ts'
import { serverTransport } from '../clients/server-connection.ts'
import { environmentOf } from '../clients/streams.ts'
import { notSimulated, type Call } from './command.ts'
import type { LabObjects, SendRequest } from './environment.ts'

/** Like the real tools, these use the administrator's credentials, whatever kubectl's current context is. */
export const adminKubeconfig = '/etc/kubernetes/admin.conf'

export interface Api {
  readonly send: SendRequest
  /** Returns undefined for 404. */
  get<T>(path: string): Promise<T | undefined>
  mergePatch(path: string, patch: object): Promise<void>
}

const storeOf = ({ context }: Call): ConfigStore => configStore(environmentOf(context), localFiles(context).config)
const kubectlFlags = (...words: string[]): FlagValues => parseFlags(globalFlags, words).values

const failure = ({ status, body }: Awaited<ReturnType<SendRequest>>): Error =>
  statusErrorOf({ status, headers: {}, body: encodeBytes(body) })

export function requireAdmin({ context, lab, path }: Call): void {
  if (context.files.exists(adminKubeconfig)) return
  const primary = lab.nodes()[0]!.name
  if (lab.host.facts.machine.name !== primary)
    throw new CliError(`${adminKubeconfig} is missing; run this on ${primary}`)
  throw notSimulated(
    `${path} before a cluster is installed`,
    `run kubeadm init, or create a lab that has a cluster: ${ifInstalled('orrery lab create NAME --spec single', 'Lab > New lab')}`,
  )
}

export function adminApi(call: Call): Api {
  requireAdmin(call)
  const { context, lab, path: command } = call
  const access = storeOf(call).access(kubectlFlags('--kubeconfig', adminKubeconfig))
  const transport = serverTransport(context, lab.host, access)
  const common = { accept: 'application/json', 'kubectl-command': command, 'kubectl-session': context.random.uuid() }
  const send: SendRequest = async ({ method, path, headers, body }) => {
    const response = await transport.request({
      method,
      path,
      headers: { ...common, ...headers },
      body: body === undefined ? undefined : encodeBytes(body),
    })
    return { status: response.status, body: readBody(response) }
  }
  return {
    send,
    async get<T>(path: string): Promise<T | undefined> {
      const response = await send({ method: 'GET', path })
      if (response.status === 404) return undefined
      if (response.status >= 300) throw failure(response)
      return JSON.parse(response.body) as T
    },
    async mergePatch(path, patch) {
      const headers = { 'content-type': 'application/merge-patch+json' }
      const response = await send({ method: 'PATCH', path, headers, body: JSON.stringify(patch) })
      if (response.status >= 300) throw failure(response)
    },
  }
}

export const adminObjects = (call: Call): LabObjects =>
  call.lab.objects(adminApi(call).send, () => call.context.sleep(200))

/** Adds the lab to a kubeconfig. As with the real tools, its cluster, user and context have the same name. */
export function withLab(call: Call, config: KubeConfig, name: string, namespace?: string): KubeConfig {
  const admin = storeOf(call).config(kubectlFlags('--kubeconfig', adminKubeconfig), true)
  const [cluster, user] = [admin.clusters?.[0], admin.users?.[0]]
  if (!cluster || !user) throw new CliError(`${adminKubeconfig} has no cluster or no user`)
  const withUser = withEntry(withEntry(config, 'clusters', name, cluster.cluster), 'users', name, user.user)
  return withEntry(withUser, 'contexts', name, { cluster: name, user: name, namespace })
}

/** Adds the lab to the user's kubeconfig. */
export function addContext(
  call: Call,
  name: string,
  options: { use: boolean; namespace?: string; file?: string },
): void {
  storeOf(call).changeConfig(kubectlFlags(...(options.file ? ['--kubeconfig', options.file] : [])), (before) => {
    const config = withLab(call, before, name, options.namespace)
    return options.use ? { ...config, 'current-context': name } : config
  })
}

export function contextNames(call: Call): string[] {
  return (storeOf(call).config(kubectlFlags()).contexts ?? []).map(({ name }) => name)
}
