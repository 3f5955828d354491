import { controllerWrites } from '../../../preload/contract/topics/controllers.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import type { HttpRequest, HttpResponse, HttpTransport } from '../../kernel/http.ts'
import type { Process } from '../../kernel/machine.ts'

/** The namespace, resource, name and subresource in a path. A Namespace has two subresources of its own. */
const resourcePath =
  /^\/(?:api|apis\/[^/]+)\/[^/]+(?:\/namespaces\/([^/?]+)(?!\/(?:status|finalize)\b))?\/([^/?]+)(?:\/([^/?]+))?(?:\/([^/?]+))?/

const verbs: Readonly<Record<string, string>> = { POST: 'create', PUT: 'update', PATCH: 'update', DELETE: 'delete' }

/** Returns a function that makes a controller's transport count the writes that the API server answers. */
export function writeCounter(process: Process): (controller: string, transport: HttpTransport) => HttpTransport {
  const tally = process.kernel.tallies.open(controllerWrites, process.machine.name, process.scope)
  function count(controller: string, verb: string, { path }: HttpRequest, { status, body }: HttpResponse): void {
    const [, namespace, resource = '', named, subresource = ''] = resourcePath.exec(path) ?? []
    const name = named ?? (body as Partial<KubeObject> | undefined)?.metadata?.name ?? ''
    const object = namespace ? `${namespace}/${name}` : name
    tally.add({ controller, verb, resource, subresource, code: String(status), object })
  }
  return (controller, transport) => ({
    request(request, options) {
      const pending = transport.request(request, options)
      const verb = verbs[request.method]
      // The caller gets the same promise, so that counting does not change when it continues.
      if (verb)
        pending.then(
          (response) => count(controller, verb, request, response),
          () => {},
        )
      return pending
    },
    stream: (request, options) => transport.stream(request, options),
  })
}
