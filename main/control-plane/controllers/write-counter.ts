import { controllerWrites } from '../../../preload/contract/topics/controllers.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import { requestInfoOf } from '../../api/machinery/request-info/request-info.ts'
import type { HttpTransport } from '../../kernel/http.ts'
import type { Process } from '../../kernel/machine.ts'
import { observedTransport } from '../../kernel/observed-transport.ts'

const verbs: Readonly<Record<string, string>> = { POST: 'create', PUT: 'update', PATCH: 'update', DELETE: 'delete' }

/** Returns a function that makes a controller's transport count the writes that the API server answers. */
export function writeCounter(process: Process): (controller: string, transport: HttpTransport) => HttpTransport {
  const tally = process.kernel.tallies.open(controllerWrites, process.machine.name, process.scope)
  return (controller, transport) =>
    observedTransport(transport, ({ method, path }, response) => {
      const verb = verbs[method]
      if (!verb || !response) return
      const { namespace, resource, name: named, subresource } = requestInfoOf(method, path)
      const name = named || ((response.body as Partial<KubeObject> | undefined)?.metadata?.name ?? '')
      const object = namespace && resource !== 'namespaces' ? `${namespace}/${name}` : name
      tally.add({ controller, verb, resource, subresource, code: String(response.status), object })
    })
}
