/** From SIGTERM to the exit of a stored lab with 30 pods. With a baseline, the two builds take turns. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { createInterface } from 'node:readline'
import { roundedMedian } from './median.ts'

const [runs = 3] = process.argv.slice(2).map(Number)
const checkouts = ['.', ...(process.env.BASELINE ? [process.env.BASELINE] : [])]
const folder = mkdtempSync(join(tmpdir(), 'orrery-bench-'))

/** The last two ignore the signal. One of them handles it without exiting, and so takes the whole grace period. */
const createPods = `
kubectl create deployment web --image=nginx --replicas=10
kubectl create deployment store --image=redis --replicas=10
kubectl create deployment idle --image=busybox --replicas=5 -- sleep infinity
kubectl create deployment stubborn --image=busybox --replicas=5 -- sh -c 'trap "echo no" TERM; while :; do date; sleep 1; done'`
const usePods = `
sleep 30
kubectl wait --for=condition=Ready pod --all --timeout=300s
[ $(kubectl get pods -o name | wc -l) = 30 ]
for pod in $(kubectl get pods -l app=store -o name); do kubectl exec $pod -- redis-cli set colour teal; done`

/** Starts a checkout's lab, runs `script` on its node, and returns how long the quit took. */
async function quitMs(index: number, script: string): Promise<number> {
  const bundle = resolve(checkouts[index]!, 'out/main/orrery.js')
  const env = { ...process.env, ORRERY_HOME: join(folder, String(index)), ORRERY_LAB: 'standard' }
  const flags = ['serve', '--no-open', '--speed', '30']
  const child = spawn(process.execPath, [bundle, ...flags], { env, stdio: ['ignore', 'pipe', 'inherit'] })
  const exited = once(child, 'exit')
  try {
    for await (const line of createInterface(child.stdout)) if (line.includes('"ready":true')) break
    execFileSync(process.execPath, [bundle, 'ssh', 'controlplane', `set -e${script}`], { env })
  } catch (error) {
    child.kill()
    await exited
    throw error
  }
  const signalledAt = performance.now()
  child.kill('SIGTERM')
  const [code] = (await exited) as [number | null]
  if (code !== 0) throw new Error(`the lab ended with code ${code}`)
  return performance.now() - signalledAt
}

try {
  const samples = checkouts.map((): number[] => [])
  // The first quit also writes the code cache, and does not count.
  for (const index of checkouts.keys()) await quitMs(index, createPods + usePods)
  for (let run = 0; run < runs; run++)
    for (const [index, list] of samples.entries()) list.push(await quitMs(index, usePods))
  const [ours, theirs] = samples.map(roundedMedian) as [number, number?]
  const comparison = theirs === undefined ? '' : `, baseline ${theirs} ms: ${ours - theirs} ms more (aim: at most 2000)`
  console.log(`quit with 30 pods: ${ours} ms${comparison} (medians of ${runs})`)
} finally {
  rmSync(folder, { recursive: true })
}
