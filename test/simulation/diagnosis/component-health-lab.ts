import { expect } from 'vitest'
import { observedCluster } from '../../../main/cluster/observed-cluster.ts'
import { haSpec, standardSpec, withCloud, type ClusterSpec } from '../../../main/cluster/spec/spec.ts'
import { ConsoleSessions } from '../../../main/cluster/console/console-sessions.ts'
import { commandRunner, type CommandResult } from '../../../main/cluster/console/run-command.ts'
import { faultOf } from '../../../main/explain/observer/health/faults/fault.ts'
import { setupOf } from '../../../main/explain/observer/health/setup.ts'
import { Survey } from '../../../main/explain/observer/health/survey.ts'
import type { ComponentFault } from '../../../preload/contract/component-health.ts'
import type { ComponentName } from '../../../preload/contract/components.ts'
import { proseWordCount, sentencesOf } from '../../../main/text/sentences.ts'
import type { Action, ComponentFaultCase } from '../../e2e/dashboards/component-faults.ts'
import { advanceUntil } from '../../support/advance-until.ts'
import { createLab } from '../support/simulated-lab.ts'

/** A booting lab. Each survey is new, as for a window that has just opened. */
export function healthLab(spec: ClusterSpec, { digest = false } = {}) {
  const lab = createLab({ spec, freeze: false, digest })
  const { cluster } = lab
  const { kernel } = cluster
  const observed = observedCluster(cluster)
  const runner = commandRunner(cluster, new ConsoleSessions(cluster))
  const start = (script: string): Promise<CommandResult> =>
    runner({ machine: '', argv: ['bash', '-ec', script], fast: false })
  const run = (script: string): Promise<CommandResult> => kernel.settle(start(script), 900_000)
  const survey = (): Survey => new Survey(observed)
  const unhealthy = (): string[] => {
    const now = survey()
    return Object.values(now.instances)
      .flat()
      .flatMap((each) => {
        const verdict = now.verdictOf(each)
        return verdict ? `${each.component} ${each.name}: ${faultOf(verdict)?.cause ?? 'starting'}` : []
      })
  }
  const waitFor = (what: string, condition: () => boolean, stepMs = 1_000): Promise<void> =>
    advanceUntil(kernel, () => `${what}, with\n${unhealthy().join('\n')}\n`, 400_000, condition, stepMs)
  cluster.boot()
  return {
    ...lab,
    run,
    survey,
    waitFor,
    healthy: () => waitFor('health', () => unhealthy().length === 0),
    setup: (component: ComponentName) => setupOf(observed, survey().instances[component][0]!),
    async perform(actions: readonly Action[]): Promise<void> {
      for (const action of actions)
        if (typeof action === 'string') {
          const { exitCode, output } = await run(action)
          expect(exitCode, output).toBe(0)
        } else cluster.fault(action)
    },
    /** Every fault that is reported while a script runs. */
    async alarmsDuring(script: string): Promise<string[]> {
      const alarms = new Set<string>()
      let result: CommandResult | undefined
      void start(script).then((ended) => (result = ended))
      await waitFor(
        'the script',
        () => {
          for (const line of unhealthy()) if (!line.endsWith(': starting')) alarms.add(line)
          return result !== undefined
        },
        250,
      )
      expect(result!.exitCode, result!.output).toBe(0)
      return [...alarms]
    },
  }
}

/** Breaks a new lab, and checks the cause, that it stays for `holdMs`, the evidence and the repair. */
export async function checkFault(row: ComponentFaultCase, holdMs: number): Promise<void> {
  const lab = healthLab(withCloud((row.ha ? haSpec : standardSpec)('test', 1, 1)))
  const { kernel } = lab.cluster
  await lab.healthy()
  await lab.run('sleep 20')
  const brokenAt = kernel.now()
  await lab.perform(row.break)
  const named = (component: ComponentName): ComponentFault | undefined => {
    const survey = lab.survey()
    return survey.instances[component]
      .map((each) => faultOf(survey.verdictOf(each)))
      .find(
        (fault) => fault && row.cause.test(`${fault.cause} ${fault.consequence} ${fault.error}`.replaceAll('`', '')),
      )
  }
  await lab.waitFor(String(row.cause), () => row.components.every(named))
  const fault = named(row.components[0]!)!
  const foundAt = kernel.now()
  for (const sentence of sentencesOf(fault.cause))
    expect.soft(proseWordCount(sentence), sentence).toBeLessThanOrEqual(30)
  // API timestamps have whole seconds.
  expect.soft(fault.since).toBeGreaterThan(brokenAt - 1_000)
  expect
    .soft(
      lab
        .survey()
        .view()
        .problems.map((each) => each.fault.cause),
    )
    .toContain(fault.cause)
  const command = fault.next.command
  const { output } = await lab.run(command)
  expect.soft(row.evidence.test(output), `${command}\n${output.slice(-600)}`).toBe(true)
  const lapses = new Set<string>()
  await lab.waitFor('time to pass', () => {
    if (!named(row.components[0]!)) lapses.add(lab.survey().view().problems[0]?.fault.cause ?? 'healthy')
    return kernel.now() - foundAt >= holdMs
  })
  expect.soft([...lapses].slice(0, 4).join('\n')).toBe('')
  await lab.perform(row.repair)
  await lab.healthy()
}
