/** A beginner's first commands, in a laptop's window. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Scene } from './scene.ts'
import { follow, readChaptersOnMap, readMap, readPopover, readStages, readSteps, readStory } from './walks.ts'
import { click, go, inspect, inspector, page, readMenu, runCommand, transcript } from './window.ts'

export const small: Scene = {
  flags: [],
  files: { 'chatty.yaml': readFileSync(join(import.meta.dirname, 'chatty.yaml'), 'utf8') },
  inputs: [
    [60, 'kubectl create deployment web --image=nginx:1.27 --replicas=4'],
    [80, 'kubectl expose deployment web --port=8080 --target-port=80'],
    [90, 'kubectl apply -f chatty.yaml'],
    [130, 'kubectl exec chatty -c orders -- wget -qO /dev/null web:8080'],
    [140, 'kubectl scale deployment web --replicas=3'],
    [150, 'kubectl delete --wait=false $(kubectl get pods -l app=web -o name | head -1)'],
    [160, 'kubectl run typo --image=nginx:1.277 --labels=app=web'],
    [170, `kubectl run picky --image=nginx:1.27 --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`],
    [180, 'kubectl cordon worker-3'],
    [190, 'kubectl get deployment wbe'],
  ],
  endSecond: 230,
  mistake: /Error from server \(NotFound\): deployments.apps "wbe" not found/,
}

const body = `${inspector} .inspector > .parts > .body`
const closeInspector = (): Promise<void> => click('[aria-label="Close the inspector"]')

export function smallViews(): void {
  transcript('map-small', async (reader) => {
    await readMap(reader, 'cluster')
    await reader.read('The caption', '[data-part=following]')
    await readMenu(reader, 'The caption', '[data-part=following]')
    await readPopover(reader, 'Messages', '.map .filter')
    await page.locator('[aria-label="Your workloads"] button', { hasText: 'web' }).dispatchEvent('pointerenter')
    await reader.read('Pointing at Deployment web', '.map-cell')
    await page.locator('[aria-label="Your workloads"] button', { hasText: 'web' }).dispatchEvent('pointerleave')
    for (const route of ['node/controlplane', 'node/worker-3', 'pod/default/chatty']) await readMap(reader, route)
    for (const route of ['faults/worker-1', 'versions', 'path/kubectl', 'path/kubelet', 'path/etcd']) {
      await go(`map/${route}`)
      await reader.read(route, '.panel-part.side')
    }
    await go('map/application')
    await reader.read('application', 'main')
    await click('[aria-label="Allow only these calls"]')
    await reader.read('Allow only these calls', '.panel-part.side')
    await go('map/cluster')
  })

  transcript('inspector-tabs', async (reader) => {
    const toggle = (label: string): Promise<void> => click('.logs label', label)
    const search = (text: string): Promise<void> => page.locator('.logs [type=search]').fill(text)
    await inspect('pods', 'chatty')
    await reader.read('chatty', inspector)
    for (const tab of ['YAML', 'Events', 'History', 'Logs']) {
      await click(`${inspector} [role=tab]`, tab)
      await reader.read(`chatty, ${tab}`, body)
    }
    await search('order')
    await reader.read('Logs with "order"', `${body}, .logs .line mark`)
    await search('refund')
    await reader.read('Logs with "refund"', body)
    await search('')
    await page.locator('.logs select').selectOption('mailer')
    await toggle('Timestamps')
    await reader.read('Logs of mailer, with timestamps', body)
    await toggle('Previous')
    await reader.read('Previous logs of mailer', body)
    // Last, since it would freeze a log that has not arrived yet.
    await toggle('Follow')
    await reader.readChange('Logs without Follow', body)
    await closeInspector()
    for (const [resource, name] of [
      ['pods', 'typo'],
      ['deployments.apps', 'web'],
    ] as const) {
      await inspect(resource, name)
      await click(`${inspector} [role=tab]`, 'Logs')
      // Pods that start together write their other lines at the same instant.
      if (name === 'web') await search('HTTP/1.1')
      await reader.read(`${name}, Logs`, body)
      await closeInspector()
    }
  })

  transcript('tables', async (reader) => {
    const search = (text: string): Promise<void> => page.locator('[aria-label="Search in this table"]').fill(text)
    await go('objects/pods')
    await reader.read('Pods', 'main')
    for (const order of ['ascending', 'descending']) {
      await click('main [role=columnheader] button', /Status/i)
      await reader.read(`By status, ${order}`, 'main [role=grid]')
    }
    for (const text of ['WEB', 'nothing']) {
      await search(text)
      await reader.read(`With "${text}"`, 'main [role=grid]')
    }
    await search('')
  })

  transcript('dashboards-following', async (reader) => {
    for (const [command, views] of [
      [/create deployment/, ['scheduler', 'controllers', 'nodes', 'runtime']],
      [/expose/, ['scheduler', 'kube-proxy']],
      [/exec/, ['kube-proxy', 'dns']],
      [/wbe/, ['api-server']],
      [/scale/, ['controllers', 'nodes']],
      [/run picky/, ['scheduler']],
    ] as const) {
      await follow(command)
      for (const view of views) {
        await go(`${view}?${page.url().split('?').at(-1)}`)
        await reader.read(`${view} after ${command.source}`, 'main')
        await readStages(reader, `${view} after ${command.source}`)
      }
    }
  })

  transcript('stories', async (reader) => {
    await readStory(reader, /create deployment/)
    await readSteps(reader, 'create deployment')
    await readChaptersOnMap(reader, 'create deployment')
    await readStory(reader, /scale/)
    await readStory(reader, /delete/)
    await readStory(reader, /run typo/)
    await readStory(reader, /run picky/)
    await readSteps(reader, 'run picky')
    await click('[aria-label="Close the story"]')
  })

  transcript('help', async (reader) => {
    await readMenu(reader, 'The window', '.window > header')
    await runCommand('Field reference')
    await page.locator('[aria-label="Kind and field"]').fill('deployment.spec.')
    await reader.read('Field reference', 'section.reference')
    await click('[aria-label="Close the field reference"]')
    await page.locator('.xterm textarea').focus()
    await page.keyboard.insertText('kubectl get deploymnets')
    await page.keyboard.press('Enter')
    await reader.read('A hint', '[aria-label=Hint] .hint')
  })

  transcript('past', async (reader) => {
    await go('map/cluster')
    await runCommand('Show or hide the timeline')
    await click('.timeline .marks [title*="kubectl expose"]')
    await reader.read('The map at kubectl expose', 'main, .captions')
    await go('objects/pods')
    await reader.read('Pods at kubectl expose', 'main [role=grid]')
  })
}
