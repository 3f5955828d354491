export interface ListedStory {
  readonly id: string
  readonly startedAt: number
  /** The command, the fault, or what the cluster did by itself. */
  readonly subject: string
}

/** The cluster thread's services for `orrery story`, which only the lab can call. */
export interface StoriesBridge {
  /** Newest first. */
  call(name: 'stories.list', argument: null): Promise<ListedStory[]>
  /** Without an id, the story that the window offers. Null if there is no such story. */
  call(name: 'stories.markdown', argument: { readonly id?: string; readonly labFolder: string }): Promise<string | null>
}
