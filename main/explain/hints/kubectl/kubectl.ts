import { ConnectionError } from '../../../cli/common/connection/connection-error.ts'
import { mistakeOf, type Mistake } from '../../../cli/common/mistake.ts'
import { code, state, syntax, withoutState, type Advice } from '../base/advice.ts'
import { unknownChoice } from '../base/choices.ts'
import { missingFile } from '../base/missing-file.ts'
import { missingPlugin } from '../base/not-installed.ts'
import type { Scene } from '../base/scene.ts'
import { atLine, textOf } from '../manifest/manifests.ts'
import { unreadable } from '../manifest/mistakes.ts'
import { withoutRepairs, type SyntaxRepairs } from '../syntax/diagnosis.ts'
import { subcommandOf, useOf, withFlag } from '../../../api/machinery/flags/reading.ts'
import { prose } from '../../../text/marked-text.ts'
import { noConnection, wrongAccount } from './access.ts'
import { choose, mayOffer, type Try } from './choose.ts'
import { debugMistake } from './debug.ts'
import { emptyList } from './empty.ts'
import { moves } from './moves.ts'
import { missingNamespace } from './namespaces.ts'
import { brokenTemplate, wrongPath } from './paths.ts'
import { podAdvice, silentContainer } from './pods.ts'
import { wrongPatch } from './patches.ts'
import { decisiveRefusal, refused } from './refusals.ts'
import { kubectlRun, resourceIn, scopeWords, type KubectlRun } from './run.ts'
import { tryKubectl, type Trial } from './trial.ts'
import { unknownType, unsupportedKind } from './types.ts'
import { extraWords } from './extra-words.ts'
import { containerRule, flaggedImage, wrongArguments, wrongForm } from './arguments.ts'
import { wrongSyntax } from './commands.ts'
import { addedFlag, missingFlag, namedEverywhere } from './required-flags.ts'
import { missingRevision, timedOut, undrainable } from './waits.ts'
import { unflaggedNamespaces } from '../syntax/namespace-flag.ts'
import { unquotedValue } from './quoting.ts'
import { missingMetrics } from './metrics.ts'

/** The commands for which finding nothing is no error. */
const listingVerbs = ['get', 'describe', 'logs', 'rollout', 'label', 'annotate']

const findsSomething = ({ passed, calls }: Trial): boolean => passed && calls.some(({ isEmptyList }) => !isEmptyList)
const printsSomething = ({ passed, output }: Trial): boolean => passed && output.trim() !== ''

export async function kubectlAdvice(scene: Scene): Promise<Advice | undefined> {
  const run = kubectlRun(scene)
  const refusal = decisiveRefusal(run)
  const attempt: Try = (argv) => tryKubectl(scene, argv, refusal?.error.reason === 'Invalid')
  if (useOf(run, 'help')) return undefined
  const word = run.command === run.root ? run.args[0]?.text : undefined
  // Without an error of kubectl's own, the status is that of a plugin.
  if (word && !run.client?.error) return undefined
  const plugin = word && !isMeantAsType(run, word) && missingPlugin('kubectl', word)
  if (plugin) return syntax(plugin)
  if (run.exitCode === 0) return quietMistake(run, attempt)
  const mistake = mistakeOf(run.client?.error)
  if (mistake?.reason === 'no-objects') return foundNothing(run, attempt)
  const debugging = run.verb === 'debug' && !wrongSyntax(run) && debugMistake(run)
  if (debugging) return debugging
  const diagnosis =
    unquotedValue(run) ??
    flaggedImage(run) ??
    wrongSyntax(run) ??
    brokenTemplate(run) ??
    connection(run) ??
    extraWords(run) ??
    (mistake && fromMistake(run, mistake)) ??
    manifestMistake(run, refusal?.error.code) ??
    (refusal && refused(run, refusal)) ??
    missingMetrics(run) ??
    wrongPath(run)
  // A template such as `.items[0]` fails on an empty list.
  if (!diagnosis)
    return (
      unexplained(run) ??
      (run.verb === 'get' && !refusal && useOf(run, 'selector') ? foundNothing(run, attempt) : undefined)
    )
  const { certain, otherwise } = diagnosis
  // A trial proves nothing about a command that passes it unchanged.
  if ((await attempt(run.argv)).passed) return certain && mayOffer(run, certain) ? certain : otherwise
  const isAboutWords = !otherwise?.place && (!refusal || refusal.error.code === 404)
  const namespaces = unflaggedNamespaces(run, run.cluster)
  const likely = certain?.topic === 'syntax' ? [...diagnosis.repairs, namespaces] : [namespaces, ...diagnosis.repairs]
  const repairs = isAboutWords ? [...likely, moves(run), diagnosis.guesses ?? []] : diagnosis.repairs
  return choose(run, { ...diagnosis, repairs }, attempt, ({ passed }) => passed)
}

