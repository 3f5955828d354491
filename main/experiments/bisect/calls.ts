import type { HistoryGap, Undo } from '../../../preload/contract/bisect.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { labReport } from '../../cluster/lab-problems.ts'
import { labSnapshot } from '../../cluster/lab-snapshot.ts'
import { observedCluster } from '../../cluster/observed-cluster.ts'
import { fixOf } from '../../explain/diagnosis/brief.ts'
import { restartOf } from '../../explain/diagnosis/history/undo.ts'
import { offerable } from '../../explain/diagnosis/offered-commands.ts'
import { problemId } from '../../explain/diagnosis/problems.ts'
import { maskOf } from '../../explain/diagnosis/secret-masking.ts'
import type { Snapshot } from '../../explain/diagnosis/snapshot.ts'
import { keyOf } from '../../explain/objects/object.ts'
import type { Command } from '../../explain/observer/history/command.ts'
import { commandText } from '../../text/shell-command.ts'
import type { BisectCalls, Symptom } from './bridge.ts'
import { describe } from './describe.ts'
import { fileUndo, signalUndo, unitRestarts, unitUndo } from './node-undo.ts'
import { objectUndo, revisionsOf } from './object-undo.ts'
import { entriesOf, readSymptom, symptomOf, type Entry } from './symptom.ts'

/** Answers a search's questions about one cluster: the lab, or a branch of it. */
export function bisectCalls(cluster: Cluster): BisectCalls {
  const { log, recorders } = cluster.observer
  const changes = log.changes.list
  const withIds = (ids: readonly number[]): Command[] => changes.filter(({ changeId }) => ids.includes(changeId))
  const nodes = (): ReturnType<typeof observedCluster>['nodes'] => observedCluster(cluster).nodes

  function undoOf(chosen: readonly Command[], snapshot: Snapshot): Undo {
    const whole = chosen.filter(({ lostEffects }) => !lostEffects)
    const recoveries = whole.flatMap(({ recovery }) => recovery ?? []).reverse()
    const commands = [
      ...fileUndo(whole, changes, nodes()),
      ...whole.toReversed().flatMap((change) => [...unitUndo(change), ...signalUndo(change)]),
      ...objectUndo(revisionsOf(whole, cluster.load.objects), snapshot),
    ]
    return { recoveries, commands }
  }

  function gapOf(): HistoryGap | undefined {
    const [first] = changes
    if (first && first.changeId > 0) return { reason: 'limit', until: first.before.time }
    const { isNew, recordsSince } = observedCluster(cluster)
    return isNew ? undefined : { reason: 'restart', until: recordsSince }
  }

  function commandAt(time: number): string | undefined {
    const run = log.clientAt(time)
    if (!run) return undefined
    // Only its line has what it read from a pipe.
    const line = run.argv.includes('-') ? run.line?.text : commandText({ words: run.argv })
    return line && commandText({ node: run.machine, script: `${commandText({ words: ['cd', run.cwd] })} && ${line}` })
  }

  function listed(findingId: string): { entry: Entry; symptom: Symptom; snapshot: Snapshot } | undefined {
    const { report, snapshot } = labReport(cluster)
    const entries = entriesOf(report)
    // The inspector shows an object's own finding, which Problems may list under another.
    const entry =
      entries.find(({ id }) => id === findingId) ??
      entries.find(({ members }) => members.some(({ diagnosis }) => problemId(diagnosis) === findingId))
    return entry && { entry, symptom: symptomOf(entry, entries, snapshot, commandAt), snapshot }
  }

  return {
    'bisect.symptom': ({ findingId }) => listed(findingId)?.symptom ?? null,
    'bisect.start'({ findingId }) {
      const problem = listed(findingId)
      if (!problem) return null
      const { entry, symptom, snapshot } = problem
      const victims = new Set(symptom.victims.filter(({ isEssential }) => isEssential).map(keyOf))
      const fix = fixOf(entry.finding)
      const runsUnattended = fix.type === 'undo' || fix.type === 'repair'
      return {
        symptom,
        candidates: changes.map((change) => ({
          id: change.changeId,
          before: change.before,
          hasUndo: Object.values(undoOf([change], snapshot)).some(({ length }) => length > 0),
          createsVictim: change.writes.some(({ object, before }) => !before && victims.has(keyOf(object))),
        })),
        gap: gapOf(),
        guess: entry.finding.history?.change?.time ?? symptom.since,
        repair: runsUnattended
          ? fix.commands.map(({ line, hasSecrets, source }) => ({
              ...(source ?? { words: ['bash', '-c', line] }),
              hasSecrets,
            }))
          : undefined,
      }
    },
    'bisect.read'({ symptom, since }) {
      const { report, snapshot } = labReport(cluster)
      return readSymptom(symptom, since, entriesOf(report), snapshot)
    },
    'bisect.undo'({ ids }) {
      const snapshot = labSnapshot(cluster)
      const undo = undoOf(withIds(ids), snapshot)
      const masked = maskOf(snapshot)
      return { ...undo, commands: undo.commands.map((command) => offerable(command, snapshot, masked)) }
    },
    'bisect.restart'({ symptom, ids }) {
      const snapshot = labSnapshot(cluster)
      const written = withIds(ids).flatMap(({ writes }) => writes.map(({ object }) => object))
      const objects = new Set([...symptom.victims, ...written].flatMap((each) => snapshot.find(each) ?? []))
      return [...unitRestarts(withIds(ids), nodes()), ...restartOf([...objects], snapshot)]
    },
    'bisect.describe'({ id }) {
      const [change] = withIds([id])
      if (!change) return null
      const stories = recorders?.history.commands
      // A manifest's edit gets a story once the kubelet acts on it.
      const story =
        stories?.get(change.story.id) ??
        stories?.list().find(({ origin, startedAt }) => origin === 'fault' && startedAt === change.before.time)
      return { ...describe(change, changes, nodes(), maskOf(labSnapshot(cluster))), story: story?.id }
    },
  }
}
