import type { Resource } from '../../shared/api/discovery.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { wordFor } from '../../shared/api/resource-word.ts'
import { buildCommand } from '../../../main/text/build-command.ts'
import { containersOf } from './containers.ts'
import type { ActionId } from './main-action.ts'

/** An action on an object, with its equivalent command. With `run`, the window sends the request itself. */
export interface Action {
  readonly id?: ActionId
  readonly title: string
  readonly command: string
  /** Set for actions that open a new terminal in a container. */
  readonly terminal?: { readonly namespace: string; readonly pod: string; readonly container?: string }
  readonly run?: 'delete' | 'cordon' | 'uncordon'
  readonly danger?: boolean
  /** The action is read-only. */
  readonly reads?: boolean
}

export const restartable = new Set(['apps/Deployment', 'apps/DaemonSet', 'apps/StatefulSet'])

export const drainCommand = (node: string): string =>
  buildCommand('kubectl drain', [node], { '--ignore-daemonsets': true, '--delete-emptydir-data': true })

export const editCommand = ({ metadata: { name, namespace } }: ApiObject, resource: Resource): string =>
  buildCommand('kubectl edit', [wordFor(resource), name], { '-n': namespace })

/** The actions that an object's resource supports. Scale asks for `scaled` replicas. */
export function actionsFor(
  object: ApiObject,
  resource: Resource,
  scaled = (replicas: number): number => replicas + 1,
): Action[] {
  const name = object.metadata.name
  const where = { '-n': object.metadata.namespace }
  const target = [wordFor(resource), name]
  const actions: Action[] = [
    { id: 'describe', title: 'Describe', reads: true, command: buildCommand('kubectl describe', target, where) },
  ]
  if (resource.group === '' && resource.kind === 'Node') {
    const cordoned = (object.spec as { unschedulable?: boolean } | undefined)?.unschedulable === true
    actions.push(
      cordoned
        ? { id: 'uncordon', title: 'Uncordon', command: buildCommand('kubectl uncordon', [name]), run: 'uncordon' }
        : { title: 'Cordon', command: buildCommand('kubectl cordon', [name]), run: 'cordon' },
      { id: 'drain', title: 'Drain', command: drainCommand(name) },
    )
  }
  if (resource.subresources.includes('log')) {
    const containers = containersOf(object)
    const flags = { ...where, '-c': containers.length > 1 && containers[0] }
    actions.push({
      id: 'logs',
      title: 'Follow logs',
      reads: true,
      command: buildCommand('kubectl logs -f', [name], flags),
    })
  }
  if (resource.subresources.includes('exec')) {
    const container = containersOf(object)[0]
    actions.push({
      id: 'shell',
      title: 'Shell',
      command: buildCommand('kubectl exec -it', [name], where, { trailing: ['sh'] }),
      terminal: { namespace: object.metadata.namespace ?? '', pod: name, ...(container && { container }) },
    })
  }
  if (resource.subresources.includes('scale')) {
    const replicas = (object.spec as { replicas?: number } | undefined)?.replicas ?? 1
    const flags = { ...where, '--replicas=': scaled(replicas) }
    actions.push({ id: 'scale', title: 'Scale', command: buildCommand('kubectl scale', target, flags) })
  }
  if (restartable.has(`${resource.group}/${resource.kind}`)) {
    const short = [`${resource.singular || resource.plural}/${name}`]
    actions.push(
      { id: 'restart', title: 'Restart', command: buildCommand('kubectl rollout restart', short, where) },
      { title: 'Undo', command: buildCommand('kubectl rollout undo', short, where) },
    )
  }
  actions.push({
    title: 'YAML',
    reads: true,
    command: buildCommand('kubectl get', target, { ...where, '-o': 'yaml' }),
  })
  if (resource.verbs.includes('delete')) {
    const command = buildCommand('kubectl delete', target, where)
    actions.push({ title: 'Delete', command, run: 'delete', danger: true })
  }
  return actions
}
