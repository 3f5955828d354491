import type { Process } from '../../../kernel/machine.ts'
import type { ContainerRuntime } from '../../cri.ts'
import type { KubeletMetrics } from '../metrics/kubelet-metrics.ts'

/**
 * Wraps the runtime to record call metrics, and to drop responses that arrive after the kubelet's process has exited.
 */
export function guardedRuntime(
  runtime: ContainerRuntime,
  { scope, clock }: Pick<Process, 'scope' | 'clock'>,
  metrics: KubeletMetrics,
): ContainerRuntime {
  const guard = <T>(operation: string, answer: Promise<T>): Promise<T> => {
    const from = clock.now()
    return new Promise((resolve, reject) => {
      answer.then(
        (value) => {
          if (scope.closed) return
          metrics.operation(operation, clock.now() - from, false)
          resolve(value)
        },
        (error: unknown) => {
          if (scope.closed) return
          metrics.operation(operation, clock.now() - from, true)
          reject(error)
        },
      )
    })
  }
  return {
    name: runtime.name,
    version: () => guard('version', runtime.version()),
    status: () => guard('status', runtime.status()),
    runPodSandbox: (config) => guard('run_podsandbox', runtime.runPodSandbox(config)),
    stopPodSandbox: (id) => guard('stop_podsandbox', runtime.stopPodSandbox(id)),
    removePodSandbox: (id) => guard('remove_podsandbox', runtime.removePodSandbox(id)),
    podSandboxStatus: (id) => guard('podsandbox_status', runtime.podSandboxStatus(id)),
    listPodSandboxes: () => guard('list_podsandbox', runtime.listPodSandboxes()),
    createContainer: (id, config) => guard('create_container', runtime.createContainer(id, config)),
    startContainer: (id) => guard('start_container', runtime.startContainer(id)),
    stopContainer: (id, graceSeconds) => guard('stop_container', runtime.stopContainer(id, graceSeconds)),
    removeContainer: (id) => guard('remove_container', runtime.removeContainer(id)),
    containerStatus: (id) => guard('container_status', runtime.containerStatus(id)),
    listContainers: (filter) => guard('list_containers', runtime.listContainers(filter)),
    execSync: (id, command, timeoutMs) => guard('exec_sync', runtime.execSync(id, command, timeoutMs)),
    exec: (id, command, options) => guard('exec', runtime.exec(id, command, options)),
    attach: (id, options) => guard('attach', runtime.attach(id, options)),
    sandboxStack: (id) => runtime.sandboxStack(id),
    usage: () => guard('list_container_stats', runtime.usage()),
    updatePodSandboxResources: (id, resources) =>
      guard('update_podsandbox_resources', runtime.updatePodSandboxResources(id, resources)),
    updateContainerResources: (id, resources) =>
      guard('update_container', runtime.updateContainerResources(id, resources)),
    footprint: () => runtime.footprint(),
    onSystemOutOfMemory: (listener) => runtime.onSystemOutOfMemory(listener),
    pullImage: (image, auth, pod) => guard('pull_image', runtime.pullImage(image, auth, pod)),
    imageStatus: (image) => guard('image_status', runtime.imageStatus(image)),
    listImages: () => guard('list_images', runtime.listImages()),
    removeImage: (image) => guard('remove_image', runtime.removeImage(image)),
    readLog: (path) => runtime.readLog(path),
    followLog: (path, onLine) => runtime.followLog(path, onLine),
    onEvent: (listener) => {
      const stop = runtime.onEvent((event) => {
        if (!scope.closed) listener(event)
      })
      const forget = scope.onClose(stop)
      return () => {
        forget()
        stop()
      }
    },
  }
}
