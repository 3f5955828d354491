import { join } from 'node:path'
import type { StdioServerParameters } from '@modelcontextprotocol/client/stdio'
import { expect, onTestFinished, test } from 'vitest'
import { until } from '../../support/until.ts'
import { hasDesktop, launchApp } from '../support/desktop-app.ts'
import { root } from '../support/lab-process.ts'
import { connectMcp, sampleCalls } from '../support/mcp-client.ts'

test.runIf(hasDesktop)(
  'the copied configuration serves every tool, and the user stays in charge',
  async () => {
    const app = await launchApp(['--spec=single'], { screen: '1366x768' })
    onTestFinished(() => app.stop())
    const { page } = app
    const picture = (name: string) => page.screenshot({ path: join(root, `test-results/assistant/${name}.png`) })
    await page.locator('.xterm-rows', { hasText: 'root@controlplane' }).waitFor()
    await page.evaluate("location.hash = '#/settings'")
    await page.getByRole('radio', { name: 'Read, and try commands on a copy' }).check()
    await page.getByRole('button', { name: 'Copy configuration' }).click()
    await picture('settings')
    const { mcpServers } = JSON.parse(await app.readClipboard()) as { mcpServers: { orrery: StdioServerParameters } }
    const { client, call, kubectl } = await connectMcp(mcpServers.orrery)
    onTestFinished(() => client.close())

    for (const sample of Object.entries(sampleCalls)) await call(...sample)
    expect(await call('window')).toContain('Scheduler')
    await page.locator('.xterm-rows', { hasText: sampleCalls.suggest_command.command }).waitFor()
    expect(await page.locator('.xterm :focus').count()).toBe(0)
    await expect(call('suggest_command', { command: 'ls' })).rejects.toThrow('empty prompt')
    expect(await kubectl('get namespaces')).not.toMatch(/suggested|tried/)
    await page.locator('.xterm').click()
    await app.press('Return')
    await until('the command', 30_000, async () => (await call('recent_commands')).includes('suggested created'))

    const story = /story ([\w-]+)\n\$/.exec(await call('recent_commands'))![1]
    await call('show', { story })
    await call('show', { object: 'Node//controlplane' })
    expect(await call('window')).toMatch(new RegExp(`Node//controlplane.*${story}`, 's'))
    expect(await call('window')).toContain('prompt is on controlplane')
    expect(await call('suggest_command', { command: 'kubectl get pods' })).toContain('prompt of controlplane')
    await page.getByRole('button', { name: 'Assistant typed a command' }).waitFor()
    await picture('shown')
    await page.getByRole('button', { name: 'New shell on this computer' }).click()
    await page.getByRole('tab', { name: /This computer/ }).waitFor()
    await page.locator('.on-host .xterm :focus').waitFor({ state: 'attached' })
    await expect(call('suggest_command', { command: 'ls' })).rejects.toThrow('empty prompt')

    await app.relaunch()
    await app.page.locator('.xterm-rows', { hasText: 'root@controlplane' }).waitFor()
    await call('manual', sampleCalls.manual)
    await app.page.getByRole('button', { name: 'Assistant', exact: true }).click()
    const dialog = app.page.getByRole('dialog', { name: 'Assistant' })
    expect(await dialog.innerText()).toMatch(/Test assistant.*connect an assistant/s)
    await dialog.getByRole('radio', { name: 'Off' }).check()
    await until('a refusal', 10_000, () =>
      kubectl('get pods').then(
        () => false,
        () => true,
      ),
    )
    await app.page.screenshot({ path: join(root, 'test-results/assistant/log.png') })
    await app.press('Escape')
    const chip = app.page.getByRole('button', { name: 'Assistant off' })
    await chip.waitFor()
    await client.close()
    await chip.waitFor({ state: 'detached' })
  },
  230_000,
)
