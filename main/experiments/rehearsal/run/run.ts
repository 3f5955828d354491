import { asSentence } from '../../../../preload/contract/letter-case.ts'
import type { RehearsalRun, ScenarioName } from '../../../../preload/contract/rehearsal.ts'
import { isPodReady } from '../../../api/machinery/pod.ts'
import type { Cluster } from '../../../cluster/cluster.ts'
import { withFullStop } from '../../../text/marked-text.ts'
import { coverageOf, survivorsOf } from '../input/coverage.ts'
import { replicasOf } from '../input/objects.ts'
import { workloadsOf } from '../input/workloads.ts'
import type { RunResult } from '../report/run-result.ts'
import { requestRate } from './observe/connect.ts'
import { checkJobs } from './observe/jobs.ts'
import { Stage } from './observe/stage.ts'
import { Subject, whileProgressing } from './observe/subject.ts'
import { Traffic } from './observe/traffic.ts'
import { deletePod } from './scenarios/delete-pod.ts'
import { drain } from './scenarios/drain.ts'
import { nodeFailure, zoneFailure } from './scenarios/failure.ts'
import { rollingRestart } from './scenarios/rolling-restart.ts'
import { scaleDown } from './scenarios/scale-down.ts'
import type { Scenario } from './scenarios/scenario.ts'
import { upgrade } from './scenarios/upgrade.ts'
import { adapt } from './setup/adapt.ts'
import { installInfrastructure } from './setup/infrastructure.ts'
import { Installer } from './setup/installer.ts'
import { delayEndpoints, usePlaceholders } from './setup/placeholders.ts'

const scenarios: Readonly<Record<Exclude<ScenarioName, 'upgrade'>, Scenario>> = {
  'rolling-restart': rollingRestart,
  'delete-pod': deletePod,
  'scale-down': scaleDown,
  drain,
  'node-failure': nodeFailure,
  'zone-failure': zoneFailure,
}

/** The label of the recorded input that starts a run. Its data is the `RehearsalRun`. */
export const rehearsalLabel = 'rehearsal'

/**
 * Performs one run in a new cluster that was made with `specOf(run)`, `epochOf(run)` and `keysOf(run)`. Call it in the
 * event of an input that is entered right after `cluster.boot()`, before the kernel has run:
 *
 *     cluster.kernel.input(rehearsalLabel, run, () => void performRun(cluster, run))
 *
 * Everything else happens on the virtual clock. A `ReplayPoint` is at `epochOf(run) + pauseAtMs`.
 */
export async function performRun(cluster: Cluster, run: RehearsalRun): Promise<RunResult> {
  const stage = new Stage(cluster, run)
  const objects = adapt(run.objects, run.namespace, stage.assume, run.from)
  const from = run.from && adapt(run.from, run.namespace, stage.assume)
  const all = [...objects, ...(from ?? [])]
  usePlaceholders(stage, all)
  await cluster.ready
  await installInfrastructure(stage, all)
  delayEndpoints(stage)
  const installer = new Installer(stage)
  await installer.release(from ?? objects)
  for (const [key, message] of installer.refused)
    stage.errors.add(`${key.replace(/^\//, '')}${from ? ' of the previous release' : ''} was refused: ${message}`)

  const workloads = workloadsOf(objects, run.namespace)
  const subjects = workloads.map((workload) => new Subject(stage, workload))
  const scenario = run.scenario === 'upgrade' ? upgrade(objects, from!) : scenarios[run.scenario]
  await stage.sleep()
  await Promise.all(subjects.map((subject) => awaitInstall(stage, subject, installer.refused.get(subject.key))))
  for (const [index, subject] of subjects.entries()) {
    if (!subject.isActive) continue
    const isIdle = replicasOf(workloads[index]!.object, objects, run.namespace) === 0 && subject.pods().length === 0
    const reason = isIdle ? 'It has no replicas.' : scenario.skips?.(subject, stage)
    if (reason) subject.result.skipped = reason
  }

  const coverage = coverageOf(run.objects, run.namespace)
  const final = coverage.filter(({ gap }) => !gap)
  const targets = run.from ? survivorsOf(coverageOf(run.from, run.namespace), coverage) : final
  if (targets.some(({ requests }) => requests))
    stage.assume(`Clients send ${requestRate} requests a second to each target, on new connections, and do not retry.`)
  if (subjects.some(({ isActive }) => isActive)) {
    await stage.sleep(Math.max(stage.propagationMs, stage.listeningAt - stage.elapsedMs))
    const traffic = new Traffic(stage, targets)
    await scenario.perform({ stage, traffic, subjects })
    await traffic.expectHealthy(subjects, final)
  }
  await checkJobs(stage, objects)
  return {
    workloads: subjects.map(({ key, result }) =>
      stage.unknownHooks.has(key) ? { ...result, unknownHook: stage.unknownHooks.get(key)! } : result,
    ),
    assumed: [...stage.assumed],
    errors: [...stage.errors],
    unfinishedJobs: stage.unfinishedJobs,
    notes: cluster.kernel.notes.list().entries.map(({ feature, instead }) => ({ feature, instead })),
  }
}

/** Waits until a workload is Ready, or records why it cannot be tested. */
async function awaitInstall(stage: Stage, subject: Subject, refusal: string | undefined): Promise<void> {
  const { result } = subject
  const it = stage.run.from ? 'The previous release' : 'It'
  if (refusal) result.notTested = `${it} could not be installed: ${withFullStop(refusal)}`
  // An upgrade adds it.
  else if (!subject.live) return
  else if (!(await whileProgressing(stage, [subject], () => subject.isSettled()))) {
    const { text, messages, isUnschedulable } = subject.obstacle()
    // With some replicas running, the cluster suits the pod, and the workload's own rules keep the others out.
    if (isUnschedulable && !stage.run.from && subject.pods().some(isPodReady))
      subject.report('unschedulable', 'Not every replica can be scheduled', asSentence(text), messages)
    result.notTested ??= `${it} never became ready: ${text}`
  } else if (subject.desired === 0 && subject.id.kind === 'DaemonSet') result.notTested = 'It selects no node.'
}
