import { expect, test } from 'vitest'
import { noteText } from '../../kernel/not-simulated.ts'
import { ingressAnnotationNotes, ingressAnnotationWarnings } from './ingress-annotations.ts'
import { unknownKeyWarnings } from './ingress-nginx-support.ts'

const nginx = 'nginx.ingress.kubernetes.io'
const traefik = 'traefik.ingress.kubernetes.io'

test.each([
  ['traefik', `${nginx}/auth-url`, /is for ingress-nginx, and Traefik ignores it$/],
  ['traefik', `${nginx}/allowlist-source-range`, /is for ingress-nginx, and Traefik ignores it$/],
  ['traefik', 'ingress.kubernetes.io/auth-type', /is for Traefik v1, and Traefik ignores it$/],
  ['traefik', `${traefik}/service.serversscheme`, /it has no effect$/],
  ['nginx', `${traefik}/router.middlewares`, /is for Traefik, and ingress-nginx ignores it$/],
  ['nginx', 'nginx.org/basic-auth-secret', /is for F5's NGINX Ingress Controller, and ingress-nginx ignores it$/],
  ['nginx', 'ingress.kubernetes.io/auth-type', /did you mean nginx.ingress.kubernetes.io\/auth-type\?$/],
  ['nginx', 'ingress.kubernetes.io/backends', undefined],
  ['alb', 'alb.ingress.kubernetes.io/scheme', undefined],
  ['public', `${nginx}/auth-url`, /ingress-nginx answers 503/],
  ['public', `${traefik}/router.middlewares`, /Traefik fails the routes/],
])('class %s with the annotation %s', (ingressClassName, key, expected) => {
  const ingress = { metadata: { annotations: { [key]: 'a' } }, spec: { ingressClassName } }
  const printed = [...ingressAnnotationWarnings(ingress), ...ingressAnnotationNotes(ingress, undefined).map(noteText)]
  expect(printed).toEqual(expected ? [expect.stringMatching(expected)] : [])
})

test('the ConfigMap key allowlist-source-range is not corrected to a deny list', () => {
  expect(unknownKeyWarnings({ data: { 'allowlist-source-range': '' } })[0]).toMatch('mean whitelist-source-range?')
})
