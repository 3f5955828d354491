import { expect, test } from 'vitest'
import { withHeadlessCluster } from '../../../main/cluster/console/headless-cluster.node.ts'
import { inCluster } from '../../../main/lab/lessons/format/exam-hosts.ts'
import { lessonSpec } from '../../../main/lab/lessons/format/lesson.ts'

test("a renamed control-plane node is named in the API server's certificate, and nowhere by its default name", () => {
  const { spec } = inCluster({ spec: lessonSpec(0), assets: [], steps: [] }, 'elm')
  return withHeadlessCluster(spec, async (run) => {
    const script = `openssl x509 -in /etc/kubernetes/pki/apiserver.crt -noout -text | grep DNS:
      grep -r controlplane /etc/hosts /etc/kubernetes; kubectl get nodes,pods -A -o name`
    const { output } = await run({ machine: '', argv: ['bash', '-c', script], fast: true })
    expect(output).toMatch(/DNS:elm-cp[^]*node\/elm-cp/)
    expect(output).not.toContain('controlplane')
  })
}, 60_000)
