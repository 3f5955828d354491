import { FileError } from '../../node/file-error.ts'
import { goFetch, type GoReply } from '../network/go-http.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'

const accountFolder = '/var/run/secrets/kubernetes.io/serviceaccount'

/** The API server's address and the pod's credentials, like client-go's rest.InClusterConfig. */
export interface InClusterConfig {
  readonly host: string
  readonly port: string
  /** Reads the token on every request, because the kubelet rotates it before it expires. */
  token(): string
}

/**
 * Loads the in-cluster configuration from the environment and the mounted service account. Outside a pod, returns
 * client-go's error message.
 */
export function inClusterConfig(context: ProcessContext): InClusterConfig | string {
  const host = context.env.get('KUBERNETES_SERVICE_HOST') ?? ''
  const port = context.env.get('KUBERNETES_SERVICE_PORT') ?? ''
  if (host === '' || port === '')
    return 'unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT must be defined'
  const token = (): string => context.files.readText(`${accountFolder}/token`)
  try {
    token()
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    return `open ${accountFolder}/token: ${error.message.toLowerCase()}`
  }
  return { host, port, token }
}

/** Sends a GET to an API server path or a full URL, as the pod's service account. */
export function getFromApi(context: ProcessContext, config: InClusterConfig, path: string): Promise<GoReply> {
  return callApi(context, config, 'GET', path)
}

/** A request to the API server, with a JSON body if there is one, as the pod's service account. */
export function callApi(
  context: ProcessContext,
  config: InClusterConfig,
  method: string,
  path: string,
  json?: object,
): Promise<GoReply> {
  const url = path.startsWith('/') ? `https://${config.host}:${config.port}${path}` : path
  const tls = { authorities: context.files.readText(`${accountFolder}/ca.crt`) }
  return goFetch(context, url, {
    method,
    tls,
    ...(json ? { json } : {}),
    headers: { authorization: `Bearer ${config.token()}`, accept: 'application/json' },
  })
}
