import { defaultRateLimits } from '../../api/client/rate-limit.ts'
import { inClusterClient } from '../../node/network/in-cluster.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import type { AddonNode } from '../shared/addon.ts'
import { localPathProvisioner } from './local-path-provisioner.ts'
import { storageHelperImage, storageNamespace } from './manifest.ts'

export function provisionerProgram(node: AddonNode): Program {
  return node.componentProgram('local-path-provisioner', (process, context) =>
    localPathProvisioner({
      client: inClusterClient(context, 'local-path-provisioner/v0.0.32', {
        limit: node.flagsOf(context).rateLimit(defaultRateLimits['client-go'], 'kube-client'),
        journal: process.journal,
      }),
      namespace: context.env.get('POD_NAMESPACE') ?? storageNamespace,
      podName: context.env.get('HOSTNAME') ?? 'local-path-provisioner',
      helperImage: storageHelperImage,
    })(process),
  )
}
