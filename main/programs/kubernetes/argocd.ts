import { callApi, inClusterConfig } from './in-cluster.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import { placeholder } from '../servers/placeholder.ts'

const secretName = 'argocd-redis'

/**
 * A placeholder for Argo CD. Only the chart step that other containers wait for is real: it stores a Redis password in
 * a Secret.
 */
export const argocd: Program = async (context) => {
  if (context.argv.slice(1).join(' ') !== 'admin redis-initial-password') return placeholder(context)
  const config = inClusterConfig(context)
  if (typeof config === 'string') {
    await context.stderr.write(`{"level":"fatal","msg":${JSON.stringify(config)}}\n`)
    return 1
  }
  const namespace = context.files.readText('/var/run/secrets/kubernetes.io/serviceaccount/namespace')
  const random = (): string => context.random.uint32().toString(36)
  const secrets = `/api/v1/namespaces/${namespace}/secrets`
  await context.stdout.write(`Checking for initial Redis password in secret ${namespace}/${secretName} at key auth. \n`)
  const reply = await callApi(context, config, 'POST', secrets, {
    metadata: { name: secretName },
    stringData: { auth: `${random()}${random()}${random()}` },
  })
  if (reply.ok && (reply.status === 201 || reply.status === 409)) {
    await context.stdout.write(
      `Argo CD Redis secret state confirmed: secret name ${secretName}.\nPassword secret is configured properly.\n`,
    )
    return 0
  }
  await context.stderr.write(
    `{"level":"fatal","msg":${JSON.stringify(reply.ok ? (JSON.parse(reply.text) as { readonly message: string }).message : reply.error)}}\n`,
  )
  return 20
}
