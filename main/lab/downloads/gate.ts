import { lowerFirst } from '../../../preload/contract/letter-case.ts'
import type { Downloader, DownloadRequest, DownloadResult } from '../../kernel/downloads.ts'
import { DownloadCache } from './cache.ts'
import { SettingsFile } from '../store/settings-file.ts'
import { Consent } from './consent.ts'
import type { Fetcher, FetcherOptions } from './fetcher.ts'
import { parseMirrorUrl, parseOrigin } from './origins.ts'
import { Refusal } from './refusal.ts'

/** What `--allow-downloads` and `--mirror` say. */
export interface DownloadFlags {
  readonly allow?: readonly string[]
  /** Base URLs by the origin that they serve. */
  readonly mirrors?: Readonly<Record<string, string>>
}

export interface GateOptions extends DownloadFlags, Pick<FetcherOptions, 'transport' | 'limits'> {
  /** Refuses every download with this sentence, and asks for no consent. */
  readonly unavailable?: string
  readonly cacheFolder?: string
  readonly settingsPath?: string
  /** Told when saving a rule replaces a damaged settings file. */
  readonly warn?: (message: string) => void
  readonly isUntrusted?: () => boolean
}

/** The one place where a lab's downloads reach the host's network. */
export class DownloadGate {
  readonly consent: Consent
  readonly cache: DownloadCache | undefined
  readonly #fetcherOptions: FetcherOptions
  readonly #unavailable: string | undefined
  #fetcher: Promise<Fetcher> | undefined

  /** Throws LabUsageError for a malformed origin or mirror. */
  constructor(options: GateOptions = {}) {
    const { settingsPath, cacheFolder, transport, limits, isUntrusted = () => false } = options
    const mirrors = new Map(
      Object.entries(options.mirrors ?? {}).map(([origin, url]) => [parseOrigin(origin), parseMirrorUrl(url)]),
    )
    const settings = settingsPath === undefined ? undefined : new SettingsFile(settingsPath, options.warn)
    this.consent = new Consent({ allow: (options.allow ?? []).map(parseOrigin), mirrors, settings, isUntrusted })
    this.cache = cacheFolder === undefined ? undefined : new DownloadCache(cacheFolder)
    this.#unavailable = options.unavailable && lowerFirst(options.unavailable).replace(/\.$/, '')
    this.#fetcherOptions = { consent: this.consent, cache: this.cache, mirrors, transport, limits }
  }

  readonly download: Downloader = (request, onPrompt) => {
    const controller = new AbortController()
    return { result: this.#fetch(request, controller.signal, onPrompt), cancel: () => controller.abort() }
  }

  async #fetch(request: DownloadRequest, signal: AbortSignal, onPrompt: () => void): Promise<DownloadResult> {
    try {
      if (this.#unavailable) throw new Refusal('unavailable', new URL(request.url).origin, this.#unavailable)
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
