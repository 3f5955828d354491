import type { ShownFinding } from '../../../preload/contract/finding.ts'
import type { Hint } from '../../../preload/contract/hints.ts'
import type { EditedFile } from '../../../preload/contract/terminal-marks.ts'
import type { TextMask } from '../../api/machinery/masking/text-mask.ts'
import type { Snapshot } from '../diagnosis/snapshot.ts'
import { findingsOf } from '../diagnosis/findings.ts'
import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import type { CommandRun } from '../../node-commands/host/line-reports.ts'
import { invisible, type Advice } from './base/advice.ts'
import { failedCallsSince } from './base/line-calls.ts'
import { NodeFiles } from './base/node-files.ts'
import type { Scene, Write } from './base/scene.ts'
import { kubectlAdvice } from './kubectl/kubectl.ts'
import { placeholderLog } from './kubectl/pods.ts'
import { remedyAdvice } from './kubectl/remedies.ts'
import { kubectlRun } from './kubectl/run.ts'
import { programOf } from '../../node/runtime/processes/user-commands.ts'
import type { ClusterState } from './base/cluster-state.ts'
import { clusterStateOf } from './hinted-state.ts'
import type { HintedCluster } from './hinted-cluster.ts'
import type { FinishedLine } from './line-log.ts'
import { isWorthExamining, mayMissAim, mayShowWait } from './needs-hint.ts'
import { missedAim, reachingAim, wrongExec } from './outcome/outcome.ts'
import { emptyVariable, shellMistake } from './outcome/shell.ts'
import { capitalPlaceholder } from './placeholders.ts'
import { isDestructive, isMoreDestructive } from './safety.ts'
import { crictlAdvice } from './tools/crictl.ts'
import { etcdctlAdvice } from './tools/etcdctl.ts'
import { helmAdvice } from './tools/helm.ts'
import { kubeadmAdvice } from './tools/kubeadm.ts'
import { networkAdvice } from './tools/network.ts'
import { fileAdvice, placeholderAdvice, unknownProgram } from './tools/shell.ts'
import { sshAdvice } from './tools/ssh.ts'
import { journalctlAdvice, systemctlAdvice } from './tools/systemd.ts'
import { commandFor, commandsIn, corrected, mayFail, ownWords, quoted, type TypedCommand } from './base/typed-line.ts'
import { typographicQuotes } from './typographic-quotes.ts'
import { hostPort } from '../../kernel/network/connection.ts'
import { dockerAdvice } from './tools/docker.ts'
import { writtenSecrets } from '../../../preload/contract/secret-values.ts'
import { withFullStop } from '../../text/marked-text.ts'
import { lineHasSecrets } from '../diagnosis/offered-commands.ts'
import { objectOf } from './base/resource-objects.ts'

type Rule = (scene: Scene) => Advice | undefined | Promise<Advice | undefined>

const rules: ReadonlyMap<string, Rule> = new Map<string, Rule>([
  ['kubectl', async (scene) => (await reachingAim(scene, await kubectlAdvice(scene))) ?? wrongExec(scene)],
  ['helm', helmAdvice],
  ['etcdctl', etcdctlAdvice],
  ['crictl', crictlAdvice],
  ['kubeadm', kubeadmAdvice],
  ['systemctl', systemctlAdvice],
  ['journalctl', journalctlAdvice],
  ['ssh', sshAdvice],
  ['docker', dockerAdvice],
  ['podman', dockerAdvice],
  ...'curl wget nc ping nslookup dig host telnet'.split(' ').map((name) => [name, networkAdvice] as const),
  ...'cat cd ls less more head tail source . wc stat'.split(' ').map((name) => [name, fileAdvice] as const),
])

const lineLengthMax = 64 * 1024
const examinedMax = 4
const succeededMax = 8

/** Finds the hint for the first mistake in a command line that a rule is sure about. */
export async function findHint(
  cluster: HintedCluster,
  line: FinishedLine,
  snapshot: Snapshot,
): Promise<Omit<Hint, 'id'> | undefined> {
  const manifests = [line.text]
  const hint = await unmaskedHint(cluster, line, snapshot, (bytes) => manifests.push(new TextDecoder().decode(bytes)))
  if (!hint) return undefined
  const commands = line.runs.map(({ argv }) => argv)
  const masked = cluster.observer.secrets.mask(commands, manifests.flatMap(writtenSecrets))
  const hasSecrets = hint.correction !== undefined && lineHasSecrets(hint.correction, masked)
  const finding = hint.finding && maskedFinding(hint.finding, masked)
  return {
    ...hint,
    text: masked(hint.text),
    place: hint.place && { ...hint.place, name: masked(hint.place.name), mistake: masked(hint.place.mistake) },
    rule: hint.rule && masked(hint.rule),
    finding,
    ...(hasSecrets && { hasSecrets }),
  }
}

