import { CliError } from '../../common/cli-error.ts'
import type { Command, CommandContext } from '../command.ts'
import { resourceText } from '../describe/roles.ts'
import { objectFormats, objectOutputFlags, objectPrinter } from '../printing/output.ts'
import { reconcileCommand } from './auth-reconcile.ts'
import { TabWriter } from '../../common/tab-writer.ts'
import { requestJson } from '../resources/requests.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { inStructOrder } from '../typed.ts'
import { labelled } from '../../common/marks/labelled.ts'

const canI: Command = {
  name: 'can-i',
  use: 'auth can-i VERB [TYPE | TYPE/NAME | NONRESOURCEURL] [options]',
  short: 'Check whether you have a permission',
  flags: [
    {
      name: 'all-namespaces',
      short: 'A',
      type: 'bool',
      help: 'Check in all namespaces',
    },
    { name: 'list', type: 'bool', help: 'List all your permissions' },
    { name: 'no-headers', type: 'bool', help: 'Leave out the header row' },
    { name: 'quiet', short: 'q', type: 'bool', help: 'Print nothing; report the result in the exit code' },
    { name: 'subresource', type: 'string', help: 'Check this subresource, such as log or scale' },
  ],
  run: runCanI,
}

const resourceVerbs =
  'get list watch create update patch delete deletecollection use bind impersonate * approve sign escalate attest'.split(
    ' ',
  )
const urlVerbs = 'get put post head options delete patch *'.split(' ')
const reviewApi = '/apis/authorization.k8s.io/v1'

async function runCanI(context: CommandContext): Promise<number> {
  const { flags, args, streams, factory } = context
  if (flags.bool('list')) {
    if (args.length > 0) throw new CliError('list option must be specified with no arguments')
    if (flags.bool('quiet') || flags.bool('all-namespaces') || flags.text('subresource'))
      throw new CliError("list option can't be specified with neither quiet, all-namespaces nor subresource options")
    return listRules(context)
  }
  if (args.length !== 2) {
    streams.err(
      ...labelled(
        `error: you must specify two arguments: verb resource or verb resource/resourceName.\nSee '${context.path} -h' for help and examples.\n`,
      ),
    )
    return 1
  }
  const [verb, what] = args as [string, string]
  if (what.startsWith('/') && flags.text('subresource'))
    throw new CliError('--subresource can not be used with NonResourceURL')
  if (flags.bool('no-headers')) throw new CliError('--no-headers cannot be set without --list specified')
  const namespace = flags.bool('all-namespaces') ? '' : factory.namespace()
  let spec: object
  if (what.startsWith('/')) spec = { nonResourceAttributes: { path: what, verb } }
  else {
    const [type, ...names] = what.split('/') as [string, ...string[]]
    let found = { group: '', plural: type, namespaced: true }
    if (type !== '*') {
      try {
        const resource = await factory.mapper().byName(type)
        found = { group: resource.group, plural: resource.plural, namespaced: resource.namespaced }
        if (!resource.namespaced && !flags.bool('all-namespaces'))
          streams.err(
            ...labelled(
              `Warning: resource '${resource.plural}' is not namespace scoped${resource.group ? ` in group '${resource.group}'` : ''}\n\n`,
            ),
          )
      } catch (error) {
        if (!(error instanceof CliError)) throw error
        const [plural, ...group] = type.split('.')
        found = { group: '', plural: type, namespaced: true }
        if (type !== 'users' && type !== 'groups')
          streams.err(
            ...labelled(
              group.length > 0
                ? `Warning: the server doesn't have a resource type '${plural}' in group '${group.join('.')}'\n\n`
                : `Warning: the server doesn't have a resource type '${type}'\n\n`,
            ),
          )
      }
    }
    spec = {
      resourceAttributes: {
        namespace,
        verb,
        group: found.group,
        resource: found.plural,
        subresource: flags.text('subresource'),
        name: names.join('/'),
      },
    }
  }
  if (!(what.startsWith('/') ? urlVerbs : resourceVerbs).includes(verb))
    streams.err(...labelled(`Warning: verb '${verb}' is not a known verb\n\n`))
  const answer = await requestJson<{ status: { allowed?: boolean; reason?: string; evaluationError?: string } }>(
    context,
    'POST',
    `${reviewApi}/selfsubjectaccessreviews`,
    {},
    { kind: 'SelfSubjectAccessReview', apiVersion: 'authorization.k8s.io/v1', spec },
  )
  const { allowed, reason, evaluationError } = answer.status
  if (!flags.bool('quiet')) {
    const because = allowed ? '' : `${reason ? ` - ${reason}` : ''}${evaluationError ? ` - ${evaluationError}` : ''}`
    streams.out(`${allowed ? 'yes' : 'no'}${because}\n`)
  }
  return allowed ? 0 : 1
}

