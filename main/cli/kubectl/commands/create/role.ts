import type { Flag } from '../../../../api/machinery/flags/flag.ts'
import { CliError } from '../../../common/cli-error.ts'
import type { Command, CommandContext } from '../../command.ts'
import { createFlags, createGenerated, nameArgument } from './create.ts'
import { missingFlag, withMistake } from '../../../common/mistake.ts'
import { labelled } from '../../../common/marks/labelled.ts'

export interface PolicyRule {
  verbs: string[]
  apiGroups?: string[]
  resources?: string[]
  resourceNames?: string[]
  nonResourceURLs?: string[]
}

export const ruleFlags: readonly Flag[] = [
  { name: 'verb', type: 'list', help: 'Verbs to allow' },
  { name: 'resource', type: 'list', help: 'Resource types to allow' },
  {
    name: 'resource-name',
    type: 'array',
    help: 'Allow only the object with this name (repeatable)',
  },
]

const knownVerbs = new Set([
  'get',
  'delete',
  'list',
  'create',
  'update',
  'patch',
  'watch',
  'proxy',
  'deletecollection',
  'use',
  'bind',
  'escalate',
  'impersonate',
  '*',
])
const roleKinds = ['roles.rbac.authorization.k8s.io', 'clusterroles.rbac.authorization.k8s.io']
/** The only resources that these verbs apply to, as `resource.group`. The server need not serve them. */
const specialVerbs: ReadonlyMap<string, readonly string[]> = new Map([
  ['use', ['podsecuritypolicies.policy', 'podsecuritypolicies.extensions']],
  ['bind', roleKinds],
  ['escalate', roleKinds],
  ['impersonate', ['users.', 'serviceaccounts.', 'groups.', 'userextras.authentication.k8s.io']],
])

/** Returns the --verb values without duplicates, or only `*` if that is among them. */
export function verbsOf(context: CommandContext): string[] {
  const verbs = [...new Set(context.flags.list('verb'))]
  return verbs.includes('*') ? ['*'] : verbs
}

function validateResource(verbs: readonly string[], plural: string, group: string, isServed: boolean): void {
  const special = verbs.filter((verb) => specialVerbs.has(verb))
  const misplaced = special.find((verb) => !specialVerbs.get(verb)!.includes(`${plural}.${group}`))
  if (misplaced) throw new CliError(`can not perform '${misplaced}' on '${plural}' in group '${group}'`)
  if (isServed || special.length > 0) return
  throw withMistake(
    new CliError(`the server doesn't have a resource type "${plural}"${group && ` in group "${group}"`}`, {
      prefixed: false,
    }),
    { reason: 'unknown-type', name: plural },
  )
}

/** Builds one rule per API group from --verb, --resource and --resource-name. */
export async function resourceRules(context: CommandContext): Promise<PolicyRule[]> {
  const { flags, factory, streams } = context
  const verbs = verbsOf(context)
  const names = [...new Set(flags.list('resource-name'))]
  const wanted = flags.list('resource').includes('*') ? ['*'] : flags.list('resource')
  if (verbs.length === 0) throw withMistake(new CliError('at least one verb must be specified'), missingFlag('verb'))
  for (const verb of verbs)
    if (!knownVerbs.has(verb)) streams.err(...labelled(`Warning: '${verb}' is not a standard resource verb\n`))
  if (wanted.length === 0)
    throw withMistake(new CliError('at least one resource must be specified'), missingFlag('resource'))
  const groups = new Map<string, string[]>()
  // As in kubectl, nothing is validated from the first wildcard on.
  let validates = true
  for (const text of wanted) {
    const [type = '', ...subresource] = text.split('/')
    const [name = '', ...groupParts] = type.split('.')
    if (name === '') throw new CliError('resource must be specified if apiGroup/subresource specified')
    if (name === '*') validates = false
    const served = await factory
      .mapper()
      .byName(type)
      .catch((error: unknown) => {
        if (!(error instanceof CliError)) throw error
        return undefined
      })
    const { group, plural } = served ?? { group: groupParts.join('.'), plural: name }
    if (validates) validateResource(verbs, plural, group, served !== undefined)
    const resource = [plural, ...subresource].join('/')
    const known = groups.get(group) ?? []
    if (!known.includes(resource)) known.push(resource)
    groups.set(group, known)
  }
  return [...groups]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([group, resources]) => ({
      verbs,
      apiGroups: [group],
      resources,
      ...(names.length > 0 ? { resourceNames: names } : {}),
    }))
}

export const createRoleCommand: Command = {
  name: 'role',
  use: 'create role NAME --verb=verb --resource=resource.group/subresource [--resource-name=resourcename] [--dry-run=server|client|none] [options]',
  short: 'Create a new Role',
  flags: [...createFlags, ...ruleFlags],
  async run(context) {
    const name = nameArgument(context)
    const rules = await resourceRules(context)
    await createGenerated(context, {
      object: { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'Role', metadata: { name }, rules } as never,
      namespaced: true,
      failure: 'failed to create role',
    })
  },
}
