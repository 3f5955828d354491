import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { runInSequence } from '../../support/sequence.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { hasDesktop, launchApp, type DesktopApp } from '../support/desktop-app.ts'
import { root } from '../support/lab-process.ts'
import { soon, terminalOf } from './window-controls.ts'

describe.runIf(hasDesktop)('pasting into the desktop app', () => {
  let app: DesktopApp
  let terminal: ReturnType<typeof terminalOf>
  const sample = (name: string) => readFileSync(join(root, `resources/manifests/nginx-${name}.yaml`), 'utf8')
  const review = () => app.page.getByRole('dialog', { name: 'Review pasted text' })
  const warnings = () => review().getByRole('list', { name: 'Warnings' })
  const button = (name: string) => app.page.getByRole('dialog').getByRole('button', { name, exact: true })
  const close = (name: string) =>
    button(name)
      .click()
      .then(() => app.page.getByRole('dialog').waitFor({ state: 'detached' }))
  const paste = (text: string, key: string) => app.writeClipboard(text).then(() => app.press(key))
  const pasteAtPrompt = (text: string) => terminal.focus().then(() => paste(text, 'ctrl+shift+v'))
  const pasteOutside = (text: string, key = 'ctrl+v') =>
    app.page
      .locator('main')
      .focus()
      .then(() => paste(text, key))
  async function newPrompt(): Promise<void> {
    await terminal.focus()
    await app.press('ctrl+c')
    await terminal.shows(/\^C\s+root@\S+#\s*$/)
    await app.press('ctrl+l')
    await terminal.shows(/^root@\S+#\s*$/)
  }

  runInSequence()

  beforeAll(async () => {
    app = await launchApp(['--lab', 'a', '--nodes', '1'])
    terminal = terminalOf(app)
    await terminal.shows('root@controlplane')
  })
  afterAll(() => app?.stop())

  test('at an empty prompt, a manifest opens for review with its warning, and can still be pasted as text', async () => {
    await pasteAtPrompt(sample('service'))
    await warnings().getByText('matches no pod').waitFor()
    await expectAccessible(app.page, '[role=dialog]')
    await close('Paste as text')
    await terminal.shows('targetPort: 80')
    await newPrompt()
  })

  test('outside a field, a fenced manifest is applied and shown on the map', async () => {
    await app.page.evaluate('location.hash = "#/objects"')
    await pasteOutside(`\`\`\`yaml\n${sample('service')}---\n${sample('deployment')}\`\`\``.replaceAll('\n', '\r\n'))
    await review().getByText('Create', { exact: true }).nth(1).waitFor()
    expect(await warnings().count()).toBe(0)
    await close('Apply')
    await expect.poll(() => app.page.url(), soon).toContain('#/map')
    await app.page.locator('main').getByText('3/3').first().waitFor()
  })

  test('a selector that no node has is warned of, and broken YAML names its line', async () => {
    await pasteOutside(sample('node-selector'), 'ctrl+shift+v')
    await warnings().getByText('No node fits the pod').waitFor()
    await paste('apiVersion: v1\nkind: Pod\nmetadata:\n\tname: a\n', 'ctrl+v')
    await app.page.getByText(/^Line 4: .*not tabs/).waitFor()
    await close('Close')
    await pasteOutside(sample('pod'))
    await close('Paste as text')
    await app.page.locator('.xterm textarea:focus').waitFor({ state: 'attached' })
    await terminal.shows('containerPort: 80')
    await newPrompt()
  })

  test('a command goes to the terminal, and so does a manifest for a here-document or a program', async () => {
    await pasteOutside('cat <<EOF')
    await terminal.shows(/cat <<EOF\s*$/)
    await app.press('Return')
    await terminal.shows(/^>\s*$/m)
    await pasteAtPrompt(sample('pod'))
    await terminal.shows('containerPort: 80')
    await newPrompt()
    await app.type('cat > a.yaml\n')
    await terminal.shows(/a\.yaml\n\s*$/)
    await pasteAtPrompt(sample('pod'))
    await terminal.shows('containerPort: 80')
    expect(await app.page.getByRole('dialog').count()).toBe(0)
    await newPrompt()
  })

  test('the palette then tells what is wrong', async () => {
    await app.press('ctrl+shift+k')
    await app.page.getByRole('combobox', { name: 'Search' }).waitFor()
    await paste(sample('node-selector'), 'ctrl+v')
    await close('Apply')
    await app.press('ctrl+shift+k')
    await app.page.getByRole('combobox', { name: 'Search' }).fill('why is nginx pending')
    await app.page.getByRole('option', { name: /No node fits the pod/, selected: true }).waitFor()
    await expectAccessible(app.page, '[role=dialog]')
    await app.press('Return')
    await app.page.getByRole('region', { name: 'Why is it Pending?' }).waitFor()
  })
})