/** Checks whether a word means the type and not the plugin of that name, as in `kubectl ns` and `kubectl ns delete x`. */
function isMeantAsType({ cluster, root, args }: KubectlRun, word: string): boolean {
  return cluster.resourceNamed(word) !== undefined && (!args[1] || subcommandOf(root, args[1].text) !== undefined)
}

/** Looks in the cluster's state for the reason of a failure whose error has no typed cause. */
function unexplained(run: KubectlRun): Advice | undefined {
  const { args, files, cluster } = run
  if (run.name === 'kubectl auth can-i') {
    const type = args[1]?.text.split('/')[0] ?? '*'
    const isUnknown = !/^(?:|\*|users|groups)$/.test(type) && !cluster.resourceNamed(type)
    return wrongAccount(run) ?? (isUnknown ? unknownType(run, type).certain : undefined)
  }
  const folder = run.verb === 'kustomize' ? (args[0]?.text ?? '.') : useOf(run, 'kustomize')?.value
  if (folder !== undefined && !folder.includes('://')) return wrongKustomization(run, folder)
  const file = useOf(run, 'filename')?.value
  const bytes = file ? files.read(file) : undefined
  if (file && bytes && textOf(bytes)?.trim() === '')
    return state(prose`${code(file)} is empty. Write a manifest in it, and save it`)
  const patched = run.verb === 'patch' ? resourceIn(run) : undefined
  if (patched) return wrongPatch(run, patched)?.otherwise
  // It also fails without a timeout of its own, once the rollout is past its progress deadline.
  if (run.name === 'kubectl rollout status') return missingRevision(run) ?? timedOut(run)
  return missingRevision(run) ?? podAdvice(run)
}

function wrongKustomization(run: KubectlRun, folder: string): Advice | undefined {
  const kind = run.files.kindOf(folder)
  if (!kind) return missingFile(run, folder)
  if (kind === 'file')
    return syntax(
      prose`${code(folder)} is a file, but Kustomize needs a folder. Name the folder that holds ${code('kustomization.yaml')}`,
    )
  const hasOne = run.files.list(folder).some((name) => /^(?:kustomization\.ya?ml|Kustomization)$/.test(name))
  return hasOne
    ? undefined
    : state(prose`${code(folder)} has no ${code('kustomization.yaml')}. For plain manifests, use ${code('-f')}`)
}

/** Corrects `WORD kubectl …`, where the word belongs somewhere after `kubectl`. */
export async function displacedKubectl(scene: Scene, advice: Advice): Promise<Advice> {
  const [word = '', ...rest] = scene.argv
  const lines = rest[0] === 'kubectl' ? rest.map((_, at) => rest.toSpliced(at + 1, 0, word)) : [advice.argv ?? []]
  const run = kubectlRun({ ...scene, argv: lines[0] ?? [] })
  const diagnosis = { repairs: [lines.map((argv) => ({ ...advice, argv }))] }
  const attempt: Try = (argv) => tryKubectl(scene, argv, false)
  return (await choose(run, diagnosis, attempt, ({ passed }) => passed)) ?? { ...advice, argv: undefined }
}

function connection(run: KubectlRun): SyntaxRepairs | undefined {
  return run.client?.error instanceof ConnectionError && run.access
    ? { repairs: [], otherwise: noConnection(run, run.access) }
    : undefined
}

function manifestMistake(run: KubectlRun, status: number | undefined): SyntaxRepairs | undefined {
  const { manifests, cluster } = run
  for (const manifest of manifests) {
    // A refusal for another reason comes first, unless kubectl could not even read the file.
    if (
      manifest.resource &&
      manifest.problems.length === 0 &&
      status !== undefined &&
      ![400, 422, 500].includes(status)
    )
      continue
    const folder = /^(?:(.*)\/)?kustomization\.ya?ml$/.exec(manifest.path)
    if (folder) {
      const text = prose`${code(manifest.path)} is a Kustomization, which ${code('-f')} cannot read. Use ${code('-k')} with its folder`
      const use = useOf(run, 'filename')
      const argv = use && run.argv.toSpliced(use.index, use.length, '-k', folder[1] ?? '.')
      return withoutRepairs(syntax(text, run.isDestructive ? undefined : argv))
    }
    const found = unreadable(cluster, manifest)
    if (found) return withoutRepairs(atLine(manifest, found))
  }
  return undefined
}

