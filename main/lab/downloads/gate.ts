import type { DownloadsState } from '../../../preload/contract/downloads.ts'
import type { CallPermit } from '../../kernel/call-permit.ts'
import type { Downloader, DownloadRequest, DownloadResult } from '../../kernel/downloads.ts'
import { DownloadCache } from './cache.ts'
import { SettingsFile } from '../store/settings-file.ts'
import type { CallPermits } from './call-permits.ts'
import { Consent } from './consent.ts'
import type { Fetcher, FetcherOptions } from './fetcher.ts'
import { parseMirrorUrl, parseOrigin } from './origins.ts'
import { Refusal } from './refusal.ts'

/** What `--allow-downloads`, `--allow-calls`, `--mirror` and `--headless` say. */
export interface DownloadFlags {
  readonly allow?: readonly string[]
  readonly allowCalls?: readonly string[]
  /** A trusted lab calls servers on this computer without consent. For a test, which has no window to ask in. */
  readonly opensLoopback?: boolean
  /** Base URLs by the origin that they serve. */
  readonly mirrors?: Readonly<Record<string, string>>
}

export interface GateOptions extends DownloadFlags, Pick<FetcherOptions, 'transport' | 'limits'> {
  /** Refuses every download and call, and asks for no consent. */
  readonly isUnavailable?: boolean
  readonly cacheFolder?: string
  readonly settingsPath?: string
  /** Told when saving a rule replaces a damaged settings file. */
  readonly warn?: (message: string) => void
  readonly isUntrusted?: () => boolean
}

/** The one place where a lab's downloads and its API server's calls get access to the host's network. */
export class DownloadGate {
  readonly consent: Consent
  readonly callConsent: Consent
  readonly isLoopbackOpen: () => boolean
  readonly cache: DownloadCache | undefined
  readonly #fetcherOptions: FetcherOptions
  readonly #isUnavailable: boolean
  #fetcher: Promise<Fetcher> | undefined
  #permits: Promise<CallPermits> | undefined

  /** Throws LabUsageError for a malformed origin or mirror. */
  constructor(options: GateOptions = {}) {
    const { settingsPath, cacheFolder, transport, limits, isUntrusted = () => false } = options
    const mirrors = new Map(
      Object.entries(options.mirrors ?? {}).map(([origin, url]) => [parseOrigin(origin), parseMirrorUrl(url)]),
    )
    const settings = settingsPath === undefined ? undefined : new SettingsFile(settingsPath, options.warn)
    const [allow, allowCalls] = [(options.allow ?? []).map(parseOrigin), (options.allowCalls ?? []).map(parseOrigin)]
    this.consent = new Consent({ purpose: 'download', allow, mirrors, settings, isUntrusted })
    this.callConsent = new Consent({ purpose: 'call', allow: allowCalls, mirrors: new Map(), settings, isUntrusted })
    this.isLoopbackOpen = () => options.opensLoopback === true && !isUntrusted()
    this.cache = cacheFolder === undefined ? undefined : new DownloadCache(cacheFolder)
    this.#isUnavailable = options.isUnavailable === true
    this.#fetcherOptions = { consent: this.consent, cache: this.cache, mirrors, transport, limits }
  }

  readonly download: Downloader = (request, onPrompt) => {
    const controller = new AbortController()
    return { result: this.#fetch(request, controller.signal, onPrompt), cancel: () => controller.abort() }
  }

  /** Decides whether the API server may call a real server, and at which addresses. Never rejects. */
  async permitCall(url: string, signal: AbortSignal): Promise<CallPermit> {
    if (this.#isUnavailable) return { problem: 'calling a server outside the lab needs the desktop app' }
    const { callConsent: consent, isLoopbackOpen } = this
    const { transport } = this.#fetcherOptions
    try {
      this.#permits ??= import('./call-permits.ts').then(
        ({ CallPermits }) => new CallPermits({ consent, isLoopbackOpen, transport }),
      )
      return await (await this.#permits).permit(url, signal)
    } catch (error) {
      return { problem: (error as Error).message }
    }
  }

  /** Attaches a window, which gets the prompts and rules of both downloads and calls. */
  listen(listener: (state: DownloadsState) => void): () => void {
    let isAttached = false
    const emit = (): void => {
      if (!isAttached) return
      const [downloads, calls] = [this.consent.state, this.callConsent.state]
      listener({
        ...downloads,
        prompts: [...downloads.prompts, ...calls.prompts.map((prompt) => ({ ...prompt, isCall: true }))],
        rules: [...downloads.rules, ...calls.rules.map((rule) => ({ ...rule, isCall: true }))],
      })
    }
    const detachers = [this.consent.listen(emit), this.callConsent.listen(emit)]
    isAttached = true
    emit()
    return () => detachers.forEach((detach) => detach())
  }

  /** A branch starts with the answers that its original got for this session. */
  inherit(original: DownloadGate): void {
    this.consent.inherit(original.consent)
    this.callConsent.inherit(original.callConsent)
  }

  async #fetch(request: DownloadRequest, signal: AbortSignal, onPrompt: () => void): Promise<DownloadResult> {
    try {
      if (this.#isUnavailable)
        throw new Refusal('unavailable', new URL(request.url).origin, 'downloads need the desktop app')
      // Loaded at the first download, so that it costs a lab's start nothing.
      this.#fetcher ??= import('./fetcher.ts').then(({ Fetcher }) => new Fetcher(this.#fetcherOptions))
      return await (await this.#fetcher).fetch(request, { signal, onPrompt })
    } catch (error) {
      const { reason, origin, message, digest } =
        error instanceof Refusal ? error : new Refusal('unsupported', '', `the download failed: ${String(error)}`)
      return { ok: false, reason, origin, message, ...(digest && { digest }) }
    }
  }
}
