import { expect, test } from 'vitest'
import { withHeadlessCluster } from '../../../main/cluster/console/headless-cluster.node.ts'
import { lessonSpec } from '../../../main/lab/lessons/format/lesson.ts'
import { LessonRunner } from '../../../main/lab/lessons/runner/runner.ts'

const run = (script) =>
  withHeadlessCluster(lessonSpec(0), async (command) => (await new LessonRunner(command).script(script)).output)

test('an unquoted here-document loses its escapes, with or without expansions', async () => {
  const body = '\\$(date) \\` \\\\ \\" a\\\nb'
  const plain = '$(date) ` \\ \\" ab'
  const output = await run(`cat <<E\n${body}\nE\ncat <<E\n$unset${body}\nE\ncat <<'E'\n${body}\nE`)
  expect(output).toBe([plain, plain, body].join('\n'))
})

test('an exported object can be created again', async () => {
  const output = await run(`kubectl create configmap a -o yaml > a.yaml
    for verb in apply create; do kubectl delete -f a.yaml >/dev/null; kubectl $verb -f a.yaml; done
    kubectl replace --force -f a.yaml | tail -1`)
  expect(output.split('\n')).toEqual(['configmap/a created', 'configmap/a created', 'configmap/a replaced'])
})

test('kubectl prints each warning of a response on its own line', async () => {
  const output = await run(`until kubectl run web --image=nginx; do sleep 1; done
    kubectl label namespace default pod-security.kubernetes.io/enforce=restricted`)
  expect(output).toMatch(/^Warning: existing pods .*"restricted:latest"\nWarning: web: /m)
})
