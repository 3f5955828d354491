import { once } from 'node:events'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import type { ExerciseState } from '../../../preload/contract/exercise.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { orrery, startLab, type LabProcess } from '../support/lab-process.ts'

const polling = { timeout: 400_000, interval: 200 }

test('a marked start survives a new worker, quitting and a crash', { timeout: 900_000 }, async () => {
  const home = mkdtempSync(join(tmpdir(), 'orrery-e2e-'))
  let lab: LabProcess
  let bridge!: Bridge
  let state: ExerciseState | null | undefined
  async function launch(): Promise<void> {
    lab = await startLab(['--lab', 'own', '--no-open', '--nodes', '0', '--speed', '5'], { home })
    bridge = await connectBridge(lab.facts.window!)
    state = undefined
    bridge.listen('exercise.state', null, (next) => (state = next))
  }
  async function end(signal: NodeJS.Signals): Promise<void> {
    if (lab.child.kill(signal)) await once(lab.child, 'exit')
  }
  const typed: string[] = []
  async function type(line: string): Promise<void> {
    const target = { kind: 'node', machine: '' } as const
    const { id } = await bridge.call('terminal.open', { target, columns: 200, rows: 40 })
    let shown = ''
    bridge.listen('terminal.output', { id }, (event) => (shown += JSON.stringify(event)))
    await expect.poll(() => shown, polling).toContain('root@controlplane')
    await bridge.call('terminal.write', { id, data: `${line}\r` })
    typed.push(line)
    await expect.poll(() => state, polling).toMatchObject({ commands: typed })
  }
  const filesOf = (name: string): string[] =>
    readdirSync(join(home, 'labs', name)).filter((file) => file.startsWith('exercise'))
  await launch()
  onTestFinished(() => end('SIGKILL').then(() => rmSync(home, { recursive: true })))

  const breaking = `kubectl create deploy web --image=nginx:1.27; kubectl expose deploy web --port=80 --target-port=81
    kubectl wait --for=condition=Available deploy --all -A --timeout=300s`
  const environment = { ORRERY_HOME: home, ORRERY_LAB: 'own' }
  expect(await orrery(['ssh', 'controlplane', breaking], environment)).toMatchObject({ code: 0 })
  await bridge.call('exercise.markStart', null)
  await type('kubectl delete service web')
  const marked = state
  await bridge.call('lab.addWorker', null)
  await end('SIGTERM')

  await launch()
  await expect.poll(() => state, polling).toEqual(marked)
  await type('kubectl expose deploy web --port=80')
  await end('SIGKILL')

  await launch()
  await expect.poll(() => state, polling).toEqual({ ...marked, commands: typed })
  await bridge.call('exercise.propose', null)
  await expect.poll(() => state?.phase === 'ready' || 'failure' in state!, polling).toBe(true)
  expect(state).toMatchObject({
    proposal: { solution: typed.join('\n'), objectCount: 2, nodeFiles: [], omissions: [{ subject: 'Node worker-1' }] },
  })

  await bridge.call('lab.duplicate', { name: 'own', to: 'copy' })
  expect([filesOf('own').length, filesOf('copy').length]).toEqual([2, 0])
  await bridge.call('exercise.discard', null)
  expect(filesOf('own')).toEqual([])
})
