import { expect, it } from 'vitest'
import type { Deployment, Pod } from '../../../../api/generated/types.ts'
import { deploymentKind } from '../../../../api/kinds/apps/deployment.ts'
import { podKind } from '../../../../api/kinds/core/pod/pod.ts'
import { deploymentController } from '../../deployment/deployment-controller.ts'
import { replicaSetController } from '../../replica-set/replica-set-controller.ts'
import { controllerBench, simulateNodes } from '../controller-bench.ts'

const web: Deployment = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web', namespace: 'default' },
  spec: {
    replicas: 2,
    selector: { matchLabels: { app: 'web' } },
    template: { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'web', image: 'web:1' }] } },
  },
}

it(
  'a leader partitioned at any write loses its lease, and the next leader finishes its work',
  { timeout: 60_000 },
  async () => {
    let tried = 0
    for (let write = 1; ; write++) {
      const b = await controllerBench([deploymentController, replicaSetController], {
        elected: true,
        fault: { kind: 'takeover', write },
      })
      simulateNodes(b)
      const [first] = b.controllers
      b.api.seed(deploymentKind, web)
      await b.settle()
      b.api.mutate<Deployment>(
        deploymentKind,
        'default',
        'web',
        (copy) => void (copy.spec!.template.spec!.containers[0]!.image = 'web:2'),
      )
      await b.settle()
      expect(
        b.api.stored<Pod>(podKind).map((pod) => pod.spec!.containers[0]!.image),
        `cut off at write ${write}`,
      ).toEqual(['web:2', 'web:2'])
      expect(b.api.peek<Deployment>(deploymentKind, 'default', 'web')!.status).toMatchObject({
        replicas: 2,
        updatedReplicas: 2,
        availableReplicas: 2,
      })
      if (b.controllers[0] === first) break
      tried++
    }
    expect(tried).toBeGreaterThan(10)
  },
)
