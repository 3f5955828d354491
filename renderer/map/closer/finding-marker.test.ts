/** Every finding's sentence is replaced here, so a view that words a cause by itself does not show the marker. */
import { beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { h, type Component } from 'vue'
import { referenceTo, type ApiObject, type ObjectReference } from '../../../main/explain/objects/object.ts'
import ObjectCloseUp from './ObjectCloseUp.vue'
import { loadKinds } from '../../shared/api/kinds.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { eventually, show, withLab } from '../../testing/mount.ts'
import WhyPending from '../../objects/answers/pending/WhyPending.vue'
import ServicePods from '../../objects/answers/reachability/ServicePods.vue'
import WhyRestarted from '../../objects/answers/restarts/WhyRestarted.vue'
import PodPicture from '../../objects/pictures/pod/PodPicture.vue'
import ServicePicture from '../../objects/pictures/service/ServicePicture.vue'
import DeploymentPicture from '../../objects/pictures/workloads/DeploymentPicture.vue'
import ObjectInspector from '../../objects/inspector/ObjectInspector.vue'
import ProblemCount from '../../objects/diagnosis/ProblemCount.vue'
import Problems from '../../objects/diagnosis/Problems.vue'

const marker = 'The marker stands here'

vi.mock('../../../main/explain/diagnosis/secret-masking.ts', async (original) => ({
  ...(await original<object>()),
  withoutSecrets: (finding: object) => ({ ...finding, cause: `${marker}.`, reason: marker }),
}))
beforeAll(loadKinds)
beforeEach(() => (document.body.innerHTML = ''))

const longAgo = '2020-01-01T00:00:00Z'
const named = (name: string) => ({ name, namespace: 'default', creationTimestamp: longAgo })
const containers = [{ name: 'main', image: 'nginx' }]
const exit = { exitCode: 1, reason: 'Error', startedAt: longAgo, finishedAt: longAgo }
const crashing = {
  state: { waiting: { reason: 'CrashLoopBackOff' } },
  lastState: { terminated: exit },
  restartCount: 3,
}
const objects = {
  service: {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: named('lost'),
    spec: { clusterIP: '10.96.0.9', selector: { app: 'typo' }, ports: [{ port: 80, targetPort: 80 }] },
  },
  crashed: {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: named('crashed'),
    spec: { nodeName: 'worker-1', containers },
    status: { phase: 'Running', containerStatuses: [{ name: 'main', ready: false, ...crashing }] },
  },
  pending: {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: named('pending'),
    spec: { containers, nodeSelector: { disk: 'none' } },
    status: {
      phase: 'Pending',
      conditions: [
        { type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message: '0/3 nodes are available.' },
      ],
    },
  },
  deployment: {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: named('stuck'),
    spec: {
      replicas: 1,
      selector: { matchLabels: { app: 'stuck' } },
      template: { metadata: {}, spec: { containers } },
    },
    status: { conditions: [{ type: 'Progressing', status: 'False', reason: 'ProgressDeadlineExceeded' }] },
  },
}

const ofObject = (object: ApiObject) => ({ object, full: true })
const InspectorPanel = (props: { reference: ObjectReference }) => h('div', h(ObjectInspector, props))
const ofReference = (object: ApiObject) => ({ reference: referenceTo(object) })

describe.each([true, false])('while Problems is counted: %s', (isCounted) => {
  function labWith(name: keyof typeof objects): ApiObject {
    const object = withLab('empty').cluster.put(objects[name]) as ApiObject
    const count = isCounted ? show(ProblemCount) : undefined
    onTestFinished(() => count?.unmount())
    return object
  }

  test.each<[string, Component, keyof typeof objects, (object: ApiObject) => Record<string, unknown>]>([
    ['Problems', Problems, 'service', () => ({})],
    ['the inspector', InspectorPanel, 'service', ofReference],
    ['the close-up', ObjectCloseUp, 'service', ofReference],
    ["a Service's picture", ServicePicture, 'service', ofObject],
    ["a Service's candidates", ServicePods, 'service', ofObject],
    ["a pod's picture", PodPicture, 'crashed', ofObject],
    ['the answer about restarts', WhyRestarted, 'crashed', ofObject],
    ['the answer about a Pending pod', WhyPending, 'pending', ofObject],
    ["a workload's picture", DeploymentPicture, 'deployment', ofObject],
  ])('%s shows the finding', async (_, component, name, propsOf) => {
    const view = show(component, { props: propsOf(labWith(name)) })
    onTestFinished(() => view.unmount())
    await eventually(() => expect(view.text()).toContain(marker))
  })
})

test("the map's mark shows the finding", async () => {
  const service = withLab('empty').cluster.put(objects.service) as ApiObject
  const count = show(ProblemCount)
  onTestFinished(() => count.unmount())
  await eventually(() => expect(useCluster().health(service)).toEqual({ mark: 'failed', sentence: marker }))
})
