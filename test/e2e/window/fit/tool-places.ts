import { button, runInPalette } from '../../branches/branch-story.ts'
import { connectMcp, mcpServer } from '../../support/mcp-client.ts'
import { showView } from '../../support/settled.ts'
import { closePanel, judgeDialog, play, runCommand, type Tour } from './tour.ts'

async function visitAssistant(tour: Tour): Promise<void> {
  const { page, bridge, served, lab } = tour
  await bridge.call('settings.set', { assistant: 'read' })
  await bridge.call('time.resume', null)
  // An ephemeral lab is found by its kubeconfig.
  const env = { ORRERY_HOME: served.home, KUBECONFIG: served.facts.kubeconfig }
  const { client, kubectl } = await connectMcp({ ...mcpServer(served.home), env })
  try {
    for (const kind of ['deployment', 'service', 'endpoints'])
      await kubectl(`get ${kind} --namespace ${lab.workload.namespace} ${lab.workload.name} --output wide`)
    await bridge.call('time.pause', null)
    await button(page, 'Assistant').click()
    await judgeDialog(tour, 'assistant', lab.workload.name)
  } finally {
    await client.close()
  }
}

/** Rehearse, the output reader, the assistant's log, the add-ons and a picture of Help. */
export async function visitTools(tour: Tour): Promise<void> {
  const { page, bridge, lab, judge } = tour
  await closePanel(page)
  await showView(page, 'problems')
  await play(bridge, ['kubectl get pods -A -o wide'], 1_000)
  await runCommand(page, 'terminal.output')
  await judgeDialog(tour, 'output reader')

  await bridge.call('time.resume', null)
  await runInPalette(page, `Rehearse namespace ${lab.workload.namespace}`)
  await page.getByText(/^Copies \d+ objects/).waitFor()
  await bridge.call('time.pause', null)
  await judgeDialog(tour, 'rehearse')

  await visitAssistant(tour)

  await runCommand(page, 'lab.addons')
  await page.getByRole('main').getByText('Gateway API', { exact: true }).waitFor()
  await judge('add-ons')

  await showView(page, 'manual/first-application')
  await button(page, /^A new lab/).click()
  await judgeDialog(tour, 'picture of Help')
  await closePanel(page)
}
