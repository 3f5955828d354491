import { expect, it } from 'vitest'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { objectOf } from '../../testing/object-reader.ts'
import { answers } from '../answers/answers.ts'
import { lastRunOf, suitedActions, type ActionId, type Situation } from './main-action.ts'

const running = { state: { running: {} } }
const exited = (exitCode: number) => ({ state: { terminated: { exitCode } } })
const waiting = (reason: string) => ({ state: { waiting: { reason } } })
const restarted = { lastState: { terminated: { exitCode: 1 } } }
const backingOff = { ...waiting('CrashLoopBackOff'), ...restarted }
const named = (prefix: string, all: readonly object[]) => all.map((each, index) => ({ name: prefix + index, ...each }))
const pod = (phase: string, containers: readonly object[], init: readonly object[] = []): ApiObject =>
  objectOf('Pod', 'p', {
    spec: { nodeName: 'worker-1' },
    status: { phase, containerStatuses: named('app', containers), initContainerStatuses: named('init', init) },
  })
const node = (ready: string, spec: object = {}): ApiObject =>
  objectOf('Node', 'n', { spec, status: { conditions: [{ type: 'Ready', status: ready }] } })
const deployment = objectOf('Deployment.apps', 'd')
const crash = { log: { namespace: 'default', pod: 'p', container: 'app0', previous: true, restarts: 3 } }

/** What each kind's menu has, besides its answers and the logs of a last run. */
const offered: Readonly<Record<string, readonly ActionId[]>> = {
  Pod: ['shell', 'logs'],
  Node: ['drain', 'log-in', 'uncordon'],
  Deployment: ['scale', 'restart'],
  Service: ['traffic'],
}

function mainOf(situation: Situation, own = offered[situation.object.kind] ?? []): ActionId | undefined {
  const questions = answers.filter(({ appliesTo }) => appliesTo(situation.object)).map(({ id }) => `ask:${id}`)
  return suitedActions(situation).find((id) => [...own, ...questions, 'last-logs', 'describe'].includes(id))
}

it.each<[string, ActionId, ApiObject, Situation['fault']?]>([
  ['a running pod', 'shell', pod('Running', [running], [exited(0)])],
  ['a running pod that restarted long ago', 'shell', pod('Running', [{ ...running, ...restarted }])],
  ['a running pod that is not ready', 'shell', pod('Running', [running]), {}],
  ['a pod in its back-off', 'last-logs', pod('Running', [backingOff])],
  ['a pod that has just crashed', 'last-logs', pod('Running', [exited(137)])],
  ['a pod between two crashes', 'last-logs', pod('Running', [{ ...running, ...restarted }]), crash],
  ['a pod whose second container crashes', 'last-logs', pod('Running', [running, backingOff])],
  ['a pod whose init container crashes', 'last-logs', pod('Pending', [waiting('PodInitializing')], [backingOff])],
  ['a completed pod', 'last-logs', pod('Succeeded', [exited(0)])],
  ['a pod whose init container runs', 'logs', pod('Pending', [waiting('PodInitializing')], [running])],
  ['a pod that waits for its image', 'describe', pod('Pending', [waiting('ImagePullBackOff')])],
  ['a pod that its kubelet rejected', 'describe', pod('Failed', [])],
  ['a pod without a node', 'ask:pending', objectOf('Pod', 'p', { spec: {}, status: { phase: 'Pending' } })],
  ['an object that is being deleted', 'ask:finalizers', objectOf('Secret', 's', {}, { deletionTimestamp: '2026' })],
  ['a ready node', 'drain', node('True')],
  ['a cordoned node', 'uncordon', node('True', { unschedulable: true })],
  ['a silent node', 'log-in', node('Unknown')],
  ['a healthy Deployment', 'scale', deployment],
  ['a Deployment with a warning', 'scale', deployment, { warning: true }],
  ['a Deployment whose pods crash', 'last-logs', deployment, crash],
  ['a Deployment whose pods cannot start', 'describe', deployment, {}],
  ['a broken Service', 'traffic', objectOf('Service', 's'), {}],
  ['an unbound claim', 'ask:volumes', objectOf('PersistentVolumeClaim', 'c', { status: { phase: 'Pending' } })],
  ['a ConfigMap', 'describe', objectOf('ConfigMap', 'c')],
])('the main action of %s is %s', (_, action, object, fault = undefined) => {
  expect(mainOf({ object, fault })).toBe(action)
})

it('takes the next best action where one is not offered', () => {
  expect(mainOf({ object: node('True') }, ['power-on', 'drain'])).toBe('power-on')
  expect(mainOf({ object: node('Unknown') }, ['drain'])).toBe('describe')
  expect(mainOf({ object: pod('Running', [running]) }, ['logs'])).toBe('logs')
})

it('reads the previous log only once the kubelet has moved on from the run that crashed', () => {
  const runOf = (...containers: object[]) => lastRunOf({ object: pod('Running', containers) })
  expect(runOf(running, backingOff)).toMatchObject({ container: 'app1', previous: true })
  expect(runOf({ ...exited(1), ...restarted })).toMatchObject({ container: 'app0', previous: false })
})
