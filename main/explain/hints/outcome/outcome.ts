/** Hints for a command that has succeeded, from what it stored. The same rules judge what a correction would store. */
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { read, useOf, withWords } from '../../../api/machinery/flags/reading.ts'
import type { Rendering } from '../../../cli/helm/machine.ts'
import { programOf } from '../../../node/runtime/processes/user-commands.ts'
import { prose, withFullStop } from '../../../text/marked-text.ts'
import { pathText } from '../../objects/field-path.ts'
import { code, plain, syntax, type Advice } from '../base/advice.ts'
import type { Scene, Write } from '../base/scene.ts'
import { kindAfterRun } from '../kubectl/extra-words.ts'
import { wrongPatch } from '../kubectl/patches.ts'
import { filenamesIn, kubectlRun, resourceIn, scopeWords, type KubectlRun } from '../kubectl/run.ts'
import { tryKubectl } from '../kubectl/trial.ts'
import { atField, manifestsOf, nameIn } from '../manifest/manifests.ts'
import { helmTree } from '../tools/helm.ts'
import { execScript, flagsBehindDashes, wrongWords } from './container-command.ts'
import { unexpectedEffect } from './effects.ts'
import { valuesAdvice } from './helm-values.ts'
import {
  changedDownstream,
  lostInManifest,
  patchedContainers,
  ignoredFlag,
  replacedList,
  resetReplicas,
} from './overwritten.ts'
import {
  emptyBinding,
  emptyContext,
  emptyRule,
  emptyService,
  bindsUser,
  ignoredNamespace,
  missingClass,
  missingKey,
} from './references.ts'
import { firstOf } from '../base/first-of.ts'
import type { WriteMistake, WriteRule } from './write-rule.ts'
import { joinedPairs, keptQuotes, wholeFile, wrongEncoding, wrongUnit } from './values.ts'

const writeRules: readonly WriteRule[] = [
  wrongUnit,
  joinedPairs,
  keptQuotes,
  wrongEncoding,
  wholeFile,
  wrongWords,
  patchedContainers,
  replacedList,
  resetReplicas,
  changedDownstream,
  missingKey,
  missingClass,
  emptyBinding,
  bindsUser,
  emptyRule,
  emptyService,
  ignoredNamespace,
]

const writesMax = 30
/** Kinds in which the fields that a generator sets cannot change. */
const fixedKinds = ['Pod', 'Job']

function firstMistake(
  run: KubectlRun,
  writes: readonly Write[],
): (WriteMistake & { readonly write: Write }) | undefined {
  const examined = writes.filter(({ resource }) => resource.builtIn && resource.kind !== 'CustomResourceDefinition')
  return firstOf(examined.slice(0, writesMax), (write) => {
    const mistake = firstOf(writeRules, (rule) => rule(write, run))
    return mistake && { ...mistake, write }
  })
}

/** Checks whether a command would succeed, and store none of these mistakes. */
async function reaches(scene: Scene, argv: readonly string[]): Promise<boolean> {
  const { passed, writes } = await tryKubectl(scene, argv, false)
  return passed && !firstMistake(kubectlRun({ ...scene, argv }), writes)
}

/** Adds a correction that also repairs what the command has already stored. */
async function repaired(
  run: KubectlRun,
  { topic, text, argv, finding, findingId }: WriteMistake,
  write: Write | undefined,
): Promise<Advice> {
  const advice = { topic, text: capitalized(text), finding, findingId }
  if (!argv || argv.join('\0') === run.argv.join('\0')) return advice
  const created = write && !write.before ? write : undefined
  if (!created) return (await reaches(run, argv)) ? { ...advice, argv } : advice
  const { kind } = created.resource
  const meant = kubectlRun({ ...run, argv })
  const leftover = prose`${plain(kind)} ${code(created.after.metadata.name)}`
  // The command was meant to create nothing, or to create it elsewhere.
  if (useOf(meant, 'dry-run') || meant.namespace !== run.namespace)
    return {
      topic,
      text: prose`${withFullStop(advice.text)} ${leftover} was created by mistake`,
      argv: (await reaches(run, argv)) ? argv : undefined,
    }
  if (fixedKinds.includes(kind))
    return { topic, text: prose`${withFullStop(advice.text)} Delete ${leftover} before you try again` }
  const manifest = useOf(meant, 'output') ? undefined : withWords(meant, '--dry-run=client', '-o', 'yaml')
  if (!manifest || !(await tryKubectl(run, manifest, false)).passed) return advice
  // A binding's role cannot change, but `auth reconcile` creates the binding anew.
  const store = kind.endsWith('RoleBinding') ? ['auth', 'reconcile', '--remove-extra-subjects'] : ['replace']
  return { ...advice, argv: manifest, pipe: ['kubectl', ...store, ...scopeWords(run), '-f', '-'] }
}

