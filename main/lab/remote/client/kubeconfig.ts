import { existsSync, readFileSync, statSync } from 'node:fs'
import { homedir } from 'node:os'
import { delimiter, dirname, join, resolve } from 'node:path'
import * as v from 'valibot'
import type { ContextList, ContextSummary } from '../../../../preload/contract/remote.ts'
import { pasteHint } from '../../../api/machinery/codec/paste-hint.ts'
import { YamlSyntaxError } from '../../../api/machinery/codec/yaml-cursor.ts'
import { parseYaml } from '../../../api/machinery/codec/yaml.ts'
import { decodeTextStrictly, EncodingError } from '../../../kernel/text-file.ts'
import { LabUsageError } from '../../errors/usage-error.ts'

// client-node's loader is not used: it rejects the duplicate names and missing files that kubectl allows in KUBECONFIG,
// and its errors quote the file, credentials included.

const fileMiBMax = 8
const text = v.nullish(v.string(), '')
const listOf = <T extends v.GenericSchema>(item: T) => v.nullish(v.array(item), [])

const clusterSchema = v.object({
  server: text,
  'certificate-authority': text,
  'certificate-authority-data': text,
  'insecure-skip-tls-verify': v.nullish(v.boolean(), false),
  'tls-server-name': text,
  'proxy-url': text,
  extensions: listOf(v.object({ name: text, extension: v.optional(v.unknown()) })),
})
const userSchema = v.object({
  'client-certificate': text,
  'client-certificate-data': text,
  'client-key': text,
  'client-key-data': text,
  token: text,
  tokenFile: text,
  username: text,
  password: text,
  as: text,
  'as-uid': text,
  'as-groups': listOf(v.string()),
  'as-user-extra': v.nullish(v.record(v.string(), v.array(v.string())), {}),
  'auth-provider': v.nullish(v.object({ name: text, config: v.nullish(v.object({ 'id-token': text }), {}) })),
  exec: v.nullish(
    v.object({
      apiVersion: text,
      command: v.string(),
      args: listOf(v.string()),
      env: listOf(v.object({ name: v.string(), value: text })),
      installHint: text,
      interactiveMode: text,
      provideClusterInfo: v.nullish(v.boolean(), false),
    }),
  ),
})
const contextSchema = v.object({ cluster: text, user: text, namespace: text })
const fileSchema = v.object({
  kind: v.nullish(v.literal('Config')),
  'current-context': text,
  clusters: listOf(v.object({ name: text, cluster: v.nullish(clusterSchema, {}) })),
  users: listOf(v.object({ name: text, user: v.nullish(userSchema, {}) })),
  contexts: listOf(v.object({ name: text, context: v.nullish(contextSchema, {}) })),
})
type ConfigFile = v.InferOutput<typeof fileSchema>

/** Only `summary` may leave the main process. Paths are absolute. */
export interface KubeContext {
  readonly summary: ContextSummary
  readonly cluster: v.InferOutput<typeof clusterSchema>
  readonly user: v.InferOutput<typeof userSchema>
}

export function listContexts(explicit?: string, environment = process.env): ContextList {
  return {
    files: kubeconfigPaths(explicit, environment),
    contexts: readContexts(explicit, environment).map(({ summary }) => summary),
  }
}

export function findContext(name: string, explicit?: string, environment = process.env): KubeContext {
  const context = readContexts(explicit, environment).find(({ summary }) => summary.name === name)
  if (!context)
    throw new LabUsageError(`there is no context "${name}" in ${kubeconfigPaths(explicit, environment).join(', ')}`)
  if (context.summary.problem) throw new LabUsageError(`context "${name}" cannot be used: ${context.summary.problem}`)
  return context
}

export function kubeconfigPaths(explicit?: string, environment = process.env): string[] {
  if (explicit) return [resolve(explicit.replace(/^"(.*)"$/, '$1').replace(/^~(?=[\\/])/, () => homedir()))]
  const listed = (environment.KUBECONFIG ?? '').split(delimiter).filter(Boolean)
  return listed.length > 0 ? [...new Set(listed.map((path) => resolve(path)))] : [join(homedir(), '.kube', 'config')]
}

