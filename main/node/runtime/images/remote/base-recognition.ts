import type { ImageLayer } from '../image.ts'
import { parseReference, repositoryOf } from '../reference.ts'
import type { HistoryStep, OciConfig } from './oci-documents.ts'

/** The built-in image that replaces the lower layers of a pulled one. */
export interface RecognisedBase {
  readonly repository: string
  /** Catalogue tags, the closest first. */
  readonly tags: readonly string[]
  /** How many layers it replaces. */
  readonly layers: number
  /** The image was built in a lab, on exactly this base. */
  readonly exact?: boolean
}

interface Application {
  readonly name: string
  /** The variables in which the official image has its version. */
  readonly variable: RegExp
  /** The official image's CMD, which is its last step. */
  readonly command: RegExp
}

interface OperatingSystem {
  readonly name: string
  /** The catalogue's tag for the release, if the history names one. */
  readonly tag: string | undefined
  /** The index of a step with or after its last layer. */
  readonly end: number
}

const applications: readonly Application[] = [
  { name: 'nginx', variable: /^NGINX_VERSION[= ]/, command: /^nginx -g daemon off;$/ },
  { name: 'httpd', variable: /^HTTPD_VERSION[= ]/, command: /^httpd-foreground$/ },
  { name: 'node', variable: /^NODE_VERSION[= ]/, command: /^node$/ },
  { name: 'python', variable: /^PYTHON_VERSION[= ]/, command: /^python[23]?$/ },
  { name: 'redis', variable: /^REDIS_(?:VERSION|DOWNLOAD_URL)[= ]/, command: /^redis-server$/ },
]

/** System images whose history has only an anonymous ADD differ in the shell that their CMD names. */
const systemsByShell = new Map([
  ['/bin/sh', 'alpine'],
  ['sh', 'busybox'],
  ['bash', 'debian'],
  ['/bin/bash', 'ubuntu'],
])

