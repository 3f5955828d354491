import { join } from 'node:path'
import { region } from '../../branches/branch-story.ts'
import { writeLesson } from '../../lessons/undo-lesson.ts'
import { inspect } from '../../objects/inspector-page.ts'
import { shownSide } from '../../support/frame.ts'
import { showView } from '../../support/settled.ts'
import { closePanel, judgeDialog, play, runCommand, type Tour } from './tour.ts'

/** Compare and the branch's dialogs, with a branch in which the workload has lost its pods under traffic. */
export async function visitBranch(tour: Tour): Promise<void> {
  const { page, bridge, lab, judge } = tour
  const { namespace, name } = lab.workload
  await bridge.call('time.resume', null)
  const { id } = await bridge.call('traffic.start', { target: { kind: 'Service', namespace, name }, rate: 2 })
  await play(bridge, [], 3_000)
  await runCommand(page, 'branch.here')
  // A branch replays all that the lab has done.
  await shownSide(page, 'Branch').waitFor({ timeout: 600_000 })
  await play(bridge, [`kubectl scale -n ${namespace} deployment/${name} --replicas=0`], 15_000)
  // The comparison covers only the time that both labs have reached.
  const { now } = await bridge.call('branch.compare', {})
  await bridge.call('branch.show', { side: 'original' })
  await bridge.call('time.step', { durationMs: now.branch - now.original })
  await bridge.call('branch.show', { side: 'branch' })
  await shownSide(page, 'Branch').waitFor()

  await inspect(page, 'services', name)
  await showView(page, 'compare')
  await region(page, 'Objects').getByText('replicas:').first().waitFor()
  await judge('compare, with the panel')
  await closePanel(page)
  await judge('compare')
  for (const command of ['branch.keep', 'branch.kubeconfig', 'branch.discard', 'branch.here'] as const)
    await runCommand(page, command).then(() => judgeDialog(tour, command))
  await bridge.call('branch.discard', null)
  await region(page, 'Branch').waitFor({ state: 'detached' })
  await bridge.call('traffic.remove', { id })
}

/** Only a lesson goes back. */
export async function visitGoBack(tour: Tour): Promise<void> {
  const { page, bridge, served, lab } = tour
  await bridge.call('lesson.open', { folder: writeLesson(join(served.home, 'undo-lesson')) })
  await page.getByText('Create the ConfigMap one.').waitFor()
  await page.locator('.xterm-rows:visible', { hasText: 'root@' }).waitFor()
  const lines = Array.from({ length: 12 }, (_, index) => `kubectl create configmap ${lab.workload.name}-rules-${index}`)
  await play(bridge, lines, 1_000)
  await runCommand(page, 'branch.goBack')
  await judgeDialog(tour, 'branch.goBack', 'rules-11')
  await bridge.call('lesson.close', null)
}
