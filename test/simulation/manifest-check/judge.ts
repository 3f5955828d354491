/** Compares the editor's checks with `kubectl apply --dry-run=server` in a lab, for manifests and their mutants. */
import type { ManifestMistake } from '../../../preload/contract/manifest-check.ts'
import { initialVersion, releases } from '../../../main/api/machinery/releases.ts'
import type { Cluster } from '../../../main/cluster/cluster.ts'
import { withHeadlessCluster } from '../../../main/cluster/console/headless-cluster.node.ts'
import type { CommandResult } from '../../../main/cluster/console/run-command.ts'
import { labSnapshot } from '../../../main/cluster/lab-snapshot.ts'
import { singleSpec } from '../../../main/cluster/spec/spec.ts'
import { clusterStateOf } from '../../../main/explain/hints/hinted-state.ts'
import { checkManifest } from '../../../main/explain/hints/manifest/check.ts'
import { Random } from '../../../main/kernel/random.ts'
import { manifestSources } from './corpus.ts'
import { mutate, type Mutant } from './mutate.ts'

export interface Verdict extends Mutant {
  readonly source: string
  /** The object existed, so the manifest was applied as a patch. */
  readonly isLive: boolean
  /** `admission` is a refusal for the cluster's policies or missing objects, and not for the object's form. */
  readonly server: 'accepted' | 'refused' | 'admission'
  readonly output: string
  readonly mistakes: readonly (ManifestMistake & { readonly line: number })[]
}

const unmutated = 'unmutated'
const liveShare = 1 / 3
/** Real objects of these kinds would refuse or redirect the other manifests, or outlast their turn. */
const neverLive =
  /^kind: (?:\w+WebhookConfiguration|\w+AdmissionPolicy\w*|APIService|Namespace|Node|CustomResourceDefinition)$/m
const definition = /^kind: CustomResourceDefinition$/m
const admission = /\((?:Forbidden|NotFound)\)|is forbidden: |denied (?:the )?request/
const firstObject = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: in-front\n---\n'

const namesAfter = (key: string, text: string): string[] =>
  [...text.matchAll(new RegExp(`\\b${key}: ["']?([a-z][a-z\\d-]*)`, 'g'))].map(([, name = '']) => name)

/** Judges every manifest and one mutant of each, or a seeded `share` of them. The seed also picks the release. */
export async function judgeManifests(seed: number, share = 1): Promise<Verdict[]> {
  const random = new Random(seed)
  const verdicts: Verdict[] = []
  let cluster: Cluster
  await withHeadlessCluster(
    { ...singleSpec('judge', 1), kubernetesVersion: initialVersion(releases[seed % releases.length]!) },
    async (run) => {
      const shell = (script: string, text = ''): Promise<CommandResult> =>
        run({ machine: '', argv: ['sh', '-c', script, 'sh', text], fast: true })
      const kubectl = (words: string, text: string): Promise<CommandResult> =>
        shell(`printf %s "$1" | kubectl ${words} -f -`, text)
      const done = new Set<string>()
      const once = async (script: string): Promise<void> => {
        if (!done.has(script) && done.add(script)) await shell(script)
      }
      const judge = async (source: string, mutant: Mutant, isLive: boolean): Promise<Verdict> => {
        const { text } = mutant
        const found = checkManifest(clusterStateOf(cluster, labSnapshot(cluster)), { text, namespace: 'default' })
        const mistakes = found.map((each) => ({ ...each, line: text.slice(0, each.from).split('\n').length - 1 }))
        const { exitCode, output } = await kubectl('apply --dry-run=server', text)
        const server = exitCode === 0 ? 'accepted' : admission.test(output) ? 'admission' : 'refused'
        verdicts.push({ ...mutant, source, isLive, server, output, mistakes })
        return verdicts.at(-1)!
      }
      const judgeManifest = async (source: string, text: string): Promise<void> => {
        const [namespace = 'default'] = namesAfter('namespace', /^metadata:.*(?:\n .*)*/m.exec(text)?.[0] ?? '')
        await once(`kubectl create namespace ${namespace}; sleep 1`)
        for (const name of /^kind: Pod$/m.test(text) ? namesAfter('serviceAccountName', text) : [])
          await once(`kubectl create serviceaccount ${name} -n ${namespace}`)
        const { server, output } = await judge(source, { how: unmutated, text, line: undefined }, false)
        // A mutant of a refused manifest would have two causes.
        if (server !== 'accepted') return
        const isNew = output.includes(' created')
        const isCreated =
          isNew && !neverLive.test(text) && random.chance(liveShare) && (await kubectl('apply', text)).exitCode === 0
        for (const again of isCreated ? [text, (await kubectl('get -o yaml', text)).output] : [])
          await judge(source, { how: unmutated, text: again, line: undefined }, true)
        const mutant = mutate(text, random)
        const line = mutant.line === undefined ? undefined : mutant.line + firstObject.split('\n').length - 1
        const second = { ...mutant, text: firstObject + mutant.text, line }
        await judge(source, random.chance(0.2) ? second : mutant, isCreated || !isNew)
        if (isCreated) await kubectl('delete --force --grace-period=0 --timeout=30s', text)
      }

      const all = manifestSources()
      for (const { name, manifests } of all.toSorted((a, b) => rank(a.name) - rank(b.name))) {
        const chosen = new Set(manifests.filter(() => random.chance(share)))
        if (chosen.size === 0 && rank(name) > 0) continue
        for (const text of manifests.filter((each) => definition.test(each))) {
          if (chosen.delete(text)) await judgeManifest(name, text)
          await kubectl('apply', text)
          await shell('sleep 1; rm -rf ~/.kube/cache')
        }
        for (const text of chosen) await judgeManifest(name, text)
      }
    },
    undefined,
    (booted) => {
      cluster = booted
      for (const recorder of [booted.observer, booted.timeline]) recorder.close()
    },
  )
  return verdicts
}

