import { beforeAll, describe, expect, test } from 'vitest'
import { podHealth } from '../../../main/api/kinds/core/pod/pod-health.ts'
import type { Pod } from '../../../main/api/generated/types.ts'
import { spanText } from '../../support/spans.ts'
import type { SimulatedLab } from '../support/simulated-lab.ts'
import { commands, print, untidyLab } from './marked-lab.ts'
import { markedRun, markedRuns, type MarkedRun } from './marked-run.ts'

let lab: SimulatedLab
const spans = async (command: string): Promise<string[]> => (await markedRun(lab, command)).spans.map(spanText)

beforeAll(async () => void (lab = await untidyLab()), 120_000)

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

describe('other output', () => {
  test.each([
    ['kubectl top pod web --no-headers', ['web: Pod default/web']],
    ['kubectl top node worker-1 --no-headers', ['worker-1: Node worker-1']],
    ['kubectl label pod web app=web', ['pod/web: Pod default/web']],
    ['kubectl uncordon worker-1', ['node/worker-1: Node worker-1']],
    ['kubectl create configmap new --dry-run=client', []],
    ['kubectl create configmap new --dry-run=server -o name', []],
    ['kubectl create configmap new >/dev/null; kubectl delete configmap new -o name', []],
    ['kubectl get pod absent', ['Error from server (NotFound):: failed']],
    ['kubectl get absent', ['error:: failed']],
    ['kubectl auth can-i get nodes', ['Warning:: warning']],
    ['helm list --no-headers', ['default: Namespace default', 'deployed: running']],
    ['helm history absent', ['Error:: failed']],
  ])('%s', async (command, expected) => {
    expect(await spans(command)).toEqual(expected)
  })

  test.each([
    [
      'pod typo',
      [
        'Name: key',
        'typo: Pod default/typo',
        'worker-1: Node worker-1',
        'Pending: pending',
        'Waiting: pending',
        'False: pending',
        'Warning: warning',
        'kube-root-ca.crt: ConfigMap default/kube-root-ca.crt',
        expect.stringMatching(/^(ErrImagePull|ImagePullBackOff): failed$/),
      ],
    ],
    ['rs -n shop', ['Deployment/api: Deployment shop/api', 'shop: Namespace shop']],
    ['deploy -n shop', [expect.stringMatching(/^api-\w+: ReplicaSet shop/)]],
    ['node worker-1', ['True: running', 'web: Pod default/web']],
  ])('kubectl describe %s', async (what, expected) => {
    expect(await spans(`kubectl describe ${what}`)).toEqual(expect.arrayContaining(expected))
  })

  test('a healthy object has no colour of trouble', async () => {
    expect((await spans('kubectl describe pod web')).join('\n')).not.toMatch(/: (failed|pending|warning)$/m)
  })

  test.each([
    ['yaml', ['apiVersion', 'kind', 'metadata', 'name', 'value']],
    ['kyaml', ['apiVersion', 'kind', 'metadata', 'name', 'value']],
    ['json', ['"kind"', '"apiVersion"', '"metadata"', '"name"', '"value"']],
  ])('%s marks keys and literals', async (format, keys) => {
    const all = await spans(
      `kubectl create priorityclass high --value=7 --description='a: 1' --dry-run=client -o ${format}`,
    )
    expect(all).toEqual(expect.arrayContaining(keys.map((key) => `${key}: key`)))
    expect(all.filter((span) => !span.endsWith(': key'))).toEqual(['7: literal'])
  })

  test('kustomize marks the keys of every document', async () => {
    const all = await spans('kubectl kustomize overlay')
    expect(new Set(all)).toEqual(
      new Set(['apiVersion', 'data', 'k', 'kind', 'metadata', 'name'].map((key) => `${key}: key`)),
    )
    expect(all).toHaveLength(12)
  })

  test('diff marks what it removes and adds', async () => {
    const changes = (await spans('kubectl diff -f notes.yaml')).filter((span) => !span.endsWith(': muted'))
    expect(changes).toEqual(['-  a: "1": removed', '+  a: "2": added'])
  })

  test.each(['', '--recursive'])('explain %s marks fields', async (flag) => {
    expect(await spans(`kubectl explain pod.spec.containers.env ${flag}`)).toEqual(
      expect.arrayContaining(['env: key', 'name: key', '<string>: muted', '-required-: strong']),
    )
  })
})

describe("a pod's text", () => {
  const container = 'crictl ps -q --name talker'
  test.each([
    'kubectl logs talker',
    'kubectl logs talker --prefix --timestamps',
    `kubectl exec talker -- sh -c '${print}'`,
    `kubectl exec -it talker -- sh -c '${print}'`,
    'timeout 5 kubectl attach talker',
    `ssh -t worker-1 'crictl exec -it $(${container}) printenv TEXT'`,
    `ssh -t worker-1 'crictl logs $(${container})'`,
    `docker run -d --name box -e TEXT="$(kubectl logs talker | head -11)" busybox:1.36 sleep 99; docker exec -it box printenv TEXT`,
    "kubectl get pod ender -o jsonpath='{.status.containerStatuses[0].state.terminated.message}'",
    'kubectl get pod ender -o custom-columns=A:.metadata.annotations.note --no-headers',
  ])('is never marked: %s', async (command) => {
    const { text, marks } = await markedRun(lab, command)
    expect(text).toContain('web    1/1     Running')
    expect(marks.filter(([, , { type }]) => type !== 'command')).toEqual([])
  })

  test.each([
    'kubectl exec -it talker -- kubectl get pods',
    "kubectl exec -it talker -- bash -ic 'kubectl get pods'",
    `ssh -t worker-1 'crictl exec -it $(${container}) kubectl get pods'`,
  ])('is not marked even if kubectl prints it: %s', async (command) => {
    const { text, spans } = await markedRun(lab, command)
    expect(text).toMatch(/web +1\/1 +Running/)
    expect(spans).toEqual([])
  })

  test.each(['describe pod ender', 'get pod ender -o yaml', 'get pod ender -o json', 'get pod ender -o kyaml'])(
    'imitates no key or row in kubectl %s',
    async (command) => {
      const { text, spans } = await markedRun(lab, `kubectl ${command}`)
      const count = (word: string): number => spans.filter(({ text }) => text === word).length
      expect(text).toContain('forged: true')
      expect(spans.map(spanText).join('\n')).not.toMatch(/forged|worker-9|Controlled By|Warning|error|\bweb\b/i)
      expect([count('Node'), count('Events')]).toEqual(command.startsWith('describe') ? [1, 1] : [0, 0])
    },
  )
})

describe('the bytes', () => {
  test.each(commands)('are the same in a marked terminal, a plain one, a pipe, a file and ssh: %s', async (command) => {
    const { kernel } = lab.cluster
    // Ages are whole seconds, so all runs start early in one second.
    await kernel.runFor(1_050 - (kernel.now() % 1_000))
    const [marked, ...others] = await markedRuns(lab, [
      { command },
      { command, takesMarks: false },
      { command: `${command} 2>&1 | cat` },
      { command: `${command} &> out.txt; cat out.txt` },
      { command: `${command} 2>&1`, tty: false },
    ])
    // Each run of diff has its own temporary files, and prints their names and times.
    const steady = ({ text }: MarkedRun): string => text.replaceAll(/\/tmp\/(LIVE|MERGED)[^/]+(\S+)(\t.*)?/g, '$1$2')
    expect(marked!.spans).not.toEqual([])
    for (const other of others) {
      expect(steady(other)).toBe(steady(marked!))
      expect(other.spans).toEqual([])
    }
  })
})
