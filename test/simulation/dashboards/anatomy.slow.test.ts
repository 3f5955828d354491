import { beforeAll, describe, expect, test } from 'vitest'
import { anatomyOf } from '../../../main/explain/story/anatomy/anatomy.ts'
import { parseYaml } from '../../../main/api/machinery/codec/yaml.ts'
import type { CommandAnatomy } from '../../../preload/contract/anatomy.ts'
import { runInSequence } from '../../support/sequence.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'

let lab: SimulatedLab

runInSequence()

beforeAll(async () => {
  lab = await bootedLab()
  await lab.cluster.kernel.runFor(20_000)
  await ok('kubectl create deployment web --image=nginx; kubectl run p --image=nginx')
  await lab.cluster.kernel.runFor(10_000)
})

async function ok(line: string): Promise<string> {
  const { code, out, err } = await runOnMachine(lab, line, 'controlplane')
  expect(code, `${line}: ${err}`).toBe(0)
  return out
}

async function anatomy(line: string): Promise<CommandAnatomy> {
  await runOnMachine(lab, line, 'controlplane')
  const { history } = lab.cluster.observer
  return anatomyOf(history, { commandId: history.commands.list()[0]?.id ?? '' }, (text) => text)
}

const problems = ({ parts }: CommandAnatomy): string[] =>
  parts.flatMap(({ words, label, problem }) => (problem ? `${words.join(' ') || label}: ${problem}` : []))

test('labels a command’s parts from its help, and lists its requests', async () => {
  const { parts, requests, discovery } = await anatomy('kubectl -n default scale deploy web --replicas 2')
  expect(parts.map(({ words, label, help }) => [words.join(' '), label, help])).toEqual([
    ['kubectl', '', 'kubectl reads and changes the objects of a Kubernetes cluster'],
    ['-n default', '--namespace', 'Namespace to work in'],
    ['scale', '', 'Change how many replicas a workload runs'],
    ['deploy', 'TYPE', 'The resource deployments in apps/v1'],
    ['web', 'NAME', 'The object’s name'],
    ['--replicas 2', '--replicas', 'Number of replicas (required)'],
  ])
  const target = { group: 'apps', version: 'v1', resource: 'deployments', namespace: 'default', name: 'web', code: 200 }
  expect(requests).toMatchObject([
    { ...target, verb: 'get', subresource: '' },
    { ...target, verb: 'patch', subresource: 'scale' },
  ])
  expect(discovery.filter(({ resource }) => resource)).toEqual([])
})

test.each([
  ['kubectl exec -it p -- ls -l', ['', '', '--stdin --tty', 'POD', 'after --']],
  ['k get po', ['', '', 'TYPE']],
  ['kubectl logs deploy/web nginx', ['', '', 'TYPE/NAME', '']],
  ['kubectl get po p q -owide', ['', '', 'TYPE', 'NAME', 'NAME', '--output']],
  ['kubectl label pod p a=b c-', ['', '', 'TYPE', 'NAME', 'KEY=VAL', 'KEY=VAL']],
  ['kubectl taint node worker-9 a:NoSchedule', ['', '', 'TYPE', 'NAME', 'KEY=VAL:TAINT_EFFECT']],
  ['kubectl set image deploy/x a=b', ['', '', '', 'TYPE/NAME', 'CONTAINER_NAME=CONTAINER_IMAGE']],
  ['kubectl set sa deploy x robot', ['', '', 'serviceaccount', 'TYPE', 'NAME', 'SERVICE_ACCOUNT']],
  ['kubectl auth can-i get pods', ['', '', '', 'VERB', 'TYPE']],
  ['kubectl port-forward x 8080:80', ['', '', 'POD', 'LOCAL_PORT:REMOTE_PORT']],
  ['kubectl create cj a b', ['', '', 'cronjob', 'NAME', '', '--image', '--schedule']],
  ['helm rollback shop 2', ['', '', 'RELEASE', 'REVISION']],
  ['etcdctl lease grant 1 --hex=x', ['', '', '', 'ttl', '--hex']],
  ['crictl exec -i abc ls -l', ['', '', '--interactive', 'CONTAINER-ID', 'COMMAND']],
])('labels %s', async (line, labels) => {
  const { parts } = await anatomy(line)
  expect(parts.map(({ label }) => label)).toEqual(labels)
  expect(parts.flatMap(({ words }) => words).join(' ')).toBe(line)
})

test.each([
  ['kubectl gte pods --watch', ['gte: not a built-in command of kubectl']],
  ['kubectl get pods --al', ['--al: not a flag of kubectl get']],
  ['kubectl get pods -n', ['-n: needs a value']],
  ['kubectl get pdos', ['pdos: not a built-in resource type']],
  ['kubectl get pod q', ['q: Pod q does not exist in namespace default']],
  ['kubectl scale deploy web --replicas=two', ['--replicas=two: needs a value of type int']],
  ['kubectl scale deploy web', ['--replicas: required, but missing']],
  ['kubectl scale pod p --replicas=2', ['pod: pods have no scale subresource']],
  ['kubectl create cm a -n absent', ['-n absent: the namespace absent does not exist']],
  ['kubectl run p --image=nginx', ['p: Pod p already exists in namespace default']],
  ['helm list --al', ['--al: not a flag of helm list']],
  ['kubectl get pod q --ignore-not-found', []],
])('marks what is wrong in %s', async (line, expected) => {
  expect(problems(await anatomy(line))).toEqual(expected)
})

