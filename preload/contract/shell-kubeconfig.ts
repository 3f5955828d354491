/** What kubectl would take from its kubeconfig files. */
export interface ShellKubeconfig {
  /** Equal for shells that read the same files of one machine. */
  readonly source: string
  /** Virtual ms. Of two shells with one source, the later reading is true for both. */
  readonly readAt: number
  readonly contexts: readonly string[]
  /** Absent if the current context is not set, or does not exist. */
  readonly current?: { readonly context: string; readonly namespace: string }
}
