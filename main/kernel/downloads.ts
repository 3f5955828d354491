/**
 * The simulation's side of the download gate. Consent, address rules, limits and the cache are in main/lab/downloads.
 * Results and grants enter here as recorded inputs.
 */
import type { Kernel } from './kernel.ts'
import { RecordedCalls, type EnterInput } from './recorded-calls.ts'
import type { Scope } from './scope.ts'

/** What libcurl decodes, in `curl --compressed` and git. Go's HTTP client decodes only gzip. */
export const contentCodings = ['gzip', 'deflate', 'br', 'zstd'] as const

export type ContentCoding = (typeof contentCodings)[number]

export interface DownloadRequest {
  readonly url: string
  /** Default GET. */
  readonly method?: 'GET' | 'HEAD'
  /** Shown in the prompt: "kubectl on controlplane", "image nginx:1.29". */
  readonly requester: string
  readonly accept?: string
  /** A token that the lab obtained anonymously. It is dropped when a redirect leaves the origin. */
  readonly bearerToken?: string
  /** The content codings that the client decodes. The body arrives decoded, and the headers as they were sent. */
  readonly decode?: readonly ContentCoding[]
  /**
   * The origin of the registry that this request is made for. After a 429, the gate repeats that response to all of the
   * registry's requests until its Retry-After has passed in real time.
   */
  readonly registry?: string
  /** Lowers the gate's own limit, which also applies to the decoded body. */
  readonly maxBytes?: number
  /** Lowers the gate's time limit for each response, in wall ms. Waiting for consent does not count. */
  readonly timeoutMs?: number
  /**
   * `ALGORITHM:HEX` of the expected body, with sha1, sha256, sha384 or sha512. It is verified, and the cache serves it
   * without a request.
   */
  readonly digest?: string
  /** Waits for its turn when the lab has made too many requests in a minute, instead of being refused. */
  readonly waitsIfBusy?: boolean
  /** Never cached or served from the cache: for tokens. */
  readonly noStore?: boolean
  /** If false, an origin without consent is refused at once, without a prompt. Default true. */
  readonly prompt?: boolean
  /** If false, a redirect is returned as the response. Default true. */
  readonly followRedirects?: boolean
  /**
   * The URL whose response pointed to this one, as a registry points to its token service. Treated like a redirect from
   * there.
   */
  readonly referrer?: string
  /** "Allow once" covers all requests with the same number. See `Downloads.newCommand`. */
  readonly command?: number
  /** The body of git's upload-pack request, the only POST. */
  readonly gitUploadPack?: Uint8Array
}

export interface DownloadResponse {
  readonly ok: true
  /** Any status: 404 and 429 are responses, not refusals. */
  readonly status: number
  /** Lower-case names, without cookies. */
  readonly headers: Readonly<Record<string, string>>
  readonly body: Uint8Array
  /** The URL after redirects. */
  readonly url: string
  readonly cached: boolean
}

export type RefusalReason =
  | 'no-consent'
  | 'denied'
  /** The host cannot download at all. */
  | 'unavailable'
  | 'offline'
  | 'unknown-host'
  | 'timeout'
  | 'tls'
  | 'too-large'
  | 'digest-mismatch'
  | 'truncated'
  | 'private-address'
  | 'too-many-redirects'
  | 'busy'
  | 'unsupported'

export interface DownloadRefusal {
  readonly ok: false
  readonly reason: RefusalReason
  /** The origin that was refused, which after a redirect is not the request's. */
  readonly origin: string
  /** The reason and the remedy, on one line. */
  readonly message: string
  /** After a digest mismatch, the digest of what arrived. */
  readonly digest?: string
}

export type DownloadResult = DownloadResponse | DownloadRefusal

export interface PendingDownload {
  /** Never rejects. */
  readonly result: Promise<DownloadResult>
  cancel(): void
}

/** Performs a download on the host. `onPrompt` is called when it starts to wait for the user. */
export type Downloader = (request: DownloadRequest, onPrompt: () => void) => PendingDownload

export interface DownloadLink {
  readonly enter: EnterInput
  readonly download: Downloader | undefined
  /** Whether the lab runs at unlimited speed, so that virtual deadlines would pass during a download. */
  readonly isUnlimitedSpeed: () => boolean
}