/** Explains a patch with a field that the API server drops. */
function ignoredPatch(run: KubectlRun): Advice | undefined {
  const resource = run.verb === 'patch' ? resourceIn(run) : undefined
  const subresource = useOf(run, 'subresource')?.value
  // A resize takes a whole pod, but another subresource may have a schema of its own.
  if (!resource || (subresource && subresource !== 'resize')) return undefined
  const isStatus =
    run.writes.length === 0 && /^\s*\{\s*"status"\s*:|"path"\s*:\s*"\/status\//.test(useOf(run, 'patch')?.value ?? '')
  if (isStatus && resource.subresources.includes('status'))
    return syntax(
      prose`A patch of the object itself does not change its ${code('status')}. Add ${code('--subresource=status')}`,
      withWords(run, '--subresource=status'),
    )
  return resource.builtIn ? wrongPatch(run, resource)?.otherwise : undefined
}

function helmOutcome(scene: Scene): Advice | undefined {
  const reading = read(helmTree, scene.argv)
  const rendering = scene.client?.rendering as Rendering | undefined
  const unit = firstOf(
    scene.writes.filter(({ resource }) => resource.kind !== 'CustomResourceDefinition').slice(0, writesMax),
    (write) => wrongUnit(write, scene),
  )
  return (rendering && valuesAdvice(reading, rendering)) ?? (unit && syntax(capitalized(unit.text)))
}

export async function missedAim(scene: Scene): Promise<Advice | undefined> {
  if (programOf(scene.argv) === 'helm') return helmOutcome(scene)
  if (programOf(scene.argv) !== 'kubectl') return undefined
  const typed = kubectlRun(scene)
  const run = { ...typed, manifests: manifestsOf(scene, filenamesIn(typed)) }
  if (useOf(run, 'help')) return undefined
  const ofWords = flagsBehindDashes(run) ?? execScript(run) ?? emptyContext(run) ?? kindAfterRun(run)
  if (ofWords) return repaired(run, ofWords, run.writes[0])
  const lost = lostInManifest(run) ?? ignoredFlag(run) ?? ignoredPatch(run)
  const mistake = lost ? undefined : firstMistake(run, run.writes)
  if (!mistake) return lost ?? unexpectedEffect(run, run.writes.slice(0, writesMax))
  const { resource, after } = mistake.write
  const manifest = run.manifests.find(
    (each) => each.resource?.kind === resource.kind && nameIn(each) === after.metadata.name,
  )
  if (!manifest) return repaired(run, mistake, mistake.write)
  const field = pathText(mistake.path ?? []).replaceAll('"', '')
  return {
    ...atField(manifest, field, mistake.text, mistake.topic),
    finding: mistake.finding,
    findingId: mistake.findingId,
  }
}

/** Explains a container's program that failed because of the words that it got. */
export function wrongExec(scene: Scene): Promise<Advice> | undefined {
  const run = kubectlRun(scene)
  const mistake = run.verb === 'exec' ? (flagsBehindDashes(run) ?? execScript(run)) : undefined
  return mistake && repaired(run, mistake, undefined)
}

/** Checks the correction of a failed command for a second mistake, with which it would only pass. */
export async function reachingAim(scene: Scene, advice: Advice | undefined): Promise<Advice | undefined> {
  if (!advice?.argv || advice.first || advice.machine !== undefined || programOf(advice.argv) !== 'kubectl')
    return advice
  const run = kubectlRun({ ...scene, argv: advice.argv })
  if (!/^(?:create|run|expose|set|patch|annotate)$/.test(run.verb) || useOf(run, 'filename')) return advice
  const { writes } = await tryKubectl(scene, advice.argv, false)
  const mistake = flagsBehindDashes(run) ?? firstMistake(run, writes)
  if (!mistake) return advice
  const argv = mistake.argv && (await reaches(scene, mistake.argv)) ? mistake.argv : undefined
  return {
    topic: mistake.topic === 'cluster' ? 'cluster' : advice.topic,
    rule: advice.rule,
    text: prose`${withFullStop(advice.text)} ${mistake.finding ? 'That alone would not be enough.' : 'Also,'} ${mistake.text}`,
    finding: mistake.finding,
    argv,
  }
}
