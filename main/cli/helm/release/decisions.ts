/** What Helm decides during a release, in a story's words. */
import { objectKey, type OwnDecision } from '../../../api/machinery/component-record.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'
import type { Resource } from './cluster.ts'
import type { Release } from './release.ts'

type Key = OwnDecision['object']

const resourceKey = ({ kind, namespace, name }: Resource): Key => `${kind}/${namespace}/${name}`
const title = ({ kind, name }: Resource): Prose => prose`${kind} ${code(name)}`
/** The Secret that stores the revision. */
const releaseKey = ({ namespace, name, version }: Release): Key =>
  objectKey('Secret', `${namespace}/sh.helm.release.v1.${name}.v${version}`)

/** `event` is such as `pre-install`. */
export function runsHook(resource: Resource, event: string): OwnDecision {
  const object = resourceKey(resource)
  const saw = prose`${title(resource)} is a ${code(event)} hook`
  const when = event.startsWith('pre-')
    ? ' before the rest of the release'
    : event === 'test'
      ? ''
      : ' after the rest of the release'
  return resource.kind === 'Job' || resource.kind === 'Pod'
    ? { type: 'waits', object, saw, action: `runs the hook${when}, and waits for it to finish`, awaits: [object] }
    : { type: 'acts', object, saw, action: `creates the hook${when}` }
}

export const hookFailed = (resource: Resource, event: string): OwnDecision => ({
  type: 'gives-up',
  object: resourceKey(resource),
  saw: prose`the ${code(event)} hook ${title(resource)} has not succeeded`,
  action: 'does not continue past the hook',
  isFault: true,
})

export const deletesHook = (resource: Resource, policy: string): OwnDecision => ({
  type: 'acts',
  object: resourceKey(resource),
  saw: prose`the hook ${title(resource)} has the delete policy ${code(policy)}`,
  action: policy === 'before-hook-creation' ? 'deletes the hook of the last run' : 'deletes the hook',
})

export const waitsForRelease = (release: Release, pending: readonly Resource[]): OwnDecision => ({
  type: 'waits',
  object: releaseKey(release),
  saw: prose`the command asks to wait, and ${proseList(pending.map(title))} ${pending.length === 1 ? 'is' : 'are'} not ready`,
  action: 'waits before it marks the release as deployed',
  awaits: pending.map(resourceKey),
})

export const timesOut = (release: Release, pending: readonly Resource[], timeoutMs: number): OwnDecision => ({
  type: 'gives-up',
  object: releaseKey(release),
  saw: prose`${proseList(pending.map(title))} did not become ready within the timeout of ${timeoutMs / 1_000} s`,
  action: 'stops waiting',
  isFault: true,
})

export const keepsResource = (resource: Resource): OwnDecision => ({
  type: 'keeps',
  object: resourceKey(resource),
  saw: prose`${title(resource)} has the annotation ${code('helm.sh/resource-policy: keep')}`,
  action: prose`does not delete ${title(resource)}`,
})

/** Without `deployed`, it was the first install. */
export const undoesRelease = (failed: Release, deployed?: Release): OwnDecision => ({
  type: 'gives-up',
  object: releaseKey(failed),
  saw: prose`revision ${failed.version} of release ${code(failed.name)} has failed, and ${code('--rollback-on-failure')} (or ${code('--atomic')}) is set`,
  action: deployed ? `rolls back to revision ${deployed.version}` : 'uninstalls the release',
  isFault: true,
})

/** `flag` is the one that asked for it. The values are left out, because they may be secret. */
export const reusesValues = (from: Release, flag: string | undefined): OwnDecision => ({
  type: 'reuses',
  object: releaseKey(from),
  isMinor: true,
  saw: flag ? prose`${code(`--${flag}`)} is set` : 'the upgrade sets no values',
  action: `reuses the values of revision ${from.version}`,
})

export const restoresRevision = (earlier: Release): OwnDecision => ({
  type: 'reuses',
  object: releaseKey(earlier),
  saw: 'a rollback restores an earlier revision',
  action: `applies the manifests of revision ${earlier.version} again`,
})
