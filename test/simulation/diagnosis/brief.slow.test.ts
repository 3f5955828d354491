import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { listProblems } from '../../../main/cluster/lab-problems.ts'
import type { ListedProblem } from '../../../main/explain/problems/problem-list.ts'
import { bootedLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'

async function after(script: string) {
  const lab = await bootedLab()
  const { code, err } = await runOnMachine(lab, `set -e\n${script}`, 'controlplane')
  expect(code, err).toBe(0)
  await lab.cluster.kernel.runFor(120_000)
  return (showSecrets = false) => listProblems(lab.cluster, { expectedDenials: [], showSecrets })!.problems
}

function wordCount({ reason, cause, effect = '', fix }: ListedProblem): number {
  return [reason, cause, effect, fix.purpose, ...(fix.type === 'undo' ? [] : fix.commands)]
    .join(' ')
    .trim()
    .split(/\s+/).length
}

test('cause, effect and fix take at most 40 words at the median', async () => {
  const manifest = readFileSync(new URL('broken.yaml', import.meta.url), 'utf8')
  const problems = await after(`kubectl apply -f - <<'END'\n${manifest}\nEND`)
  const counts = problems()
    .map(wordCount)
    .sort((a, b) => a - b)
  expect(counts.length).toBeGreaterThan(9)
  expect(counts[counts.length >> 1]).toBeLessThanOrEqual(40)
})

test('an advised command is a repair only if it writes without an editor', async () => {
  const problems = await after(`kubectl cordon $(kubectl get nodes -o name)
    kubectl create deployment web --image=nginx; kubectl create service clusterip lonely --tcp=80`)
  for (const { fix } of problems())
    expect(fix.type === 'check', fix.commands[0]).toBe(/^kubectl (get|describe)/.test(fix.commands[0]))
  expect(problems().map(({ fix }) => fix.type)).toContain('check')
  expect(problems().some(({ fix }) => ['undo', 'repair'].includes(fix.type))).toBe(true)
})

test('no finding repeats a value of a Secret until asked to', async () => {
  const secret = (name, value) =>
    `kubectl create secret generic ${name} --from-literal=V=${value} --dry-run=client -o yaml | kubectl apply -f -`
  const pod = (name, script, more = {}) => {
    const container = {
      name: 'main',
      image: 'busybox',
      command: ['sh', '-c', script],
      envFrom: [{ secretRef: { name } }],
      ...more,
    }
    const template = {
      metadata: { labels: { app: name } },
      spec: { terminationGracePeriodSeconds: 1, containers: [container] },
    }
    const object = {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name },
      spec: { selector: { matchLabels: { app: name } }, template },
    }
    return `echo '${JSON.stringify(object)}' | kubectl apply -f -`
  }
  const readinessProbe = { exec: { command: ['sh', '-c', 'echo "token $V is refused"; exit 1'] } }
  const problems = await after(`
    ${secret('host', 'canary-host')}; ${pod('host', 'while true; do wget -T 2 -qO- "$V"; sleep 5; done')}
    ${secret('probe', 'canary-probe')}; ${pod('probe', 'sleep 9999', { readinessProbe })}
    ${secret('url', 'pg://ann:canary-url@db/x')}; ${pod('url', 'echo "error: cannot use $V" | tee /dev/termination-log; exit 1')}
    ${secret('edit', 'canary-good')}; ${pod('edit', 'case $V in *good) sleep 9999;; *) exit 1;; esac')}
    sleep 50; ${secret('edit', 'canary-bad')}; kubectl rollout restart deployment edit`)
  const encoded = btoa('canary').slice(0, 8)
  expect(problems()).toHaveLength(4)
  expect(JSON.stringify(problems())).not.toMatch(new RegExp(`canary|${encoded}`))
  for (const value of ['canary-host', 'canary-probe', 'canary-url'])
    expect(JSON.stringify(problems(true))).toContain(value)
})
