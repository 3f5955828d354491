/** A finding, whether a rule over API objects or a reading of the machines made it. */
import type { RemedyAddon } from './addons.ts'
import type { ApiObject, ObjectId } from './api-object.ts'
import type { CauseCode } from './cause-codes.ts'
import type { InstanceKey } from './components.ts'
import type { Wait } from './debugger.ts'
import type { FailingCall, PodName } from './evidence.ts'
import type { Refusal } from '../../main/api/machinery/refusal.ts'
import type { Prose } from '../../main/text/marked-text.ts'

/** Stands in for a cause while a lesson hides diagnoses. */
export const hiddenReason = 'The reason is hidden for this task.'

/** The window quotes `words`, and pipes `input` to them. A `script` holds only fixed text and IDs. */
export type ShellCommand = (
  | {
      readonly words: readonly string[]
      readonly node?: string
      readonly input?: string
      /** Instead of `input`: the earlier commands of its pipeline. */
      readonly pipedFrom?: readonly (readonly string[])[]
      readonly edit?: LineEdit
      /** The object to which the last word, a JSON patch, applies. */
      readonly patches?: ObjectId
    }
  | { readonly script: string; readonly node: string }
) & {
  /** It holds a secret value, so it is shown only on request. */
  readonly hasSecrets?: boolean
}

/** What a command does to a file on its node, so that an editor can show it. */
export interface LineEdit {
  readonly path: string
  /** In order. Each replaces `count` lines of the present file from `start`, which counts from 0. */
  readonly splices: readonly { readonly start: number; readonly count: number; readonly lines: readonly string[] }[]
}

export type { ObjectId }

export interface NodeFile {
  readonly machine: string
  readonly path: string
}

/** Something that the user can edit. */
export interface Suspect {
  readonly target: ObjectId | NodeFile
  /** A path such as `spec.ports[0].port`, or a flag. Absent if the whole target is at fault, or is missing. */
  readonly field?: string | undefined
  /** Absent if the field is not set, or is secret. */
  readonly value?: string | undefined
}

export interface FieldChange {
  readonly path: string
  /** Absent if the field was added. */
  readonly before?: string | undefined
  /** Absent if the field was removed. */
  readonly after?: string | undefined
}

export interface Change {
  readonly target: ObjectId | NodeFile
  readonly verb: 'created' | 'changed' | 'deleted'
  readonly time: number
  /** The user or login, and the command if it is known. */
  readonly author: string
  /** A pod or a unit made it, and not the user. */
  readonly byWorkload?: boolean
  readonly fields: readonly FieldChange[]
  /** To run in order. Absent unless they would repair the fault. */
  readonly undo?: readonly ShellCommand[] | undefined
}

export type History = (
  | { readonly worked: true; readonly until: number }
  /** `since` is set if it is older than the lab's records, which begin then. */
  | { readonly worked: false; readonly since?: number | undefined }
  /** Nothing observed whether it worked. */
  | { readonly worked?: undefined }
) & {
  /** The change that the evidence leads to. */
  readonly change?: Change | undefined
  /** The fault that the user injected and that causes it, such as `Power off worker-1`. */
  readonly injected?: string | undefined
  /** Without `change`: the last one on the failing path. Nothing shows that it is the cause, so it has no undo. */
  readonly nearby?: Change | undefined
  /** What the rule blames. It has not changed since it worked, so it is no suspect. */
  readonly unchanged?: Suspect | undefined
}

export interface Evidence {
  /** The field, condition or event that the text comes from. */
  readonly source: string
  readonly text: string
  /** Set if the text quotes a message about the failure. Other evidence quotes the spec, which any edit would match. */
  readonly isReport?: true
}

export interface NextStep {
  /** A `repair` runs unattended, and the user makes an `edit`. Without a type, the command only reads. */
  readonly type?: 'repair' | 'edit' | undefined
  readonly purpose: Prose
  readonly command: string
  /** The command holds a secret value, so it is shown only on request. */
  readonly hasSecrets?: boolean
}

export interface LogSource {
  readonly namespace: string
  readonly pod: string
  readonly container: string
  readonly previous: boolean
  /** The restart count. A change triggers reloading the log. */
  readonly restarts: number
}

