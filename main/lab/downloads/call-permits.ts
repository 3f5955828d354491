/** Consent and address rules for the calls that an API server makes to real servers, such as a webhook's. */
import { isIP } from 'node:net'
import { loopbackAddressesOf, type CallPermit } from '../../kernel/call-permit.ts'
import { hostOf, isPlainlyPrivate, isPublicAddress, isUnreachableByCalls } from './addresses.ts'
import type { Consent } from './consent.ts'
import { webUrl } from './origins.ts'
import { Refusal } from './refusal.ts'
import { hostTransport, type Transport } from './transport.ts'

export interface CallPermitOptions {
  readonly consent: Consent
  readonly isLoopbackOpen: () => boolean
  readonly transport?: Transport
}

/** Shorter than the 34 s that an API server gives a write, so that the client learns why its request failed. */
const consentWaitMs = 25_000

export class CallPermits {
  readonly #options: CallPermitOptions
  readonly #transport: Transport
  /** By origin, while its prompt is open. */
  readonly #asking = new Map<string, { readonly signal: AbortSignal; readonly answered: Promise<void> }>()

  constructor(options: CallPermitOptions) {
    this.#options = options
    this.#transport = options.transport ?? hostTransport()
  }

  /** Throws a Refusal. `signal` ends with the cluster's thread, and closes its prompts. */
  async permit(text: string, signal: AbortSignal): Promise<CallPermit> {
    const url = webUrl(text)
    if (!url) throw new Refusal('unsupported', '', 'a lab calls only http and https URLs')
    const host = hostOf(url)
    const known = loopbackAddressesOf(text) ?? (isIP(host) ? [host] : undefined)
    if (known) checkAddresses(url, known)
    await this.#require(url, undefined, signal)
    if (known) return { addresses: known }
    let addresses: readonly string[]
    try {
      addresses = await this.#transport.resolve(host)
    } catch (error) {
      const isTemporary = (error as NodeJS.ErrnoException).code === 'EAI_AGAIN'
      return {
        problem: `dial tcp: lookup ${host}: ${isTemporary ? 'Temporary failure in name resolution' : 'no such host'}`,
      }
    }
    checkAddresses(url, addresses)
    const local = addresses.filter((address) => !isPublicAddress(address))
    if (local.length === 0 || isPlainlyPrivate(url)) return { addresses }
    // The name looked public, so its consent does not cover a server on the user's own network.
    const address = local.find((each) => isIP(each) === 4) ?? local[0]!
    const resolved = new URL(url)
    resolved.hostname = isIP(address) === 6 ? `[${address}]` : address
    await this.#require(resolved, url.origin, signal)
    return { addresses: [address] }
  }

  /**
   * Waits for consent. Calls wait only while their prompt is new. Later they fail at once and the prompt stays, because
   * a webhook that matches every request would otherwise stop the cluster until the user returns.
   */
  async #require({ origin, pathname, href }: URL, from: string | undefined, signal: AbortSignal): Promise<void> {
    const { consent, isLoopbackOpen } = this.#options
    if (isLoopbackOpen() && loopbackAddressesOf(href)) return
    const open = this.#asking.get(origin)
    if (open?.signal === signal) return open.answered
    let onPrompt = (): void => {}
    let timer: NodeJS.Timeout | undefined
    const late = new Promise<never>((_, reject) => {
      const message = `this lab needs your consent to send data to ${origin}; answer in the window, and try again`
      onPrompt = () => (timer = setTimeout(() => reject(new Refusal('no-consent', origin, message)), consentWaitMs))
    })
    const request = { requester: 'The API server' }
    const required = consent.require(new URL(origin + pathname), from, request, { signal, onPrompt }).finally(() => {
      clearTimeout(timer)
      if (this.#asking.get(origin)?.signal === signal) this.#asking.delete(origin)
    })
    const answered = Promise.race([required, late])
    this.#asking.set(origin, { signal, answered })
    return answered
  }
}

function checkAddresses({ origin, hostname }: URL, addresses: readonly string[]): void {
  const refused = addresses.find(isUnreachableByCalls)
  if (refused === undefined) return
  const message = `a lab never calls a link-local or multicast address, and ${hostname} leads to ${refused}`
  throw new Refusal('private-address', origin, message)
}
