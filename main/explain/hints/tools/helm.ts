import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { StatusError } from '../../../api/machinery/status-error.ts'
import { rejectedWriteOf } from '../../../control-plane/apiserver/registry/rejected-write.ts'
import { invalidField } from '../manifest/invalid.ts'
import { ConnectionError } from '../../../cli/common/connection/connection-error.ts'
import { mistakeOf } from '../../../cli/common/mistake.ts'
import { nameOf, rootCommand } from '../../../cli/helm/command-tree.ts'
import { globalFlags } from '../../../cli/helm/global-flags.ts'
import type { HelmCommand } from '../../../cli/helm/helm.ts'
import { unsimulatedFlags } from '../../../cli/helm/unsimulated.ts'
import { code, didYouMean, listOf, only, plain, state, syntax, type Advice } from '../base/advice.ts'
import { replacements, unknownChoice } from '../base/choices.ts'
import { missingFile } from '../base/missing-file.ts'
import { missingPlugin } from '../base/not-installed.ts'
import type { Scene } from '../base/scene.ts'
import { noKubeconfig } from '../kubectl/access.ts'
import { configOf } from '../kubectl/trial.ts'
import {
  read,
  usageOf,
  useOf,
  withFlag,
  withWords,
  type CommandNode,
  type Reading,
} from '../../../api/machinery/flags/reading.ts'
import { syntaxAdvice } from '../syntax/unchecked.ts'
import { parseCommandFlags } from '../../../cli/common/flags.ts'
import { globalFlags as kubectlFlags } from '../../../cli/common/global-flags.ts'
import { CliError } from '../../../cli/common/cli-error.ts'
import { prose } from '../../../text/marked-text.ts'
import { unflaggedNamespaces } from '../syntax/namespace-flag.ts'
import { atLine, documentsOf, manifestBytesMax, manifestsOf } from '../manifest/manifests.ts'
import { unreadable } from '../manifest/mistakes.ts'

function nodeOf(command: HelmCommand, parent: string): CommandNode {
  const { use, short: summary, aliases, hidden, flags = [], subcommands = [] } = command
  const path = `${parent} ${nameOf(command)}`.trim()
  return {
    ...{ name: nameOf(command), summary, use, aliases, hidden },
    flags: parent ? [...flags, ...unsimulatedFlags(path)] : globalFlags,
    subcommands: subcommands.map((each) => nodeOf(each, path)),
    takesArguments: subcommands.length === 0,
    argumentCount: command.args ?? [0, 0],
  }
}

export const helmTree = nodeOf(rootCommand, '')

function namespaceOf(scene: Scene, reading: Reading): string {
  const given = useOf(reading, 'namespace')?.value ?? scene.env.get('HELM_NAMESPACE')
  try {
    return given ?? configOf(scene).access(parseCommandFlags(kubectlFlags, []).values).namespace
  } catch (error) {
    if (error instanceof CliError) return 'default'
    throw error
  }
}

/** Lists the releases from the Secrets in which Helm keeps their revisions. */
function releasesOf({ cluster }: Scene): { readonly name: string; readonly namespace: string }[] {
  return cluster.snapshot
    .list('Secret')
    .flatMap(({ metadata: { labels = {}, namespace = '' } }) =>
      labels['owner'] === 'helm' ? [{ name: labels['name'] ?? '', namespace }] : [],
    )
}

function unknownRelease(scene: Scene, reading: Reading, name: string): Advice {
  const namespace = namespaceOf(scene, reading)
  const problem = prose`There is no release ${code(name)} in namespace ${code(namespace)}`
  const listed = state(prose`${problem}. Run ${code('helm list -A')} to see which ones exist`)
  if (scene.isDestructive) return listed
  const releases = releasesOf(scene)
  const home = only([...new Set(releases.filter((each) => each.name === name).map((each) => each.namespace))])
  if (home === namespace)
    return state(
      prose`Release ${code(name)} does not have that revision. Run ${code(`helm history ${name}`)} to list its revisions`,
    )
  if (home)
    return state(
      prose`Release ${code(name)} is in namespace ${code(home)}. Add ${code(`-n ${home}`)}`,
      withFlag(reading, 'namespace', home),
    )
  const meant = only(
    nearestNames(
      name,
      releases.filter((each) => each.namespace === namespace).map((each) => each.name),
    ),
  )
  if (meant) return state(prose`${problem}. ${didYouMean(meant)}`, scene.argv.with(scene.argv.indexOf(name), meant))
  return reading.command.name === 'upgrade' && !useOf(reading, 'install')
    ? state(prose`${problem}. To install it, add ${code('--install')}`)
    : listed
}

function emptyList(scene: Scene, reading: Reading): Advice | undefined {
  const homes = [...new Set(releasesOf(scene).map(({ namespace }) => namespace))]
  const namespace = namespaceOf(scene, reading)
  if (reading.flags.length > 0 || homes.length === 0 || homes.includes(namespace)) return undefined
  const words = homes.length > 1 ? ['-A'] : ['-n', ...homes]
  return state(
    prose`There are no releases in namespace ${code(namespace)}, but there are some in ${listOf(homes, 'and', 3)}. Add ${code(words.join(' '))}`,
    withWords(reading, ...words),
  )
}

function wrongArguments(reading: Reading): Advice {
  if (reading.args.some(({ text }) => text.startsWith('='))) {
    const argv = reading.argv
      .join('\0')
      .replace(/\0=\0?/g, '=')
      .split('\0')
    return syntax(prose`A space next to ${code('=')} splits the setting into separate words. Remove the spaces`, argv)
  }
  const lacksName = reading.command.name === 'install' && reading.args.length === 1
  return syntax(
    lacksName
      ? prose`${code('helm install')} needs two arguments. Give a name for the release, and then the chart`
      : prose`The arguments do not fit this command. Write it as ${code(usageOf(reading) ?? reading.name)}`,
  )
}

