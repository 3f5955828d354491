import { readPluginPolicy, type PluginPolicy } from '../../../api/client/plugin-policy.ts'
import type { FlagValues } from '../../../api/machinery/flags/values.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import { base64Bytes } from '../../../api/machinery/x509/pem.ts'
import type { Environment } from '../../streams.ts'
import { CliError } from '../cli-error.ts'
import { fileLines } from '../file-text.ts'
import type { KubeConfig, NamedCluster, NamedUser, ServerAccess } from './kubeconfig.ts'
import type { ConfigFiles } from './load.ts'
import { unknownChoice, withMistake } from '../mistake.ts'

type User = NamedUser['user']

export const namesOf = (entries: readonly { readonly name: string }[] | null | undefined): string[] =>
  (entries ?? []).map(({ name }) => name)

/**
 * Resolves the server and credentials from the kubeconfig (with absolute file names) and the flags. Follows clientcmd.
 */
export function accessOf(
  config: KubeConfig,
  flags: FlagValues,
  environment: Environment,
  files: ConfigFiles,
): ServerAccess {
  const contextName = flags.text('context') || config['current-context'] || ''
  const context = config.contexts?.find(({ name }) => name === contextName)?.context
  if (contextName && !context) {
    throw withMistake(
      new CliError(`Error in configuration: context was not found for specified context: ${contextName}`, {
        prefixed: false,
      }),
      unknownChoice('context', contextName, namesOf(config.contexts)),
    )
  }
  const userName = flags.text('user') || context?.user || ''
  const storedUser = config.users?.find(({ name }) => name === userName)?.user
  if (flags.text('user') && !storedUser)
    throw withMistake(
      new CliError(`auth info ${quote(userName)} does not exist`),
      unknownChoice('user', userName, namesOf(config.users)),
    )
  const clusterName = flags.text('cluster') || context?.cluster || ''
  const storedCluster = config.clusters?.find(({ name }) => name === clusterName)?.cluster
  if (flags.text('cluster') && !storedCluster)
    throw withMistake(
      new CliError(`no server found for cluster ${quote(clusterName)}`),
      unknownChoice('cluster', clusterName, namesOf(config.clusters)),
    )
  const cluster = clusterWithFlags(storedCluster ?? {}, flags)
  const user = userWithFlags(storedUser ?? {}, flags)
  const problems = userProblems(user, userName)
  const read = (path: string, what: string, owner: string): string | undefined => {
    const absolute = files.resolve(environment.workingFolder, path)
    if (files.exists(absolute)) return fileLines(files.read(absolute), path)
    problems.push(`unable to read ${what} ${path} for ${owner} due to open ${path}: no such file or directory`)
    return undefined
  }
  const pem = (data: string | undefined, path: string | undefined, what: string, owner: string): string | undefined =>
    data ? new TextDecoder().decode(base64Bytes(data)) : path ? read(path, what, owner) : undefined
  const clientCertificate = pem(user['client-certificate-data'], user['client-certificate'], 'client-cert', userName)
  const hasCertificate = Boolean(user['client-certificate-data'] || user['client-certificate'])
  const clientKey = hasCertificate
    ? pem(user['client-key-data'], user['client-key'], 'client-key', userName)
    : undefined
  const certificateAuthority = pem(
    cluster['certificate-authority-data'],
    cluster['certificate-authority'],
    'certificate-authority',
    clusterName,
  )
  const token = user.token || (user.tokenFile ? read(user.tokenFile, 'tokenFile', userName)?.trim() : undefined)
  if (problems.length === 1) throw new CliError(problems[0]!)
  if (problems.length > 1)
    throw new CliError(`Error in configuration: \n${problems.map((text) => `* ${text}`).join('\n')}`, {
      prefixed: false,
    })
  const insecure = cluster['insecure-skip-tls-verify'] === true
  const given = cluster.server || 'http://localhost:8080'
  const scheme = certificateAuthority || clientCertificate || insecure ? 'https' : 'http'
  const server = /^https?:\/\//.test(given) ? given : `${scheme}://${given}`
  if (!URL.canParse(server)) throw new CliError(`host must be a URL or a host:port pair: ${quote(given)}`)
  const basic = user.username || user.password ? `${user.username ?? ''}:${user.password ?? ''}` : undefined
  const exec = token || basic || clientCertificate ? undefined : user.exec
  return {
    server,
    namespace: context?.namespace || 'default',
    contextName,
    pluginPolicy: exec && pluginPolicyOf(flags, environment, files),
    insecure,
    serverName: cluster['tls-server-name'],
    impersonation: impersonationHeaders(user),
    unsupported: [...(cluster['proxy-url'] ? ['proxy-url'] : []), ...(user['auth-provider'] ? ['auth-provider'] : [])],
    // Credentials are never sent over plain HTTP.
    ...(server.startsWith('https:') ? { certificateAuthority, clientCertificate, clientKey, token, basic, exec } : {}),
  }
}

