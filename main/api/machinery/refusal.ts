/** A call that a container's runtime refused, with its reason as data. Only a running lab records these. */

export interface Ownership {
  readonly path: string
  readonly isDirectory: boolean
  readonly uid: number
  readonly gid: number
  readonly mode: number
  /** It is as the image has it. */
  readonly isInImage?: boolean | undefined
  /** Another container of the pod that created it. */
  readonly createdBy?: string | undefined
}

/** The innermost mount above a path. */
export interface CoveringMount {
  /** With the image's links resolved. */
  readonly path: string
  /** As the pod's spec has it. Absent for the runtime's own mounts, such as /proc/sys. */
  readonly mountPath?: string | undefined
  readonly honoursFsGroup?: boolean | undefined
}

/** The process that has a port or a lock. A node's own process has neither a pod nor a container. */
export interface Holder {
  readonly program?: string | undefined
  readonly container?: string | undefined
  /** Absent for the same pod. */
  readonly pod?: { readonly namespace: string; readonly name: string } | undefined
}

/** Where the pod has the file that a container lacks. */
export interface Elsewhere {
  readonly container: string
  readonly path: string
  /** Of that container's volume. Absent if it wrote the file outside its volumes. */
  readonly mountPath?: string | undefined
}

/** Where a server's version keeps its data, when the data or the volume is where earlier versions kept it. */
export interface DataLayout {
  readonly expected: string
  /** Where this version's volume belongs. */
  readonly mountPath: string
  /** The refused directory holds a database. Otherwise it is a volume that would stay unused. */
  readonly hasData: boolean
}

export type Access = 'read' | 'write' | 'execute'

export type RefusalReason =
  /** The mode of `file` lacks `access`. It is the refused path, or a directory above it. */
  | { readonly type: 'mode'; readonly access: Access; readonly file: Ownership }
  /** Only the owner may change a mode or remove from a sticky directory, and only CHOWN may give a file away. */
  | { readonly type: 'owner'; readonly change: 'mode' | 'owner' | 'entry'; readonly file: Ownership }
  /** `file` is the refused path, or the directory in which it was to be created. */
  | {
      readonly type: 'read-only'
      readonly file?: Ownership | undefined
      readonly changesAttributes?: boolean | undefined
    }
  | {
      readonly type: 'missing'
      /** The deepest directory on the way that exists. */
      readonly directory?: string | undefined
      /** The call was to create the path, so what is missing is a directory above it. */
      readonly isCreation?: boolean | undefined
      /** A link on the way leads nowhere. */
      readonly link?: { readonly path: string; readonly target: string } | undefined
      /** A path that exists, and differs by a typing mistake. */
      readonly nearest?: string | undefined
      /** The image has it, and the mount covers it. */
      readonly isHidden?: boolean | undefined
      readonly elsewhere?: Elsewhere | undefined
    }
  /** A directory stands where a file is needed, or the reverse. With `isMount`, it was to be mounted there. */
  | { readonly type: 'wrong-type'; readonly isDirectory: boolean; readonly isMount?: boolean | undefined }
  /** A mount point cannot be removed or replaced. */
  | { readonly type: 'mount-point' }
  | { readonly type: 'full' }
  /** A script's `#!` line names a program that cannot run. Without `interpreter`, it has no such line. */
  | { readonly type: 'interpreter'; readonly interpreter?: string | undefined; readonly hasBom?: boolean | undefined }
  /** Without `capability`, the program itself insists on root. */
  | { readonly type: 'capability'; readonly capability?: string | undefined }
  | { readonly type: 'port'; readonly port: number; readonly holder: Holder }
  | { readonly type: 'lock'; readonly holder: Holder }
  | ({ readonly type: 'data-layout' } & DataLayout)

export interface Refusal<R extends RefusalReason = RefusalReason> {
  readonly reason: R
  /** Absent for a port and a capability. A command that was looked up in PATH has only its name. */
  readonly path?: string | undefined
  readonly mount?: CoveringMount | undefined
  /** The name of the program that made the call. */
  readonly program: string
  /** Absent before the container has a process, and if the refusal was read from a real cluster's log. */
  readonly user?: { readonly uid: number; readonly gid: number; readonly groups: readonly number[] } | undefined
  /** The process has left the container's user, and with it the groups that the pod sets. */
  readonly hasSwitched?: boolean | undefined
  /** The capability with which root would have been allowed the call, if the container lacks it. */
  readonly lacks?: string | undefined
  /** An empty volume could be mounted on this directory to take the write, since it would hide no file. */
  readonly emptyDirectory?: string | undefined
  /** What a built-in server needs in all, and this container does not give it. */
  readonly needs?: { readonly capabilities: readonly string[]; readonly directories: readonly string[] } | undefined
}

/** An entry of a run's record. Repeats of a refusal count together. */
export interface RecordedRefusal extends Refusal {
  readonly count: number
  readonly lastAt: number
  /** Who made the call: the container's command, a probe or hook, or a session of `kubectl exec`. */
  readonly origin: 'command' | 'probe' | 'session'
  /** The run ended because of it. */
  readonly endedRun?: boolean | undefined
}
