import { CriError } from '../cri.ts'
import type { PullRefusal } from './images/registry.ts'
import { ExecError } from './processes/program.ts'
import { containerdVersion } from './processes/release-binary.ts'

/** The status of a container that failed to start. */
export interface FailedStart {
  readonly message: string
  readonly exitCode: number
  readonly reason: string
}

/**
 * What differs between container runtimes: names, paths and error messages. Containers behave the same in all of them.
 */
export interface RuntimeIdentity {
  /** The name in the CRI's Version response, and the scheme of container IDs. */
  readonly name: string
  readonly version: string
  /** The CRI socket. */
  readonly socketPath: string
  /** The systemd unit of the daemon that manages containers. */
  readonly unit: string
  /** That daemon's socket, if it does not serve the CRI itself. */
  readonly engineSocketPath?: string
  /** The command-line tools installed with it. */
  readonly tools: readonly string[]
  /** Its state directory. */
  readonly rootPath: string
  /** A container's log file, if it differs from the kubelet's log path. */
  readonly engineLogPath?: (containerId: string) => string
  /** Whether containers stop when the daemon does. */
  readonly stopsContainersOnExit: boolean
  /** Runtime handlers that a RuntimeClass can name. The first is the default. cri-dockerd has none. */
  readonly handlers: readonly string[]
  /** The shim or monitor process that runs for each pod or container. */
  readonly monitor: { readonly process: string; readonly perPod: boolean; command(id: string): string }
  /** The static part of `crictl info`. */
  readonly info: object
  /** Whether a missing command fails container creation instead of container start. */
  readonly checksCommandOnCreate: boolean
  /** Formats the error for a failed container creation. */
  failedCreate(reason: string): string
  failedStart(error: Error): FailedStart
  failedPull(refusal: PullRefusal): CriError
  /** The image reference in a container's status: `docker.io/library/nginx@sha256:…`. */
  imageRef(repository: string, digest: string): string
}

const containerdPullError = ({ image, resolving, resolved }: PullRefusal): string =>
  resolved ? resolving : `failed to resolve reference "${image}": ${resolving}`

const containerd: RuntimeIdentity = {
  name: 'containerd',
  version: containerdVersion,
  socketPath: '/run/containerd/containerd.sock',
  unit: 'containerd',
  tools: ['containerd', 'ctr'],
  rootPath: '/var/lib/containerd',
  stopsContainersOnExit: false,
  handlers: ['runc'],
  monitor: {
    process: 'containerd-shim-runc-v2',
    perPod: true,
    command: (id) =>
      `/usr/bin/containerd-shim-runc-v2 -namespace k8s.io -id ${id} -address /run/containerd/containerd.sock`,
  },
  info: {
    cniconfig: { PluginConfDir: '/etc/cni/net.d', PluginDirs: ['/opt/cni/bin'], PluginMaxConfNum: 1, Prefix: 'eth' },
    config: {
      containerdEndpoint: '/run/containerd/containerd.sock',
      containerdRootDir: '/var/lib/containerd',
      rootDir: '/var/lib/containerd/io.containerd.grpc.v1.cri',
      stateDir: '/run/containerd/io.containerd.grpc.v1.cri',
      sandboxImage: 'registry.k8s.io/pause:3.10.1',
    },
    golang: 'go1.25.3',
  },
  checksCommandOnCreate: false,
  failedCreate: (reason) => `failed to create containerd container: ${reason}`,
  failedStart: (error) => ({
    message: `failed to create containerd task: failed to create shim task: ${runcText(error)}`,
    exitCode: 128,
    reason: 'StartError',
  }),
  failedPull: (refusal) =>
    new CriError(refusal.code, `failed to pull and unpack image "${refusal.image}": ${containerdPullError(refusal)}`),
  imageRef: (repository, digest) => `${repository}@${digest}`,
}

const crio: RuntimeIdentity = {
  name: 'cri-o',
  version: '1.36.0',
  socketPath: '/var/run/crio/crio.sock',
  unit: 'crio',
  tools: [],
  rootPath: '/var/lib/containers',
  stopsContainersOnExit: false,
  handlers: ['crun', 'runc'],
  monitor: {
    process: 'conmon',
    perPod: false,
    command: (id) =>
      `/usr/libexec/crio/conmon -b /run/containers/storage/overlay-containers/${id}/userdata -c ${id} --exit-dir /var/run/crio/exits -r /usr/libexec/crio/crun --socket-dir-path /var/run/crio -s -u ${id}`,
  },
  info: { config: { sandboxImage: 'registry.k8s.io/pause:3.10.1' } },
  checksCommandOnCreate: true,
  failedCreate: (reason) => `container create failed: ${reason}`,
  failedStart: (error) => ({
    message: `container create failed: ${error instanceof ExecError ? crunText(error) : error.message}`,
    exitCode: 128,
    reason: 'StartError',
  }),
  failedPull: ({ image, reading }) =>
    new CriError(
      'Unknown',
      `unable to pull image or OCI artifact: pull image err: initializing source docker://${familiarName(image)}: ${reading}; artifact err: get manifest: build image source: ${reading}`,
    ),
  imageRef: (repository, digest) => `${repository}@${digest}`,
}

const criDockerd: RuntimeIdentity = {
  name: 'docker',
  version: '29.1.3',
  socketPath: '/var/run/cri-dockerd.sock',
  unit: 'docker',
  tools: ['docker'],
  rootPath: '/var/lib/docker',
  engineSocketPath: '/var/run/docker.sock',
  engineLogPath: (id) => `/var/lib/docker/containers/${id}/${id}-json.log`,
  stopsContainersOnExit: true,
  handlers: [],
  monitor: {
    process: 'containerd-shim-runc-v2',
    perPod: false,
    command: (id) =>
      `/usr/bin/containerd-shim-runc-v2 -namespace moby -id ${id} -address /var/run/docker/containerd/containerd.sock`,
  },
  info: {},
  checksCommandOnCreate: false,
  failedCreate: (reason) => `Error response from daemon: ${reason}`,
  failedStart: (error) => ({
    message: `failed to create task for container: failed to create shim task: ${runcText(error)}`,
    exitCode: !(error instanceof ExecError) ? 128 : error.reason === 'not-found' ? 127 : 126,
    reason: 'ContainerCannotRun',
  }),
  failedPull: (refusal) => new CriError('Unknown', `Error response from daemon: ${containerdPullError(refusal)}`),
  imageRef: (repository, digest) => `docker-pullable://${familiarName(repository)}@${digest}`,
}

export const runtimeIdentities = { containerd, 'cri-o': crio, 'cri-dockerd': criDockerd } as const satisfies Record<
  string,
  RuntimeIdentity
>

export type RuntimeIdentityName = keyof typeof runtimeIdentities

/** A name as docker shows it: `nginx:1.29` for `docker.io/library/nginx:1.29`. */
export function familiarName(name: string): string {
  return name.replace(/^docker\.io\/(?:library\/)?/, '')
}

function runcText(error: Error): string {
  const text = error instanceof ExecError ? error.runtimeText : error.message
  return `OCI runtime create failed: runc create failed: unable to start container process: error during container init: ${text}`
}

function crunText({ reason, command }: ExecError): string {
  if (reason === 'not-found')
    return `executable file \`${command}\` not found${command.includes('/') ? '' : ' in $PATH'}: No such file or directory`
  if (reason === 'not-executable') return 'exec format error: Exec format error'
  return `open executable: ${reason === 'is-directory' ? 'Is a directory' : 'Permission denied'}`
}