function fromMistake(run: KubectlRun, mistake: Mistake): SyntaxRepairs | undefined {
  switch (mistake.reason) {
    case 'arguments':
      return wrongArguments(run)
    case 'unknown-type':
      return unknownType(run, mistake.name)
    case 'unknown-choice': {
      if (run.name === 'kubectl config use-context' && run.cluster.hasNamespace(mistake.value)) {
        const argv = ['kubectl', 'config', 'set-context', '--current', `--namespace=${mistake.value}`]
        return withoutRepairs(
          state(
            prose`${code(mistake.value)} is a namespace, not a context. To work in it, set it as the namespace of the current context`,
            argv,
          ),
        )
      }
      const found = unknownChoice(run.argv, mistake)
      const isContainer = run.name === 'kubectl set image' && mistake.subject === 'container'
      const ruled = (advice: Advice): Advice => (isContainer ? withoutState(advice, containerRule('IMAGE')) : advice)
      const [repairs, otherwise] = [found.repairs.map(ruled), ruled(found.otherwise)]
      return { repairs: [repairs], certain: repairs.length === 1 ? repairs[0] : undefined, otherwise }
    }
    case 'wrong-form':
      return wrongForm(run, mistake.value, mistake.form)
    case 'missing-flag':
      return missingFlag(run, mistake.names)
    case 'named-everywhere':
      return namedEverywhere(run)
    case 'lone-flag':
    case 'already-set':
      return addedFlag(run, mistake)
    case 'missing-file':
      return withoutRepairs(missingFile(run, mistake.path))
    case 'unsupported-kind':
      return unsupportedKind(run, mistake.kind)
    case 'other-namespace': {
      const text = prose`The manifest names namespace ${code(mistake.own)}, but ${code('-n')} names ${code(run.namespace)}. Use the same namespace in both`
      return { repairs: [[state(text, withFlag(run, 'namespace', mistake.own))]], otherwise: state(text) }
    }
    case 'timeout':
      return withoutRepairs(timedOut(run))
    case 'undrainable':
      return withoutRepairs(undrainable(run))
    case 'paused': {
      const text = prose`Deployment ${code(mistake.name)} is paused. Resume it first with ${code('kubectl rollout resume')}`
      const first = ['kubectl', 'rollout', 'resume', `deployment/${mistake.name}`, ...scopeWords(run)]
      return withoutRepairs({ ...state(text, run.argv), first })
    }
    case 'unparsed-edit':
      return withoutRepairs(
        syntax(
          'Your edit was not saved, because the file was not valid YAML. Edit it again, and check the indentation of the lines near your change',
        ),
      )
    case 'no-earlier-revision':
      return withoutRepairs(
        state('There is no earlier revision to go back to, because the pod template has never changed'),
      )
    case 'port-in-use': {
      const text = prose`Port ${mistake.port} is in use on this machine, perhaps by an earlier ${code(run.name)}. Stop the program that uses it, or choose another port`
      return withoutRepairs(state(text))
    }
    default:
      return undefined
  }
}

async function foundNothing(run: KubectlRun, attempt: Try): Promise<Advice | undefined> {
  const { calls } = await attempt(run.argv)
  const [first] = calls
  const resource = first && run.cluster.resourceAt(first.info)
  if (!resource || first.info.verb !== 'list') return undefined
  const { namespace } = first.info
  if (namespace && !run.cluster.hasNamespace(namespace))
    return choose(run, missingNamespace(run, namespace), attempt, ({ passed }) => passed)
  const diagnosis = calls.every(({ isEmptyList }) => isEmptyList) ? emptyList(run, resource) : undefined
  return diagnosis && choose(run, diagnosis, attempt, findsSomething)
}

/** Explains a command that succeeded, but printed nothing or asked for a field that cannot exist. */
async function quietMistake(run: KubectlRun, attempt: Try): Promise<Advice | undefined> {
  const path = wrongPath(run)
  if (path) return choose(run, path, attempt, printsSomething)
  if (run.client?.hasOutput || useOf(run, 'ignore-not-found')) return undefined
  return (listingVerbs.includes(run.verb) ? await foundNothing(run, attempt) : undefined) ?? silentContainer(run)
}
