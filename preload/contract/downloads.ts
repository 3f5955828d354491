interface Purpose {
  /** It is about the API server's calls, such as a webhook's, which send the lab's data. Otherwise about downloads. */
  readonly isCall?: boolean
}

/** A download or call that waits for the user's consent. There is one prompt for each origin and purpose. */
export interface DownloadPrompt extends Purpose {
  readonly origin: string
  /** The first URL that is waiting. */
  readonly url: string
  /** The program and its machine, such as "curl on controlplane". */
  readonly requester: string
  /** The origin that redirected to this one. For a call, the origin whose name resolves to this address. */
  readonly redirectedFrom?: string
  /** Hosts that this origin is known to redirect to. Consent covers those redirects. */
  readonly redirectHosts: readonly string[]
}

export interface DownloadRule extends Purpose {
  readonly origin: string
  /** `session` and `denied` last while the lab is open; `flag` and `mirror` come from the command line. */
  readonly kind: 'always' | 'session' | 'denied' | 'flag' | 'mirror'
  readonly mirror?: string
}

export interface DownloadsState {
  readonly prompts: readonly DownloadPrompt[]
  readonly rules: readonly DownloadRule[]
  /** An imported lab or a lesson from a folder: `always` rules do not apply to it. */
  readonly untrusted: boolean
}

export type DownloadAnswer = 'once' | 'session' | 'always' | 'deny'

export interface DownloadCalls {
  'downloads.answer': {
    readonly argument: Purpose & { readonly origin: string; readonly answer: DownloadAnswer }
    readonly result: null
  }
  /** Allows origins without a prompt. A bare host means HTTPS. */
  'downloads.allow': {
    readonly argument: Purpose & { readonly origins: readonly string[]; readonly scope: 'session' | 'always' }
    readonly result: null
  }
  /** Removes an `always`, `session` or `denied` rule, so that the next download asks again. */
  'downloads.revoke': { readonly argument: Purpose & { readonly origin: string }; readonly result: null }
  'downloads.cacheUsage': {
    readonly argument: null
    readonly result: { readonly bytes: number; readonly bytesMax: number }
  }
  'downloads.clearCache': { readonly argument: null; readonly result: null }
}

export interface DownloadStreams {
  /** Emits immediately, then on each change. Downloads wait for consent only while a window listens. */
  'downloads.state': { readonly argument: null; readonly event: DownloadsState }
}
