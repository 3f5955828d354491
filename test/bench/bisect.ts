/** Compares Find the change, among 20 changes, with one Try the fix in the same lab. Neither has a trailing replay. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { standardSpec } from '../../main/cluster/spec/spec.ts'
import type { ConsoleBridge } from '../../main/cluster/console/console-services.ts'
import { findChange } from '../../main/lab/bisect/find-change.ts'
import { Lab } from '../../main/lab/lifecycle/lab.ts'
import { labProblems } from '../../main/lab/problems/lab-problems.ts'
import { tryFix } from '../../main/lab/problems/trial.ts'
import { roundedMedian } from './median.ts'

const [minutes = 30, rounds = 3] = process.argv.slice(2).map(Number)
const changes = 20
const home = mkdtempSync(join(tmpdir(), 'orrery-bench-'))
const { signal } = new AbortController()
const application = `kubectl create deployment web --image=nginx --replicas=2; kubectl expose deployment web --port=80
  kubectl create deployment client --image=busybox -- sh -c 'while true; do wget -qO- -T 2 web; sleep 5; done'; sleep 60`
const fault = 'kubectl run stray --image=busybox --labels=app=web -- sleep 99999'

/** The CPU time is that of all threads, and depends less on the machine's load. */
async function timed<T>(work: () => Promise<T>): Promise<[ms: number, result: T, cpuMs: number]> {
  const start = performance.now()
  const usage = process.cpuUsage()
  const result = await work()
  const { user, system } = process.cpuUsage(usage)
  return [performance.now() - start, result, Math.round((user + system) / 1_000)]
}

/** Counts the labs that have started as a branch and are not yet disposed of. */
function countBranches(): () => number {
  const [open, { startAsBranch, dispose }] = [new Set<Lab>(), Lab.prototype]
  let most = 0
  Lab.prototype.startAsBranch = function (...given) {
    most = Math.max(most, open.add(this).size)
    return startAsBranch.apply(this, given)
  }
  Lab.prototype.dispose = function () {
    return dispose.call(this).finally(() => open.delete(this))
  }
  return () => most
}

/** The fault is change number `at`. */
async function measure(at: number): Promise<void> {
  const options = { name: 'bench', spec: standardSpec('bench', 1, 2), home, product: process.cwd(), port: 0, speed: 1 }
  const lab = new Lab({ ...options, ephemeral: true, host: 'server', launchedAt: Date.now() })
  try {
    await lab.start()
    const pause = `sleep ${Math.round(((minutes - 1) * 60) / changes)}`
    const steps = Array.from({ length: changes }, (_, index) =>
      index === at ? fault : `kubectl label service web step=${index} --overwrite`,
    )
    const script = [application, ...steps.flatMap((step) => [step, pause])].join('\n')
    await (lab.bridge as unknown as ConsoleBridge).call('console.run', {
      machine: '',
      argv: ['bash', '-ec', script],
      fast: true,
    })
    const { id } = (await labProblems(lab)).problems[0]!
    const [trialMs, trial, trialCpuMs] = await timed(() =>
      tryFix(lab, id, ['kubectl delete pod stray --now'], { signal, onProgress: () => {} }),
    )
    const reads: number[] = []
    const read = (): Promise<unknown> => lab.bridge!.call('api.request', { method: 'GET', path: '/api/v1/pods' })
    const reader = setInterval(() => void timed(read).then(([ms]) => reads.push(ms)), 200)
    const [searchMs, search, searchCpuMs] = await timed(() => findChange(lab, id, { signal })).finally(() =>
      clearInterval(reader),
    )
    if (trial.state !== 'ended' || search.state !== 'found') throw new Error(JSON.stringify({ trial, search }))
    console.log(
      `change ${at + 1} of ${changes}: search ${Math.round(searchMs)} ms in ${search.experiments} experiments; ` +
        `trial ${Math.round(trialMs)} ms; ${(searchMs / trialMs).toFixed(2)}×; ` +
        `CPU: search ${searchCpuMs} ms, trial ${trialCpuMs} ms; ` +
        `a read of the lab meanwhile: ${roundedMedian(reads)} ms, at most ${Math.round(Math.max(...reads))} ms`,
    )
  } finally {
    await lab.dispose()
  }
}

try {
  const most = countBranches()
  for (let round = 0; round < rounds; round++) await measure(Math.floor(((round + 0.5) * changes) / rounds))
  console.log(`most branches at once: ${most()}`)
} finally {
  rmSync(home, { recursive: true, force: true })
}
