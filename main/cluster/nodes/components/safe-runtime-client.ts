import { CriError, type ContainerConfig } from '../../../node/cri.ts'
import { RuntimeClient } from '../../../node/runtime/runtime-client.ts'

/** The kubelet's runtime in a safe start: only Kubernetes' own images in kube-system run. */
export class SafeRuntimeClient extends RuntimeClient {
  override createContainer(sandboxId: string, config: ContainerConfig): Promise<string> {
    const isSystem =
      config.logPath.startsWith('/var/log/pods/kube-system_') && config.image.startsWith('registry.k8s.io/')
    if (isSystem) return super.createContainer(sandboxId, config)
    return Promise.reject(new CriError('Unknown', 'workloads are stopped in a safe start; restart the lab to run them'))
  }
}
