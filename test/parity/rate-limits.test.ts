/** Client rate limits against the real component binaries on PATH (conda-forge's `kubernetes-server`). */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { parse, stringify } from 'yaml'
import { defaultRateLimits, effectiveRateLimit, type RateLimit } from '../../main/api/client/rate-limit.ts'
import { schedulerSettings } from '../../main/control-plane/scheduler/configuration/flags.ts'
import { readRateLimits } from '../../main/node/kubelet/config/rate-limits.ts'

const folder = mkdtempSync(join(tmpdir(), 'orrery-rate-limits-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

function run(binary: string, ...args: string[]) {
  const result = spawnSync(binary, args, { cwd: folder, encoding: 'utf8' })
  if (result.error) throw result.error
  return result
}

function defaultsInHelp(binary: string, prefix: string): RateLimit {
  const { stdout } = run(binary, '--help')
  const read = (name: string): number =>
    Number(new RegExp(`^ +--${prefix}-${name} .*\\(default (\\d+)\\)`, 'm').exec(stdout)?.[1])
  return { qps: read('qps'), burst: read('burst') }
}

test.each(['kube-controller-manager', 'kube-scheduler', 'kube-proxy'] as const)('%s has the real defaults', (name) => {
  expect(defaultRateLimits[name]).toEqual(defaultsInHelp(name, 'kube-api'))
})

test('the kubelet has the real defaults', () => {
  expect(readRateLimits({})).toEqual({
    api: defaultsInHelp('kubelet', 'kube-api'),
    events: defaultsInHelp('kubelet', 'event'),
    pulls: defaultsInHelp('kubelet', 'registry'),
  })
})

test.each<[flags: string[], clientConnection?: object]>([
  [['--kube-api-qps=7.5']],
  [['--kube-api-qps=-1', '--kube-api-burst=3']],
  [['--kube-api-burst=0']],
  [['--kube-api-qps=x']],
  [['--kube-api-burst=1.5']],
  [['--kube-api-qps=9'], { qps: 0, burst: 0 }],
  [[], { qps: 2.5 }],
  [[], { burst: -1 }],
  [[], { burst: 1.5 }],
  [[], { qps: 'fast' }],
])('kube-scheduler reads %j with clientConnection %j as the real one', (flags, connection) => {
  // With --write-config-to, the scheduler exits before it connects.
  const kubeconfig = {
    clusters: [{ name: 'a', cluster: { server: 'https://127.0.0.1:1' } }],
    contexts: [{ name: 'a', context: { cluster: 'a' } }],
    'current-context': 'a',
  }
  writeFileSync(join(folder, 'kubeconfig'), stringify(kubeconfig))
  const config = stringify({
    apiVersion: 'kubescheduler.config.k8s.io/v1',
    kind: 'KubeSchedulerConfiguration',
    clientConnection: { kubeconfig: 'kubeconfig', ...connection },
  })
  writeFileSync(join(folder, 'config'), config)
  const words = [connection ? '--config=config' : '--kubeconfig=kubeconfig', '--secure-port=0', ...flags]
  const { status, stderr } = run('kube-scheduler', ...words, '--write-config-to=written')
  const ours = (): RateLimit => schedulerSettings(words, () => config).rateLimit
  if (status === 0) {
    const written = parse(readFileSync(join(folder, 'written'), 'utf8')) as { clientConnection: RateLimit }
    expect(ours()).toEqual(effectiveRateLimit(written.clientConnection))
  } else {
    const [, logged, printed] = /err="(.*)"$|^Error: (.*)$/m.exec(stderr)!
    expect(ours).toThrow(logged ?? printed)
  }
})