/** A root cause. */
export interface Finding {
  readonly code: CauseCode
  /** A short label: Kubernetes' own reason, where it has one. */
  readonly reason: string
  /** Whole sentences. */
  readonly cause: Prose
  /** The start of `cause`, if the rest only says where else to look. */
  readonly symptom?: Prose | undefined
  /** For a component: what the cause does to it. */
  readonly consequence?: Prose | undefined
  /** What to edit. The first is the culprit, and the others are the far ends of a mismatch. */
  readonly suspects?: readonly Suspect[] | undefined
  /** The value that the culprit's field needs, if the evidence leaves only one. */
  readonly wanted?: string | undefined
  /** What the failure is about, if no suspect or call holds it, such as a probe's port and path. */
  readonly values?: readonly string[] | undefined
  /** Set if only a symptom is known: what was checked and ruled out, a clause each. */
  readonly checked?: readonly Prose[] | undefined
  /** The suspect comes from the call's path. It may change while the fault lasts, so it is no part of the problem's ID. */
  readonly isSuspected?: boolean | undefined
  readonly history?: History | undefined
  /**
   * The rule saw only how the application ends or behaves, as with an exit code or a failing probe. A failing call or a
   * broken reference that explains it takes its place.
   */
  readonly isSymptom?: boolean | undefined
  /** Marks a warning rather than an error: the state may be intended, or the cause is only inferred. */
  readonly warning?: boolean
  /** Each suspect is sound alone, and they fail together. The one that came or changed last is the culprit. */
  readonly isConflict?: boolean | undefined
  /** The object that a broken reference names, if its kind is known. */
  readonly missing?: ObjectId | undefined
  /** A broken reference that nothing is known to need. It ranks last. */
  readonly isUnused?: boolean | undefined
  /** Identifies what may be intended, such as a call that a policy denies, so that the user can mark it as expected. */
  readonly denial?: string | undefined
  /** The failing call that this explains. */
  readonly call?: FailingCall | undefined
  /** The refusal that the failure follows from. */
  readonly refusal?: { readonly pod: PodName; readonly container: string; readonly refusal: Refusal } | undefined
  /** Without `call`: the key of a kept call that shows the failure, such as a probe's. */
  readonly callKey?: string | undefined
  /** The objects besides the origin in which a change could have caused it. */
  readonly path?: readonly ApiObject[] | undefined
  readonly evidence: readonly Evidence[]
  readonly log?: LogSource | undefined
  readonly next: NextStep
  /** The broken component, whose dashboard shows the same cause. */
  readonly instance?: InstanceKey | undefined
  /** The status is older than a change that nothing has tried yet, so no change is blamed. */
  readonly isUntried?: boolean | undefined
  /** Admission made the pod what it is, so a repair reaches only a new one. */
  readonly needsNewPod?: boolean | undefined
  /** A component whose own problem this is the cause of. */
  readonly explains?: InstanceKey | undefined
  /** The user of a component whose requests RBAC refuses. */
  readonly forbiddenUser?: string | undefined
  /** The debugger's hold or delay that is the cause. */
  readonly waitsFor?: Pick<Wait, 'type' | 'target'>
  /** An add-on that would fix it. */
  readonly addon?: RemedyAddon | undefined
  /** What Orrery offers for something that the lab lacks. Findings with the same `key` are one problem. */
  readonly remedy?: { readonly lack?: Prose; readonly offer: Prose; readonly key?: string | undefined } | undefined
  /** An image that failed to pull, for which the lab may offer remedies. */
  readonly image?: string | undefined
  /** Set if secret values are masked in these fields. Show it only on request. */
  readonly revealed?: Revealed | undefined
}

/** What a view shows of a finding. It takes one of the three lengths, and cuts no text by itself. */
export interface ShownFinding {
  readonly code: CauseCode
  readonly warning: boolean
  readonly culprit: Suspect | undefined
  /** The label. */
  readonly reason: string
  /** The first sentence of the cause, which names its subject. */
  readonly sentence: Prose
  readonly cause: Prose
}

type Revealed = Pick<Finding, 'cause' | 'symptom' | 'consequence' | 'evidence' | 'suspects' | 'checked' | 'history'> & {
  readonly effect?: Prose | undefined
}
