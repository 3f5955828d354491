import { expect, test } from 'vitest'
import { admissionProblem } from './admission.ts'
import { readControllerFlags } from './flags.ts'
import { classProblem, loadIngress } from './ingresses.ts'
import { silentReport } from './inputs.ts'
import { defaultSettings } from './settings.ts'

const prefix = 'nginx.ingress.kubernetes.io'
const flags = readControllerFlags({ argv: ['controller'] })
const inputs = { flags, settings: defaultSettings, now: 0, report: silentReport, secret() {}, service() {} }
const ingress = (name: string, path: string, annotations = {}, pathType = 'Prefix') => ({
  metadata: {
    name,
    namespace: 'default',
    annotations: Object.fromEntries(Object.entries(annotations).map(([key, value]) => [`${prefix}/${key}`, value])),
  },
  spec: {
    rules: [{ host: 'h', http: { paths: [{ path, pathType, backend: { service: { name, port: { number: 80 } } } }] } }],
  },
})
const served = [ingress('main', '/x'), ingress('trial', '/x', { canary: 'true' })].map((each) =>
  loadIngress(each, inputs),
)

test.each([
  [ingress('main', '/x'), undefined],
  [ingress('new', '/y'), undefined],
  [ingress('new', '/x', { canary: 'true' }), undefined],
  [ingress('new', '/x', {}, 'Exact'), undefined],
  [
    ingress('new', '/x', {}, 'ImplementationSpecific'),
    'host "h" and path "/x" is already defined in ingress default/main',
  ],
  [ingress('new', '/x', { 'canary-weight': '5' }), 'host "h" and path "/x" is already defined in ingress default/main'],
  [ingress('new', '/y(.*)'), 'ingress contains invalid paths: path /y(.*) cannot be used with pathType Prefix'],
  [ingress('new', '/y(.*)', {}, 'ImplementationSpecific'), undefined],
  [ingress('new', '/y', { 'limit-rps': 'ten' }), `annotation ${prefix}/limit-rps contains invalid value`],
  [
    ingress('new', '/y', { 'permanent-redirect': 'http://a$request_uri' }),
    `annotation ${prefix}/permanent-redirect contains invalid value`,
  ],
  [ingress('new', '/y', { 'proxy-read-timeout': '60s' }), undefined],
  [
    ingress('new', '/y', { 'server-snippet': 'deny all;' }),
    `${prefix}/server-snippet annotation cannot be used. Snippet directives are disabled by the Ingress administrator`,
  ],
])('the webhook decides case %#', (object, problem) => {
  expect(admissionProblem(object, served, inputs)).toBe(problem)
})

test('a snippet also needs the risk level Critical, and its Ingress then fails', () => {
  const object = ingress('new', '/y', { 'configuration-snippet': 'deny all;' })
  const settings = { ...defaultSettings, 'allow-snippet-annotations': true }
  expect(admissionProblem(object, [], { ...inputs, settings })).toBe(
    'annotation group ConfigurationSnippet contains risky annotation based on ingress configuration',
  )
  const critical = { ...inputs, settings: { ...settings, 'annotations-risk-level': 'Critical' } }
  expect(admissionProblem(object, [], critical)).toBeUndefined()
  expect(loadIngress(object, critical).refusal.notSimulated).toBe(true)
})

test("an Ingress's class comes from ingressClassName, then the legacy annotation", () => {
  const classes = [{ metadata: { name: 'web' }, spec: { controller: 'k8s.io/ingress-nginx' } }]
  const isOwn = (ingressClassName, annotated, given = flags) =>
    !classProblem(
      { metadata: { annotations: { 'kubernetes.io/ingress.class': annotated } }, spec: { ingressClassName } },
      classes,
      given,
    )
  expect([isOwn('web', 'other'), isOwn('other', 'nginx'), isOwn(undefined, 'nginx'), isOwn()]).toEqual([
    true,
    false,
    true,
    false,
  ])
  expect(
    isOwn(undefined, undefined, readControllerFlags({ argv: ['controller', '--watch-ingress-without-class'] })),
  ).toBe(true)
})
