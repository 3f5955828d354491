import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { launchBrowser } from '../support/browser.ts'
import { orrery, startLab, type LabProcess } from '../support/lab-process.ts'

describe('checkpoints of a running lab', { timeout: 180_000 }, () => {
  let lab: LabProcess
  const path = (...parts: string[]) => join(lab.home, 'labs', ...parts)
  const cli = (line: string) => orrery(['lab', ...line.split(' ')], { ORRERY_HOME: lab.home })
  const shell = async (line: string, name = 'a') => {
    const { stdout, stderr } = await orrery(['ssh', 'controlplane', line], {
      ORRERY_CONSOLE: path(name, 'console.json'),
    })
    return stdout + stderr
  }
  const write = (text: string) =>
    shell(`echo ${text} | tee /srv/file > ~/workspace/file; kubectl create secret generic ${text}`)
  const read = (name?: string) => shell('cat /srv/file ~/workspace/file; kubectl get secrets -o name', name)

  beforeAll(async () => {
    lab = await startLab(['--lab', 'a', '--spec', 'single', '--no-open'])
  })
  afterAll(() => lab?.stop())

  test('the CLI saves and restores, and earlier watches must relist', async () => {
    await write('one')
    expect(await cli('save a first')).toMatchObject({ code: 0, stderr: '' })
    expect(await cli('save a first')).toMatchObject({ code: 2, stderr: expect.stringContaining('already exists') })
    await write('two')
    const version = await shell('kubectl get secret two -o jsonpath={.metadata.resourceVersion}')
    const kubeconfig = readFileSync(lab.facts.kubeconfig, 'utf8')
    expect(await cli('restore a first')).toMatchObject({ code: 0, stderr: '' })
    expect(await read()).toBe('one\none\nsecret/one\n')
    expect(readFileSync(lab.facts.kubeconfig, 'utf8')).toBe(kubeconfig)
    const watch = `/api/v1/secrets?watch=1&timeoutSeconds=2&resourceVersion=${version}`
    const { stdout } = await orrery(['kubectl', 'get', '--raw', watch], { KUBECONFIG: lab.facts.kubeconfig })
    expect(stdout).toContain('too old resource version')
  })

  test('the control endpoint needs its token', async () => {
    const { port } = JSON.parse(readFileSync(path('a', 'control.json'), 'utf8'))
    expect((await fetch(`http://127.0.0.1:${port}`, { method: 'POST' })).status).toBe(401)
  })

  test('the window saves, undoes a restore, exports and imports', async ({ onTestFinished }) => {
    const browser = await launchBrowser()
    onTestFinished(() => browser.close())
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' })
    const click = (name: string) => page.getByRole('button', { name, exact: true }).click()
    await page.goto(lab.facts.window!)
    await click('Lab a')
    await click('Save checkpoint')
    await page.getByText('Saved “checkpoint”').waitFor()
    await page.getByRole('group', { name: 'before-restore' }).getByRole('button', { name: 'Restore' }).click()
    await click('Restore')
    await page.getByText('Restored “before-restore”').waitFor()

    const file = join(lab.home, 'My Lab.orrery')
    const chooseFile = async () => {
      const [chooser] = await Promise.all([page.waitForEvent('filechooser'), click('Import…')])
      await chooser.setFiles(file)
    }
    writeFileSync(file, 'not a lab')
    await chooseFile()
    await page.getByText('is not an exported lab').waitFor()
    await page.getByRole('dialog', { name: 'Cannot open My Lab.orrery' }).getByRole('button', { name: 'Close' }).click()
    const [download] = await Promise.all([page.waitForEvent('download'), click('Export lab')])
    await download.saveAs(file)
    await chooseFile()
    await click('Import')
    await page.getByTitle('orrery lab trust my-lab').click()
    await click('Open')
    await expect
      .poll(() => read('my-lab'), { timeout: 60_000, interval: 500 })
      .toBe('two\ntwo\nsecret/one\nsecret/two\n')
  })
})
