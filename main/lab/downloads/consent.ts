import type {
  DownloadAnswer,
  DownloadPrompt,
  DownloadRule,
  DownloadsState,
} from '../../../preload/contract/downloads.ts'
import type { DownloadRequest } from '../../kernel/downloads.ts'
import type { SettingsFile } from '../store/settings-file.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import { coversRedirect, parseOrigin, redirectHostsOf, webUrl } from './origins.ts'
import { Refusal } from './refusal.ts'

/** Consent to download from an origin never covers calls to it, which send the lab's data. */
const purposes = {
  download: {
    setting: 'allowedDownloads',
    where: 'allow them in Settings > Downloads',
    flag: '--allow-downloads',
    what: (origin: string): string => `downloads from ${origin}`,
  },
  call: {
    setting: 'allowedCalls',
    where: "allow them when the lab's window asks",
    flag: '--allow-calls',
    what: (origin: string): string => `calls that send data to ${origin}`,
  },
} as const

export interface ConsentOptions {
  readonly purpose: keyof typeof purposes
  readonly allow: readonly string[]
  readonly mirrors: ReadonlyMap<string, string>
  /** The settings file that keeps "always" rules. */
  readonly settings?: SettingsFile
  readonly isUntrusted: () => boolean
}

interface OpenPrompt {
  readonly prompt: DownloadPrompt
  readonly waiting: Set<(answer: DownloadAnswer | undefined) => void>
}

const promptsMax = 8
const commandsMax = 1_000
/** Long enough for the window to reload. */
const windowGraceMs = 5_000

/** Which origins the user has allowed or denied, and the prompts that wait for an answer. */
export class Consent {
  onGrant: (origin: string) => void = () => {}
  readonly #options: ConsentOptions
  readonly #session = new Set<string>()
  readonly #denied = new Set<string>()
  readonly #byCommand = new Map<number, Set<string>>()
  readonly #prompts = new Map<string, OpenPrompt>()
  readonly #windows = new Set<(state: DownloadsState) => void>()

  constructor(options: ConsentOptions) {
    this.#options = options
  }

