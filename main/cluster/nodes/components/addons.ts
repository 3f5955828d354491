import { defaultRateLimits } from '../../../api/client/rate-limit.ts'
import { localPathProvisioner } from '../../../addons/local-path-provisioner/local-path-provisioner.ts'
import { hosted, inClusterClient, tokenPath } from '../../../node/network/in-cluster.ts'
import { metricsServer } from '../../../addons/metrics-server/programs.ts'
import { coreDns } from '../../../addons/coredns/coredns.ts'
import { ingressController } from '../../../addons/ingress-nginx/ingress-controller.ts'
import { podProgram, setIdleUsage } from '../component-programs.ts'
import { csiSidecars } from '../../../addons/csi/sidecars.ts'
import { draExampleDriver } from '../../../addons/dra-example-driver/programs.ts'
import { storageHelperImage, storageNamespace } from '../../../addons/local-path-provisioner/manifest.ts'
import { sampleApiServer } from '../../../addons/sample-apiserver/programs.ts'
import { ComponentFiles } from './component-files.ts'
import { component, type NodeContext, type ProgramEntry } from './node-context.ts'
import { settingWarnings } from '../setting-warnings.ts'
import { flanneld } from '../../../addons/flannel/programs.ts'
import { lazyProgram } from '../lazy-program.ts'
import { calicoNode } from '../../../addons/calico/programs.ts'

export function addonPrograms({ machine, network, options }: NodeContext): ProgramEntry[] {
  return [
    ...csiSidecars(machine),
    [
      'gateway-controller',
      lazyProgram(
        machine.kernel,
        async () => (await import('../../../addons/gateway-api/gateway-controller.ts')).gatewayController,
      ),
    ],
    [
      'metallb-controller',
      lazyProgram(
        machine.kernel,
        async () => (await import('../../../addons/metallb/controller.ts')).metallbController,
      ),
    ],
    [
      'metallb-speaker',
      lazyProgram(
        machine.kernel,
        async () => (await import('../../../addons/metallb/speaker.ts')).metallbSpeaker,
      ),
    ],
    ...['controller', 'cainjector', 'webhook', 'startupapicheck'].map((image): ProgramEntry => [
      `cert-manager-${image}`,
      lazyProgram(machine.kernel, async () =>
        (await import('../../../addons/cert-manager/programs.ts')).certManagerProgram(machine, image),
      ),
    ]),
    ['flanneld', flanneld],
    ['calico-node', calicoNode(network, options.spec)],
    ['dra-example-kubeletplugin', draExampleDriver(machine)],
    ['sample-apiserver', podProgram(machine, 'sample-apiserver', sampleApiServer)],
    [
      'coredns',
      (context) => {
        setIdleUsage(context, 'coredns')
        return coreDns(context, (settings) => settingWarnings(machine).set(context.scope, 'coredns', settings))
      },
    ],
    [
      'ingress-nginx',
      (context) => {
        setIdleUsage(context, 'ingress-nginx')
        return ingressController(context)
      },
    ],
    [
      'metrics-server',
      metricsServer({
        connect: (context) => ({
          host: hosted(context, 'metrics-server'),
          client: inClusterClient(context, 'metrics-server/v0.8.0'),
        }),
        tokenPath,
      }),
    ],
    component(machine, 'local-path-provisioner', (process, context) =>
      localPathProvisioner({
        client: inClusterClient(context, 'local-path-provisioner/v0.0.32', {
          limit: new ComponentFiles(context).rateLimit(defaultRateLimits['client-go'], 'kube-client'),
          journal: process.journal,
        }),
        namespace: context.env.get('POD_NAMESPACE') ?? storageNamespace,
        podName: context.env.get('HOSTNAME') ?? 'local-path-provisioner',
        helperImage: storageHelperImage,
      })(process),
    ),
  ]
}
