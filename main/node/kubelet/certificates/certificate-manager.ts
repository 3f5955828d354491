import type { ApiClient } from '../../../api/client/contract.ts'
import { isForbidden, isNotFound, isUnauthorized } from '../../../api/machinery/status-error.ts'
import { p256 } from '../../../api/machinery/x509/ecdsa.ts'
import { extension, requestCertificate as requestText } from '../../../api/machinery/x509/issue.ts'
import { generateKey, traditionalKeyPem } from '../../../api/machinery/x509/keys.ts'
import { partOf, type DistinguishedName } from '../../../api/machinery/x509/name.ts'
import { matchesHostname } from '../../../api/machinery/x509/trust.ts'
import type { Process } from '../../../kernel/machine.ts'
import type { CertificateStore, KeyedCertificate } from './certificate-store.ts'
import { requestCertificate } from './signing-request.ts'

/** The subject alternative names that a serving certificate must cover. */
export interface ServingNames {
  readonly dnsNames: readonly string[]
  readonly ipAddresses: readonly string[]
}

export interface CertificateManagerOptions {
  readonly process: Process
  readonly store: CertificateStore
  readonly nodeName: string
  readonly signerName: 'kubernetes.io/kube-apiserver-client-kubelet' | 'kubernetes.io/kubelet-serving'
  /** Returns the API client to use with the current certificate. */
  readonly client: (current: KeyedCertificate | undefined) => ApiClient
  /** A bootstrap certificate. It is stored and used until the first one is issued, which is requested at once. */
  readonly initial?: KeyedCertificate & { readonly certificateText: string; readonly keyText: string }
  /** For serving certificates only. Returns undefined until the names are known. */
  readonly names?: () => ServingNames | undefined
  /** False to request only the first certificate. */
  readonly rotates?: boolean
  readonly onChange: () => void
}

export const nodeSubject = (nodeName: string): DistinguishedName => [
  { type: 'O', value: 'system:nodes' },
  { type: 'CN', value: `system:node:${nodeName}` },
]

const retryMs = [2_000, 4_000, 8_000, 16_000] as const
const slowRetryMs = 32_000
const templateCheckMs = 1_000

/**
 * Requests and rotates one kubelet certificate. It is renewed at 70 to 90 % of its lifetime, or when it lacks a
 * required name. Follows client-go's certificate manager.
 */
export class CertificateManager {
  readonly #options: CertificateManagerOptions
  #current: KeyedCertificate | undefined
  #isDue = false
  #renewFailures = 0
  #serverHealthy = false
  #cancelWait: () => void = () => {}
  /** The names in the pending request. */
  #requestedNames = ''
  /** The age in seconds of each earlier certificate at rotation. */
  readonly rotationSeconds: number[] = []

  /** Throws if the stored certificate is unreadable. */
  constructor(options: CertificateManagerOptions) {
    this.#options = options
    const { store, initial, process } = options
    const stored = store.current()
    if (stored && process.clock.now() < stored.certificate.notAfter) this.#current = stored
    else {
      this.#isDue = true
      if (initial) {
        store.update(initial.certificateText, initial.keyText, process.clock.now())
        this.#current = initial
      }
    }
  }

  /** Undefined if there is no certificate or it has expired. */
  get current(): KeyedCertificate | undefined {
    return this.#current && this.#options.process.clock.now() <= this.#current.certificate.notAfter
      ? this.#current
      : undefined
  }

  get renewFailures(): number {
    return this.#renewFailures
  }

  /** Whether the API server responded to the last request. */
  get serverHealthy(): boolean {
    return this.#serverHealthy
  }

  start(): void {
    void this.#rotateLoop()
    if (this.#options.names) this.#options.process.clock.every(templateCheckMs, () => this.#checkNames())
  }

  async #rotateLoop(): Promise<void> {
    const { clock } = this.#options.process
    while (this.#options.rotates !== false || !this.#current) {
      const leftMs = this.#deadline() - clock.now()
      if (leftMs > 0) {
        await new Promise<void>((resolve) => {
          const timer = clock.afterUncaused(leftMs, resolve)
          this.#cancelWait = () => {
            timer.cancel()
            resolve()
          }
        })
      }
      for (let attempt = 0; !(await this.#renew()); attempt++) {
        const delayMs = retryMs[attempt] ?? slowRetryMs
        await clock.sleep(delayMs < slowRetryMs ? this.#options.process.random.jitter(delayMs, 0.1) : delayMs)
      }
    }
  }

  #deadline(): number {
    const { clock, random } = this.#options.process
    if (this.#isDue || !this.#current || this.#lacksNames()) {
      this.#isDue = false
      return clock.now()
    }
    const { notBefore, notAfter } = this.#current.certificate
    const lifeMs = notAfter - notBefore
    return notBefore + random.jitter(lifeMs, 0.2) - lifeMs * 0.3
  }

  /** Triggers renewal when the node's addresses change. */
  #checkNames(): void {
    if (this.#lacksNames() && this.#requestedNames !== JSON.stringify(this.#options.names!())) this.#cancelWait()
  }

  #lacksNames(): boolean {
    const names = this.#options.names?.()
    const certificate = this.#current?.certificate
    return (
      names !== undefined &&
      (!certificate || [...names.dnsNames, ...names.ipAddresses].some((name) => !matchesHostname(certificate, name)))
    )
  }

  /** Returns false if the renewal should be retried. */
  async #renew(): Promise<boolean> {
    const { process, nodeName, signerName, client, store, names, onChange } = this.#options
    const wanted = names?.()
    if (names && !wanted) return false
    this.#requestedNames = JSON.stringify(wanted)
    const key = generateKey(process.random, { curve: p256 })
    const subject = nodeSubject(nodeName)
    const request = requestText(subject, key, wanted ? [extension.alternativeNames(wanted)] : [])
    const usages = ['digital signature', wanted ? 'server auth' : 'client auth']
    const cancelled = new Promise<void>((resolve) => {
      this.#cancelWait = resolve
    })
    let issued: string
    try {
      issued = await requestCertificate(process, client(this.current), { signerName, usages, request }, cancelled)
      this.#serverHealthy = true
    } catch (error) {
      this.#renewFailures++
      this.#serverHealthy = isUnauthorized(error) || isForbidden(error) || isNotFound(error)
      process.journal.error('Unhandled Error', {
        err: `${signerName}: Failed while requesting a signed certificate from the control plane: ${(error as Error).message}`,
      })
      return false
    }
    const old = this.#current
    this.#current = store.update(issued, traditionalKeyPem(key), process.clock.now())
    if (old) this.rotationSeconds.push((process.clock.now() - old.certificate.notBefore) / 1000)
    if (partOf(this.#current.certificate.subject, 'CN') !== subject[1]!.value)
      process.journal.warning('Current certificate CN does not match requested CN', {
        requestedName: subject[1]!.value,
      })
    onChange()
    return true
  }
}
