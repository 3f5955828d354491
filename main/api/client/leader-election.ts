import type { Lease } from '../generated/types.ts'
import { leaseKind } from '../kinds/coordination/lease.ts'
import { objectKey, emitDecision } from '../machinery/component-record.ts'
import { exposeCountdowns, type OwnCountdown } from '../machinery/countdowns.ts'
import { semanticEqual } from '../machinery/equality.ts'
import { isNotFound } from '../machinery/status-error.ts'
import { formatMicroTime, timeOr0 } from '../machinery/time.ts'
import { code, prose } from '../../text/marked-text.ts'
import type { ApiClient, EventRecorder } from './contract.ts'
import { callEnded, callFailed } from './failing-calls.ts'
import type { ClientHost } from './reflector.ts'
import { recordLastFailure } from '../../kernel/last-failures.ts'

export interface LeaderElectionOptions {
  /** The Lease's name: `kube-scheduler`. */
  readonly name: string
  /** Default kube-system. */
  readonly namespace?: string
  /** Default: `<host name>_<uuid>`. */
  readonly identity: string
  /** Defaults 15 s, 10 s, 2 s. */
  readonly leaseDurationMs?: number
  readonly renewDeadlineMs?: number
  readonly retryPeriodMs?: number
  readonly events?: EventRecorder
  /** Called when this candidate becomes the leader. */
  readonly onStarted: () => void
  /** Called when the lease is lost, or released by `stop`. Upstream's components exit at that point. */
  readonly onStopped: () => void
  /** Called whenever a new leader is observed, including this candidate. */
  readonly onNewLeader?: (identity: string) => void
}

export interface LeaderElection {
  readonly isLeader: boolean
  /** The last observed holder, or '' before the first observation. */
  readonly leader: string
  readonly lease: Lease | undefined
  /** Releases the lease, so that another candidate can acquire it immediately. */
  stop(): Promise<void>
}

const acquireJitter = 1.2

/** Who last took each Lease of a cluster. Only countdowns read it: a candidate learns that at its next attempt. */
const lastElected = new WeakMap<object, Map<string, string>>()

/**
 * Lease-based leader election, like client-go's leaderelection. Tries to acquire every 2 s, with jitter, until the
 * lease is free or has expired by this process's clock. Then renews every 2 s, and steps down after failing to renew
 * for 10 s.
 */
export function leaderElection(host: ClientHost, client: ApiClient, options: LeaderElectionOptions): LeaderElection {
  const election = new LeaseElection(host, client, options)
  election.start()
  return election
}

class LeaseElection implements LeaderElection {
  readonly #host: ClientHost
  readonly #client: ApiClient
  readonly #options: LeaderElectionOptions
  readonly #namespace: string
  readonly #durationMs: number
  readonly #deadlineMs: number
  readonly #retryMs: number
  #observed: Lease | undefined
  /** When the observed record was last seen to change, by this process's clock. */
  #observedAt = 0
  /** When it last found the lease held by another candidate. */
  #refusedAt = 0
  #reported = ''
  #leading = false
  #stopped = false
  /** The log message if the current call fails. */
  #failure = ''

  constructor(host: ClientHost, client: ApiClient, options: LeaderElectionOptions) {
    this.#host = host
    this.#client = client
    this.#options = options
    this.#namespace = options.namespace ?? 'kube-system'
    this.#durationMs = options.leaseDurationMs ?? 15_000
    this.#deadlineMs = options.renewDeadlineMs ?? 10_000
    this.#retryMs = options.retryPeriodMs ?? 2_000
  }

  get isLeader(): boolean {
    return this.#leading
  }

  get leader(): string {
    return this.#observed?.spec?.holderIdentity ?? ''
  }

  get lease(): Lease | undefined {
    return this.#observed
  }