  get state(): DownloadsState {
    const { allow, mirrors, isUntrusted } = this.#options
    const rules = (kind: DownloadRule['kind'], origins: Iterable<string>): DownloadRule[] =>
      [...origins].sort().map((origin) => ({ origin, kind }))
    return {
      prompts: [...this.#prompts.values()].map(({ prompt }) => prompt),
      rules: [
        ...rules('always', this.#saved()),
        ...rules('session', this.#session),
        ...rules('denied', this.#denied),
        ...rules('flag', allow),
        ...[...mirrors].map(([origin, mirror]): DownloadRule => ({ origin, kind: 'mirror', mirror })),
      ],
      untrusted: isUntrusted(),
    }
  }

  /** Attaches a window. Without one, nothing waits for an answer. */
  listen(listener: (state: DownloadsState) => void): () => void {
    this.#windows.add(listener)
    listener(this.state)
    return () => {
      this.#windows.delete(listener)
      setTimeout(() => {
        if (this.#windows.size === 0) for (const origin of [...this.#prompts.keys()]) this.#settle(origin, undefined)
      }, windowGraceMs).unref()
    }
  }

  /** Resolves when `url` may be requested, or throws a Refusal. `from` is the origin that led to it. */
  async require(
    url: URL,
    from: string | undefined,
    request: Pick<DownloadRequest, 'requester' | 'prompt' | 'command'>,
    { signal, onPrompt }: { readonly signal: AbortSignal; readonly onPrompt: () => void },
  ): Promise<void> {
    const { origin } = url
    const { what, where, flag } = purposes[this.#options.purpose]
    const followsRedirects = this.#options.purpose === 'download'
    if (!this.#denied.has(origin) && this.#allows(origin, followsRedirects ? from : undefined, request.command)) return
    let answer: DownloadAnswer | undefined = this.#denied.has(origin) ? 'deny' : undefined
    if (!answer && request.prompt !== false && this.#windows.size > 0) {
      onPrompt()
      const redirect = from === undefined || from === origin ? {} : { redirectedFrom: from }
      const redirectHosts = followsRedirects ? redirectHostsOf(origin) : []
      const about = { origin, url: url.href, requester: request.requester, redirectHosts }
      answer = await this.#ask({ ...about, ...redirect }, signal)
    }
    if (answer === 'deny')
      throw new Refusal('denied', origin, `you denied ${what(origin)}; change that in Settings > Downloads`)
    if (answer === undefined) {
      const remedy = `${where}, or start Orrery with ${flag} ${origin}`
      throw new Refusal('no-consent', origin, `${what(origin)} are not allowed; ${remedy}`)
    }
    if (answer === 'once' && request.command !== undefined) this.#allowCommand(request.command, origin)
  }

  answer(origin: string, answer: DownloadAnswer): void {
    if (answer === 'session' || answer === 'always') return this.allow([origin], answer)
    if (answer !== 'once' && answer !== 'deny') throw new LabUsageError(`unknown answer "${String(answer)}"`)
    if (answer === 'deny' && this.#prompts.has(origin)) this.#denied.add(origin)
    this.#settle(origin, answer)
  }

  allow(texts: readonly string[], scope: 'session' | 'always'): void {
    const origins = texts.map(parseOrigin)
    const isSaved = scope === 'always' && this.#options.settings !== undefined
    if (isSaved) this.#save((saved) => [...new Set([...saved, ...origins])])
    for (const origin of origins) {
      if (!isSaved || this.#options.isUntrusted()) this.#session.add(origin)
      this.#denied.delete(origin)
      this.#settle(origin, scope)
      this.onGrant(origin)
    }
  }

  revoke(origin: string): void {
    if (this.#saved().includes(origin)) this.#save((saved) => saved.filter((each) => each !== origin))
    this.#session.delete(origin)
    this.#denied.delete(origin)
    for (const origins of this.#byCommand.values()) origins.delete(origin)
    this.#changed()
  }

  inherit(original: Consent): void {
    for (const origin of original.#session) this.#session.add(origin)
    for (const origin of original.#denied) this.#denied.add(origin)
  }

  /** Call when the cluster restarts, because command numbers start again. */
  forgetCommands(): void {
    this.#byCommand.clear()
  }

  #allows(origin: string, from: string | undefined, command: number | undefined): boolean {
    const { allow, mirrors, isUntrusted } = this.#options
    return [
      ...allow,
      ...mirrors.keys(),
      ...this.#session,
      ...(this.#byCommand.get(command ?? NaN) ?? []),
      ...(isUntrusted() ? [] : this.#saved()),
    ].some((allowed) => allowed === origin || (from !== undefined && coversRedirect(allowed, from, origin)))
  }

  #allowCommand(command: number, origin: string): void {
    this.#byCommand.set(command, (this.#byCommand.get(command) ?? new Set<string>()).add(origin))
    if (this.#byCommand.size > commandsMax) this.#byCommand.delete(this.#byCommand.keys().next().value!)
  }

  #ask(prompt: DownloadPrompt, signal: AbortSignal): Promise<DownloadAnswer | undefined> {
    const { origin } = prompt
    signal.throwIfAborted()
    if (!this.#prompts.has(origin) && this.#prompts.size >= promptsMax)
      throw new Refusal(
        'busy',
        origin,
        `${promptsMax} ${this.#options.purpose}s are waiting for consent; answer them in the window`,
      )
    const open = this.#prompts.get(origin) ?? { prompt, waiting: new Set() }
    this.#prompts.set(origin, open)
    return new Promise((resolve) => {
      const finish = (answer: DownloadAnswer | undefined): void => {
        signal.removeEventListener('abort', cancel)
        resolve(answer)
      }
      const cancel = (): void => {
        finish(undefined)
        open.waiting.delete(finish)
        if (open.waiting.size === 0 && this.#prompts.get(origin) === open) this.#settle(origin, undefined)
      }
      open.waiting.add(finish)
      signal.addEventListener('abort', cancel)
      this.#changed()
    })
  }

  #settle(origin: string, answer: DownloadAnswer | undefined): void {
    for (const resolve of this.#prompts.get(origin)?.waiting ?? []) resolve(answer)
    this.#prompts.delete(origin)
    this.#changed()
  }

  /** Read each time: the processes of other labs share the file. */
  #saved(): string[] {
    return originsIn(this.#options.settings?.get()[purposes[this.#options.purpose].setting])
  }

  #save(change: (saved: readonly string[]) => string[]): void {
    const { setting } = purposes[this.#options.purpose]
    this.#options.settings?.update((saved) => ({ [setting]: change(originsIn(saved[setting])) }))
  }

  #changed(): void {
    if (this.#windows.size === 0) return
    const { state } = this
    for (const listener of this.#windows) listener(state)
  }
}

function originsIn(saved: unknown): string[] {
  const isOrigin = (each: unknown): each is string => typeof each === 'string' && webUrl(each)?.origin === each
  return Array.isArray(saved) ? saved.filter(isOrigin) : []
}