/** The step without its builder's prefix: `/bin/sh -c #(nop)  CMD` is BuildKit's `CMD`. */
const textOf = ({ createdBy }: HistoryStep): string =>
  createdBy.replace(/^(?:RUN )?(?:\/bin\/sh -c (?:#\(nop\) +)?)?/, '')

/** The words of a CMD step, joined by spaces. */
function commandOf(step: string): string | undefined {
  return /^CMD \[(.*)\]\s*$/
    .exec(step)?.[1]
    ?.replace(/",? ?"/g, ' ')
    .replaceAll('"', '')
}

/** Undefined if the history shows no known base, or does not describe the image's `layerCount` layers. */
export function recogniseBase(
  { config, history, builtInBase }: OciConfig,
  layerCount: number,
): RecognisedBase | undefined {
  const named = builtInBase === undefined ? undefined : parseReference(builtInBase)
  if (named?.tag) return { repository: repositoryOf(named), tags: [named.tag], layers: 1, exact: true }
  const layersThrough = (index: number): number => history.slice(0, index + 1).filter((step) => step.hasLayer).length
  if (layersThrough(history.length) !== layerCount) return undefined
  const steps = history.map(textOf)
  const firstLayer = history.findIndex((step) => step.hasLayer)
  const system = systemOf(steps, firstLayer)
  for (const { name, variable, command } of applications) {
    const end = steps.findIndex((step) => command.test(commandOf(step) ?? ''))
    if (end < 0) continue
    const own = steps.slice(0, end)
    // The history comes first: a later step may change the variable, and an ARG never reaches the config.
    const settings = [...own.flatMap((step) => /^(?:ENV|ARG) (.*)/.exec(step)?.[1] ?? []), ...config.env]
    const setting = settings.find((pair) => variable.test(pair))
    if (setting === undefined) continue
    // `EXPOSE 8080`, `EXPOSE 8080/tcp`, `EXPOSE map[8080/tcp:{}]` or `EXPOSE [8080/tcp]`, depending on the builder.
    const unprivileged = name === 'nginx' && own.some((step) => /^EXPOSE .*\b8080\b/.test(step))
    const version = /\d+\.\d+\.\d+/.exec(setting)?.[0]
    const alpine = system?.name === 'alpine'
    return {
      repository: unprivileged ? 'docker.io/nginxinc/nginx-unprivileged' : `docker.io/library/${name}`,
      tags: [...(version ? [alpine ? `${version}-alpine` : version] : []), alpine ? 'alpine' : 'latest'],
      layers: layersThrough(name === 'nginx' ? endOfNginxModules(history, end) : end),
    }
  }
  if (!system) return undefined
  const tags = [...(system.tag ? [system.tag] : []), 'latest']
  return { repository: `docker.io/library/${system.name}`, tags, layers: layersThrough(system.end) }
}

/**
 * Whether a layer that was left out may hold a shell. It does not if its step copies to a path other than the root, as
 * `COPY server /server` does on a scratch or distroless base.
 */
export function mayHideSystem({ history }: OciConfig, layers: readonly ImageLayer[]): boolean {
  const steps = history.filter((step) => step.hasLayer).map(textOf)
  const isDescribed = steps.length === layers.length
  return layers.some(({ entries }, index) => {
    if (entries) return false
    // Builders such as ko and Bazel write no Dockerfile steps, but a system is always the first layer.
    const step = isDescribed ? steps[index]! : ''
    if (!/^(?:COPY|ADD) /.test(step)) return index === 0 || (isDescribed && history.some(isRunStep))
    return index === 0 && /\s[/.]\/?\s*(?:# buildkit)?\s*$/.test(step)
  })
}

const isRunStep = ({ createdBy }: HistoryStep): boolean => /^(?:RUN |\/bin\/sh -c (?!#\(nop\)))/.test(createdBy)

/** nginx:alpine adds a layer of modules to nginx:alpine-slim, and the perl and otel variants add one more. */
function endOfNginxModules(history: readonly HistoryStep[], command: number): number {
  let end = command
  for (const modules of [/nginx-module-xslt/, /nginx-module-(?:perl|otel)=/]) {
    const next = history.findIndex((step, index) => index > end && step.hasLayer)
    if (!modules.test(history[next]?.createdBy ?? '')) break
    end = next
  }
  return end
}

function systemOf(steps: readonly string[], first: number): OperatingSystem | undefined {
  const source = steps[first] ?? ''
  const named = (name: string, pattern: RegExp): OperatingSystem | undefined => {
    const tag = pattern.exec(source)?.[1]
    return tag === undefined ? undefined : { name, tag, end: first }
  }
  // Snapshots of Alpine's edge branch have a date for a version.
  if (/alpine-minirootfs-\d{8}-/.test(source)) return { name: 'alpine', tag: 'edge', end: first }
  return (
    named('alpine', /alpine-minirootfs-(\d+\.\d+\.\d+)/) ??
    named('busybox', /^BusyBox (\d+\.\d+\.\d+)/) ??
    named('debian', /^# debian\.sh .*?out\/ '([\w-]+)'/) ??
    rockcraftUbuntu(steps, first) ??
    systemByShell(steps, first)
  )
}

/** Since 26.04, Ubuntu is assembled with umoci. It has no CMD step, and a second layer of Rockcraft's metadata. */
function rockcraftUbuntu(steps: readonly string[], first: number): OperatingSystem | undefined {
  const source = steps[first] ?? ''
  if (!/^umoci raw add-layer .*\/ubuntu:rockcraft-base /.test(source)) return undefined
  const next = steps.findIndex((step, index) => index > first && !step.startsWith('umoci config '))
  const end = /^umoci raw add-layer .*control_data/.test(steps[next] ?? '') ? next : first
  return { name: 'ubuntu', tag: /--tag (\d+\.\d+)/.exec(source)?.[1], end }
}

function systemByShell(steps: readonly string[], first: number): OperatingSystem | undefined {
  if (!/^ADD \S+ (?:in )?\/(?:\s|$)/.test(steps[first] ?? '')) return undefined
  const end = steps.findIndex((step, index) => index > first && commandOf(step) !== undefined)
  const name = systemsByShell.get(commandOf(steps[end] ?? '') ?? '')
  // Older Ubuntu images have up to four RUN steps before their CMD, the last of which marks the system as a container.
  const isOlderUbuntu = name === 'ubuntu' && end <= first + 5 && steps[end - 1]!.includes('/run/systemd/container')
  if (name === undefined || (end !== first + 1 && !isOlderUbuntu)) return undefined
  const labels = name === 'ubuntu' ? steps.slice(0, first).join('\n') : ''
  return { name, tag: /^LABEL org\.opencontainers\.image\.version=(\d+\.\d+)/m.exec(labels)?.[1], end }
}