  start(): void {
    this.#host.journal.info('Attempting to acquire leader lease...', { lock: this.#lockName() })
    exposeCountdowns(this.#host, (outlook) => (outlook.canWrite ? this.#countdowns() : []))
    void this.#acquire()
  }

  async stop(): Promise<void> {
    const led = this.#leading
    this.#stopped = true
    this.#leading = false
    if (!led) return
    await this.#release()
    this.#options.onStopped()
  }

  async #acquire(): Promise<void> {
    while (!this.#isStopped()) {
      const acquired = await this.#tryAcquireOrRenew()
      if (this.#isStopped()) return
      if (acquired) {
        this.#leading = true
        this.#host.journal.info('Successfully acquired lease', { lock: this.#lockName() })
        this.#record('became leader')
        this.#options.onStarted()
        return this.#renew()
      }
      await this.#host.clock.sleep(this.#host.random.jitter(this.#retryMs, acquireJitter))
    }
  }

  async #renew(): Promise<void> {
    let renewedAt = this.#host.clock.now()
    for (;;) {
      const dueAt = this.#host.clock.now() + this.#retryMs
      await this.#sleepUncaused(this.#retryMs)
      if (this.#isStopped()) return
      // client-go's deadline starts with the attempt, so a process that was frozen still gets to try.
      renewedAt += Math.max(0, this.#host.clock.now() - dueAt)
      const renewed = await this.#renewedBefore(renewedAt + this.#deadlineMs)
      if (this.#isStopped()) return
      const now = this.#host.clock.now()
      if (renewed) renewedAt = now
      else if (now - renewedAt >= this.#deadlineMs) return this.#lose()
    }
  }

  /** One renewal attempt, abandoned at `deadline`. */
  #renewedBefore(deadline: number): Promise<boolean> {
    const { clock } = this.#host
    return clock.within(deadline - clock.now(), this.#tryAcquireOrRenew(), false)
  }

  #lose(): void {
    this.#leading = false
    this.#stopped = true
    this.#record('stopped leading')
    this.#host.journal.info('Failed to renew lease', {
      lock: this.#lockName(),
      err: 'timed out waiting for the condition',
    })
    const { name, stack, clock } = this.#host
    if (name && stack) recordLastFailure({ name, stack, clock }, { reason: 'lost-lease' })
    this.#options.onStopped()
  }

  async #tryAcquireOrRenew(): Promise<boolean> {
    try {
      const holds = await this.#attempt()
      callEnded(this.#host, this)
      return holds
    } catch (error) {
      callFailed(this.#host, this, error)
      if (!this.#isStopped()) this.#host.journal.error(this.#failure, { lock: this.#lockName(), err: error })
      return false
    }
  }

  async #attempt(): Promise<boolean> {
    // Fast path: the leader updates its last written lease without reading it first.
    if (this.#leading && this.#observed && this.#isValid()) {
      try {
        this.#observe(await this.#client.update(leaseKind, this.#next(this.#observed), { traffic: 'heartbeat' }))
        return true
      } catch {
        // Fall through to the slow path, which reads the lease first.
      }
    }
    this.#failure = 'Error retrieving lease lock'
    let found: Lease
    try {
      found = await this.#client.get(leaseKind, this.#options.name, this.#namespace)
    } catch (error) {
      if (!isNotFound(error)) throw error
      this.#failure = 'Error initially creating lease lock'
      this.#observe(await this.#client.create(leaseKind, this.#next(undefined), { traffic: 'heartbeat' }))
      this.#recordElection('')
      return true
    }
    if (!semanticEqual(found.spec, this.#observed?.spec)) this.#observe(found)
    else this.#observed = found
    const holder = found.spec?.holderIdentity ?? ''
    if (holder !== '' && holder !== this.#options.identity && this.#isValid()) {
      this.#refusedAt = this.#host.clock.now()
      return false
    }
    this.#failure = 'Failed to update lease'
    this.#observe(await this.#client.update(leaseKind, this.#next(found), { traffic: 'heartbeat' }))
    if (holder !== this.#options.identity) this.#recordElection(holder)
    return true
  }

  /** Whether the observed holder still has the lease. */
  #isValid(): boolean {
    return this.#expiresAt > this.#host.clock.now()
  }

  get #expiresAt(): number {
    return this.#observedAt + (this.#observed?.spec?.leaseDurationSeconds ?? 0) * 1000
  }

  /** Only once the holder has missed a renewal. */
  *#countdowns(): Iterable<OwnCountdown> {
    const isOverdue = this.#refusedAt - timeOr0(this.#observed?.spec?.renewTime) > 1.5 * this.#retryMs
    const holder = (this.#host.kernel && lastElected.get(this.#host.kernel))?.get(this.#lockName()) ?? this.leader
    if (this.#leading || this.#stopped || !isOverdue || holder !== this.leader) return
    yield {
      object: objectKey('Lease', this.#lockName()),
      at: this.#expiresAt,
      label: 'expires',
      event: 'the end of the lease',
      sentence: prose`Lease ${code(this.#options.name)} expires, and another candidate may take it`,
      condition: 'unless its holder renews it',
      isDiagnosis: true,
    }
  }

  #next(old: Lease | undefined): Lease {
    const now = formatMicroTime(this.#host.clock.now())
    const mine = old?.spec?.holderIdentity === this.#options.identity
    const spec: NonNullable<Lease['spec']> = {
      ...old?.spec,
      holderIdentity: this.#options.identity,
      leaseDurationSeconds: this.#durationMs / 1000,
      acquireTime: mine ? (old?.spec?.acquireTime ?? now) : now,
      renewTime: now,
      leaseTransitions: (old?.spec?.leaseTransitions ?? 0) + (old === undefined || mine ? 0 : 1),
    }
    if (old) return { ...old, spec }
    return {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { name: this.#options.name, namespace: this.#namespace },
      spec,
    }
  }

  async #release(): Promise<void> {
    if (!this.#observed || this.leader !== this.#options.identity) return
    const now = formatMicroTime(this.#host.clock.now())
    const spec = {
      ...this.#observed.spec,
      holderIdentity: '',
      leaseDurationSeconds: 1,
      renewTime: now,
      acquireTime: now,
    }
    try {
      this.#observed = await this.#client.update(leaseKind, { ...this.#observed, spec }, { traffic: 'heartbeat' })
    } catch (error) {
      this.#host.journal.error('Failed to release lease', { lock: this.#lockName(), err: error })
    }
  }

  #observe(lease: Lease): void {
    this.#observed = lease
    this.#observedAt = this.#host.clock.now()
    const leader = this.leader
    if (leader === this.#reported) return
    this.#reported = leader
    this.#options.onNewLeader?.(leader)
  }

  /** `previous` is the former holder's identity, or '' if the Lease was free. */
  #recordElection(previous: string): void {
    const { id, name, kernel } = this.#host
    if (!id || !name || !kernel) return
    lastElected.set(kernel, new Map(lastElected.get(kernel)).set(this.#lockName(), this.#options.identity))
    // A control plane component's identity is `<machine>_<uuid>`. In a pod, it starts with the pod's name.
    const namesMachine = this.#options.identity.startsWith(`${id.split('@')[1]}_`) && previous.includes('_')
    const machine = namesMachine ? previous.split('_')[0] : undefined
    const lease = prose`Lease ${code(this.#options.name)}`
    emitDecision(kernel.trace, id, {
      type: 'elected',
      actor: name,
      object: objectKey('Lease', this.#lockName()),
      saw: previous
        ? prose`${lease} has expired, because its holder${machine ? prose` on ${code(machine)}` : ''} did not renew it for ${this.#durationMs / 1000} s`
        : prose`${lease} is free`,
      action: 'takes the Lease and becomes the leader',
      values: previous
        ? { type: 'lease-expired', lease: this.#options.name, holder: machine, durationMs: this.#durationMs }
        : undefined,
      others: machine ? [objectKey('Node', machine)] : [],
    })
  }

  #record(what: string): void {
    if (this.#observed)
      this.#options.events?.event(this.#observed, 'Normal', 'LeaderElection', `${this.#options.identity} ${what}`)
  }

  #sleepUncaused(delayMs: number): Promise<void> {
    return new Promise((resolve) => this.#host.clock.afterUncaused(delayMs, resolve))
  }

  #lockName(): string {
    return `${this.#namespace}/${this.#options.name}`
  }

  #isStopped(): boolean {
    return this.#stopped || this.#host.scope.closed
  }
}
