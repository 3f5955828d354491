import { join } from 'node:path'
import { expect } from 'vitest'
import { until } from '../../../support/until.ts'
import { button, region } from '../../branches/branch-story.ts'
import { firstEvent } from '../../support/bridge-client.ts'
import { orrery } from '../../support/lab-process.ts'
import { showView } from '../../support/settled.ts'
import { dialogsOf, judgeDialog, play, runCommand, type Tour } from './tour.ts'

async function runLabCommand({ served }: Tour, ...words: string[]): Promise<void> {
  expect(await orrery(['lab', ...words], { ORRERY_HOME: served.home })).toMatchObject({ code: 0 })
}

/** The toured lab is ephemeral, so this discards it. */
async function openStoredLab(tour: Tour, name: string): Promise<void> {
  const { page, bridge } = tour
  await runLabCommand(tour, 'create', name, '--spec', 'single')
  await bridge.call('lab.switch', { name })
  await button(page, `Lab ${name}`).waitFor()
  await until('the lab is ready', 300_000, async () => (await firstEvent(bridge, 'lab.state', null)).phase === 'ready')
  await bridge.call('time.pause', null)
  await showView(page, 'problems')
}

/** Labs with checkpoints and with what was deleted, and the import of an exported lab. */
export async function visitCheckpoints(tour: Tour): Promise<void> {
  const { page, bridge, served, judge } = tour
  const name = 'observability-production-eu-west'
  await openStoredLab(tour, name)
  const checkpoints = ['1', '2', '3'].map((last) => `before-the-prometheus-upgrade-${last}`)
  for (const each of checkpoints) await bridge.call('checkpoint.save', { name: each })
  await bridge.call('checkpoint.delete', { name: checkpoints[2]! })
  const file = join(served.home, `${name}.orrery`)
  await runLabCommand(tour, 'export', name, file, '--checkpoint', checkpoints[0]!)

  await runCommand(page, 'lab.deleted')
  await button(region(page, 'Recently deleted'), 'Bring back').first().waitFor()
  await region(page, 'Checkpoints').getByText(checkpoints[1]!).waitFor()
  await judge('dialog lab.checkpoints and lab.deleted')
  for (const opener of ['Restore…', 'Erase…']) {
    await button(dialogsOf(page), opener).first().click()
    await judgeDialog(tour, opener, 'Cancel')
  }
  await button(page.getByRole('listitem', { name, exact: true }), 'Duplicate…').click()
  await judgeDialog(tour, 'lab.manage, with a form')

  await bridge.call('files.open', { paths: [file] })
  await judgeDialog(tour, 'review of a lab', 'Import')
}

/** Orrery builds the start twice more to propose checks, so the exercise is made from a small lab. */
export async function visitExercise(tour: Tour): Promise<void> {
  const { page, bridge, lab, judge } = tour
  const { name } = lab.workload
  const panel = region(page, 'Make an exercise')
  await openStoredLab(tour, 'exercise')
  const start = `kubectl create deployment ${name} --image=nginx; kubectl expose deployment ${name} --port=80 --target-port=81`
  await play(bridge, [start], 20_000)
  await bridge.call('time.resume', null)
  await runCommand(page, 'lab.exercise')
  await panel.getByText('The start is marked').waitFor()
  await play(bridge, [`kubectl patch service ${name} -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'`], 5_000)
  await region(page, 'Your commands').waitFor()
  await judge('exercise, the repair')
  await bridge.call('time.resume', null)
  await button(panel, 'It is repaired').click()
  await panel.getByLabel('Task').waitFor({ timeout: 400_000 })
  await bridge.call('time.pause', null)
  await judge('exercise, its checks')
  await bridge.call('exercise.discard', null)
}
