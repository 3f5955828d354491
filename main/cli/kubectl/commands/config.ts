import { CliError } from '../../common/cli-error.ts'
import type { Command, CommandContext } from '../command.ts'
import {
  deleteClusterCommand,
  deleteUserCommand,
  renameContextCommand,
  setClusterCommand,
  setCredentialsCommand,
  setPropertyCommand,
  unsetPropertyCommand,
} from './config-change.ts'
import { canonicalConfig, entriesOf, fieldsOf, withEntry, type KubeConfig } from '../../common/config/kubeconfig.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { asStruct } from '../printing/go-json.ts'
import { objectFormats, objectOutputFlags, objectPrinter } from '../printing/output.ts'
import { TabWriter } from '../../common/tab-writer.ts'
import { encodeBase64 } from '../../../api/machinery/codec/base64.ts'
import { missingFlag, unknownChoice, withMistake, wrongArguments } from '../../common/mistake.ts'
import { namesOf } from '../../common/config/access.ts'
import { labelled } from '../../common/marks/labelled.ts'

const redacted = 'DATA+OMITTED'

const view: Command = {
  name: 'view',
  use: 'config view [flags] [options]',
  short: 'Show the merged kubeconfig',
  flags: [
    ...objectOutputFlags.map((flag) => (flag.name === 'output' ? { ...flag, default: 'yaml' } : flag)),
    {
      name: 'flatten',
      type: 'bool',
      help: 'Inline the files that the kubeconfig refers to',
    },
    { name: 'minify', type: 'bool', help: 'Keep only the entries that the current context uses' },
    { name: 'raw', type: 'bool', help: 'Reveal certificates and credentials' },
    { name: 'merge', type: 'bool', default: 'true', help: 'Show all kubeconfig files merged into one' },
  ],
  async run(context) {
    const { flags, streams } = context
    if (!flags.bool('merge') && !flags.text('kubeconfig'))
      throw new CliError('if merge==false a precise file must be specified')
    let config = context.factory.connector.config(flags, flags.bool('flatten'))
    if (flags.bool('minify')) config = minified(config, flags.text('context') || config['current-context'] || '')
    if (flags.bool('flatten')) config = flattened(context, config)
    else if (!flags.bool('raw')) config = withoutSecrets(config)
    const shown = asStruct(canonicalConfig(config))
    streams.out(...objectPrinter(context, objectFormats)!(shown as unknown as KubeObject))
  },
}

const currentContext: Command = {
  name: 'current-context',
  use: 'config current-context [flags] [options]',
  short: 'Show the name of the current context',
  async run(context) {
    const name = context.factory.connector.config(context.flags)['current-context']
    if (!name) throw new CliError('current-context is not set')
    context.streams.out(`${name}\n`)
  },
}

const useContext: Command = {
  name: 'use-context',
  aliases: ['use'],
  use: 'config use-context CONTEXT_NAME [options]',
  short: 'Switch to another context',
  async run(context) {
    const [name] = exactlyOne(context)
    const config = context.factory.connector.config(context.flags)
    if (!config.contexts?.some((entry) => entry.name === name))
      throw withMistake(
        new CliError(`no context exists with the name: "${name}"`),
        unknownChoice('context', name, namesOf(config.contexts)),
      )
    context.factory.connector.changeConfig(context.flags, (file) => ({ ...file, 'current-context': name }))
    context.streams.out(`Switched to context "${name}".\n`)
  },
}

const getContexts: Command = {
  name: 'get-contexts',
  use: 'config get-contexts [(-o|--output=)name)] [options]',
  short: 'List kubeconfig contexts',
  flags: [
    {
      name: 'no-headers',
      type: 'bool',
      help: 'Leave out the header row',
    },
    { name: 'output', short: 'o', type: 'string', help: 'Use name to print names alone' },
  ],
  async run({ flags, args, streams, factory }) {
    const output = flags.text('output')
    if (output !== '' && output !== 'name')
      throw new CliError(
        `--output ${output} is not available in kubectl config get-contexts; resetting to default output format`,
      )
    const config = factory.connector.config(flags)
    const contexts = [...(config.contexts ?? [])].sort((a, b) => (a.name < b.name ? -1 : Number(a.name > b.name)))
    const missing = args.find((name) => !contexts.some((entry) => entry.name === name))
    const shown = args.length > 0 ? contexts.filter((entry) => args.includes(entry.name)) : contexts
    if (output === 'name') {
      for (const entry of shown) streams.out(`${entry.name}\n`)
      return
    }
    const writer = new TabWriter()
    if (!flags.bool('no-headers')) writer.headings(['CURRENT', 'NAME', 'CLUSTER', 'AUTHINFO', 'NAMESPACE'])
    for (const { name, context } of shown)
      writer.row([
        name === config['current-context'] ? '*' : '',
        name,
        context.cluster ?? '',
        context.user ?? '',
        context.namespace ?? '',
      ])
    streams.out(...writer.print())
    if (missing !== undefined) throw new CliError(`context ${missing} not found`)
  },
}

const getClusters: Command = {
  name: 'get-clusters',
  use: 'config get-clusters [flags] [options]',
  short: 'List kubeconfig clusters',
  async run({ flags, streams, factory }) {
    streams.out('NAME\n')
    for (const { name } of factory.connector.config(flags).clusters ?? []) streams.out(`${name}\n`)
  },
}

