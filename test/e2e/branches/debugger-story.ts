import type { Page } from 'playwright-core'
import { button, runInPalette, typeCommand } from './branch-story.ts'
import { settled } from '../support/settled.ts'

const heldLoops = ['kubelet/worker-1', 'scheduler', 'replicaset-controller', 'deployment-controller']

/**
 * Takes the sample Deployment from `kubectl apply` to Running by steps alone, in a lab whose pods can go only to
 * worker-1. Calls `reached` after each stage.
 */
export async function playDebuggerStory(page: Page, reached: (stage: string) => Promise<void>): Promise<void> {
  const panel = page.getByRole('region', { name: 'Hold', exact: true })
  const wrote = panel.getByRole('group', { name: 'Wrote' })
  const ownItems = panel.getByRole('group', { name: 'Waiting items' }).getByRole('button', { name: /^nginx/ })
  async function step(result: RegExp): Promise<void> {
    await ownItems.first().waitFor()
    await button(page, 'Step').click()
    await wrote.getByText(result).first().waitFor()
  }
  async function follow(title: string): Promise<void> {
    await button(page, `Go to the ${title}`).click()
    await panel.getByRole('group', { name: 'Next step' }).waitFor()
  }

  for (const [index, loop] of heldLoops.entries()) {
    await runInPalette(page, `Hold ${loop}`)
    await button(page, `${index + 1} held`).waitFor()
  }
  await typeCommand(page, 'kubectl apply -f nginx-deployment.yaml', 'created')
  await ownItems.waitFor()
  await reached('applied')
  await step(/Created ReplicaSet/)
  await reached('deployment')

  await follow('ReplicaSet controller')
  await step(/Created 3 Pods/)
  await reached('replicaset')

  await follow('scheduler')
  await button(page, 'Bind here').first().waitFor()
  await reached('unscheduled')
  for (const left of ['2 waiting', '1 waiting', 'Nothing waits']) {
    await step(/binding of Pod/)
    await panel.getByText(left).waitFor()
  }
  await reached('scheduled')

  await follow('kubelet on worker-1')
  await reached('assigned')
  await step(/StartContainer/)
  await reached('started')
  const ready = page.locator('[data-part=lanes] > *', { hasText: /nginx-deployment.*Ready/s })
  for (let steps = 0; steps < 30 && (await ready.count()) < 3; steps++) {
    await ownItems.or(ready.nth(2)).first().waitFor()
    if ((await ownItems.count()) > 0) await step(/./)
    await settled(page)
  }
  await reached('running')
}