/** Finds a release name and a chart in the wrong order. Helm may refuse either of the two first. */
function swappedNameAndChart({ argv, files }: Scene, { command, args }: Reading): Advice | undefined {
  const [first, second] = args
  if (!first || !second || args.length > 2 || !['install', 'upgrade', 'template'].includes(command.name))
    return undefined
  const isChart = ({ text }: { readonly text: string }): boolean =>
    text.includes('/') || files.kindOf(`${text}/Chart.yaml`) !== undefined
  if (!isChart(first) || isChart(second) || /=|\.tgz$/.test(second.text)) return undefined
  return syntax(
    "The arguments are in the wrong order. Put the release's name before the chart",
    argv.with(first.index, second.text).with(second.index, first.text),
  )
}

/** Explains a rendered document that cannot be read. It names the template but no line, because lines move in rendering. */
function wrongRendering({ cluster }: Scene, manifest: string): Advice | undefined {
  for (const document of manifest.length > manifestBytesMax ? [] : documentsOf(cluster, '', manifest)) {
    const template = document.lines.find((line) => line.startsWith('# Source: '))?.slice('# Source: '.length)
    const problem = template && unreadable(cluster, document)
    if (problem) return syntax(prose`In the output of template ${code(template)}, ${problem.text}`)
  }
  return undefined
}

/** Names the field that the API server refused. Its message lists the fields that may change, not the one that did. */
function refusedField({ cluster, refusals }: Scene): Advice | undefined {
  for (const { error, info } of refusals) {
    const [resource, write] = [cluster.resourceAt(info), error instanceof StatusError && rejectedWriteOf(error)]
    const found = resource && write && invalidField(cluster, resource, write)
    if (found)
      return state(
        found.isImmutable
          ? found.text
          : prose`In ${plain(resource.kind)} ${code(write.object?.metadata.name ?? '')}, ${found.text}`,
      )
  }
  return undefined
}

export function helmAdvice(scene: Scene): Advice | undefined {
  const { argv, cluster } = scene
  const reading = read(helmTree, argv)
  if (scene.exitCode === 0) return emptyList(scene, reading)
  const plugin = reading.path.length === 0 && missingPlugin('helm', reading.args[0]?.text ?? '')
  if (plugin) return syntax(plugin)
  const wrong = syntaxAdvice(reading, scene.isDestructive ? [] : unflaggedNamespaces(reading, cluster))
  if (wrong) return wrong
  const error = scene.client?.error
  const mistake = mistakeOf(error)
  const swapped = swappedNameAndChart(scene, reading)
  if (swapped) return swapped
  switch (mistake?.reason) {
    case 'arguments':
      return wrongArguments(reading)
    case 'missing-file':
      return missingFile(scene, mistake.path)
    case 'wrong-form':
      return syntax(prose`${code(mistake.value)} has no ${code('=')}. Set a value as ${code(mistake.form)}`)
    case 'wrong-rendering':
      return wrongRendering(scene, mistake.manifest)
    case 'unknown-release':
      return unknownRelease(scene, reading, mistake.name)
    case 'release-exists':
      return state(
        prose`Release ${code(mistake.name)} already exists. To change it, use ${code('helm upgrade')}`,
        replacements(argv, 'install', 'upgrade').at(-1),
      )
    case 'unknown-choice': {
      const { repairs, otherwise } = unknownChoice(argv, mistake)
      const isRepository = mistake.subject === 'repository' && nearestNames(mistake.value, mistake.known).length === 0
      return isRepository
        ? state(
            prose`Helm does not know a repository called ${code(mistake.value)}. Add it first with ${code(`helm repo add ${mistake.value} URL`)}`,
          )
        : (repairs[0] ?? otherwise)
    }
    case 'chart-without-repository': {
      const near = missingFile(scene, mistake.name)
      return near.argv
        ? near
        : syntax(
            prose`A chart must be a folder or have the form ${code('REPOSITORY/NAME')}, and ${code(mistake.name)} is neither. Run ${code(`helm search repo ${mistake.name}`)} to find its full name`,
          )
    }
    default:
      break
  }
  const values = manifestsOf(
    scene,
    reading.flags.filter(({ flag }) => flag?.name === 'values').map(({ value = '' }) => value),
  )
  const broken = values.find(({ errorLine }) => errorLine !== undefined)
  const line = broken && unreadable(cluster, broken)
  if (line) return atLine(broken, line)
  const namespace = useOf(reading, 'namespace')?.value
  const isRefused = scene.refusals.some(({ info }) => info.verb === 'create')
  if (namespace && isRefused && !cluster.hasNamespace(namespace)) {
    const meant = only(nearestNames(namespace, cluster.snapshot.names('Namespace')))
    const problem = prose`There is no namespace ${code(namespace)}`
    return meant
      ? state(prose`${problem}. ${didYouMean(meant)}`, withFlag(reading, 'namespace', meant))
      : state(
          prose`${problem}. To create it, add ${code('--create-namespace')}`,
          withWords(reading, '--create-namespace'),
        )
  }
  const refused = refusedField(scene)
  if (refused) return refused
  const isUnreachable =
    error instanceof ConnectionError || (error instanceof Error && error.cause instanceof ConnectionError)
  return isUnreachable && !scene.files.kindOf(scene.env.get('KUBECONFIG') ?? '/root/.kube/config')
    ? noKubeconfig(scene)
    : undefined
}