function readContexts(explicit: string | undefined, environment: NodeJS.ProcessEnv): KubeContext[] {
  const files = kubeconfigPaths(explicit, environment)
    .filter((path) => explicit || existsSync(path))
    .map(readFile)
  const clusters = firstByName(files.flatMap((file) => file.clusters))
  const users = firstByName(files.flatMap((file) => file.users))
  const current = files.map((file) => file['current-context']).find(Boolean)
  const contexts = [...firstByName(files.flatMap((file) => file.contexts)).values()]
  return contexts
    .sort((a, b) => a.name.localeCompare(b.name, 'en'))
    .map(({ name, context }) => {
      const cluster = clusters.get(context.cluster)?.cluster ?? v.parse(clusterSchema, {})
      const server = serverUrl(cluster.server)
      // Like kubectl, send no credentials over plain HTTP.
      const user = (server.startsWith('https:') && users.get(context.user)?.user) || v.parse(userSchema, {})
      const provider = user['auth-provider']?.name
      let problem: string | undefined
      if (!clusters.has(context.cluster)) problem = `cluster "${context.cluster}" is not defined`
      else if (!server) problem = `cluster "${context.cluster}" has no http or https server URL`
      else if (context.user && !users.has(context.user)) problem = `user "${context.user}" is not defined`
      else if (provider && provider !== 'oidc') problem = `auth-provider "${provider}" is obsolete; use an exec plugin`
      const { namespace } = context
      const plugin = user.exec?.command
      return {
        cluster,
        user,
        summary: { name, current: name === current, server, user: context.user, namespace, plugin, problem },
      }
    })
}

function firstByName<T extends { readonly name: string }>(entries: T[]): Map<string, T> {
  return new Map(entries.reverse().map((entry) => [entry.name, entry]))
}

/** Drops the user info and query, which may hold credentials. */
function serverUrl(server: string): string {
  const full = server.includes('://') ? server : `https://${server}`
  if (!/^https?:/i.test(full) || !URL.canParse(full)) return ''
  const { origin, pathname } = new URL(full)
  return origin + pathname.replace(/\/$/, '')
}

function readFile(path: string): ConfigFile {
  const result = v.safeParse(fileSchema, readYaml(path) ?? {})
  if (!result.success) {
    const field = v.getDotPath(result.issues[0])
    throw new LabUsageError(`${path} is not a valid kubeconfig${field ? `: check ${field}` : ''}`)
  }
  const absolute = (file: string): string => file && resolve(dirname(path), file)
  for (const { cluster } of result.output.clusters)
    cluster['certificate-authority'] = absolute(cluster['certificate-authority'])
  for (const { user } of result.output.users) {
    for (const key of ['client-certificate', 'client-key', 'tokenFile'] as const) user[key] = absolute(user[key])
    if (user.exec && /[\\/]/.test(user.exec.command)) user.exec.command = absolute(user.exec.command)
  }
  return result.output
}

function readYaml(path: string): unknown {
  let text = ''
  try {
    const stats = statSync(path)
    if (!stats.isFile()) throw new LabUsageError(`${path} is not a regular file`)
    if (stats.size > fileMiBMax * 2 ** 20) throw new LabUsageError(`${path} is larger than ${fileMiBMax} MiB`)
    text = decodeTextStrictly(readFileSync(path), { lenientComments: true }).replace(/\r\n?/g, '\n')
    return parseYaml(text, 'last wins', false)
  } catch (error) {
    if (error instanceof LabUsageError) throw error
    if (error instanceof EncodingError) throw new LabUsageError(`cannot read ${path}: ${error.message}`)
    if (error instanceof YamlSyntaxError)
      throw new LabUsageError(
        `${path} has invalid YAML at line ${text.slice(0, error.offset).split('\n').length}${pasteHint(text)}`,
      )
    const { code = 'invalid YAML' } = error as NodeJS.ErrnoException
    throw new LabUsageError(code === 'ENOENT' ? `${path} does not exist` : `cannot read ${path}: ${code}`)
  }
}
