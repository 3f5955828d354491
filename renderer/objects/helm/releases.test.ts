import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { objectsOf, releasesOf } from './releases.ts'

function secret(version: number, content: object | string) {
  const packed = typeof content === 'string' ? content : gzipSync(JSON.stringify(content)).toString('base64')
  const labels = { owner: 'helm', name: 'web', version: String(version) }
  return { metadata: { name: `v${version}`, namespace: 'shop', labels }, data: { release: btoa(packed) } }
}

test('groups revisions by release, newest first, and reports a corrupt one', () => {
  const chart = { metadata: { name: 'nginx', version: '1.0.0' } }
  const first = secret(1, { version: 1, info: { status: 'superseded' }, chart, config: { a: 1 } })
  expect(releasesOf([first, secret(2, 'nonsense')])).toMatchObject([
    {
      key: 'shop/web',
      revisions: [
        { number: 2, status: 'unknown', description: 'The Secret v2 cannot be read' },
        { number: 1, status: 'superseded', chart: 'nginx-1.0.0', values: { a: 1 } },
      ],
    },
  ])
})

test("a manifest's objects take the release's namespace unless they name one", () => {
  const manifest = `---\n# Source: a\n{apiVersion: apps/v1, kind: Deployment, metadata: {name: a}}\n---\n# empty\n---
{apiVersion: v1, kind: Service, metadata: {name: b, namespace: other}}\n`
  expect(objectsOf(manifest, 'shop')).toEqual([
    { group: 'apps', kind: 'Deployment', namespace: 'shop', name: 'a' },
    { group: '', kind: 'Service', namespace: 'other', name: 'b' },
  ])
})
