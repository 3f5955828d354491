import { deleteObject, sendBody } from '../../shared/api/client.ts'
import type { Resource } from '../../shared/api/discovery.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { buildCommand, type Flags } from '../../../main/text/build-command.ts'
import { wordFor } from '../../shared/api/resource-word.ts'
import { restartable } from '../inspector/actions.ts'

export interface BulkAction {
  readonly title: string
  readonly destroys?: boolean
  /** Attributes of the input for the action's value. */
  readonly input?: Readonly<Record<string, string>>
  command(names: readonly string[], where: Flags, value: string): string
  run(path: string, value: string): Promise<unknown>
}

const patch = (path: string, body: object): Promise<unknown> =>
  sendBody('PATCH', `${path}?fieldManager=orrery-window`, JSON.stringify(body), 'application/merge-patch+json')

export function bulkActions(resource: Resource, now: () => number): BulkAction[] {
  const kind = wordFor(resource)
  const actions: BulkAction[] = []
  if (restartable.has(`${resource.group}/${resource.kind}`)) {
    actions.push({
      title: 'Restart',
      command: (names, where) => buildCommand('kubectl rollout restart', [kind, ...names], where),
      run: (path) => {
        const annotations = { 'kubectl.kubernetes.io/restartedAt': new Date(now()).toISOString() }
        return patch(path, { spec: { template: { metadata: { annotations } } } })
      },
    })
  }
  if (resource.subresources.includes('scale')) {
    actions.push({
      title: 'Scale',
      input: { 'aria-label': 'Replicas', placeholder: 'Replicas', pattern: '\\d{1,9}', title: 'A whole number' },
      command: (names, where, value) =>
        buildCommand('kubectl scale', [kind, ...names], { ...where, '--replicas=': value }),
      run: (path, value) => patch(`${path}/scale`, { spec: { replicas: Number(value) } }),
    })
  }
  for (const title of resource.group === '' && resource.kind === 'Node' ? ['Cordon', 'Uncordon'] : []) {
    actions.push({
      title,
      command: (names) => buildCommand(`kubectl ${title.toLowerCase()}`, names),
      run: (path) => patch(path, { spec: { unschedulable: title === 'Cordon' || null } }),
    })
  }
  if (resource.verbs.includes('patch')) {
    const format = 'key=value, or key- to remove'
    actions.push({
      title: 'Label',
      input: { 'aria-label': 'Label', placeholder: format, title: format, pattern: '[^=]+(=[^=]*|-)' },
      command: (names, where, value) =>
        buildCommand('kubectl label', [kind, ...names, value || 'KEY=VALUE'], { ...where, '--overwrite': true }),
      run: (path, text) => {
        const [key = '', value] = text.split('=')
        return patch(path, {
          metadata: { labels: value === undefined ? { [key.slice(0, -1)]: null } : { [key]: value } },
        })
      },
    })
  }
  if (resource.verbs.includes('delete')) {
    actions.push({
      title: 'Delete',
      destroys: true,
      command: (names, where) => buildCommand('kubectl delete', [kind, ...names], where),
      run: (path) => deleteObject(path),
    })
  }
  return actions
}

/** One command for each namespace. */
export function bulkCommands(action: BulkAction, objects: readonly ApiObject[], value: string): string[] {
  const names = new Map<string | undefined, string[]>()
  for (const { metadata } of objects) {
    if (!names.has(metadata.namespace)) names.set(metadata.namespace, [])
    names.get(metadata.namespace)!.push(metadata.name)
  }
  return [...names].map(([namespace, each]) => action.command(each, { '-n': namespace }, value))
}
