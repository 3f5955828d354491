/** Text files in the lab's workspace folder. Paths are relative to it and separated by `/`. */
export interface WorkspaceCalls {
  /** Leaves out hidden folders. */
  'workspace.list': { readonly argument: null; readonly result: readonly string[] }
  /** The text has LF line endings and no byte order mark. It is null if the file does not exist. */
  'workspace.read': { readonly argument: { readonly path: string }; readonly result: string | null }
  /** Keeps the file's encoding and line endings. Refused if the file no longer holds `base`, or exists without one. */
  'workspace.write': {
    readonly argument: { readonly path: string; readonly text: string; readonly base?: string }
    readonly result: null
  }
}
