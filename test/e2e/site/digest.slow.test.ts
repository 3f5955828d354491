import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { useNativeCrypto } from '../../../main/api/machinery/x509/native-crypto.node.ts'
import { bundleWorker } from '../../../main/site/build/workers.ts'
import { root } from '../support/lab-process.ts'
import { engineSteps, seededSteps } from './digest/steps.ts'
import { runWorkload, type Report } from './digest/workload.ts'
import { browserNames, lacks, launchDriver } from './support/browsers.ts'
import { serveSite } from './support/static-server.ts'

const limitMs = 600_000
const files: Record<string, string | Uint8Array> = {}
let entry: string
let inNode: Report

beforeAll(async () => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-digest-'))
  try {
    const chunks = await bundleWorker(root, 'test/e2e/site/digest/worker.ts', folder)
    entry = chunks.find(({ isEntry }) => isEntry)!.fileName
    for (const name of readdirSync(folder)) files[name] = readFileSync(join(folder, name))
  } finally {
    rmSync(folder, { recursive: true })
  }
  const page = readFileSync(join(root, 'renderer/site/index.html'), 'utf8')
  files['digest.html'] = `<!doctype html>${/<meta\s+http-equiv="Content-Security-Policy"[^>]*>/.exec(page)![0]}`
  useNativeCrypto()
  inNode = await runWorkload()
  console.log('Node', JSON.stringify([inNode.trace, inNode.wallMs]))
}, limitMs)

test.each([...seededSteps, ...engineSteps])('$name works in Node', ({ name, shows }) => {
  expect(inNode.outputs[name]).toContain(shows)
})

for (const name of browserNames) {
  test.skipIf(lacks(name))(`${name} gives Node's trace digest and output`, { timeout: limitMs }, async () => {
    const server = await serveSite(files)
    onTestFinished(() => server.stop())
    const driver = await launchDriver(name)
    onTestFinished(() => driver.close())
    await driver.goto(`${server.url}digest.html`)
    await driver.evaluate((url) => {
      const script = URL.createObjectURL(new Blob([`import '${url}'`], { type: 'text/javascript' }))
      const worker = new Worker(script, { type: 'module' })
      worker.onmessage = ({ data }) => (document.body.textContent = JSON.stringify(data))
      worker.onerror = ({ message }) => (document.body.textContent = JSON.stringify({ failure: String(message) }))
      Object.assign(window, { worker })
    }, server.url + entry)
    const text = await vi.waitUntil(() => driver.evaluate(() => document.body.textContent), {
      timeout: limitMs,
      interval: 500,
    })
    const { wallMs, failure, ...result } = JSON.parse(text) as Report & { failure?: string }
    expect(failure).toBeUndefined()
    console.log(name, JSON.stringify([result.trace, wallMs]))
    expect(result).toEqual({ trace: inNode.trace, outputs: inNode.outputs })
  })
}
