import { decodeBase64, encodeBase64 } from '../../../api/machinery/codec/base64.ts'
import { DockerError } from '../errors/docker-error.ts'
import type { RegistryAuth } from '../../../node/runtime/images/registry.ts'
import { fieldsOf, jsonFields } from '../../../node/runtime/images/remote/oci-documents.ts'
import type { Invocation } from './invocation.ts'

/** The paths of the registry credential files. Logins are written to the first. Podman also reads Docker's file. */
function authFiles({ engine, context: { env } }: Invocation): string[] {
  const docker = `${env.get('DOCKER_CONFIG') ?? `${env.get('HOME') ?? '/root'}/.docker`}/config.json`
  return engine.name === 'docker' ? [docker] : [env.get('REGISTRY_AUTH_FILE') ?? '/run/containers/0/auth.json', docker]
}

function read({ context }: Invocation, file: string): Readonly<Record<string, unknown>> {
  const path = context.path(file)
  return context.files.exists(path) ? jsonFields(context.files.read(path)) : {}
}

export function credentialsFor(invocation: Invocation, host: string): RegistryAuth | undefined {
  for (const file of authFiles(invocation)) {
    const { auth } = fieldsOf(fieldsOf(read(invocation, file).auths)[host])
    const bytes = typeof auth === 'string' ? decodeBase64(auth) : undefined
    const [username = '', password] = new TextDecoder().decode(bytes).split(/:(.*)/s)
    if (password !== undefined) return { username, password }
  }
  return undefined
}

/** Stores or removes a login, and returns the file's path. */
export function storeCredentials(invocation: Invocation, host: string, auth: RegistryAuth | undefined): string {
  const { files } = invocation.context
  const path = invocation.context.path(authFiles(invocation)[0]!)
  const config = read(invocation, path)
  if (Object.keys(config).length === 0 && files.exists(path) && /[^\s{}]/.test(files.readText(path)))
    throw new DockerError(`${path} is not valid JSON; repair or remove it`)
  const entry = auth && { auth: encodeBase64(new TextEncoder().encode(`${auth.username}:${auth.password}`)) }
  const auths = { ...fieldsOf(config.auths), [host]: entry }
  files.makeDirectory(path.replace(/[^/]*$/, ''), { parents: true })
  files.write(path, `${JSON.stringify({ ...config, auths }, null, '\t')}\n`, { mode: 0o600 })
  return path
}
