import type { Ingress } from '../../api/generated/types.ts'
import { annotationPrefix } from '../../api/kinds/ingress-nginx-support.ts'
import { keyOf } from '../../api/machinery/object.ts'
import { textResponse, type HttpHandler } from '../../kernel/http.ts'
import { InvalidIngress } from './annotation-reader.ts'
import { inspectionProblem, loadIngress, pathsOf, type LoadedIngress } from './ingresses.ts'
import type { Inputs } from './inputs.ts'
import { buildServers } from './servers.ts'

interface Review {
  readonly apiVersion: string
  readonly kind: string
  readonly request: { readonly uid: string; readonly object: Ingress }
}

/** The admission webhook. `problemOf` returns the reason to deny an Ingress. */
export function ingressAdmission(problemOf: (ingress: Ingress) => string | undefined): HttpHandler {
  return (exchange) => {
    const { body } = exchange.request
    const { apiVersion, kind, request } = (
      body instanceof Uint8Array ? JSON.parse(new TextDecoder().decode(body)) : body
    ) as Review
    const isGoing = request.object.metadata.deletionTimestamp !== undefined
    const message = isGoing ? undefined : problemOf(request.object)
    const response = {
      uid: request.uid,
      allowed: message === undefined,
      status: message && { status: 'Failure', code: 400, reason: 'BadRequest', message },
      warnings: isGoing ? [] : pathTypeProblems(request.object),
    }
    exchange.respond(textResponse(200, JSON.stringify({ apiVersion, kind, response }), 'application/json'))
  }
}

function pathTypeProblems(ingress: Ingress): string[] {
  return pathsOf(ingress)
    .filter(({ path, pathType }) => path && pathType !== 'ImplementationSpecific' && !/^\/[\w./-]*$/.test(path))
    .map(({ path, pathType }) => `path ${path} cannot be used with pathType ${pathType}`)
}

/** The controller's CheckIngress, for an Ingress of its class. */
export function admissionProblem(
  ingress: Ingress,
  served: readonly LoadedIngress[],
  inputs: Inputs,
): string | undefined {
  const { flags, settings } = inputs
  const inspected = inspectionProblem(ingress)
  if (inspected) return `invalid object: ${inspected}`
  if (flags.disableCatchAll && ingress.spec?.defaultBackend)
    return "this deployment is trying to create a catch-all ingress while DisableCatchAll flag is set to true. Remove '.spec.defaultBackend' or set DisableCatchAll flag to false"
  const paths = settings['strict-validate-path-type'] ? pathTypeProblems(ingress) : []
  if (paths.length > 0) return `ingress contains invalid paths: ${paths.join('\n')}`
  for (const key of Object.keys(ingress.metadata.annotations ?? {})) {
    if (flags.prefix !== annotationPrefix && key.startsWith(`${annotationPrefix}/`))
      return `this deployment has a custom annotation prefix defined. Use '${flags.prefix}' instead of '${annotationPrefix}'`
    if (!settings['allow-snippet-annotations'] && key.endsWith('-snippet'))
      return `${key} annotation cannot be used. Snippet directives are disabled by the Ingress administrator`
  }
  try {
    const others = served.filter(({ object }) => keyOf(object) !== keyOf(ingress))
    return overlap(loadIngress(ingress, inputs), others, inputs)
  } catch (error) {
    if (error instanceof InvalidIngress) return error.message
    throw error
  }
}

/** A canary has no location, so a second canary for a path passes, as it does upstream. */
function overlap(added: LoadedIngress, others: readonly LoadedIngress[], inputs: Inputs): string | undefined {
  const { servers } = buildServers([...others, added], inputs)
  const isUnmarked = ({ object }: LoadedIngress): boolean =>
    object.metadata.annotations?.[`${inputs.flags.prefix}/canary`] === undefined
  for (const { host, path: given, backend } of pathsOf(added.object)) {
    const path = given || '/'
    for (const { ingress, ...location } of servers.find((each) => each.host === host)?.locations ?? []) {
      if (!backend.service || location.isDefault || location.path !== path || !ingress || ingress === added) continue
      if ((added.annotations.canary && ingress.annotations.canary) || (isUnmarked(added) && isUnmarked(ingress)))
        return `host "${host || '_'}" and path "${path}" is already defined in ingress ${keyOf(ingress.object)}`
    }
  }
  return undefined
}
