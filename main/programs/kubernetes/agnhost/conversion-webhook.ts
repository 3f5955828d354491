import { textResponse } from '../../../kernel/http.ts'
import { readGoFlags } from '../../lib/go-flags.ts'
import { goError, goListen, goRoutes, goText, untilKilled } from '../../network/go-http.ts'
import { klog } from '../../lib/go-log.ts'
import { inClusterConfig } from '../in-cluster.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { goKeyPair } from '../../network/tls/key-pair.ts'

type CustomObject = Readonly<Record<string, unknown>> & { readonly apiVersion: string }

interface ConversionReview {
  readonly kind?: string
  readonly apiVersion?: string
  readonly request: {
    readonly uid: string
    readonly desiredAPIVersion: string
    readonly objects: readonly CustomObject[]
  }
}

/**
 * `agnhost crd-conversion-webhook`: converts one example resource, whose first version has `hostPort` where the second
 * has `host` and `port`.
 */
export async function conversionWebhook(context: ProcessContext, words: readonly string[]): Promise<number> {
  const flags = await readGoFlags(context, words, { 'tls-cert-file': '', 'tls-private-key-file': '', port: 443 })
  if (!flags) return 1
  const { port, 'tls-cert-file': certificate, 'tls-private-key-file': key } = flags.values
  const config = inClusterConfig(context)
  const pair = typeof config === 'string' ? config : goKeyPair(context, certificate, key)
  if (typeof pair === 'string') {
    await klog(context, 'config.go:30', pair, 'F')
    return 255
  }
  const handler = goRoutes({
    '/crdconvert': ({ headers, body }) => {
      if (headers['content-type'] !== 'application/json')
        return goError(`invalid Content-Type header \`${headers['content-type'] ?? ''}\``, 400)
      const { kind, apiVersion, request } = JSON.parse(new TextDecoder().decode(body)) as ConversionReview
      if (kind !== 'ConversionReview')
        return goError(`Unsupported group version kind: ${apiVersion}, Kind=${kind}`, 400)
      const response = { uid: request.uid, ...convertAll(request.objects, request.desiredAPIVersion) }
      return textResponse(
        200,
        `${JSON.stringify({ kind, apiVersion, request: { uid: '', desiredAPIVersion: '', objects: null }, response })}\n`,
        'application/json',
      )
    },
    '/readyz': () => goText('ok'),
  })
  return (await goListen(context, port, handler, undefined, { certificateFor: () => pair })) ? untilKilled(context) : 1
}

function convertAll(objects: readonly CustomObject[], version: string): object {
  const convertedObjects: CustomObject[] = []
  for (const object of objects) {
    const converted = convert(object, version)
    if (typeof converted === 'string')
      return { convertedObjects: [], result: { status: 'Failure', message: converted } }
    convertedObjects.push({ ...converted, apiVersion: version })
  }
  return { convertedObjects, result: { status: 'Success' } }
}

/** Converts the object to `version`, or returns an error message. */
function convert(object: CustomObject, version: string): CustomObject | string {
  const { apiVersion } = object
  if (apiVersion === version) return `conversion from a version to itself should not call the webhook: ${version}`
  if (apiVersion === 'stable.example.com/v1' && version === 'stable.example.com/v2') {
    const { hostPort, ...rest } = object
    if (hostPort === undefined) return object
    const parts = String(hostPort).split(':')
    return parts.length === 2
      ? { ...rest, host: parts[0], port: parts[1] }
      : `invalid hostPort value \`${String(hostPort)}\``
  }
  if (apiVersion === 'stable.example.com/v2' && version === 'stable.example.com/v1') {
    const { host, port, ...rest } = object
    return host === undefined && port === undefined
      ? object
      : { ...rest, hostPort: `${String(host ?? '')}:${String(port ?? '')}` }
  }
  return `unexpected conversion version ${JSON.stringify(apiVersion.startsWith('stable.example.com/v') ? version : apiVersion)}`
}
