import { button } from '../../branches/branch-story.ts'
import { showView } from '../../support/settled.ts'
import { closePanel, dialogsOf, judgeDialog, runCommand, type Tour } from './tour.ts'

/** A real cluster's bar and dialogs. The lab's own API server stands in for the cluster. */
export async function visitRemote(tour: Tour): Promise<void> {
  const { page, bridge, served, lab, judge } = tour
  const dialog = dialogsOf(page)
  await closePanel(page)
  await showView(page, 'problems')
  await bridge.call('time.setSpeed', { speed: 1 })
  await bridge.call('time.resume', null)
  const { kubeconfig } = served.facts
  const { contexts } = await bridge.call('remote.contexts', { kubeconfig })
  await runCommand(page, 'lab.connect')
  await dialog.getByLabel('Kubeconfig').fill(kubeconfig)
  await button(dialog, 'List contexts').click()
  await judgeDialog(tour, 'lab.connect, with contexts', served.facts.server)

  await bridge.call('remote.connect', { kubeconfig, context: contexts[0]!.name })
  await button(page, 'Allow changes…').waitFor()
  await judge('remote')
  await button(page, 'Allow changes…').click()
  await judgeDialog(tour, 'allow changes')
  await runCommand(page, 'lab.copyNamespace')
  await dialog.getByLabel('Namespace').fill(lab.workload.namespace)
  await judge('dialog lab.copyNamespace')
  await button(dialog, 'Copy').click()
  await judgeDialog(tour, 'lab.copyNamespace, its report', 'is ready')
  await bridge.call('remote.disconnect', {})
  await button(page, 'Disconnect').waitFor({ state: 'detached' })
  await bridge.call('time.pause', null)
}
