import type { Finding, RehearsalCell } from '../../../preload/contract/rehearsal.ts'
import type { ReplayFile } from '../../../preload/contract/replay-file.ts'
import { specOf } from '../../experiments/rehearsal/input/cluster-spec.ts'
import { Lab, type LabOptions } from '../lifecycle/lab.ts'
import { rehearse } from './rehearse.ts'

export interface FoundMoment {
  readonly pauseAtMs: number
  readonly text: string
  /** Set if the run differs from the one that the file was saved from. */
  readonly difference?: string
}

/** Runs the file's run to its end, because the release that wrote the file may have simulated it differently. */
export async function findMoment(
  file: ReplayFile,
  { product, release, signal }: { product: string; release: string; signal?: AbortSignal },
): Promise<FoundMoment> {
  const { scenario, seed, ...input } = file.run
  const report = await rehearse(
    { ...input, scenarios: [scenario], seeds: [seed], fixes: false },
    { product, signal, workers: 1 },
  )
  const { kind, namespace, name } = file.workload
  const isOwn = ({ workload }: Finding | RehearsalCell): boolean =>
    workload.kind === kind && workload.namespace === namespace && workload.name === name
  const cell = report.cells.find(isOwn)
  const finding = savedFinding(file, report.findings.filter(isOwn))
  const point = finding?.replay ?? cell?.replay
  if (!point) throw new Error(`its scenario does not run in Orrery ${release}: ${cell?.reason ?? 'not tested'}`)
  const isGone = file.finding !== undefined && !finding
  const moment = { pauseAtMs: point.pauseAtMs, text: point.text }
  if (!isGone && point.pauseAtMs === file.pauseAtMs) return moment
  const cause =
    file.release === release
      ? 'This run differs from the one that the file describes'
      : `Orrery ${file.release} saved this file, and ${release} simulates the run differently`
  return { ...moment, difference: `${cause}: ${isGone ? 'the finding does not occur' : 'the moment was found anew'}.` }
}

/** The file's finding among those of its workload. Release 0.4.0 saved a lasting outage as lost requests. */
export function savedFinding(
  { finding, pauseAtMs }: Pick<ReplayFile, 'finding' | 'pauseAtMs'>,
  findings: readonly Finding[],
): Finding | undefined {
  const kinds = finding?.kind === 'lost-requests' ? [finding.kind, 'lasting-outage'] : [finding?.kind]
  const alike = kinds.flatMap((kind) => findings.filter((each) => each.kind === kind))
  return (
    alike.find(({ title }) => title === finding?.title) ??
    alike.find(({ replay }) => replay.pauseAtMs === pauseAtMs) ??
    alike[0]
  )
}

/** A lab for a replay, with the host settings of the user's and none of its permissions. */
export function replayLab({ run }: ReplayFile, own: LabOptions): Lab {
  const { home, product, host, downloads } = own
  return new Lab({
    name: 'replay',
    spec: specOf(run),
    home,
    product,
    host,
    downloads,
    ephemeral: true,
    port: 0,
    speed: 1,
    launchedAt: Date.now(),
    unknownImages: 'fail',
    replay: true,
  })
}