test('takes the read before an apply’s create for no failure, and gives a file no manifest', async () => {
  const object = JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'applied' } })
  expect(await anatomy(`echo '${object}' | kubectl apply -f -`)).toMatchObject({
    requests: [
      { verb: 'get', code: 404, outcome: 'answered' },
      { verb: 'create', code: 201, name: 'applied' },
    ],
    manifest: undefined,
  })
})

describe('the manifest', () => {
  test('has only what a user would write', async () => {
    const { manifest } = await anatomy('kubectl run plain --image=nginx --port=80')
    expect(manifest).toMatchObject({ fileName: 'plain-pod.yaml', isResult: false, partial: false })
    expect(parseYaml(manifest?.text ?? '')).toEqual({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'plain', namespace: 'default', labels: { run: 'plain' } },
      spec: { containers: [{ name: 'plain', image: 'nginx', ports: [{ containerPort: 80 }] }] },
    })
  })

  test('of a node leaves out what the kubelet and controllers set', async () => {
    const { manifest } = await anatomy('kubectl cordon worker-3')
    expect(parseYaml(manifest?.text ?? '')).toMatchObject({ kind: 'Node', spec: { unschedulable: true } })
    expect(manifest?.text).not.toMatch(/podCIDR|kubernetes\.io\/hostname|status/)
  })

  test('hides a Secret’s values, also among the words', async () => {
    const { manifest, parts } = await anatomy('kubectl create secret generic hidden --from-literal pin=1234')
    expect(manifest?.text).toContain(`pin: ${btoa('1234')}`)
    expect(manifest?.maskedText).toContain('pin: ••••••')
    expect(parts.at(-1)?.maskedWords).toEqual(['--from-literal', 'pin=••••••'])
  })

  test.each([
    `kubectl patch secret hidden -p '{"stringData":{"pin":"5678"}}'`,
    'kubectl create secret generic typo --from-litteral=pin=5678',
    'kubectl create secret generic typo --from-litteral pin=5678',
  ])('hides the value in %s', async (line) => {
    const { manifest, parts, requests } = await anatomy(line)
    const shown = parts.map((part) => ({ ...part, words: part.maskedWords ?? part.words }))
    expect(JSON.stringify(parts)).toContain('5678')
    const notes = requests.map(({ note }) => note)
    expect(JSON.stringify([shown, notes, manifest?.maskedText ?? manifest?.text])).not.toMatch(/5678|NTY3OA/)
  })

  /** What differs between any two creations of the same object. */
  const generated =
    /^(uid|resourceVersion|creationTimestamp|generation|status|clusterIPs?|nodePort|nodeName|.*(controller-uid|last-applied-configuration|\/revision))$/
  async function stored(object: string): Promise<unknown> {
    await lab.cluster.kernel.runFor(1_000)
    const json = (await ok(`kubectl get ${object} -o json`)).replace(/kube-api-access-\w+/g, 'kube-api-access')
    return JSON.parse(json, (key, value: unknown) => {
      const isEmpty = key === 'annotations' && Object.keys(value as object).length === 0
      return generated.test(key) || isEmpty ? undefined : value
    })
  }

  test.each([
    ['run a --image=busybox --env=A=1 --restart=Never --command -- sleep 999', 'pod/a'],
    ['run b --image=nginx --port=80 --expose', 'pod/b service/b'],
    ['label pod b tier=front', 'pod/b'],
    ['create deployment c --image=nginx --port=80', 'deployment/c'],
    ['scale deployment c --replicas=0', 'deployment/c'],
    ['set image deployment/c nginx=nginx:1.27', 'deployment/c'],
    ['set resources deployment/c --limits=cpu=1', 'deployment/c'],
    [`patch deployment c -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":2}}}}'`, 'deployment/c'],
    ['rollout restart deployment/c', 'deployment/c'],
    ['expose deployment c --type=NodePort --port=8080 --target-port=80', 'service/c'],
    ['autoscale deployment c --max=3 --cpu=50%', 'hpa/c'],
    ['create service clusterip d --clusterip=None', 'service/d'],
    ['create job e --image=busybox -- true', 'job/e'],
    [`create cronjob f --image=busybox --schedule='0 0 1 1 *' -- true`, 'cronjob/f'],
    [`create configmap g --from-literal=on=yes --from-literal='a=1: "x'`, 'configmap/g'],
    ['create secret generic h --from-literal=a=b', 'secret/h'],
    ['create clusterrole i:j --verb=get --resource=pods', 'clusterrole/i:j'],
    ['create rolebinding k --clusterrole=view --user=jane', 'rolebinding/k'],
    ['create ingress l --rule=a.example/=c:80', 'ingress/l'],
    ['create pdb m --selector=a=b --min-available=1', 'pdb/m'],
    ['create namespace n', 'namespace/n'],
  ])('of kubectl %s makes the same object', async (command, objects) => {
    const { manifest } = await anatomy(`kubectl ${command}`)
    expect(manifest?.text).not.toMatch(
      /uid|status|resourceVersion|revision|terminationMessage|kube-api-access|10\.\d+\./,
    )
    expect(manifest?.fileName).toMatch(/^\w[\w.-]*\.yaml$/)
    const original = await stored(objects)
    for (const before of ['true', `kubectl delete ${objects} --now`]) {
      await ok(`${before}; kubectl apply -f - <<'END'\n${manifest?.text}END`)
      expect(await stored(objects), `after ${before}`).toEqual(original)
    }
  })
})
