import { defaultRateLimits } from '../../../api/client/rate-limit.ts'
import { RateLimiters } from '../../../api/client/rate-limiter.ts'
import { cloudControllerManager } from '../../../control-plane/cloud/cloud-controller-manager.ts'
import { clusterAutoscaler } from '../../../control-plane/cloud/cluster-autoscaler/cluster-autoscaler.ts'
import { kubeControllerManager } from '../../../control-plane/controllers/kube-controller-manager.ts'
import { hostPort } from '../../../kernel/network/connection.ts'
import { BearerTransport, tokenPath } from '../../../node/network/in-cluster.ts'
import { HttpClient } from '../../../kernel/http.ts'
import { cloudEndpoint } from '../../cloud/cloud-site.ts'
import { component, type NodeContext, type ProgramEntry } from './node-context.ts'
import { apiConnection } from './api-connection.ts'
import { ComponentFiles } from './component-files.ts'
import { fileTokens } from '../../../control-plane/apiserver/pki/file-tokens.ts'
import { controlPlaneProgram } from './component-programs.ts'
import { secureServing } from './secure-serving.ts'

export function managerPrograms(node: NodeContext): ProgramEntry[] {
  const { machine, options, controlPlaneEndpoint } = node
  return [
    component(machine, 'cluster-autoscaler', (process, context) =>
      clusterAutoscaler({
        limiter: new RateLimiters(process, hostPort(controlPlaneEndpoint)).create(
          new ComponentFiles(context).rateLimit(defaultRateLimits['client-go'], 'kube-client'),
        ),
        cloud: cloudEndpoint,
        transport: () =>
          new BearerTransport(new HttpClient(process, controlPlaneEndpoint), () =>
            context.files.readText(tokenPath).trim(),
          ),
      })(process),
    ),
    component(machine, 'cloud-controller-manager', (process, context) =>
      cloudControllerManager({
        ...apiConnection(context),
        clientAuthority: options.caCertificate,
        cloud: cloudEndpoint,
        rateLimit: new ComponentFiles(context).rateLimit(defaultRateLimits['cloud-controller-manager']),
        clusterCidr: new ComponentFiles(context).flag('--cluster-cidr') ?? options.spec.podCidr,
      })(process),
    ),
    [
      'kube-controller-manager',
      controlPlaneProgram(node, 'kube-controller-manager', (process, context) => {
        const files = new ComponentFiles(context)
        const { authority, ...connection } = apiConnection(context)
        const key = files.privateKey('--service-account-private-key-file')
        const tokens = key && fileTokens({ tokens: options.tokens, key: options.keyPairs.tokenKey }, key, [])
        return kubeControllerManager({
          ...connection,
          serving: secureServing(process, context, 10_257),
          flags: context.argv.slice(1),
          files: files.relative,
          rootCertificate: authority,
          signToken: tokens && ((claims) => tokens.sign(claims)),
        })(process)
      }),
    ],
  ]
}
