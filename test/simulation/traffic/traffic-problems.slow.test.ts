import { beforeAll, expect, test } from 'vitest'
import { labReport } from '../../../main/cluster/lab-problems.ts'
import { trafficResults } from '../../../main/cluster/traffic-results.ts'
import { problemOfTraffic } from '../../../main/explain/diagnosis/traffic-problems.ts'
import { apply, sample } from '../support/admin-shell.ts'
import { app, trafficLab } from '../support/traffic-lab.ts'

let lab: Awaited<ReturnType<typeof trafficLab>>

const set = (object: string, path: string, value: unknown): string =>
  `kubectl patch ${object} --type=json -p '${JSON.stringify([{ op: 'add', path, value }])}'`
const targetPort = (port: number): string => set('service/nginx-service', '/spec/ports/0/targetPort', port)
const annotate = (text: string): string => `kubectl annotate ingress shop nginx.ingress.kubernetes.io/${text}`
const move = (from: string, to: string): string =>
  `kubectl exec $(kubectl get pods -o name | head -1) -- sh -c 'cd /usr/share/nginx/html; mv ${from} ${to}'`
const ingress = "kubectl create ingress shop --class=nginx --rule='shop.test/*=nginx-service:80'"
const deny = apply(
  '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}\n',
)
const listener = (host: string): string => set('gateway/web', '/spec/listeners/0/hostname', host)
const prefix = (path: string): string => set('httproute/www', '/spec/rules/0/matches/0/path/value', path)

beforeAll(async () => {
  lab = await trafficLab(1, 1)
  await lab.ok(`${apply(sample('ingress-nginx.yaml'))}${apply(sample('gateway-api.yaml'))}
    ${app('nginx-service', 2, 'image: nginx')}${apply(sample('gateway-example.yaml'))}
    kubectl -n ingress-nginx rollout status deployment/ingress-nginx-controller
    kubectl wait --for=condition=Programmed gateway/web; ${ingress}; sleep 5`)
})

test.each([
  ['nginx-service', 'NetworkPolicy', deny, 'kubectl delete networkpolicy deny'],
  ['nginx-service', 'Pod', move('index.html', 'old'), move('old', 'index.html')],
  ['Ingress/shop', 'Service', targetPort(81), targetPort(80)],
  ['Ingress/shop', 'Ingress', annotate('backend-protocol=HTTPS'), annotate('backend-protocol-')],
  ['Ingress/shop', 'Ingress', 'kubectl delete ingress shop', ingress],
  [
    'Ingress/shop',
    'Ingress',
    `${annotate('auth-secret=none')}; ${annotate('auth-type=basic')}`,
    annotate('auth-type-'),
  ],
  ['HTTPRoute/www', 'HTTPRoute', prefix('/api'), prefix('/')],
  ['HTTPRoute/www', 'Gateway', listener('*.example.org'), listener('*.example.com')],
  ['Ingress/shop', 'Ingress', annotate('rewrite-target=/none'), annotate('rewrite-target-')],
])(
  'Traffic to %s and Problems blame one %s, until it is repaired (%#)',
  async (target, kind, fault, repair) => {
    const { id } = await lab.start(target, { rate: 2 })
    const read = () => ({ ...labReport(lab.cluster).report, ...trafficResults(lab.cluster, { id })[0]!.summary })
    await lab.ok(`sleep 7; ${fault}\nsleep 22`)
    const { problems, failures, failed } = read()
    await lab.ok(`${repair}\nsleep 12`)
    const repaired = read()
    await lab.lab.settle(lab.cluster.load.remove(id))

    const causes = problems.map(({ diagnosis }) => diagnosis.cause).join('\n')
    expect(
      problems.map(({ diagnosis }) => diagnosis.suspects?.[0]?.target),
      causes,
    ).toMatchObject([{ kind }])
    expect(failed).toBeGreaterThan(0)
    expect(failures.reduce((sum, { count }) => sum + count, 0)).toBe(failed)
    for (const failure of failures) {
      expect(problemOfTraffic(failure, problems)?.id, failure.text).toBe(problems[0]!.id)
      expect(failure.fix).toContain(causes.replaceAll('`', ''))
    }
    expect(repaired.problems.map(({ diagnosis }) => diagnosis.cause)).toEqual([])
    expect(repaired.failures.filter(({ fix }) => fix)).toEqual([])
  },
  120_000,
)