function pluginPolicyOf(flags: FlagValues, environment: Environment, files: ConfigFiles): PluginPolicy | undefined {
  try {
    return readPluginPolicy(environment, files, flags.text('kuberc'))
  } catch (error) {
    throw new CliError((error as Error).message)
  }
}

function clusterWithFlags(stored: NamedCluster['cluster'], flags: FlagValues): NamedCluster['cluster'] {
  const cluster = { ...stored }
  if (flags.text('server')) cluster.server = flags.text('server')
  if (flags.text('server') || flags.text('tls-server-name')) cluster['tls-server-name'] = flags.text('tls-server-name')
  if (flags.bool('insecure-skip-tls-verify') || flags.text('certificate-authority')) {
    cluster['insecure-skip-tls-verify'] = flags.bool('insecure-skip-tls-verify')
    cluster['certificate-authority'] = flags.text('certificate-authority')
    delete cluster['certificate-authority-data']
  }
  return cluster
}

function userWithFlags(stored: User, flags: FlagValues): User {
  const user = { ...stored }
  for (const key of ['token', 'username', 'password', 'as', 'as-uid'] as const)
    if (flags.text(key)) user[key] = flags.text(key)
  for (const key of ['client-certificate', 'client-key'] as const) {
    if (!flags.text(key)) continue
    user[key] = flags.text(key)
    delete user[`${key}-data`]
  }
  if (flags.changed('as-group')) user['as-groups'] = flags.list('as-group')
  if (flags.changed('as-user-extra')) {
    const extra = new Map<string, string[]>()
    for (const text of flags.list('as-user-extra')) {
      const at = text.indexOf('=')
      if (at > 0) extra.set(text.slice(0, at), [...(extra.get(text.slice(0, at)) ?? []), text.slice(at + 1)])
    }
    user['as-user-extra'] = Object.fromEntries(extra)
  }
  return user
}

function userProblems(user: User, name: string): string[] {
  const problems: string[] = []
  if (
    (user['client-certificate'] || user['client-certificate-data']) &&
    !user['client-key'] &&
    !user['client-key-data']
  )
    problems.push(
      `client-key-data or client-key must be specified for ${name} to use the clientCert authentication method.`,
    )
  const { exec } = user
  if (exec) {
    const missing = (field: string): string =>
      `${field} must be specified for ${name} to use exec authentication plugin`
    if (!exec.command) problems.push(missing('command'))
    if (!exec.apiVersion) problems.push(missing('apiVersion'))
    if (!exec.interactiveMode && !/v1(alpha|beta)1$/.test(exec.apiVersion ?? ''))
      problems.push(missing('interactiveMode'))
    if (exec.interactiveMode && !['Never', 'IfAvailable', 'Always'].includes(exec.interactiveMode))
      problems.push(`invalid interactiveMode for ${name}: ${quote(exec.interactiveMode)}`)
  }
  if (user.token && (user.username || user.password))
    problems.push(`more than one authentication method found for ${name}; found [token basicAuth], only one is allowed`)
  if (!user.as && Object.keys(impersonationHeaders(user)).length > 0)
    problems.push(`requesting uid, groups or user-extra for ${name} without impersonating a user`)
  return problems
}

function impersonationHeaders(user: User): Record<string, string> {
  const headers: Record<string, string> = {}
  if (user.as) headers['impersonate-user'] = user.as
  if (user['as-uid']) headers['impersonate-uid'] = user['as-uid']
  if (user['as-groups']?.length) headers['impersonate-group'] = user['as-groups'].join('\n')
  for (const [key, values] of Object.entries(user['as-user-extra'] ?? {}))
    headers[`impersonate-extra-${encodeURIComponent(key)}`.toLowerCase()] = values.join('\n')
  return headers
}
