import { pathsOf } from '../../host-paths.ts'
import { CliError } from '../cli-error.ts'
import type { Command, CommandContext } from '../command.ts'
import { isRemote, parseRemote } from '../kustomize/remote.ts'

/** `kubectl kustomize`, and -k of other commands. */
export const kustomizeCommand: Command = {
  name: 'kustomize',
  use: 'kustomize DIR [flags] [options]',
  short: 'Render a kustomization to manifests',
  long: 'Print the objects that the kustomization of a folder makes. Without an argument, that of the working folder.',
  flags: [
    {
      name: 'as-current-user',
      type: 'bool',
      help: 'Run functions as the user of this command. Functions are not supported here.',
    },
    { name: 'enable-alpha-plugins', type: 'bool', help: 'Allow plugins. Plugins are not supported here.' },
    { name: 'enable-helm', type: 'bool', help: 'Allow Helm charts. Charts are not supported here.' },
    { name: 'env', short: 'e', type: 'list', help: 'Environment variables for functions.' },
    { name: 'helm-api-versions', type: 'array', help: 'API versions that charts may ask for.' },
    { name: 'helm-command', type: 'string', default: 'helm', help: 'The helm to use.' },
    { name: 'helm-debug', type: 'bool', help: 'Let Helm say more.' },
    { name: 'helm-kube-version', type: 'string', help: 'The version that charts may ask for.' },
    {
      name: 'load-restrictor',
      type: 'string',
      default: 'LoadRestrictionsRootOnly',
      help: "'LoadRestrictionsNone' lets a kustomization read files outside of its folder.",
    },
    { name: 'mount', type: 'list', help: 'Storage for functions.' },
    { name: 'network', type: 'bool', help: 'Allow functions the network.' },
    { name: 'network-name', type: 'string', default: 'bridge', help: 'The network for functions.' },
    { name: 'output', short: 'o', type: 'string', help: 'Write to this file, and not to the terminal.' },
  ],
  async run(context) {
    const { args, flags, streams } = context
    if (args.length > 1) throw new CliError('specify one path to kustomization.yaml')
    const text = await kustomizeText(context, args[0] ?? '.')
    const output = flags.text('output')
    if (output === '') return streams.out(text)
    await context.factory.connector.machine.writeFile(output, text)
  },
}

/** The objects of a folder's kustomization as YAML. Warnings go to the error stream. */
export async function kustomizeText(
  { factory, flags, streams, environment }: CommandContext,
  folder: string,
): Promise<string> {
  const { buildKustomization } = await import('../kustomize/build.ts')
  const { connector } = factory
  const restrictors = ['LoadRestrictionsRootOnly', 'LoadRestrictionsNone']
  const restrictor = flags.has('load-restrictor') ? flags.text('load-restrictor') : restrictors[0]!
  if (!restrictors.includes(restrictor))
    throw new CliError(`illegal flag value --load-restrictor ${restrictor}; legal values: [${restrictors.join(' ')}]`)
  const paths = restrictor === restrictors[0] ? pathsOf(environment) : { ...pathsOf(environment), contains: () => true }
  const build = (path: string): string =>
    buildKustomization(
      { paths, read: (file) => connector.readFileNow(file), kindOf: (file) => connector.kindOfPath(file) },
      path,
      folder,
      (line) => streams.err(line),
    )
  const local = paths.resolve(environment.workingFolder, folder)
  if (!isRemote(folder) || connector.kindOfPath(local)) return build(local)
  const remote = parseRemote(folder)
  if (!remote) throw new CliError(`${folder} is not supported; write https://HOST/OWNER/REPO/DIR?ref=TAG`)
  if (!connector.machine.clone)
    throw new CliError('this kubectl builds a remote kustomization only on a node; clone the repository first')
  const clone = await connector.machine.clone(remote.url, remote.ref)
  try {
    return build(paths.resolve(clone.path, `./${remote.directory}`))
  } finally {
    clone.remove()
  }
}
