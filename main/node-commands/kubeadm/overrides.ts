/** The parts of a ClusterConfiguration that change static pods. */
import type { EnvVar } from '../../api/generated/types.ts'
import type { ClusterSettings } from './environment.ts'
import { rateLimitArguments } from './rate-limits.ts'

export interface Argument {
  readonly name: string
  readonly value: string
}

export interface ExtraVolume {
  readonly name: string
  readonly hostPath: string
  readonly mountPath: string
  readonly readOnly?: boolean
  readonly pathType?: string
}

export interface ComponentOverrides {
  readonly extraArgs?: readonly Argument[]
  readonly extraVolumes?: readonly ExtraVolume[]
  readonly extraEnvs?: readonly EnvVar[]
}

export interface Overrides {
  readonly apiServer?: ComponentOverrides
  readonly controllerManager?: ComponentOverrides
  readonly scheduler?: ComponentOverrides
  /** From `etcd.local`. */
  readonly etcd?: ComponentOverrides & { readonly dataDir?: string }
}

export const defaultEtcdDataDir = '/var/lib/etcd'

export const argumentOf = (overrides: ComponentOverrides | undefined, name: string): string | undefined =>
  overrides?.extraArgs?.findLast((each) => each.name === name)?.value

/** Adds the lab's rate limits, unless the overrides have their own. */
export function withRateLimits(spec: ClusterSettings, overrides: Overrides = {}): Overrides {
  const add = (own: ComponentOverrides | undefined, limits: readonly Argument[]): ComponentOverrides => {
    const missing = limits.filter(({ name }) => argumentOf(own, name) === undefined)
    return { ...own, ...(missing.length > 0 && { extraArgs: [...missing, ...(own?.extraArgs ?? [])] }) }
  }
  return {
    ...overrides,
    controllerManager: add(overrides.controllerManager, rateLimitArguments(spec, 'kube-controller-manager')),
    scheduler: add(overrides.scheduler, rateLimitArguments(spec, 'kube-scheduler')),
  }
}

/** Appends arguments to `--name=value` flags, and removes the flags with their names. */
export function mergeFlags(flags: readonly string[], extra: readonly Argument[], sorts: boolean): string[] {
  const kept = flags.filter((flag) => !extra.some(({ name }) => flag.startsWith(`--${name}=`)))
  const merged = [...kept, ...extra.map(({ name, value }) => `--${name}=${value}`)]
  // The space puts a name before the longer ones that start with it.
  return sorts ? merged.sort((a, b) => (a.replace('=', ' ') < b.replace('=', ' ') ? -1 : 1)) : merged
}
