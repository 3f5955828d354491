import { kubernetesVersion } from '../../api/machinery/kubernetes-version.ts'
import { initialVersion, isRelease, patchVersions, releaseOf, releases } from '../../api/machinery/releases.ts'
import { SpecError } from './spec-error.ts'

interface Versioned {
  readonly kubernetesVersion?: string
}

/** The version that a lab was created with. Its components may have been upgraded since. */
export const versionOfSpec = (spec: Versioned): string => spec.kubernetesVersion ?? kubernetesVersion

/** Parses `1.35`, `v1.35` or `1.35.2` into a full version. `what` names the field in the error message. */
export function versionNamed(value: unknown, what: string): string {
  // YAML reads an unquoted 1.35 as a number.
  const text = typeof value === 'string' || typeof value === 'number' ? String(value).replace(/^v/, '') : ''
  if (isRelease(text)) return initialVersion(text)
  const release = releaseOf(text)
  const patches = release ? patchVersions(release) : []
  if (patches.includes(`v${text}`)) return `v${text}`
  const choices = release ? [release, ...patches.reverse().map((each) => each.slice(1))] : releases
  throw new SpecError(
    `${what} must be ${choices.slice(0, -1).join(', ')} or ${choices.at(-1)}, not ${JSON.stringify(value)}`,
  )
}

/** Returns the spec unchanged if `version` is undefined. The default is left out, as in labs that chose none. */
export function withKubernetesVersion<Spec extends Versioned>(spec: Spec, version: string | undefined): Spec {
  if (version === undefined) return spec
  const chosen: Omit<Spec, 'kubernetesVersion'> & { kubernetesVersion?: string } = {
    ...spec,
    kubernetesVersion: version,
  }
  if (version === kubernetesVersion) delete chosen.kubernetesVersion
  return chosen as Spec
}
