/** Resident memory and heap of an idle stored lab at top speed, over many simulated hours. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
// @ts-expect-error A JavaScript module without declarations.
import { startLab } from './lab.mjs'
import { median } from './median.ts'

interface Lab {
  call(method: string, path: string): Promise<{ spec: { renewTime: string } }>
  memoryMiB(): number
  stop(): Promise<void>
}

const [hoursText = '6', periodText = '3', spec = 'standard'] = process.argv.slice(2)
const [hours, periodHours] = [Number(hoursText), Number(periodText)]
if (!(hours > 0 && periodHours > 0)) throw new Error('arguments: hours, hours between reports, spec')
const lease = '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-scheduler'
const sampleMs = 250

/** Logs the heap of the cluster's thread. Forcing a garbage collection would change the resident size. */
const preload = (log: string): string => `
  if (require('worker_threads').threadId === 1)
    setInterval(() => {
      const { used_heap_size, external_memory } = require('v8').getHeapStatistics()
      require('fs').appendFileSync(${JSON.stringify(log)}, (used_heap_size + external_memory) / 2 ** 20 + '\\n')
    }, ${sampleMs}).unref()`

async function measure(lab: Lab, heapLog: string): Promise<void> {
  const labTime = async (): Promise<number> => Date.parse((await lab.call('GET', lease)).spec.renewTime)
  const start = await labTime()
  for (let hour = 0; hour < hours;) {
    hour = Math.min(hours, hour + periodHours)
    writeFileSync(heapLog, '')
    const resident: number[] = []
    do {
      await sleep(4 * sampleMs)
      resident.push(lab.memoryMiB())
    } while ((await labTime()) - start < hour * 3_600_000)
    // The lowest sample follows a garbage collection, so it is close to the live size.
    const heap = Math.min(...readFileSync(heapLog, 'utf8').trim().split('\n').map(Number))
    const [usual, peak] = [median(resident), Math.max(...resident)]
    console.log(
      `Hour ${hour}: resident ${usual.toFixed(0)} MiB, peak ${peak.toFixed(0)} MiB; lowest heap with buffers ${heap.toFixed(1)} MiB`,
    )
  }
}

const folder = mkdtempSync(join(tmpdir(), 'orrery-bench-'))
try {
  const [script, heapLog] = [join(folder, 'heap.cjs'), join(folder, 'heap.log')]
  writeFileSync(script, preload(heapLog))
  const args = ['--spec', spec, '--speed', 'max']
  const lab = (await startLab(resolve('out/main/orrery.js'), args, ['-r', script], { durable: true })) as Lab
  await measure(lab, heapLog).finally(() => lab.stop())
} finally {
  rmSync(folder, { recursive: true })
}
