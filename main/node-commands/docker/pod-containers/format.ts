import type { ImageStatus } from '../../../node/cri.ts'
import type { Container } from '../../../node/runtime/container.ts'
import { familiarName } from '../../../node/runtime/identity.ts'
import { ago, decimalSize, stamp } from '../../crictl/format.ts'
import type { Host } from '../../host/host.ts'
import { escapeControls } from '../../../kernel/terminal-text.ts'

/** A pod's container or its pause container, as docker lists it. */
export interface DockerContainer {
  readonly id: string
  /** For example `k8s_nginx_web-0_default_<uid>_0`. */
  readonly name: string
  readonly state: 'created' | 'running' | 'exited'
  readonly image: string
  readonly command: readonly string[]
  readonly createdAt: number
  readonly startedAt: number
  readonly finishedAt: number
  readonly exitCode: number
  readonly labels: Readonly<Record<string, string>>
  /** Absent for a pause container. */
  readonly container?: Container
}

const pauseImage = 'registry.k8s.io/pause:3.10.1'

/** All containers of a machine, newest first. */
export function dockerContainers({ state }: Host): DockerContainer[] {
  const nameOf = (name: string, sandboxId: string, attempt: number): string => {
    const pod = state.sandboxes.get(sandboxId)?.config
    return `k8s_${name}_${pod?.name}_${pod?.namespace}_${pod?.uid}_${attempt}`
  }
  return [
    ...[...state.sandboxes.values()].map(({ id, config, state: sandboxState, createdAt }): DockerContainer => {
      const runs = sandboxState === 'ready'
      return {
        id,
        name: nameOf('POD', id, config.attempt),
        state: runs ? 'running' : 'exited',
        image: pauseImage,
        command: ['/pause'],
        createdAt,
        startedAt: createdAt,
        finishedAt: runs ? 0 : createdAt,
        exitCode: 0,
        labels: config.labels,
      }
    }),
    ...[...state.containers.values()].map((container): DockerContainer => {
      const { id, sandboxId, config, image, createdAt, startedAt, finishedAt, exitCode } = container
      return {
        id,
        name: nameOf(config.name, sandboxId, config.attempt),
        state: container.state === 'unknown' ? 'exited' : container.state,
        image: image.id.slice(7, 19),
        command: container.command,
        createdAt,
        startedAt,
        finishedAt,
        exitCode,
        labels: config.labels,
        container,
      }
    }),
  ].sort((a, b) => b.createdAt - a.createdAt)
}

/** A row of `docker ps`, by column. */
export function listed(
  { id, name, state, image, command, createdAt, startedAt, finishedAt, exitCode }: DockerContainer,
  now: number,
  whole: boolean,
): Record<string, string> {
  const text = command.join(' ')
  return {
    'CONTAINER ID': whole ? id : id.slice(0, 12),
    IMAGE: image,
    COMMAND: JSON.stringify(whole || text.length <= 20 ? text : `${text.slice(0, 19)}…`),
    CREATED: ago(now - createdAt),
    STATUS:
      state === 'running'
        ? `Up ${ago(now - startedAt).replace(/ ago$/, '')}`
        : state === 'exited'
          ? `Exited (${exitCode}) ${ago(now - finishedAt)}`
          : 'Created',
    PORTS: '',
    NAMES: name,
  }
}

/** A row of `docker images`, by column. */
export function listedImage(
  { name, image }: { readonly name: string; readonly image: ImageStatus },
  whole: boolean,
): Record<string, string> {
  const colon = name.lastIndexOf(':')
  return {
    REPOSITORY: name.slice(0, colon),
    TAG: name.slice(colon + 1),
    'IMAGE ID': whole ? image.id : image.id.slice(7, 19),
    SIZE: decimalSize(image.sizeBytes),
  }
}

/**
 * Formats a table as docker does, or one line per row with a `--format` such as `{{.Names}}\t{{.Status}}` or `json`.
 */
