/** A login that fails because one end still has a password that its Secret or ConfigMap no longer has. */
import type { ObjectWrite } from '../../../../preload/contract/evidence.ts'
import type { Suspect } from '../../../../preload/contract/finding.ts'
import { buildCommand } from '../../../text/build-command.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { fieldAt, parsePath } from '../../objects/field-path.ts'
import { referenceTo, sameReference, type ApiObject } from '../../objects/object.ts'
import { code, kubectl, type Finding, type NextStep } from '../diagnosis.ts'
import { changeOf } from '../history/change.ts'
import { createdAt } from '../history/observation.ts'
import { editsOf } from '../history/revisions.ts'
import { containersOf, passwordNames } from '../pod-settings.ts'
import { present } from '../present.ts'
import { variablesOf } from '../rules/container-inputs.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { workloadOf } from '../suspects.ts'
import { titleOf } from '../wording.ts'

type Pod = Stored<'Pod'>
type Explanation = Pick<Finding, 'cause' | 'suspects' | 'next' | 'checked' | 'history'>

interface Password {
  readonly name: string
  /** What the container would read now. */
  readonly text: string
  /** The key that holds it, or else the variable's name in the pod. */
  readonly field: Suspect
  /** Such as "key `word` of Secret `login`". */
  readonly place: Prose
  /** When its container started. NaN if that does not run. */
  readonly readAt: number
  /** The write that replaced the value that its source had at that time. */
  readonly changeSince: (time: number) => ObjectWrite | undefined
}

/** The images of these databases read the variable only when they create their data directory. */
const initialPasswords = /^(POSTGRES|MYSQL|MARIADB)_(ROOT_)?PASSWORD$/
/** Status times have whole seconds. */
const roundingMs = 1_000
/** A claim that is at most this much older than its pod was created with it, and has no earlier data. */
const sameApplyMs = 5_000

function changeSince(source: ApiObject, field: string, time: number, snapshot: Snapshot): ObjectWrite | undefined {
  const path = parsePath(field)
  const valueIn = (version: object | undefined): unknown => version && fieldAt(version, path)
  const change = snapshot.sources
    .writes()
    .filter((write) => write.time > time + roundingMs && sameReference(write.object, referenceTo(source)))
    .find(({ before, after }) => valueIn(before) !== undefined && valueIn(before) !== valueIn(after))
  return valueIn(change?.before) === valueIn(source) ? undefined : change
}

function passwordVariables(pod: Pod, snapshot: Snapshot): Password[] {
  return containersOf(pod).flatMap(({ container: spec, path }) => {
    const status = pod.status?.containerStatuses?.find(({ name }) => name === spec.name)
    return variablesOf({ object: pod, snapshot, spec, path }).flatMap(({ name, value, declaration }): Password[] => {
      if (!value || !passwordNames.test(name)) return []
      const { source, place } = value
      const field = source ? { ...value.suspect(), value: undefined } : declaration()
      const readAt = Date.parse(status?.state?.running?.startedAt ?? '')
      const since = (time: number): ObjectWrite | undefined =>
        source && changeSince(source, field.field ?? '', time, snapshot)
      return [{ name, text: value.text, field, place, readAt, changeSince: since }]
    })
  })
}

function restartStep(pod: Pod, isServer: boolean, snapshot: Snapshot): NextStep {
  const workload = workloadOf(pod, snapshot)
  const { kind, metadata } = workload
  const loss = isServer ? '. The server will lose any data that is not in a persistent volume' : ''
  if (!['Deployment', 'StatefulSet', 'DaemonSet'].includes(kind))
    return kubectl(
      'get',
      pod,
      prose`Recreate pod ${code(pod.metadata.name)} so that it reads the new password${loss}`,
      {
        '-o': 'yaml',
      },
    )
  return {
    // The user decides whether a server may lose its data.
    type: isServer ? 'edit' : 'repair',
    purpose: prose`Restart ${kind} ${code(metadata.name)} so that it reads the new password${loss}`,
    command: buildCommand('kubectl rollout restart', [kind.toLowerCase(), metadata.name], { '-n': metadata.namespace }),
  }
}

/** A restart would not help a database that has stored its first password, and could lose its data. */
function storedPassword(
  server: Pod,
  password: Password,
  mayAgree: boolean,
  snapshot: Snapshot,
): Explanation | undefined {
  const claim = (server.spec?.volumes ?? [])
    .map((each) =>
      snapshot.get('PersistentVolumeClaim', each.persistentVolumeClaim?.claimName ?? '', server.metadata.namespace),
    )
    .find(Boolean)
  const hasChanged = password.changeSince(claim ? createdAt(claim) : password.readAt) !== undefined
  const isOlder = claim && createdAt(claim) + sameApplyMs < createdAt(server)
  if (!hasChanged && !(isOlder && mayAgree)) return undefined
  const rule = prose`The database reads ${code(password.name)} only when it creates its data directory`
  return {
    cause: hasChanged
      ? prose`${rule}. So it still expects the earlier value of ${password.place}.`
      : prose`${rule}. The data in ${titleOf(claim!)} is older than the pod, so the database may expect an earlier password.`,
    suspects: present(hasChanged && password.field, claim && { target: referenceTo(claim) }),
    checked: hasChanged ? undefined : ['both pods are given the same password'],
    next: kubectl(
      'describe',
      server,
      'Log in to the database with the earlier password, and set the new one with `ALTER USER`',
    ),
  }
}

function stalePassword(
  pod: Pod,
  passwords: readonly Password[],
  isServer: boolean,
  snapshot: Snapshot,
): Explanation | undefined {
  for (const password of passwords) {
    const write = password.changeSince(password.readAt)
    if (!write) continue
    return {
      cause: prose`${titleOf(workloadOf(pod, snapshot))} still runs with the earlier value of ${password.place}. A container reads its variables only when it starts.`,
      suspects: [{ target: referenceTo(pod) }, password.field],
      // A new password is intended, so the fix completes the change and does not undo it.
      history: { change: changeOf({ ...write, edits: editsOf(write) }, undefined) },
      next: restartStep(pod, isServer, snapshot),
    }
  }
  return undefined
}

/** `cause` follows the sentence about the refused login. `agree`: both pods' specs now give the same password. */
export function oldPassword(client: Pod, server: Pod, agree: boolean, snapshot: Snapshot): Explanation | undefined {
  const [sent, expected] = [passwordVariables(client, snapshot), passwordVariables(server, snapshot)]
  const shared = sent.filter(({ text }) => expected.some((each) => each.text === text))
  const initial = expected.find(({ name }) => initialPasswords.test(name))
  return (
    // A server that refuses the earlier password may have been given the new one while it ran, as with ALTER USER.
    stalePassword(client, shared, false, snapshot) ??
    (initial && storedPassword(server, initial, agree, snapshot)) ??
    stalePassword(server, expected, true, snapshot) ??
    stalePassword(client, sent, false, snapshot)
  )
}
