import { expect, test } from 'vitest'
import type { Span } from '../../../main/kernel/trace.ts'
import { adminShell } from '../support/admin-shell.ts'
import { bootedLab } from '../support/simulated-lab.ts'
import { TestTerminal } from '../support/test-terminal.ts'
import { codesOf, newestStory } from './lab-story.ts'

test('a blocked drain keeps to its budget, beside another problem and while a retry is under way', async () => {
  const lab = await bootedLab()
  const { kernel } = lab.cluster
  const { trace } = kernel
  const { ok } = adminShell(() => lab)
  await ok('kubectl cordon worker-2 worker-3')
  await ok('kubectl create deployment web --image=nginx')
  await ok('kubectl run pay --image=nginx')
  await ok('kubectl create pdb pay --selector=run=pay --min-available=1')
  await kernel.runFor(30_000)
  const command = 'kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data --force'
  new TestTerminal(lab, { machine: 'controlplane', command, tty: false, stdin: false })
  await kernel.runFor(40_000)

  // The evicted pod of web finds no node, but a fix for that would not let the drain go on.
  const blocked = newestStory(lab)
  expect(codesOf(blocked.steps)).toMatch(/unschedulable/)
  expect(blocked.outcome.title).toContain('budget pay')
  expect(blocked.outcome.problem).toBeUndefined()

  let retry: Span | undefined
  trace.onSpan((span) => void (span.name.endsWith('/pay/eviction') && (retry = span)))
  while (!retry) await kernel.runFor(0.5)
  const whileOpen = new Set<string>()
  for (; retry.end === undefined; await kernel.runFor(0.2))
    for (const { sentence } of newestStory(lab).chapters) whileOpen.add(String(sentence))
  expect([...whileOpen].join()).toMatch(/rejects/)
  expect([...whileOpen].join()).not.toMatch(/allows it/)
})
