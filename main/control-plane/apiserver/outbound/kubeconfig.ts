/** Reads the server address and client credentials from a kubeconfig that a flag names. */
import { parseYaml } from '../../../api/machinery/codec/yaml.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import { isObject } from '../../../api/machinery/json-value.ts'
import type { Trust } from './url-caller.ts'

export interface KubeconfigServer {
  /** The URL as written, without a trailing slash. */
  readonly url: string
  readonly trust: Trust
  readonly headers: Readonly<Record<string, string>>
}

type Entry = Readonly<Record<string, unknown>>

/** Reads the file's current context. Throws an Error with client-go's message if it has no server. */
export function kubeconfigServer(path: string, readText: (path: string) => string): KubeconfigServer {
  const config = configOf(path, readText)
  const named = (list: string, name: unknown, part: string): Entry | undefined => {
    const entries = isObject(config) && Array.isArray(config[list]) ? (config[list] as unknown[]).filter(isObject) : []
    const found = entries.find((entry) => entry['name'] === name)?.[part]
    return isObject(found) ? found : undefined
  }
  const context = isObject(config) ? named('contexts', config['current-context'], 'context') : undefined
  const cluster = named('clusters', context?.['cluster'], 'cluster')
  const user = named('users', context?.['user'], 'user') ?? {}
  if (!cluster) throw new Error(noConfiguration)
  const text = (entry: Entry, key: string): string | undefined =>
    typeof entry[key] === 'string' && entry[key] !== '' ? entry[key] : undefined
  /** Reads inline `*-data`, or a file relative to the kubeconfig. */
  const content = (entry: Entry, key: string): string | undefined => {
    const data = text(entry, `${key}-data`)
    const file = text(entry, key)
    if (data !== undefined) return atob(data)
    return file === undefined
      ? undefined
      : readText(file.startsWith('/') ? file : `${path.slice(0, path.lastIndexOf('/'))}/${file}`)
  }
  const url = text(cluster, 'server') ?? 'http://localhost:8080'
  const authorities = content(cluster, 'certificate-authority')
  const [chain, key, serverName] = [
    content(user, 'client-certificate'),
    content(user, 'client-key'),
    text(cluster, 'tls-server-name'),
  ]
  const tokenFile = text(user, 'tokenFile')
  const token = tokenFile === undefined ? text(user, 'token') : readText(tokenFile).trim()
  const name = text(user, 'username')
  const authorization =
    token !== undefined
      ? `Bearer ${token}`
      : name !== undefined
        ? `Basic ${btoa(`${name}:${text(user, 'password') ?? ''}`)}`
        : undefined
  return {
    url: (/^https?:\/\//i.test(url) ? url : `http://${url}`).replace(/\/+$/, ''),
    trust: {
      ...(authorities === undefined ? {} : { authorities }),
      ...(cluster['insecure-skip-tls-verify'] === true ? { insecure: true } : {}),
      ...(serverName === undefined ? {} : { serverName }),
      ...(chain !== undefined && key !== undefined ? { certificate: { chain, key } } : {}),
    },
    headers: authorization === undefined ? {} : { authorization },
  }
}

const noConfiguration =
  'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable'

function configOf(path: string, readText: (path: string) => string): unknown {
  if (path === '') throw new Error(noConfiguration)
  let text: string
  try {
    text = readText(path)
  } catch (error) {
    // client-go stats the file before opening it.
    throw new Error((error as Error).message.replace(/^open /, 'stat '), { cause: error })
  }
  const config = parseYaml(text, 'last wins')
  if (isObject(config) && config['kind'] && config['kind'] !== 'Config')
    throw new Error(
      `error loading config file ${quote(path)}: no kind ${quote(String(config['kind']))} is registered for version ${quote(String(config['apiVersion']))} in scheme "k8s.io/client-go/tools/clientcmd/api/latest/latest.go:50"`,
    )
  return config
}
