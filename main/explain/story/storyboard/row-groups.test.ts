import { expect, test } from 'vitest'
import { rowGroupsOf, type RowCandidate } from './row-groups.ts'
import { foldedLabels, objectLabels, replicaSetLabels } from './row-labels.ts'
import type { Version } from './states.ts'

const owner = 'Deployment/default/web'
const pods = Array.from({ length: 9 }, (_, index): RowCandidate => ({ key: `Pod/default/web-${index}`, owner }))

test('many pods share a row, and a failing pod keeps its own', () => {
  const groups = rowGroupsOf([{ key: owner }, ...pods.with(4, { ...pods[4]!, isFailing: true })], 12)
  expect(groups.map(({ members }) => members.length)).toEqual([1, 1, 8])
  expect(groups[1]!.members[0]!.key).toBe(pods[4]!.key)
  expect(foldedLabels(groups[2]!)[0]).toBe('8 more Pods')
})

test('without room, routine pods are hidden under their owner', () => {
  const [group, ...others] = rowGroupsOf([{ key: owner }, ...pods], 1)
  expect(others).toEqual([])
  expect(group!.hidden).toEqual(pods)
})

test('a pod under its owner is known by the end of its name', () => {
  expect(objectLabels('Pod/default/web-5d4f7c9b8-abcde', owner)[0]).toBe('Pod …-abcde')
  expect(objectLabels('Pod/default/web-5d4f7c9b8-abcde', undefined)[0]).toBe('Pod web-5d4f7c9b8-abcde')
})

test('a static pod keeps the start of its name', () => {
  expect(objectLabels('Pod/kube-system/kube-scheduler-controlplane', undefined, true)).toContain('Pod kube-scheduler…')
})

test('a workload keeps the start of its name', () => {
  expect(objectLabels('Deployment/default/nginx-deployment', undefined)).toContain('Deployment nginx-dep…')
  expect(objectLabels('Service/default/monitoring-prometheus-stack-grafana', undefined)).toContain('Service …k-grafana')
})

test('two ReplicaSets are told apart by their age, or else by their revision', () => {
  const set = (revision: number, time?: number): Version[] => {
    const metadata = { name: 'a', annotations: { 'deployment.kubernetes.io/revision': String(revision) } }
    return [{ time, object: { apiVersion: 'apps/v1', kind: 'ReplicaSet', metadata } }]
  }
  expect(replicaSetLabels(set(2, 5), set(1))).toEqual(['ReplicaSet, new'])
  expect(replicaSetLabels(set(2), set(3))).toEqual(['ReplicaSet, previous'])
  expect(replicaSetLabels(set(0), set(0))).toBeUndefined()
})
