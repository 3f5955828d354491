import { describe, expect, it } from 'vitest'
import { differences } from './object-diff.ts'

const pod = (change: object): object => ({
  metadata: { name: 'web', resourceVersion: '1' },
  spec: {
    containers: [
      { name: 'nginx', image: 'nginx:1' },
      { name: 'side', image: 'busybox' },
    ],
  },
  ...change,
})

describe('the diff of two object versions', () => {
  it('reports each changed path with its old and new value', () => {
    expect(differences({ spec: { replicas: 3 } }, { spec: { replicas: 5, paused: true } })).toEqual([
      { path: 'spec.replicas', before: '3', after: '5' },
      { path: 'spec.paused', after: 'true' },
    ])
    expect(differences({ spec: { a: 1, b: [1, 2] } }, { spec: { a: 1 } })).toEqual([
      { path: 'spec.b', before: '[1,2]' },
    ])
  })

  it('matches list elements by name, regardless of position', () => {
    const after = pod({
      spec: {
        containers: [
          { name: 'side', image: 'busybox' },
          { name: 'nginx', image: 'nginx:2' },
        ],
      },
    })
    expect(differences(pod({}), after)).toEqual([
      { path: 'spec.containers[nginx].image', before: 'nginx:1', after: 'nginx:2' },
    ])
    expect(
      differences(
        { conditions: [{ type: 'Ready', status: 'False' }] },
        {
          conditions: [
            { type: 'Ready', status: 'True' },
            { type: 'Initialized', status: 'True' },
          ],
        },
      ),
    ).toEqual([
      { path: 'conditions[Ready].status', before: 'False', after: 'True' },
      { path: 'conditions[Initialized]', after: 'type: Initialized\nstatus: "True"' },
    ])
  })

  it('compares unnamed list elements by index', () => {
    expect(differences({ list: [{ a: 1 }, { a: 1 }] }, { list: [{ a: 1 }, { a: 2 }] })).toEqual([
      { path: 'list[1].a', before: '1', after: '2' },
    ])
  })

  it('omits managedFields and resourceVersion', () => {
    expect(
      differences(
        pod({}),
        pod({ metadata: { name: 'web', resourceVersion: '2', managedFields: [{ manager: 'kubelet' }] } }),
      ),
    ).toEqual([])
  })

  it('quotes keys that contain dots', () => {
    expect(
      differences({ metadata: { labels: {} } }, { metadata: { labels: { 'app.kubernetes.io/name': 'x' } } }),
    ).toEqual([{ path: 'metadata.labels["app.kubernetes.io/name"]', after: 'x' }])
  })
})
