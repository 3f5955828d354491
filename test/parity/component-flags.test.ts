/** Compares the flag lists with those of the real 1.34 binaries on PATH. `--help` keeps them from starting. */
import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import type { FlagType } from '../../main/api/machinery/flags/flag.ts'
import { apiServerFlags } from '../../main/control-plane/apiserver/configuration/flag-names.ts'
import { managerFlags } from '../../main/control-plane/controllers/flag-names.ts'
import { schedulerFlags } from '../../main/control-plane/scheduler/configuration/flags.ts'
import { kubeletFlags } from '../../main/node/kubelet/config/flag-names.ts'
import { proxyFlags } from '../../main/node/proxy/flag-names.ts'

const addedIn135 = [
  'concurrent-device-taint-eviction-syncs',
  'controller-shutdown-timeout',
  'min-compatibility-version',
]
const removedIn135 = ['pod-infra-container-image']
const own = ['simulator-annotations']

function typeOf(word = ''): FlagType {
  // pflag shows a quoted word of a description in place of the type.
  if (/^(|version\[=true\]|RuntimeDefault)$/.test(word)) return 'bool'
  return (/^u?(int|float|duration)\d*$/.exec(word)?.[1] as FlagType | undefined) ?? 'string'
}

test.for([
  ['kube-apiserver', apiServerFlags],
  ['kube-controller-manager', managerFlags],
  ['kube-scheduler', schedulerFlags],
  ['kube-proxy', proxyFlags],
  ['kubelet', kubeletFlags],
] as const)("%s has the real one's flags and types", { timeout: 60_000 }, ([binary, table], { skip }) => {
  const run = (...words: string[]) => spawnSync(binary, words, { encoding: 'utf8' })
  if (!run('--version').stdout?.includes(' v1.34.')) skip(`${binary} 1.34 is not on PATH`)
  const listed = [...run('--help').stdout.matchAll(/^ {2,6}(?:-\w, )?--([\w-]+)(?: (\S+))?/gm)]
  const real = new Map(listed.map(([, name, word]) => [name!, typeOf(word)]))
  for (const name of removedIn135) real.delete(name)
  const ours = [...table.values()].filter(({ name, since }) => !since && ![...addedIn135, ...own].includes(name))

  const shown = ours.filter(({ name }) => real.has(name))
  expect(new Map(shown.map(({ name, type }) => [name, type === 'array' ? 'string' : type]))).toEqual(real)
  expect(removedIn135.filter((name) => table.has(name))).toEqual([])
  const hidden = run('--help', ...ours.filter(({ name }) => !real.has(name)).map(({ name }) => `--${name}=0`))
  expect(hidden.status, hidden.stderr).toBe(0)
})
