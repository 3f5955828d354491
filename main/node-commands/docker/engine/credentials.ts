import { decodeBase64, encodeBase64 } from '../../../api/machinery/codec/base64.ts'
import { decodeTextStrictly, EncodingError } from '../../../kernel/text-file.ts'
import { DockerError } from '../errors/docker-error.ts'
import type { RegistryAuth } from '../../../node/runtime/images/registry.ts'
import { fieldsOf } from '../../../node/runtime/images/remote/oci-documents.ts'
import type { Invocation } from './invocation.ts'

/** The paths of the registry credential files. Logins are written to the first. Podman also reads Docker's file. */
function authFiles({ engine, context: { env } }: Invocation): string[] {
  const docker = `${env.get('DOCKER_CONFIG') ?? `${env.get('HOME') ?? '/root'}/.docker`}/config.json`
  return engine.name === 'docker' ? [docker] : [env.get('REGISTRY_AUTH_FILE') ?? '/run/containers/0/auth.json', docker]
}

/** Throws DockerError if the file cannot be read. */
function read({ context }: Invocation, file: string): Readonly<Record<string, unknown>> {
  const path = context.path(file)
  if (!context.files.exists(path)) return {}
  const bytes = context.files.read(path)
  try {
    return fieldsOf(JSON.parse(decodeTextStrictly(bytes).trim() || '{}'))
  } catch (error) {
    throw new DockerError(
      error instanceof EncodingError
        ? `error reading ${path}: ${error.message}`
        : `${path} is not valid JSON; repair or remove it`,
    )
  }
}

const warned = new WeakSet<Invocation>()

/** Like the real client, warns about a file that it cannot read, and continues without credentials. */
function readOrWarn(invocation: Invocation, file: string): Readonly<Record<string, unknown>> {
  try {
    return read(invocation, file)
  } catch (error) {
    if (!(error instanceof DockerError)) throw error
    if (!warned.has(invocation)) void invocation.context.stderr.write(`WARNING: ${error.message}\n`)
    warned.add(invocation)
    return {}
  }
}

export function credentialsFor(invocation: Invocation, host: string): RegistryAuth | undefined {
  for (const file of authFiles(invocation)) {
    const { auth } = fieldsOf(fieldsOf(readOrWarn(invocation, file).auths)[host])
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
  const entry = auth && { auth: encodeBase64(new TextEncoder().encode(`${auth.username}:${auth.password}`)) }
  const auths = { ...fieldsOf(config.auths), [host]: entry }
  files.makeDirectory(path.replace(/[^/]*$/, ''), { parents: true })
  files.write(path, `${JSON.stringify({ ...config, auths }, null, '\t')}\n`, { mode: 0o600 })
  return path
}