interface Rule {
  readonly verbs?: readonly string[]
  readonly apiGroups?: readonly string[]
  readonly resources?: readonly string[]
  readonly resourceNames?: readonly string[]
  readonly nonResourceURLs?: readonly string[]
}

async function listRules(context: CommandContext): Promise<number> {
  const { flags, streams, factory } = context
  const answer = await requestJson<{
    status: {
      resourceRules?: readonly Rule[]
      nonResourceRules?: readonly Rule[]
      incomplete?: boolean
      evaluationError?: string
    }
  }>(
    context,
    'POST',
    `${reviewApi}/selfsubjectrulesreviews`,
    {},
    {
      kind: 'SelfSubjectRulesReview',
      apiVersion: 'authorization.k8s.io/v1',
      spec: { namespace: factory.namespace() },
    },
  )
  const { status } = answer
  if (status.incomplete && status.evaluationError)
    streams.err(...labelled(`warning: the list may be incomplete: ${status.evaluationError}\n`))
  const rows = compact([...(status.resourceRules ?? []), ...(status.nonResourceRules ?? [])]).map((rule) => [
    rule.resources ? resourceText(rule.resources, rule.apiGroups ?? []) : '',
    ...[rule.nonResourceURLs, rule.resourceNames, rule.verbs].map(listText),
  ])
  const writer = new TabWriter()
  if (!flags.bool('no-headers')) writer.headings(['Resources', 'Non-Resource URLs', 'Resource Names', 'Verbs'])
  for (const row of rows) writer.row(row)
  streams.out(...writer.print())
  return 0
}

const listText = (words: readonly string[] = []): string => `[${words.join(' ')}]`

/** Splits rules to one per resource and name, merges their verbs, and sorts them as upstream does. */
function compact(rules: readonly Rule[]): Rule[] {
  const merged = new Map<string, Rule>()
  const urls: Rule[] = []
  for (const { verbs = [], apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } of rules) {
    for (const url of nonResourceURLs) urls.push(...verbs.map((verb) => ({ verbs: [verb], nonResourceURLs: [url] })))
    for (const group of apiGroups)
      for (const resource of resources)
        for (const names of resourceNames.length > 0 ? resourceNames.map((name) => [name]) : [[]]) {
          const key = JSON.stringify([group, resource, names])
          const all = new Set([...(merged.get(key)?.verbs ?? []), ...verbs])
          merged.set(key, { verbs: [...all], apiGroups: [group], resources: [resource], resourceNames: names })
        }
  }
  const textOf = (rule: Rule): string =>
    [rule.verbs, rule.apiGroups, rule.resources, rule.resourceNames, rule.nonResourceURLs].map(listText).join()
  return [...urls, ...merged.values()].sort((a, b) => (textOf(a) < textOf(b) ? -1 : Number(textOf(a) > textOf(b))))
}

const whoami: Command = {
  name: 'whoami',
  use: 'auth whoami [options]',
  short: 'Show who you are authenticated as',
  flags: objectOutputFlags,
  async run(context) {
    const { streams, args } = context
    if (args.length > 0) throw new CliError(`unknown command ${JSON.stringify(args[0])} for "${context.path}"`)
    const print = objectPrinter(context, objectFormats)
    const answer = await requestJson<
      KubeObject & {
        status: { userInfo: { username?: string; uid?: string; groups?: string[]; extra?: Record<string, string[]> } }
      }
    >(
      context,
      'POST',
      '/apis/authentication.k8s.io/v1/selfsubjectreviews',
      {},
      { kind: 'SelfSubjectReview', apiVersion: 'authentication.k8s.io/v1', metadata: {}, status: { userInfo: {} } },
    )
    if (print) {
      return streams.out(...print(inStructOrder(answer)))
    }
    const { username, uid, groups, extra } = answer.status.userInfo
    const writer = new TabWriter()
    writer.headings(['ATTRIBUTE', 'VALUE'])
    if (username) writer.row(['Username', username])
    if (uid) writer.row(['UID', uid])
    if (groups && groups.length > 0) writer.row(['Groups', `[${groups.join(' ')}]`])
    for (const key of Object.keys(extra ?? {}).sort()) writer.row([`Extra: ${key}`, `[${extra![key]!.join(' ')}]`])
    streams.out(...writer.print())
  },
}

export const authCommand: Command = {
  name: 'auth',
  use: 'auth [flags] [options]',
  short: 'Check your identity and permissions',
  long: 'Check your identity and permissions.',
  subcommands: [canI, reconcileCommand, whoami],
}
