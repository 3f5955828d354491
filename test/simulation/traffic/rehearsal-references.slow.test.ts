import { beforeAll, expect, test } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { checkInput } from '../../../main/experiments/rehearsal/input/input.ts'
import { rehearseWith } from '../../../main/experiments/rehearsal/report/rehearsal.ts'
import { performHeadless } from '../../../main/experiments/rehearsal/run/headless.node.ts'
import { apply, sample } from '../support/admin-shell.ts'
import { trafficLab } from '../support/traffic-lab.ts'

/** Each `<value>` is one end of a reference. */
const template = `apiVersion: v1
kind: ConfigMap
metadata: {name: <settings>}
data: {<mode>: fast}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: <runner>}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web, tier: <front>}}
    spec:
      serviceAccountName: <runner>
      containers:
      - name: web
        image: IMAGE
        ports: [{name: <http>, containerPort: <80>}]
        env: [{name: MODE, valueFrom: {configMapKeyRef: {name: <settings>, key: <mode>}}}]
        startupProbe: {httpGet: {port: <http>}, periodSeconds: 2, failureThreshold: 9}
        readinessProbe: {httpGet: {port: <80>}, periodSeconds: 2}
        lifecycle: {preStop: {sleep: {seconds: 5}}}
---
apiVersion: v1
kind: Service
metadata: {name: <web>}
spec: {selector: {tier: <front>}, ports: [{port: <8080>, targetPort: <80>}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web}
spec:
  ingressClassName: nginx
  rules:
  - host: HOST
    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: <web>, port: {number: <8080>}}}}]}
`
const reference = /<(\w+)>/g

/** Seed 0 is the sound release. Each other seed breaks one reference, and the seeds below cover all of them. */
function release(seed: number, image: string, host = 'web.test'): string {
  let index = 0
  const broken = (value: string): string => String(Number(value) ? Number(value) + seed : value + seed)
  return template
    .replace(reference, (_, value: string) => (++index === seed ? broken(value) : value))
    .replace('IMAGE', image)
    .replace('HOST', host)
}

let lab: Awaited<ReturnType<typeof trafficLab>>
beforeAll(async () => {
  lab = await trafficLab()
  await lab.ok(
    `${apply(sample('ingress-nginx.yaml'))}kubectl -n ingress-nginx rollout status deployment/ingress-nginx-controller`,
  )
})

async function servesInLab(seed: number): Promise<boolean> {
  const namespace = `seed-${seed}`
  const manifests = release(seed, 'nginx', `${namespace}.test`).replace(
    /^metadata: \{/gm,
    `$&namespace: ${namespace}, `,
  )
  await lab.ok(`kubectl create namespace ${namespace}\n${apply(manifests)}sleep 30`)
  const { ok, failed } = await lab.during('Ingress/web', undefined, {
    target: { kind: 'Ingress', namespace, name: 'web' },
    rate: 5,
  })
  await lab.ok(`kubectl -n ${namespace} delete deployment web`)
  return ok > 0 && failed === 0
}

async function outcomeOf(seed: number): Promise<string> {
  const objectsOf = (text: string) => parseAllDocuments(text).map((document) => document.toJS())
  // With the same image, the old pods keep running and hide what new ones would lack.
  const objects = objectsOf(release(seed, `example.com/web:${seed % 3 === 0 ? 2 : 1}`))
  const from = objectsOf(release(0, 'example.com/web:1'))
  const input = checkInput({
    objects,
    from,
    scenarios: ['upgrade'],
    seeds: [seed],
    fixes: false,
    failOn: seed ? 'critical' : 'minor',
  })
  return (await rehearseWith(input, performHeadless)).outcome
}

test('the sound release serves in a lab, and its upgrade passes', async () => {
  expect([await servesInLab(0), await outcomeOf(0)]).toEqual([true, 'clean'])
})

test.for(template.match(reference)!.map((name, index) => [index + 1, name] as const))(
  'seed %i breaks %s, which fails in a lab and is a critical finding',
  async ([seed]) => {
    expect([await servesInLab(seed), await outcomeOf(seed)]).toEqual([false, 'findings'])
  },
)