/** Masks the secrets that are in the typed line. The diagnosis has masked only the stored ones. */
function maskedFinding(finding: ShownFinding, masked: TextMask): ShownFinding {
  const { sentence, cause, culprit } = finding
  const value = culprit?.value && masked(culprit.value)
  return { ...finding, sentence: masked(sentence), cause: masked(cause), culprit: culprit && { ...culprit, value } }
}

async function unmaskedHint(
  cluster: HintedCluster,
  line: FinishedLine,
  snapshot: Snapshot,
  onRead: (bytes: Uint8Array) => void,
): Promise<Omit<Hint, 'id'> | undefined> {
  if (line.text.length > lineLengthMax) return undefined
  const { name: machine, stack } = line.host.facts.machine
  const commands = commandsIn(line.text)
  const placeholder =
    line.exitCode === 0
      ? undefined
      : placeholderAdvice(
          commands.flatMap(({ node }) => node.redirects),
          line.text,
        )
  if (placeholder) return { machine, topic: placeholder.topic, text: withFullStop(placeholder.text) }
  const kindConfig = line.runs.findLast(({ client }) => client?.kindConfig)?.client?.kindConfig
  if (kindConfig)
    return {
      machine,
      topic: 'effect',
      text: '`kind` did not create a cluster. You can create a new lab with the nodes, version and ports that you asked for.',
      kindConfig,
    }
  const suspects = line.runs.filter(isWorthExamining)
  const quotes = line.exitCode !== 0 || suspects.length > 0 ? typographicQuotes(line.text) : undefined
  if (quotes) {
    // What has succeeded must not be done again.
    const hasWritten = line.runs.some(
      ({ exitCode, client, argv }) => exitCode === 0 && client?.hasOutput && !argv.includes('get'),
    )
    const correction = hasWritten ? undefined : offered(line, quotes.correction)
    return { machine, commandId: suspects[0]?.commandId, topic: 'syntax', text: withFullStop(quotes.text), correction }
  }
  const findings = findingsOf(snapshot)
  const state = clusterStateOf(cluster, snapshot)
  const typedOf = (run: CommandRun): TypedCommand | undefined => commandFor(commands, run.argv)
  const sceneOf = (run: CommandRun, typed = typedOf(run)): Scene => ({
    ...run,
    machine,
    cluster: state,
    findings,
    failedCalls: () => failedCallsSince(line.startedAt, snapshot, stack.network.calls),
    endedForwards: line.endedForwards,
    apiUrl: `https://${hostPort(cluster.server)}`,
    now: cluster.kernel.now(),
    files: new NodeFiles(line.host.files, cluster.kernel.readings, run.cwd, onRead),
    unitsOn: (name) => cluster.nodes.get(name)?.systemd.names() ?? [],
    stoppedOn: (unit) =>
      [...cluster.nodes].flatMap(([name, node]) => {
        const status = node.machine.poweredOn ? node.systemd.find(unit) : undefined
        return status?.enabled && status.state === 'inactive' ? name : []
      }),
    socketsAt: (address) => stack.network.stackAt(address, stack)?.listening() ?? [],
    refusals: line.refusals.filter(({ session }) => session === run.client?.session),
    writes: writesOf(line, run, state),
    typedWords: typed ? ownWords(typed, run.argv) : [],
    refusedSessions: line.refusedSessions,
    isDestructive: isDestructive(line.text) || isDestructive(run.argv.join(' ')),
  })
  const remedyIn = (runs: readonly CommandRun[]): Omit<Hint, 'id'> | undefined => {
    for (const run of runs.filter((each) => mayShowWait(each, cluster)).slice(0, examinedMax)) {
      const advice = remedyAdvice(kubectlRun(sceneOf(run)))
      if (advice) return { machine, commandId: run.commandId, topic: advice.topic, text: withFullStop(advice.text) }
    }
    return undefined
  }
  // For a wait that timed out, the useful fact is what the object was waiting for.
  const awaited = remedyIn(line.runs.filter(({ argv, exitCode }) => exitCode !== 0 && argv.includes('wait')))
  if (awaited) return awaited
  const fileOf = ({ cwd }: CommandRun, given: string): EditedFile | undefined => {
    const path = given !== '-' && new NodeFiles(line.host.files, cluster.kernel.readings, cwd, onRead).realPath(given)
    return path ? { machine, path } : undefined
  }
  const hintOf = (run: CommandRun, typed: TypedCommand | undefined, advice: Advice): Omit<Hint, 'id'> => {
    const { topic, rule, finding, findingId } = advice
    const place = advice.place && { ...advice.place, file: fileOf(run, advice.place.path) }
    const text = withFullStop(advice.text)
    const correction = typed && correctionOf(line, typed, run, advice)
    const about = { machine, commandId: run.commandId, finding, findingId }
    return { ...about, topic, text, correction, place, rule: rule && withFullStop(rule) }
  }
  // The user may have wanted this effect, so any mistake on the line takes priority.
  let effect: Omit<Hint, 'id'> | undefined
  // What succeeded comes first, because it is often why the rest of the line failed.
  for (const run of line.runs.filter((each) => mayMissAim(each, line)).slice(-succeededMax)) {
    const typed = typedOf(run)
    if (!typed || mayFail(typed)) continue
    const scene = sceneOf(run, typed)
    const advice = shellMistake(scene, { line, commands, typed }) ?? (await missedAim(scene))
    if (advice?.topic === 'effect') effect ??= hintOf(run, typed, advice)
    else if (advice) return hintOf(run, typed, advice)
  }
  for (const run of [...suspects, ...failedBuiltin(line, commands)].slice(0, examinedMax)) {
    const typed = typedOf(run)
    const isExpected = typed ? mayFail(typed) && line.exitCode === 0 : line.exitCode === 0 || !run.exitCode
    if (isExpected || run.client?.error instanceof NotSimulatedError) continue
    const rule = run.exitCode === undefined ? unknownProgram : rules.get(programOf(run.argv))
    const scene = sceneOf(run, typed)
    const advice =
      (run.client && run.exitCode ? emptyVariable(scene) : undefined) ??
      (rule && run.exitCode ? capitalPlaceholder(scene) : undefined) ??
      (await rule?.(scene))
    if (advice) return hintOf(run, typed, advice)
  }
  const logs = line.runs.find(
    ({ argv, exitCode }) => exitCode === 0 && programOf(argv) === 'kubectl' && argv.includes('logs'),
  )
  const filtered = logs && suspects.some((run) => run !== logs) && placeholderLog(kubectlRun(sceneOf(logs)))
  if (filtered) return hintOf(logs, undefined, filtered)
  return remedyIn(line.runs.filter(({ exitCode }) => exitCode === 0)) ?? effect
}

