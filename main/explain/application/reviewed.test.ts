import { expect, test } from 'vitest'
import { runningObjects, snapshotOf } from '../../../test/support/application/manifest-snapshot.ts'
import { reviewedApplicationOf } from './reviewed.ts'

function served(name: string, env: Record<string, string> = {}) {
  const [metadata, labels] = [{ name, namespace: 'default' }, { app: name }]
  const container = { name, image: 'nginx', env: Object.entries(env).map(([key, value]) => ({ name: key, value })) }
  const template = { metadata: { labels }, spec: { containers: [container] } }
  return [
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { selector: { matchLabels: labels }, template } },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port: 80 }] } },
  ]
}

test('a manifest is drawn with the workloads that it would call, and with the calls that would fail', () => {
  const cluster = snapshotOf(runningObjects([...served('db'), ...served('unrelated')]))
  const manifest = [...served('web', { API_URL: 'http://api' }), ...served('api', { DB_URL: 'http://db:81' })]
  const { cards, calls } = reviewedApplicationOf(cluster, manifest)
  expect(cards.map(({ name, trouble }) => [name, trouble])).toEqual([
    ['api', undefined],
    ['db', undefined],
    ['web', undefined],
  ])
  expect(calls.map(({ id, stop }) => [id, stop?.label])).toEqual([
    ['default/Deployment/api>default/Deployment/db', expect.stringContaining('81')],
    ['default/Deployment/web>default/Deployment/api', undefined],
  ])
})
