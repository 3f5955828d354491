import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { pathsOf } from '../../host-paths.ts'
import { CliError } from '../../common/cli-error.ts'
import type { Command, CommandContext } from '../command.ts'
import { isRemote, parseRemote } from '../kustomize/remote.ts'
import { refuseLargeInteger } from '../printing/large-integers.ts'
import { yamlStreamSpans } from '../printing/marked-documents.ts'

/** `kubectl kustomize`. The -k flag of other commands uses this file too. */
export const kustomizeCommand: Command = {
  name: 'kustomize',
  use: 'kustomize DIR [flags] [options]',
  short: 'Render a kustomization to manifests',
  long: 'Prints the objects that the kustomization in a directory produces. The default is the current directory.',
  flags: [
    {
      name: 'as-current-user',
      type: 'bool',
      help: 'Has no effect here: functions are not simulated',
    },
    { name: 'enable-alpha-plugins', type: 'bool', help: 'Has no effect here: plugins are not simulated' },
    { name: 'enable-helm', type: 'bool', help: 'Has no effect here: helmCharts is not simulated' },
    { name: 'env', short: 'e', type: 'array', help: 'Environment variables for functions.' },
    { name: 'helm-api-versions', type: 'array', help: 'API versions to report to Helm charts' },
    { name: 'helm-command', type: 'string', default: 'helm', help: 'Helm executable to use' },
    { name: 'helm-debug', type: 'bool', help: "Turn on Helm's debug output" },
    { name: 'helm-kube-version', type: 'string', help: 'Kubernetes version to report to Helm charts' },
    {
      name: 'load-restrictor',
      type: 'string',
      default: 'LoadRestrictionsRootOnly',
      help: "'LoadRestrictionsNone' lets a kustomization read files outside its directory",
    },
    { name: 'mount', type: 'array', help: 'Storage mounts for functions' },
    { name: 'network', type: 'bool', help: 'Give functions network access' },
    { name: 'network-name', type: 'string', default: 'bridge', help: 'Name of the network for functions' },
    { name: 'output', short: 'o', type: 'string', help: 'Write to this file instead of standard output' },
  ],
  async run(context) {
    const { args, flags, streams } = context
    if (args.length > 1) throw new CliError('specify one path to kustomization.yaml')
    const objects: unknown[] = []
    const text = await kustomizeText(context, args[0] ?? '.', (object) => objects.push(object))
    const output = flags.text('output')
    if (output === '') return streams.out(text, () => yamlStreamSpans(objects))
    await context.factory.connector.machine.writeFile(output, text)
  },
}

/** Builds the kustomization in a folder and returns it as YAML. Warnings go to stderr. */
export async function kustomizeText(
  { factory, flags, streams, environment }: CommandContext,
  folder: string,
  onObject?: (object: unknown) => void,
): Promise<string> {
  const { buildKustomization } = await import('../kustomize/build.ts')
  const { connector } = factory
  const restrictors = ['LoadRestrictionsRootOnly', 'LoadRestrictionsNone']
  const restrictor = flags.has('load-restrictor') ? flags.text('load-restrictor') : restrictors[0]!
  if (!restrictors.includes(restrictor))
    throw new CliError(`illegal flag value --load-restrictor ${restrictor}; legal values: [${restrictors.join(' ')}]`)
  const paths = restrictor === restrictors[0] ? pathsOf(environment) : { ...pathsOf(environment), contains: () => true }
  const remote = async <T>(target: string, use: (folder: string) => Promise<T>): Promise<T> => {
    const parsed = parseRemote(target)
    if (!parsed)
      throw new NotSimulatedError('this form of remote kustomization', 'write https://HOST/OWNER/REPO/DIR?ref=TAG', {
        manual: 'differences.md#built-in-kubectl',
      })
    if (!connector.machine.clone)
      throw new NotSimulatedError('a remote kustomization outside a node', 'clone the repository first', {
        manual: 'differences.md#built-in-kubectl',
      })
    const clone = await connector.machine.clone(parsed.url, parsed.ref)
    try {
      return await use(paths.resolve(clone.path, `./${parsed.directory}`))
    } finally {
      clone.remove()
    }
  }
  const build = (path: string): Promise<string> =>
    buildKustomization(
      {
        paths,
        read: (file) => connector.readFileNow(file),
        kindOf: (file) => connector.kindOfPath(file),
        pace: environment.pace,
        remote,
      },
      path,
      folder,
      (line) => streams.err(line),
      (object) => {
        refuseLargeInteger(object)
        onObject?.(object)
      },
    )
  const local = paths.resolve(environment.workingFolder, folder)
  return !isRemote(folder) || connector.kindOfPath(local) ? build(local) : remote(folder, build)
}
