import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { ConsoleSessions } from '../../../main/cluster/console/console-sessions.ts'
import { commandRunner } from '../../../main/cluster/console/run-command.ts'
import { historyBytesMax, historyPath } from '../../../main/cluster/lesson-history/history.ts'
import { runtimeState } from '../../../main/node/runtime/state.ts'
import { runInSequence } from '../../support/sequence.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { UnflushedBacking } from '../support/unflushed-backing.ts'

const folder = mkdtempSync(join(tmpdir(), 'orrery-history-'))
const backingOf = (name: string) => new UnflushedBacking(join(folder, name))
let lab: SimulatedLab
let run: ReturnType<typeof commandRunner>

async function open(epoch?: number): Promise<void> {
  lab = await bootedLab({ workers: 1, backingOf, epoch })
  run = commandRunner(lab.cluster, new ConsoleSessions(lab.cluster))
}

const files = () => runtimeState(lab.cluster.machines.get('controlplane')!).files
const bash = (script: string) =>
  lab.settle(run({ machine: '', argv: ['bash', '-c', `. /etc/profile; ${script}`], fast: false }))
const holds = async (helper: string) => (await bash(`. /opt/orrery/lesson.sh; ${helper}`)).exitCode === 0

async function recorded(script: string): Promise<string[]> {
  await bash(`. /opt/orrery/lesson.sh; forget_history; ${script}`)
  return files().readText(historyPath).split('\n').slice(0, -1)
}

runInSequence()

beforeAll(() => open())
afterAll(async () => {
  await lab.cluster.stop()
  rmSync(folder, { recursive: true })
})

test('only a lab with the lesson helpers keeps a history', async () => {
  await bash('kubectl create deployment web --image=nginx:1.27 --replicas=2; kubectl rollout status deployment/web')
  expect(files().exists('/opt/orrery')).toBe(false)
  files().makeDirectory('/opt/orrery', { parents: true })
  files().write('/opt/orrery/lesson.sh', readFileSync('resources/lessons/lesson.sh'))
  expect(await holds('happened .')).toBe(false)
  await bash('kubectl create namespace shop')
  expect(files().readText(historyPath)).toBe('api kubernetes-admin create namespaces shop\n')
})

test('API writes name the user, the object and the changed fields, but no secret', async () => {
  expect(
    await recorded(`
      kubectl set image deployment/web nginx=nginx:1.26; kubectl rollout status deployment/web
      kubectl rollout undo deployment/web; kubectl rollout status deployment/web
      kubectl scale deployment/web --replicas=1
      kubectl create secret generic key --from-literal=a=b; kubectl patch secret key -p '{"stringData":{"a":"c"}}'
      kubectl delete secret key --as=jane --as-group=system:masters`),
  ).toEqual([
    'api kubernetes-admin patch deployments default/web spec.template.spec.containers.0.image=nginx:1.26',
    'api kubernetes-admin patch deployments default/web spec.template.spec.containers.0.image=nginx:1.27',
    'api kubernetes-admin patch deployments/scale default/web spec.replicas=1',
    'api kubernetes-admin create secrets default/key',
    'api kubernetes-admin patch secrets default/key',
    'api jane delete secrets default/key',
  ])
})

test('failures, dry runs, help, reads and echo leave no trace', async () => {
  expect(
    await recorded(`
      echo kubeadm upgrade node; kubeadm upgrade node --help; kubeadm upgrade node --dry-run; kubeadm upgrade diff
      kubeadm upgrade apply -y v9.9.9; etcdutl snapshot restore /missing; etcdctl member list; helm help install
      systemctl restart missing; systemctl status kubelet; kubectl auth can-i get pods
      kubectl drain worker-1 --ignore-daemonsets --dry-run=server; kubectl cordon worker-1 --as=jane
      kubectl create namespace shop; kubectl uncordon worker-1`),
  ).toEqual([])
})

test('commands are recorded on every node, one line each, with the subcommand first', async () => {
  expect(
    await recorded(`
      etcdctl --endpoints https://127.0.0.1:2379 snapshot save $'/root/a\\nrun b'
      ssh worker-1 sudo kubeadm upgrade node`),
  ).toEqual(
    expect.arrayContaining([
      'run controlplane etcdctl snapshot save /root/a run b --endpoints https://127.0.0.1:2379',
      'run worker-1 kubeadm upgrade node',
    ]),
  )
  expect(await holds(`happened ' snapshot save' '^run worker-1 kubeadm'`)).toBe(true)
  expect(await holds(`happened '^run worker-1 kubeadm' ' snapshot save'`)).toBe(false)
  expect(await holds(`happened ' snapshot save' ' snapshot save'`)).toBe(false)
})

test('while_drained needs a cordon and evictions, and ends with the uncordon', async () => {
  const restart = 'ssh worker-1 systemctl restart kubelet'
  const restartedDrained = `while_drained worker-1 '^start worker-1 kubelet v1'`
  const drain = 'kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data'
  await recorded(`kubectl cordon worker-1; ${restart}`)
  expect(await holds(restartedDrained)).toBe(false)
  await bash(`${drain}; kubectl uncordon worker-1; ${restart}`)
  expect(await holds(restartedDrained)).toBe(false)
  expect(await holds(`happened 'create pods/eviction default/web-\\S+ spec.nodeName=worker-1$'`)).toBe(true)
  await bash(`${drain}; ${restart}; kubectl uncordon worker-1`)
  expect(await holds(restartedDrained)).toBe(true)
})

test('the history survives a restart of the lab, and keeps recording', async () => {
  await recorded('kubectl create namespace before')
  await lab.cluster.stop()
  await open(lab.cluster.kernel.now())
  await bash('kubectl create namespace after')
  expect(await holds(`happened 'namespaces before' 'namespaces after'`)).toBe(true)
})

test('a full history drops its older half, in whole lines', async () => {
  files().write(historyPath, 'old line\n'.repeat(Math.floor(historyBytesMax / 9)))
  await bash('kubectl create namespace newest')
  const text = files().readText(historyPath)
  expect(text.length).toBeLessThan(historyBytesMax * 0.51)
  expect(new Set(text.trim().split('\n'))).toEqual(
    new Set(['old line', 'api kubernetes-admin create namespaces newest']),
  )
})
