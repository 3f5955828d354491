import type { Worker } from 'playwright-core'
import { describe, expect, onTestFinished, test } from 'vitest'
import { chromiumPath } from '../support/browser.ts'
import { serveSite } from './support/static-server.ts'
import { button, drop, lessonFile, run, sees, useVisitor } from './support/visitor.ts'

describe.runIf(chromiumPath)('links and files', { timeout: 240_000 }, () => {
  const visit = useVisitor()

  test('an id opens a lesson, the address follows the open one, and dropped files open', async () => {
    const { page, site } = await visit()
    await page.goto(`${site.url}?lesson=tasks/first-pod#/map`)
    await run(page, 'kubectl get nodes', 'Ready')
    await drop(page, 'a.yaml', Buffer.from('{ apiVersion: v1, kind: ConfigMap, metadata: { name: dropped } }'))
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^Apply/ })
      .click()
    await run(page, 'kubectl get cm -o name', 'configmap/dropped')
    expect(new URL(page.url()).search).toBe('?lesson=tasks/first-pod')

    await page.evaluate(() => (location.hash = '#/lessons'))
    await drop(page, 'b.orrery-lesson', lessonFile('Dropped'))
    await button(page, 'Start lesson').click()
    await sees(page, 'Create the file.')
    expect(new URL(page.url()).search).toBe('')
    await page.goBack()
    await expect.poll(() => new URL(page.url()).search).toBe('')
  })

  test('a teacher’s file opens, and a reload asks only after work, and continues it', async () => {
    const { page, site } = await visit({ 'class/Übung 1.orrery-lesson': lessonFile('Week 1') })
    const questions: string[] = []
    page.on('dialog', (dialog) => {
      questions.push(dialog.type())
      void dialog.accept()
    })
    await page.goto(`${site.url}?lesson=class/Übung 1.orrery-lesson`)
    await page.locator('.xterm-rows').getByText('controlplane').first().waitFor()
    await page.getByText('Create the file.').click()
    await page.reload()
    expect(questions).toEqual([])
    await run(page, 'kubectl create cm kept', 'configmap/kept created')
    await page.reload()
    expect(questions).toEqual(['beforeunload'])
    await sees(page, 'Continued where you stopped')
    await run(page, 'kubectl get cm -o name', 'configmap/kept')
  })

  test('a bad link says why, and Orrery opens without it', async () => {
    const { page, site } = await visit({ 'cut.orrery-lesson': lessonFile('Cut').slice(0, 200) })
    for (const [link, reason] of [
      ['tasks/none', 'There is no lesson "tasks/none".'],
      ['<b>.orrery-lesson', 'This site has no file /courses/orrery/<b>.orrery-lesson.'],
      ['cut.orrery-lesson', 'cut.orrery-lesson: it is damaged, or was not copied whole'],
    ]) {
      await page.goto(`${site.url}?lesson=${link}`)
      await sees(page, 'The link’s lesson did not open')
      expect(await page.locator('#screen p').innerText()).toBe(reason)
    }
    await button(page, 'Continue without it').click()
    await sees(page, '4/4')
    await run(page, 'kubectl get nodes', 'Ready')
    expect(new URL(page.url()).search).toBe('')
  })

  test('no lesson and no worker reaches another origin', async () => {
    const other = await serveSite()
    onTestFinished(() => other.stop())
    const { url } = other
    const text = `Look: ![a](${url}a.png) <img src="${url}b.png" srcset="${url}c.png"> [a link](${url}d)
<script src="${url}e.js"></script><iframe src="${url}f"></iframe><link rel="prefetch" href="${url}g">
<meta http-equiv="refresh" content="0;url=${url}h"><p style="background: url(${url}i)">The end.</p>`
    const webhook = {
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'ValidatingWebhookConfiguration',
      metadata: { name: 'outside' },
      webhooks: [
        {
          name: 'outside.orrery.test',
          admissionReviewVersions: ['v1'],
          sideEffects: 'None',
          clientConfig: { url: url.replace('http', 'https') },
          rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['secrets'] }],
        },
      ],
    }
    const setup = `curl ${url}; wget -t 1 ${url}; kubectl apply -f ${url}j.yaml; helm repo add k ${url}; git clone ${url}l.git
kubectl run m --image=${new URL(url).host}/m; echo '${JSON.stringify(webhook)}' | kubectl apply -f -`
    const { page, site } = await visit({ 'a.orrery-lesson': lessonFile('Outside', text, setup) })
    await page.goto(`${site.url}?lesson=a.orrery-lesson`)
    await sees(page, 'The end.')
    await run(
      page,
      'until kubectl get validatingwebhookconfigurations outside; do sleep 1; done; sleep 1; kubectl create secret generic a',
      'failed calling webhook',
    )

    await page.getByText('Application', { exact: true }).click()
    const names = (): Promise<string[]> => Promise.all(page.workers().map((worker) => worker.evaluate(() => self.name)))
    await expect.poll(names, { timeout: 60_000 }).toEqual(expect.arrayContaining(['', 'worker', 'application']))
    const reaches = (target: string): string => `fetch('${target}', { mode: 'no-cors' }).then(() => true, () => false)`
    const scopes: Pick<Worker, 'evaluate'>[] = [page, ...page.workers()]
    for (const scope of scopes) {
      expect(await scope.evaluate(reaches(site.url))).toBe(true)
      expect(await scope.evaluate(reaches(url))).toBe(false)
    }
    expect(other.connections).toBe(0)
  })
})
