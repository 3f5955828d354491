import { stripVTControlCharacters } from 'node:util'
import type { Story } from '../../../../../preload/contract/story.ts'
import type { Cluster } from '../../../../cluster/cluster.ts'
import { storySnapshots } from '../../../../cluster/lab-snapshot.ts'
import { consoleLabel, ConsoleSessions, type ConsoleInput } from '../../../../cluster/console/console-sessions.ts'
import { withHeadlessCluster } from '../../../../cluster/console/headless-cluster.node.ts'
import { onFinishedCommand, type FinishedCommand } from '../../../../node-commands/host/finished-commands.ts'
import { tellStory } from '../../../../explain/story/story.ts'
import { demonstratedStory } from '../../../../../preload/contract/quiz.ts'
import { LessonRunner } from '../../runner/runner.ts'
import { demonstrationOf } from '../demonstration.ts'
import type { Question } from '../question.ts'

/** The helpers of a `proof`, beside those of lesson.sh. */
const helpers = String.raw`
. /opt/orrery/lesson.sh
# shown REGEX [COUNT]: the terminal printed such a line, or exactly COUNT of them.
shown() { local count=$(grep -Ec -- "$1" <<< "$SHOWN"); if [ $# = 2 ]; then ((count == $2)); else ((count > 0)); fi; }
stopped() { not prints . crictl ps -q --name "^$1\$"; }
listing() { kubectl get pods --request-timeout=3s -o json | jq -r '.items[] | [.metadata.name, .metadata.uid, .status.containerStatuses[]?.containerID] | join(" ")'; }
kept() { [ -s /tmp/before ] && ! cut -d' ' -f"$1" /tmp/before | grep -Fxvf <(listing | cut -d' ' -f"$1"; echo); }
# The pods that the setup left are still there, or even their containers, or none of their names is.
same_pods() { kept 1-2; }
same_containers() { kept 1-; }
new_names() { [ -s /tmp/before ] && ! listing | cut -d' ' -f1 | grep -Fxf <(cut -d' ' -f1 /tmp/before); }
`
const cleanUp = `kubectl delete namespace team --ignore-not-found
kubectl delete deployments,statefulsets,cronjobs,jobs,ingresses,secrets --all --cascade=foreground
kubectl delete pods,persistentvolumeclaims,events --all
kubectl delete services,configmaps --field-selector metadata.name!=kubernetes,metadata.name!=kube-root-ca.crt`

export interface Proof {
  readonly faults: readonly string[]
  readonly output: string
  readonly story?: Story
}

/** Runs demonstrations as the window does, one after another in one cluster, and judges each by its `proof`. */
export function prove(questions: readonly Question[]): Promise<Proof[]> {
  let cluster: Cluster
  const first = demonstrationOf(questions[0]!)
  return withHeadlessCluster(
    first.spec,
    async (run) => {
      const runner = new LessonRunner(run)
      await runner.install(first)
      const sessions = new ConsoleSessions(cluster)
      const proofs: Proof[] = []
      for (const [index, question] of questions.entries()) {
        if (index > 0) await runner.script(cleanUp)
        const enter = (input: ConsoleInput): void =>
          cluster.inputs.enter(consoleLabel, input, () => sessions.apply(input))
        const { faults, ...seen } = await proveOne(question, cluster, runner, enter, index + 1)
        proofs.push({ ...seen, faults: faults.map((fault) => `${question.id}: ${fault}`) })
      }
      return proofs
    },
    undefined,
    (booted) => (cluster = booted),
  )
}

async function proveOne(
  question: Question,
  cluster: Cluster,
  runner: LessonRunner,
  enter: (input: ConsoleInput) => void,
  id: number,
): Promise<Proof> {
  const { kernel, observer } = cluster
  const { run, wait, look, proof } = question
  const startedAt = kernel.now()
  const { error } = await runner.setUp(demonstrationOf(question).steps[0])
  if (error) return { faults: [error], output: '' }
  await runner.script(`${helpers}\nlisting > /tmp/before`)
  const judge = (output: string) =>
    runner.script(
      `${helpers}\n${proof
        .split('\n')
        .map((line, at) => `{ ${line}; } >/dev/null || { echo line ${at + 1}; exit 1; }`)
        .join('\n')}`,
      600,
      true,
      [`SHOWN=${output}`],
    )

  const faults: string[] = []
  const unchanged = look ? (await runner.script(look)).output : ''
  if ((await judge(unchanged)).exitCode === 0) faults.push('the proof holds without the command')

  const finished: FinishedCommand[] = []
  const stop = onFinishedCommand(kernel, (command) => [run, look].includes(command.text) && finished.push(command))
  const type = async (line: string, seconds: number): Promise<void> => {
    enter({ type: 'input', id, bytes: Buffer.from(`${line}\r`).toString('base64') })
    await runner.skip(seconds)
    if (finished.at(-1)?.text !== line) faults.push(`${line} did not end in ${seconds} s`)
  }
  const earlier = new Set(observer.history.commands.list().map(({ id }) => id))
  enter({ type: 'open', id, machine: '', tty: true, stdin: true, columns: 200 })
  await runner.skip(1)
  await type(run, wait)
  const command = demonstratedStory(observer.history.commands.list().filter(({ id }) => !earlier.has(id)))
  if (look) await type(look, 4)
  stop()
  enter({ type: 'close', id })

  const subject = command && ({ type: 'command', id: command.id } as const)
  const story = subject && tellStory(observer.history, { subject, deltas: false, board: true }, storySnapshots(cluster))
  if (!story?.chapters.length) faults.push('has no story')
  const output = stripVTControlCharacters(finished.map((each) => each.output).join('\n')).replaceAll('\r', '')
  const verdict = await judge(output)
  if (verdict.exitCode !== 0) faults.push(`the proof fails (${verdict.output}) after:\n${output}`)
  for (const { feature, lastAt } of kernel.notes.list().entries)
    if (lastAt > startedAt) faults.push(`needs ${feature}, which is not simulated`)
  return { faults, output, story }
}