/** Lessons use the definitions of these samples, so they come first. */
const rank = (source: string): number => (/manifests.(?:gateway-api|volume-snapshots)\.yaml$/.test(source) ? 0 : 1)

const errorsOf = ({ mistakes }: Verdict): Verdict['mistakes'] => mistakes.filter(({ severity }) => severity === 'error')

const isOnLine = (verdict: Verdict): boolean =>
  errorsOf(verdict).some(({ line }) => verdict.line === undefined || line === verdict.line)

/** Go's maps and structs, JSON, regular expressions, escaped line breaks, and sheer length. */
const dump = /map\[|\w\{\w+:|\{"|regex used|\[[aA]-[zZ]|\\u\{a\}|\n|^.{500}/

export function summary(verdicts: readonly Verdict[]) {
  const mutants = verdicts.filter(({ how }) => how !== unmutated)
  const refused = mutants.filter(({ server }) => server === 'refused')
  const byAdmission = mutants.filter(({ server }) => server === 'admission')
  const accepted = verdicts.filter(({ server }) => server === 'accepted')
  return {
    figures: {
      manifests: verdicts.filter(({ how, isLive }) => how === unmutated && !isLive).length,
      mutants: mutants.length,
      ofLiveObjects: mutants.filter(({ isLive }) => isLive).length,
      acceptedTexts: accepted.length,
      acceptedMutants: mutants.length - refused.length - byAdmission.length,
      refusedMutants: refused.length,
      marked: refused.filter((each) => errorsOf(each).length > 0).length,
      markedOnLine: refused.filter(isOnLine).length,
      markedMoreThanOnce: refused.filter((each) => errorsOf(each).length > 1).length,
      refusedByAdmission: byAdmission.length,
      admissionMarkedOnLine: byAdmission.filter(isOnLine).length,
    },
    falseErrors: accepted.filter((each) => errorsOf(each).length > 0),
    dumps: verdicts.filter(({ mistakes }) => mistakes.some(({ text }) => dump.test(text))),
    misses: refused.filter((each) => !isOnLine(each)),
  }
}

export function describeVerdict({ source, how, isLive, text, line, output, mistakes }: Verdict): string {
  const lines = text.split('\n')
  const quoted = (at: number): string => `${at + 1}: ${lines[at]?.slice(0, 120)}`
  return [
    `${source}, ${how}${isLive ? ', live' : ''}${line === undefined ? '' : `, ${quoted(line)}`}`,
    `  kubectl: ${output.replace(/\s+/g, ' ').slice(-260)}`,
    ...mistakes.map((each) => `  ${each.severity} ${quoted(each.line)} <- ${each.text}`),
  ].join('\n')
}