function writesOf({ writes }: FinishedLine, { client }: CommandRun, state: ClusterState): Write[] {
  return writes.flatMap(({ session, resource: at, before, after }, index) => {
    const resource = session === client?.session ? state.resourceAt(at) : undefined
    const { namespace = '', name, uid } = after.metadata
    if (!resource || objectOf(state.snapshot, resource, namespace, name)?.metadata.deletionTimestamp) return []
    const isRewritten = writes
      .slice(index)
      .some((later) => later.session !== session && later.after.metadata.uid === uid)
    return isRewritten ? [] : { resource, before, after }
  })
}

/** Makes up a run for a failed `cd` or `source`. They start no process, so only the line's status shows the failure. */
function failedBuiltin({ exitCode, cwd, runs }: FinishedLine, commands: readonly TypedCommand[]): CommandRun[] {
  const [first] = commands
  const argv = first?.words.map(({ value }) => value.replace(/^~(?=\/|$)/, '/root')) ?? []
  const isBuiltin = ['cd', 'source', '.'].includes(argv[0] ?? '')
  return exitCode !== 0 && runs.length === 0 && isBuiltin
    ? [{ argv, exitCode, cwd: cwd ?? '/root', env: new Map() }]
    : []
}

function correctionOf(
  line: FinishedLine,
  typed: TypedCommand,
  { argv }: CommandRun,
  advice: Advice,
): string | undefined {
  const isSame = advice.machine === undefined && !advice.first && advice.argv?.join('\0') === argv.join('\0')
  if (!advice.argv || isSame) return undefined
  if (/^(?:export|unset)$/.test(advice.argv[0] ?? ''))
    return typed.assignments.length > 0 || line.isRemote || invisible.test(advice.argv.join(' '))
      ? undefined
      : advice.argv.map(quoted).join(' ')
  const over = (machine: string, command: readonly string[]): string[] => ['ssh', machine, ...command.map(quoted)]
  const words = advice.machine === undefined ? advice.argv : over(advice.machine, advice.argv)
  return offered(line, corrected(line.text, typed, argv, words, advice), advice.machine !== undefined)
}

/** Adapts a correction to the terminal where the line began. Drops a correction that could destroy more. */
function offered(line: FinishedLine, local: string | undefined, namesMachine = false): string | undefined {
  if (local === undefined || isMoreDestructive(line.text, local)) return undefined
  if (!line.isRemote || namesMachine) return local
  return `ssh ${quoted(line.host.facts.machine.name)} ${/^[\w ./:=,@+%-]+$/.test(local) ? local : quoted(local)}`
}
