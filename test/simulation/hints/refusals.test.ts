/**
 * Sends objects that the API server refuses, and expects each refusal on the lines that end in `#!`. Each is placed
 * three times: from the lab's typed error, from its Status alone, and with the lab's API in the role of a real cluster.
 */
import { beforeAll, describe, expect, test } from 'vitest'
import { kindFor } from '../../../main/api/kinds/registry.ts'
import { parseYaml } from '../../../main/api/machinery/codec/yaml.ts'
import { threadServices, type ThreadServices } from '../../../main/cluster-thread/thread-services.node.ts'
import { hintedTerminal } from '../../../main/explain/hints/testing/hinted-terminal.ts'
import { groupOf, type ApiObject } from '../../../main/explain/objects/object.ts'
import { realManifestCalls } from '../../../main/lab/remote/manifests.ts'
import type { ApiRequest, ApiResponse } from '../../../preload/contract/api.ts'
import { mistakeWithoutDiagnosis, type ManifestMistake } from '../../../preload/contract/manifest-check.ts'
import { adminShell } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { deployment, refusalCases, refusingScene, type RefusalCase } from './refusal-cases.ts'

let lab: SimulatedLab
let calls: ThreadServices['calls']
let real: ReturnType<typeof realManifestCalls>

const dump = /map\[|\{"|v1\.[A-Z]/

let sent: Promise<unknown> = Promise.resolve()
/** Sends one request at a time, because each runs the clock until it is answered. */
function send(request: ApiRequest): Promise<ApiResponse> {
  const response = sent.then(() => lab.settle(Promise.resolve(calls['api.request'](request))))
  sent = response
  return response
}

/** Reads the lab's API as `RemoteCluster` would. `change` stands for what differs in another server. */
function realCluster(change: (path: string, body: string) => string | undefined = (_, body) => body): typeof real {
  return realManifestCalls(
    {
      async read<T>(path: string): Promise<T> {
        const { status, body } = await send({ method: 'GET', path })
        const changed = status === 200 ? change(path, body) : undefined
        if (changed === undefined) throw new Error(`${path} cannot be read`)
        return JSON.parse(changed) as T
      },
    },
    600_000,
  )
}

beforeAll(async () => {
  lab = await bootedLab({ workers: 0 })
  calls = threadServices(lab.cluster).calls
  await adminShell(() => lab).ok(refusingScene)
  await lab.cluster.kernel.runFor(15_000)
  real = realCluster()
}, 120_000)

async function refusalOf({ text, namespace = 'default', isPatch, user, object: index = 0 }: RefusalCase) {
  const objects = text.split(/^---\n/m).flatMap((part) => {
    const value = parseYaml(part) as (ApiObject & { items?: ApiObject[] }) | null
    return value?.items ?? value ?? []
  })
  const object = objects[index]!
  const { apiVersion, kind, metadata } = object
  const plural = kindFor(groupOf(apiVersion), kind)?.plural ?? `${kind.toLowerCase()}s`
  const root = `/${apiVersion.includes('/') ? 'apis' : 'api'}/${apiVersion}/namespaces/${metadata.namespace ?? namespace}`
  const response = await send({
    method: isPatch ? 'PATCH' : 'POST',
    path: `${root}/${plural}${isPatch ? `/${metadata.name}` : ''}?fieldValidation=Strict`,
    headers: {
      'content-type': isPatch ? 'application/strategic-merge-patch+json' : 'application/json',
      ...(user && { 'impersonate-user': user }),
    },
    body: JSON.stringify(object),
  })
  expect(response.status, response.body).toBeGreaterThanOrEqual(400)
  const status = JSON.parse(response.body) as { message: string }
  return { text, namespace, refusal: { object: index, status, auditId: response.headers['audit-id'] } }
}

const linesOf = (text: string, mistakes: readonly ManifestMistake[]): number[] => [
  ...new Set(mistakes.map(({ from }) => text.slice(0, from).split('\n').length)),
]
const markedLines = (text: string): number[] =>
  text.split('\n').flatMap((line, at) => (line.endsWith('#!') ? at + 1 : []))

test.each(Object.entries(refusalCases))('%s', async (_, each) => {
  const question = await refusalOf(each)
  const { text, refusal } = question
  const typed = await calls['manifest.placeRefusal'](question)
  const untyped = { ...question, refusal: { ...refusal, auditId: undefined } }
  const answers = {
    typed,
    fromStatus: await calls['manifest.placeRefusal'](untyped),
    real: await real['manifest.placeRefusal'](untyped),
  }
  for (const [way, mistakes] of Object.entries(answers)) {
    expect(linesOf(text, mistakes), way).toEqual(markedLines(text))
    for (const mistake of mistakes) {
      expect(mistake, way).toMatchObject({ type: each.type ?? 'refused', serverMessage: refusal.status.message })
      expect(text.slice(mistake.from, mistake.to), way).toMatch(/^.+$/)
      expect(mistake.text, way).not.toMatch(dump)
      expect(mistake.text, way).not.toMatch(/hunter2|90210471/)
      expect(mistake.text.length, way).toBeLessThan(330)
    }
  }
  expect(typed.map((mistake) => mistake.text).join('\n')).toContain(each.names)
})

test('a lesson that hides diagnoses keeps the line and the words of the server, but not the figures', async () => {
  const question = await refusalOf(refusalCases['a request above the quota']!)
  const [mistake] = await calls['manifest.placeRefusal'](question)
  const shown = mistakeWithoutDiagnosis(mistake!)
  expect(shown).toMatchObject({ from: mistake!.from, serverMessage: question.refusal.status.message })
  expect(shown!.text).not.toContain('tight')
})

const denied = 'admission webhook "check.example.com" denied the request: '
const selectorDump =
  'Invalid value: v1.LabelSelector{MatchLabels:map[string]string{"app":"a: b"}, MatchExpressions:[]v1.LabelSelectorRequirement(nil)}: field is immutable'

test.each<[string, unknown, string]>([
  ['no body', null, 'kind:'],
  ['a text', 'Bad Gateway', 'kind:'],
  ['malformed causes', { details: { causes: [null, { field: 7 }] } }, 'kind:'],
  ['a dump', { code: 400, message: 'cannot use map[spec:map[replicas:2]]' }, 'kind:'],
  [
    "a webhook's words without a field",
    { code: 400, message: `${denied}see https://example.com/spec/replicas` },
    'kind:',
  ],
  ["a webhook's field", { code: 400, message: `${denied}spec.replicas must be odd.` }, 'replicas:'],
  [
    "a webhook's pointer",
    { code: 400, message: `${denied}failed at path /spec/template/spec/containers/0/image/` },
    'image:',
  ],
  [
    "a webhook's cause",
    { code: 422, message: `${denied}no`, details: { causes: [{ field: 'spec.replicas' }] } },
    'replicas:',
  ],
  [
    "an older server's Go value",
    {
      code: 422,
      details: { causes: [{ reason: 'FieldValueInvalid', field: 'spec.selector', message: selectorDump }] },
    },
    'selector:',
  ],
])('a Status with %s stands on its line', async (_, status, key) => {
  const text = deployment('unknown', 'replicas: 2')
  const mistakes = await real['manifest.placeRefusal']({ text, namespace: 'default', refusal: { object: 0, status } })
  expect(linesOf(text, mistakes)).toEqual([text.split('\n').findIndex((line) => line.includes(key)) + 1])
  expect(mistakes[0]!.text).not.toMatch(dump)
})

test.each(['a request above the quota', 'a limit above the LimitRange', 'a privileged container', 'a taken node port'])(
  "the terminal's hint for %s names the same line",
  async (name) => {
    const { text, namespace = 'default' } = refusalCases[name]!
    const { hint } = await lab.settle(
      hintedTerminal(lab.cluster)(`kubectl apply -n ${namespace} -f - <<'END'\n${text}END`),
    )
    expect(hint?.place?.line).toBe(markedLines(text)[0])
  },
)

describe('the check on a real cluster', () => {
  const text = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web, creationTimestamp: null}
spec:
  replicas: -1
  newInThisServer: true
  paused: maybe #!
  minReadySecond: 3 #!
  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 25%}}
  template:
    spec:
      containers:
        - name: web
          resources:
            requests: {cpu: 1}
            limits: {memory: 128MB} #!
---
apiVersion: example.com/v1
kind: Widget
metadata: {name: a}
spec: {size: big} #!
---
apiVersion: example.com/v9
kind: Unheard
metadata: {name: a}
---
apiVersion: v1
\tkind: Pod #!
`
  const question = { text, namespace: 'default' }

  test("uses that server's schemas, and none of our validation", async () => {
    const newer = realCluster((_, body) =>
      body.replaceAll('"paused":{', '"newInThisServer":{"type":"boolean"},"paused":{'),
    )
    expect(linesOf(text, await newer['manifest.check'](question))).toEqual(markedLines(text))
  })

  test('finds only syntax errors if the server publishes no schemas', async () => {
    const mistakes = await realCluster(() => undefined)['manifest.check'](question)
    expect(linesOf(text, mistakes)).toEqual(markedLines(text).slice(-1))
  })

  test('does not hold back syntax errors for a server that never answers', async () => {
    const silent = realManifestCalls({ read: () => new Promise(() => {}) }, 0)
    expect(linesOf(text, await silent['manifest.check'](question))).toEqual(markedLines(text).slice(-1))
  })

  test.each(['an unknown field in a patch', 'a negative count', 'a missing ServiceAccount'])(
    'places %s without schemas too',
    async (name) => {
      const refused = await refusalOf(refusalCases[name]!)
      const mistakes = await realCluster(() => undefined)['manifest.placeRefusal'](refused)
      expect(linesOf(refused.text, mistakes)).toEqual(markedLines(refused.text))
    },
  )
})
