import { expect, test } from 'vitest'
import { markedParts } from '../../../text/marked-text.ts'
import { emptyCluster } from '../testing/editor-texts.ts'
import { publishedResources } from './published-schemas.ts'
import { deniedFields } from './refusal-denials.ts'
import { notAllowedText } from './refusal-texts.ts'
import { sentObjects } from './refusals.ts'

test('of the fields that a webhook names, the deepest is marked, and not the longest', () => {
  const cluster = emptyCluster()
  const text = 'apiVersion: v1\nkind: Pod\nspec:\n  terminationGracePeriodSeconds: 1\n  os: {name: linux}\n'
  const [document] = sentObjects(cluster, text)
  const message =
    'admission webhook "a.example" denied the request: with spec.terminationGracePeriodSeconds, remove spec.os.name'

  const fields = deniedFields(cluster, document, { reason: 'webhook-denied', webhook: 'a.example' }, { message })

  expect(fields.map(({ field }) => field)).toEqual(['spec.os.name'])
})

test('a refused path has no scope', () => {
  const request = { verb: 'get', resource: '', subresource: '', namespace: '', isResource: false, path: '/metrics' }

  expect(markedParts(notAllowedText('ann', request)).at(-1)).toMatchObject({ text: '/metrics', isCode: true })
})

test('a list in discovery may be null', () => {
  const queues = { name: 'queues', kind: 'Queue', namespaced: true, verbs: null }

  expect(publishedResources('example.com/v1', { resources: null }, {})).toEqual([])
  expect(publishedResources('example.com/v1', { resources: [queues] }, {})).toMatchObject([{ verbs: [] }])
})
