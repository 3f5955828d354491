import { defaultRateLimits, rateLimitFlags } from '../../api/client/rate-limit.ts'
import { inClusterClient } from '../../node/network/in-cluster.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import type { AddonNode } from '../shared/addon.ts'
import { withFlags, type Usage } from '../shared/flags.ts'
import { localPathProvisioner } from './local-path-provisioner.ts'
import { storageHelperImage, storageNamespace } from './manifest.ts'

const usage: Usage = {
  program: 'local-path-provisioner',
  syntax: 'go',
  simulated: { float: 'kube-client-qps', int: 'kube-client-burst', text: 'helper-image' },
  noEffect: 'd debug worker-threads',
}

export function provisionerProgram(node: AddonNode): Program {
  return withFlags(usage, (context, flags) =>
    node.componentProgram('local-path-provisioner', (process) =>
      localPathProvisioner({
        client: inClusterClient(context, 'local-path-provisioner/v0.0.32', {
          limit: rateLimitFlags((name) => flags.text(name), defaultRateLimits['client-go'], 'kube-client'),
          journal: process.journal,
        }),
        namespace: context.env.get('POD_NAMESPACE') ?? storageNamespace,
        podName: context.env.get('HOSTNAME') ?? 'local-path-provisioner',
        helperImage: flags.text('helper-image') || storageHelperImage,
      })(process),
    )(context),
  )
}