const getUsers: Command = {
  name: 'get-users',
  use: 'config get-users [flags] [options]',
  short: 'List kubeconfig users',
  async run({ flags, streams, factory }) {
    streams.out('NAME\n')
    for (const name of (factory.connector.config(flags).users ?? []).map((user) => user.name).sort())
      streams.out(`${name}\n`)
  },
}

const setContext: Command = {
  name: 'set-context',
  use: 'config set-context [NAME | --current] [--cluster=cluster_nickname] [--user=user_nickname] [--namespace=namespace] [options]',
  short: 'Add or change a context',
  flags: [
    { name: 'cluster', type: 'string', help: 'Cluster of the context.' },
    { name: 'current', type: 'bool', help: 'Change the current context' },
    { name: 'namespace', short: 'n', type: 'string', help: 'Default namespace of the context' },
    { name: 'user', type: 'string', help: 'User of the context.' },
  ],
  async run(context) {
    const { flags, args, streams, factory } = context
    const config = factory.connector.config(flags)
    if (flags.bool('current') === args.length > 0)
      throw withMistake(
        new CliError(
          args.length > 0
            ? 'you cannot specify both a context name and --current'
            : 'you must specify a non-empty context name or --current',
        ),
        args.length > 0 ? wrongArguments : missingFlag('current'),
      )
    const name = args[0] ?? config['current-context'] ?? ''
    if (name === '') throw new CliError('no current context is set')
    const known = config.contexts?.find((entry) => entry.name === name)
    const changed = {
      ...(flags.changed('cluster') ? { cluster: flags.text('cluster') } : {}),
      ...(flags.changed('user') ? { user: flags.text('user') } : {}),
      ...(flags.changed('namespace') ? { namespace: flags.text('namespace') } : {}),
    }
    factory.connector.changeConfig(flags, (all) => withEntry(all, 'contexts', name, changed))
    streams.out(`Context "${name}" ${known ? 'modified' : 'created'}.\n`)
  },
}

const deleteContext: Command = {
  name: 'delete-context',
  use: 'config delete-context NAME [options]',
  short: 'Remove a kubeconfig context',
  async run(context) {
    const [name] = exactlyOne(context)
    const { factory, flags, streams } = context
    const path = flags.text('kubeconfig') || factory.connector.configPath(flags)
    if (!factory.connector.config(flags).contexts?.some((entry) => entry.name === name))
      throw new CliError(`cannot delete context ${name}, not in ${path}`)
    if (factory.connector.config(flags)['current-context'] === name)
      streams.err(
        ...labelled(
          'warning: this removed your active context, use "kubectl config use-context" to select a different one\n',
        ),
      )
    factory.connector.changeConfig(flags, (file) => ({
      ...file,
      contexts: (file.contexts ?? []).filter((entry) => entry.name !== name),
    }))
    streams.out(`deleted context ${name} from ${path}\n`)
  },
}

export const configCommand: Command = {
  name: 'config',
  use: 'config SUBCOMMAND [options]',
  short: 'Read and change your kubeconfig',
  subcommands: [
    currentContext,
    deleteClusterCommand,
    deleteContext,
    deleteUserCommand,
    getClusters,
    getContexts,
    getUsers,
    renameContextCommand,
    setPropertyCommand,
    setClusterCommand,
    setContext,
    setCredentialsCommand,
    unsetPropertyCommand,
    useContext,
    view,
  ],
}

function exactlyOne(context: CommandContext): [string] {
  if (context.args.length !== 1)
    throw withMistake(new CliError(`unexpected args: [${context.args.join(' ')}]`), wrongArguments)
  return [context.args[0]!]
}

function minified(config: KubeConfig, contextName: string): KubeConfig {
  const context = config.contexts?.find((entry) => entry.name === contextName)
  if (!context)
    throw new CliError(
      contextName === '' ? 'current-context must exist in order to minify' : `cannot locate context ${contextName}`,
    )
  return {
    ...config,
    'current-context': contextName,
    contexts: [context],
    clusters: (config.clusters ?? []).filter((entry) => entry.name === context.context.cluster),
    users: (config.users ?? []).filter((entry) => entry.name === context.context.user),
  }
}

function withoutSecrets(config: KubeConfig): KubeConfig {
  return {
    ...config,
    clusters: (config.clusters ?? []).map((entry) =>
      entry.cluster['certificate-authority-data']
        ? { ...entry, cluster: { ...entry.cluster, 'certificate-authority-data': redacted } }
        : entry,
    ),
    users: (config.users ?? []).map((entry) => {
      const user: Record<string, unknown> = { ...entry.user }
      for (const key of ['client-certificate-data', 'client-key-data']) if (user[key]) user[key] = redacted
      for (const key of ['token', 'password']) if (user[key]) user[key] = 'REDACTED'
      return { ...entry, user }
    }),
  }
}

/** For --flatten: replaces certificate and key file names with the files' content. */
function flattened({ factory }: CommandContext, given: KubeConfig): KubeConfig {
  let config = given
  for (const section of ['clusters', 'users'] as const) {
    for (const { name } of entriesOf(given, section)) {
      for (const key of ['certificate-authority', 'client-certificate', 'client-key']) {
        const path = fieldsOf(given, section, name)?.[key]
        if (typeof path !== 'string' || path === '') continue
        const data = encodeBase64(factory.connector.readFileNow(path))
        config = withEntry(config, section, name, { [key]: undefined, [`${key}-data`]: data })
      }
    }
  }
  return config
}