export const downloadLabel = 'download'

type DownloadInput = { readonly id: number; readonly result: DownloadResult } | { readonly granted: string }

/** The longest that a slow download may block a lab at unlimited speed. */
const holdMaxMs = 15_000

/** The line that explains a refusal, printed after the tool's own error. */
export function refusalLine({ message }: DownloadRefusal): string {
  return `orrery: ${message}\n`
}

export class Downloads {
  readonly #kernel: Kernel
  readonly #calls: RecordedCalls<DownloadResult>
  readonly #grantListeners = new Set<(origin: string) => void>()
  #link: DownloadLink | undefined
  /** During a replay: for each pending download, the function that starts it for real. */
  #unanswered: Map<number, () => void> | undefined
  #commands = 0

  constructor(kernel: Kernel) {
    this.#kernel = kernel
    this.#calls = new RecordedCalls(kernel)
  }

  connect(link: DownloadLink): void {
    this.#link = link
  }

  /** Never rejects. When `scope` closes, the download and its prompt end and the promise stays pending. */
  fetch(request: DownloadRequest, scope?: Scope): Promise<DownloadResult> {
    if (scope?.closed) return new Promise(() => {})
    const { id, answer } = this.#calls.open()
    let cancel: (() => void) | undefined
    const start = (): void => void (cancel = this.#start(id, request))
    if (this.#unanswered) this.#unanswered.set(id, start)
    else start()
    const forget = scope?.onClose(() => {
      this.#calls.abandon(id)
      this.#unanswered?.delete(id)
      cancel?.()
    })
    void answer.then(forget)
    return answer
  }

  newCommand(): number {
    return ++this.#commands
  }

  /** Calls `listener`, inside an event, when the user allows an origin for more than one command. */
  onGrant(listener: (origin: string) => void, scope?: Scope): () => void {
    const stop = (): void => void this.#grantListeners.delete(listener)
    this.#grantListeners.add(listener)
    scope?.onClose(stop)
    return stop
  }

  /** Reports a grant from the host. */
  granted(origin: string): void {
    const input: DownloadInput = { granted: origin }
    this.#link?.enter(downloadLabel, input, () => this.replay(input))
  }

  /** Starts a replay: no download leaves the simulation, and results come from the recording. */
  useRecorded(): void {
    this.#unanswered = new Map()
  }

  /** Ends a replay. Downloads that were in flight start again. */
  useLive(): void {
    const starts = [...(this.#unanswered?.values() ?? [])]
    this.#unanswered = undefined
    for (const start of starts) start()
  }

  replay(data: unknown): void {
    const input = data as DownloadInput
    if ('granted' in input) for (const listener of [...this.#grantListeners]) listener(input.granted)
    else {
      this.#unanswered?.delete(input.id)
      this.#calls.answer(input.id, input.result)
    }
  }

  #start(id: number, request: DownloadRequest): (() => void) | undefined {
    const link = this.#link
    const arrive = (result: DownloadResult): void => {
      const run = (): void => this.#calls.answer(id, result)
      if (link) link.enter(downloadLabel, { id, result } satisfies DownloadInput, run)
      else this.#kernel.schedule(0, run)
    }
    if (!link?.download) return void arrive(unavailable(request.url))
    let release = (): void => {}
    const done = new Promise<void>((resolve) => (release = resolve))
    if (link.isUnlimitedSpeed()) this.#kernel.holdAtMost(done, holdMaxMs)
    // At full speed, days would pass in the lab while the user reads the prompt.
    const pending = link.download(request, () => link.isUnlimitedSpeed() && this.#kernel.hold(done))
    let cancelled = false
    void pending.result.then((result) => {
      if (!cancelled) arrive(result)
      release()
    })
    return () => {
      cancelled = true
      pending.cancel()
      release()
    }
  }
}

function unavailable(url: string): DownloadRefusal {
  const origin = /^\w+:\/\/[^/?#]*/.exec(url)?.[0] ?? url
  return { ok: false, reason: 'no-consent', origin, message: `this lab cannot download from ${origin}` }
}
