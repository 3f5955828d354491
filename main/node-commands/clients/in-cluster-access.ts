import type { ServerAccess } from '../../cli/common/config/kubeconfig.ts'
import { hostPort } from '../../kernel/network/connection.ts'
import { ifReadable } from '../../node/runtime/files/config-file.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'

const accountFolder = '/var/run/secrets/kubernetes.io/serviceaccount'
const unconfiguredServer = 'http://localhost:8080'

/** client-go's fallback: in a pod whose flags and kubeconfig name no server, kubectl acts as the service account. */
export function inClusterAccess(
  { env, files }: ProcessContext,
  flags: { text(name: string): string | undefined },
  configured: ServerAccess,
): ServerAccess {
  const address = env.get('KUBERNETES_SERVICE_HOST')
  const port = Number(env.get('KUBERNETES_SERVICE_PORT'))
  if (!address || !port || flags.text('server') || configured.server !== unconfiguredServer) return configured
  const read = (name: string): string | undefined => ifReadable(() => files.readText(`${accountFolder}/${name}`))
  const token = read('token')?.trim()
  if (token === undefined) return configured
  const own = env.get('POD_NAMESPACE') || read('namespace')?.trim() || 'default'
  return {
    ...configured,
    server: `https://${hostPort({ address, port })}`,
    namespace: configured.namespace === 'default' ? own : configured.namespace,
    certificateAuthority: configured.certificateAuthority ?? read('ca.crt'),
    token: configured.token ?? token,
  }
}