export function dockerTable(rows: readonly Readonly<Record<string, string>>[], format?: string): string {
  const field = (column: string): string =>
    ({ 'CONTAINER ID': 'ID', 'IMAGE ID': 'ID' })[column] ??
    column.toLowerCase().replace(/(?:^|[^a-z]+)([a-z])/g, (_, letter: string) => letter.toUpperCase())
  const named = rows.map((row) =>
    Object.fromEntries(Object.entries(row).map(([column, value]) => [field(column), value])),
  )
  if (format === 'json' || format === '{{json .}}') return named.map((row) => `${JSON.stringify(row)}\n`).join('')
  const filled = (template: string, row: Readonly<Record<string, string>>): string =>
    template.replaceAll('\\t', '\t').replace(/\{\{\s*\.(\w+)\s*\}\}/g, (_, name: string) => row[name] ?? '')
  if (format !== undefined && !format.startsWith('table '))
    return named.map((row) => `${filled(format, row)}\n`).join('')
  const columns = Object.keys(rows[0] ?? {})
  const cells =
    format === undefined
      ? [columns, ...rows.map((row) => columns.map((column) => row[column]!))]
      : [Object.fromEntries(columns.map((column) => [field(column), column])), ...named].map((row) =>
          filled(format.slice(6), row).split('\t'),
        )
  const shown = cells.map((row) => row.map(escapeControls))
  const widths = (shown[0] ?? []).map((_, column) =>
    Math.max(10, ...shown.map((row) => (row[column] ?? '').length + 3)),
  )
  return shown
    .map(
      (row) =>
        `${row.map((cell, column) => (column === row.length - 1 ? cell : cell.padEnd(widths[column]!))).join('')}\n`,
    )
    .join('')
}

/** The output of `docker inspect` for a container. `pid` is in the host's PID namespace. */
export function inspected(each: DockerContainer, pid: number): object {
  const { id, name, state, command, createdAt, startedAt, finishedAt, exitCode, image, labels, container } = each
  const resources = container?.config.resources
  return {
    Id: id,
    Created: stamp(createdAt),
    Path: command[0] ?? '',
    Args: command.slice(1),
    State: {
      Status: state,
      Running: state === 'running',
      Paused: false,
      Restarting: false,
      OOMKilled: container?.reason === 'OOMKilled',
      Dead: false,
      Pid: pid,
      ExitCode: exitCode,
      Error: container?.reason === 'ContainerCannotRun' ? container.message : '',
      StartedAt: stamp(startedAt),
      FinishedAt: stamp(finishedAt),
    },
    Image: container?.image.id ?? image,
    LogPath: `/var/lib/docker/containers/${id}/${id}-json.log`,
    Name: `/${name}`,
    RestartCount: 0,
    Driver: 'overlay2',
    Platform: 'linux',
    HostConfig: {
      Binds:
        container?.config.mounts.map(
          ({ hostPath, containerPath, readOnly }) => `${hostPath}:${containerPath}${readOnly ? ':ro' : ''}`,
        ) ?? [],
      Memory: resources?.memoryLimitBytes ?? 0,
      CpuQuota: (resources?.cpuLimitMillis ?? 0) * 100,
      CpuPeriod: 100_000,
      Privileged: container?.config.privileged ?? false,
      ReadonlyRootfs: container?.config.readOnlyRootFilesystem ?? false,
      NetworkMode: container ? `container:${container.sandboxId}` : 'none',
      OomScoreAdj: container?.config.oomScoreAdj ?? -998,
      RestartPolicy: { Name: 'no', MaximumRetryCount: 0 },
    },
    Mounts:
      container?.config.mounts.map(({ hostPath, containerPath, readOnly }) => ({
        Type: 'bind',
        Source: hostPath,
        Destination: containerPath,
        Mode: readOnly ? 'ro' : '',
        RW: !readOnly,
        Propagation: 'rprivate',
      })) ?? [],
    Config: {
      Hostname: '',
      User: container?.config.user ?? '',
      Tty: container?.config.tty ?? false,
      Env: container
        ? [...container.config.env.map((pair) => `${pair.name}=${pair.value}`), ...container.image.config.env]
        : [],
      Cmd: command,
      Image: container?.image.id ?? image,
      WorkingDir: container?.config.workingDir ?? '/',
      Labels: labels,
    },
  }
}

/** `docker inspect` of an image. */
export function inspectedImage(image: ImageStatus): object {
  return {
    Id: image.id,
    RepoTags: image.repoTags.map(familiarName),
    RepoDigests: image.repoDigests.map(familiarName),
    Architecture: 'amd64',
    Os: 'linux',
    Size: image.sizeBytes,
  }
}
