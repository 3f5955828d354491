import { beforeAll, describe, expect, test } from 'vitest'
import { podHealth } from '../../../main/api/kinds/core/pod/pod-health.ts'
import type { Pod } from '../../../main/api/generated/types.ts'
import { spanText } from '../../support/spans.ts'
import { adminShell, apply } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { markedRun } from './marked-run.ts'

const widgets = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: widgets, kind: Widget}
  versions:
  - name: v1
    served: true
    storage: true
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
    additionalPrinterColumns:
    - {name: Note, type: string, jsonPath: .note, description: What the widget is for. It is optional.}
    - {name: Status, type: string, jsonPath: .phase}`

let lab: SimulatedLab
const { ok } = adminShell(() => lab)
const spans = async (command: string): Promise<string[]> => (await markedRun(lab, command)).spans.map(spanText)

beforeAll(async () => {
  lab = await bootedLab({ workers: 1, unknownImages: 'fail' })
  await ok(`kubectl run web --image=nginx:1.27 -l app=web
    kubectl run typo --image=nginx:1.277
    kubectl run done --image=busybox:1.36 --restart=Never -- true
    kubectl run crash --image=busybox:1.36 --restart=Never -- false
    kubectl run unready --image=nginx:1.27 --override-type=strategic --overrides='{"spec":{"containers":[{"name":"unready","readinessProbe":{"tcpSocket":{"port":1}}}]}}'
    kubectl create namespace shop; kubectl -n shop create deployment api --image=nginx:1.277
    ${apply(widgets)}
    sleep 25
    ${apply('{apiVersion: example.com/v1, kind: Widget, metadata: {name: a}, note: "😀 é", phase: Failed}')}
    ${apply('{apiVersion: example.com/v1, kind: Widget, metadata: {name: b}, note: Running, phase: Purple}')}
    sleep 1`)
}, 120_000)

describe('tables', () => {
  test('mark headings, names and states', async () => {
    expect(await spans('kubectl get pods web crash done unready')).toEqual([
      ...['NAME', 'READY', 'STATUS', 'RESTARTS', 'AGE'].map((heading) => `${heading}: column`),
      ...['web: Pod default/web', 'Running: running'],
      ...['crash: Pod default/crash', '0/1: failed', 'Error: failed'],
      ...['done: Pod default/done', 'Completed: completed'],
      ...['unready: Pod default/unready', '0/1: pending', 'Running: pending'],
    ])
  })

  test('tone every pod as the map does, and carry its uid', async () => {
    const { items } = JSON.parse((await markedRun(lab, 'kubectl get pods -A -o json')).text) as { items: Pod[] }
    const meanings = (await markedRun(lab, 'kubectl get pods -A')).spans.map(({ meaning }) => meaning)
    expect(meanings.flatMap((each) => (each.type === 'state' ? [each.tone] : []))).toEqual(
      items.map((pod) => podHealth(pod).mark),
    )
    expect(meanings.flatMap((each) => (each.type === 'object' && each.kind === 'Pod' ? [each.uid] : []))).toEqual(
      items.map(({ metadata }) => metadata.uid),
    )
  })

  test.each([
    [
      'get pods -A -o wide -l app=web --no-headers',
      ['default: Namespace default', 'web: Pod default/web', 'Running: running', 'worker-1: Node worker-1'],
    ],
    [
      'get pod/web node/worker-1 --no-headers --show-labels',
      ['pod/web: Pod default/web', 'Running: running', 'node/worker-1: Node worker-1', 'Ready: running'],
    ],
    ['get deploy -n shop --no-headers --sort-by=.metadata.name', ['api: Deployment shop/api', '0/1: pending']],
    ['get widgets --no-headers', ['a: Widget default/a', 'Failed: failed', 'b: Widget default/b']],
    [
      'get pod web -o custom-columns=IP:.status.podIP,N:.metadata.name',
      ['IP: muted', 'N: muted', 'web: Pod default/web'],
    ],
    ['get pod web -w --no-headers --request-timeout=2s', ['web: Pod default/web', 'Running: running']],
    ['get pod web -o name', ['pod/web: Pod default/web']],
  ])('kubectl %s', async (command, expected) => {
    expect(await spans(`kubectl ${command}`)).toEqual(expected)
  })

  test.each(['get events', 'events'])('kubectl %s marks warnings and their objects', async (command) => {
    const all = await spans(`kubectl ${command}`)
    expect(all).toEqual(expect.arrayContaining(['Warning: warning', 'Failed: warning']))
    expect(all).toContainEqual(expect.stringMatching(/^[pP]od\/typo: Pod default\/typo$/))
    expect(all).toContainEqual(expect.stringMatching(/^[nN]ode\/worker-1: Node worker-1$/))
    expect(all.join('\n')).not.toContain('Normal')
  })

  test("describe a custom column in the first sentence of its definition's", async () => {
    const { spans } = await markedRun(lab, 'kubectl get widgets')
    expect(spans[1]!.meaning).toEqual({ type: 'column', kind: 'Widget', description: 'What the widget is for.' })
  })
})
