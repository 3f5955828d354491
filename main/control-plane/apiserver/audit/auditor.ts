/** Records requests as audit.k8s.io/v1 events. */
import type { Status } from '../../../api/generated/types.ts'
import { DecodeError, parseJsonBytes } from '../../../api/machinery/codec/json.ts'
import { parseYaml } from '../../../api/machinery/codec/yaml.ts'
import { isList } from '../../../api/machinery/list.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { formatTime } from '../../../api/machinery/time.ts'
import type { ServerExchange } from '../../../kernel/http.ts'
import type { Process } from '../../../kernel/machine.ts'
import type { User } from '../authn/user.ts'
import type { AuthorizationResult } from '../authz/attributes.ts'
import { contentTypeOf, readProtobuf } from '../negotiation/request-body.ts'
import type { RequestInfo } from '../../../api/machinery/request-info/request-info.ts'
import { configFor, reaches } from './policy.ts'
import type { AuditConfig, Policy, Stage } from './policy.ts'

/** Receives each event as one line of JSON, including the newline. */
export type AuditSink = (line: string) => void

type Known = { -readonly [field in keyof EventFields]?: EventFields[field] }
interface EventFields {
  readonly annotations: Record<string, string>
  readonly impersonatedUser: object
  readonly authenticationMetadata: object
  readonly requestObject: unknown
  readonly responseObject: unknown
  readonly responseStatus: object
}

const annotationBytesMax = 32 * 1024

/** Evaluates the audit policy and writes events to the backends. */
export class Auditor {
  readonly counts = { events: 0, rejected: 0 }
  /** Events that could not be written, by plugin. */
  readonly errors = new Map<string, number>()
  readonly byLevel = new Map<string, number>()
  readonly #process: Process
  readonly #policy: Policy
  readonly #sinks: ReadonlyMap<string, AuditSink>

  constructor(process: Process, policy: Policy, sinks: ReadonlyMap<string, AuditSink>) {
    this.#process = process
    this.#policy = policy
    this.#sinks = sinks
  }

  /** Starts the record of an authenticated request. Returns undefined if the policy does not audit it. */
  begin(
    exchange: ServerExchange,
    info: RequestInfo,
    user: User,
    auditId: string,
    userAgent: string,
  ): AuditRecord | undefined {
    const config = configFor(this.#policy, user, info)
    this.byLevel.set(config.level, (this.byLevel.get(config.level) ?? 0) + 1)
    if (config.level === 'None') return undefined
    const record = new AuditRecord(
      this.#process,
      (event) => this.#write(event),
      config,
      exchange,
      info,
      user,
      auditId,
      userAgent,
    )
    record.stage('RequestReceived')
    return record
  }

  /**
   * Starts the record of a request that failed authentication. Its event has no user and is written with the response.
   */
  failedAuthentication(exchange: ServerExchange, info: RequestInfo, auditId: string): AuditRecord | undefined {
    const config = configFor(this.#policy, unauthenticatedUser, info)
    if (config.level === 'None') return undefined
    const record = new AuditRecord(
      this.#process,
      (event) => this.#write(event),
      config,
      exchange,
      info,
      unauthenticatedUser,
      auditId,
      exchange.request.headers['user-agent'] ?? '',
    )
    record.message = 'Authentication failed, attempted: bearer'
    return record
  }

  #write(event: object): void {
    const line = `${JSON.stringify(event)}\n`
    this.counts.events++
    for (const [plugin, sink] of this.#sinks) {
      try {
        sink(line)
      } catch (error) {
        this.errors.set(plugin, (this.errors.get(plugin) ?? 0) + 1)
        this.#process.journal.error(`Error in audit plugin '${plugin}' affecting 1 audit events`, { err: error })
      }
    }
  }
}

const unauthenticatedUser: User = { name: '', groups: [] }

/** The audit events of one request. */
export class AuditRecord {
  /** Recorded as the message of the event's `responseStatus`. */
  message: string | undefined
  readonly #process: Process
  readonly #write: (event: object) => void
  readonly #config: AuditConfig
  readonly #exchange: ServerExchange
  readonly #info: RequestInfo
  readonly #user: User
  readonly #auditId: string
  readonly #userAgent: string
  readonly #receivedAt: number
  readonly #known: Known = {}
  #requestRead = false
  /** The object in the request's body. */
  #sent: Partial<KubeObject> | undefined
  #panic: string | undefined

  constructor(
    process: Process,
    write: (event: object) => void,
    config: AuditConfig,
    exchange: ServerExchange,
    info: RequestInfo,
    user: User,
    auditId: string,
    userAgent: string,
  ) {
    this.#process = process
    this.#write = write
    this.#config = config
    this.#exchange = exchange
    this.#info = info
    this.#user = user
    this.#auditId = auditId
    this.#userAgent = userAgent
    this.#receivedAt = process.clock.now()
  }

  /** Adds an annotation from admission, authorization or authentication. The first value for a key wins. */
  annotate(key: string, value: string): void {
    const annotations = (this.#known.annotations ??= {})
    if (annotations[key] === undefined && value.length <= annotationBytesMax) annotations[key] = value
  }

  /** Whether the audit level includes request bodies. */
  get logsRequestBody(): boolean {
    return reaches(this.#config.level, 'Request')
  }

  /**
   * Records the impersonated user. `constraint` is the constrained impersonation verb that allowed it, or '' for
   * `impersonate`.
   */
  impersonates(user: User, constraint: string): void {
    this.#known.impersonatedUser = userOf(user)
    if (constraint !== '') this.#known.authenticationMetadata = { impersonationConstraint: constraint }
  }

  authorized({ decision, reason, error }: AuthorizationResult): void {
    if (decision !== 'allow' && error !== undefined)
      return this.annotate('authorization.k8s.io/reason', 'internal error')
    this.annotate('authorization.k8s.io/decision', decision === 'allow' ? 'allow' : 'forbid')
    this.annotate('authorization.k8s.io/reason', reason)
  }

  /** Records the response object, before it is transformed and encoded. */
  responds(object: object): void {
    if (reaches(this.#config.level, 'RequestResponse'))
      this.#known.responseObject = this.#config.omitManagedFields ? withoutManagedFields(object) : object
    const status = object as Partial<Status>
    if (status.kind === 'Status' && status.status === 'Failure') {
      const { metadata = {}, status: outcome, message, reason, details, code } = status as Status
      this.#known.responseStatus = { metadata, status: outcome, message, reason, details, code }
    }
  }

  /** Records an internal server failure, so the final event has the Panic stage. */
  panicked(problem: string): void {
    this.#panic = problem
  }

  responseStarted(code: number): void {
    this.#known.responseStatus ??= { metadata: {}, code }
    this.#readRequest()
    this.stage('ResponseStarted')
  }

  complete(code: number): void {
    this.#known.responseStatus ??= {
      metadata: {},
      ...(this.message === undefined ? {} : { status: 'Failure', message: this.message, reason: 'Unauthorized' }),
      code: code || 200,
    }
    if (this.message !== undefined)
      this.#known.responseStatus = { ...this.#known.responseStatus, message: this.message }
    this.#readRequest()
    if (this.#panic === undefined) return this.stage('ResponseComplete')
    this.#known.responseStatus = {
      metadata: {},
      status: 'Failure',
      message: `APIServer panic'd: ${this.#panic}`,
      reason: 'InternalError',
      code: 500,
    }
    this.stage('Panic')
  }

  /** Writes the event for a stage, unless the policy omits that stage. */
  stage(stage: Stage): void {
    if (this.#config.omitStages.has(stage)) return
    const info = this.#info
    const { requestObject, responseObject, responseStatus, impersonatedUser, authenticationMetadata, annotations } =
      this.#known
    const now = this.#process.clock.now()
    this.#write({
      kind: 'Event',
      apiVersion: 'audit.k8s.io/v1',
      level: this.#config.level,
      auditID: this.#auditId,
      stage,
      requestURI: this.#exchange.request.path,
      verb: info.verb,
      user: userOf(this.#user),
      impersonatedUser,
      authenticationMetadata,
      sourceIPs: this.#sources(),
      userAgent: this.#userAgent === '' ? undefined : this.#userAgent,
      objectRef: info.isResource ? this.#objectRef() : undefined,
      responseStatus,
      requestObject: stage === 'RequestReceived' ? undefined : requestObject,
      responseObject: stage === 'ResponseComplete' ? responseObject : undefined,
      requestReceivedTimestamp: microTime(this.#receivedAt),
      stageTimestamp: microTime(now),
      annotations,
    })
  }

  #sources(): string[] {
    const { headers } = this.#exchange.request
    const forwarded = (headers['x-forwarded-for'] ?? '')
      .split(',')
      .map((address) => address.trim())
      .filter((address) => /^[0-9a-fA-F.:]{2,45}$/.test(address))
    const { address } = this.#exchange.source
    return forwarded.includes(address) ? forwarded : [...forwarded, address]
  }

  #objectRef(): object {
    const { resource, namespace, name, group, version, subresource } = this.#info
    const sent = this.#sent
    return {
      resource: resource || undefined,
      namespace: namespace || undefined,
      name: name || sent?.metadata?.name || undefined,
      uid: sent?.metadata?.uid || undefined,
      apiGroup: group || undefined,
      apiVersion: version || undefined,
      resourceVersion: sent?.metadata?.resourceVersion || undefined,
      subresource: subresource || undefined,
    }
  }

  /** Decodes the request body once. A body that cannot be decoded is omitted. */
  #readRequest(): void {
    const isWritten = reaches(this.#config.level, 'Request')
    // A create has its object's name only in the body.
    if (this.#requestRead || (!isWritten && (this.#info.name !== '' || this.#info.verb !== 'create'))) return
    this.#requestRead = true
    const { body } = this.#exchange.request
    if (body === undefined || !this.#info.isResource) return
    const object = body instanceof Uint8Array ? readBody(body, contentTypeOf(this.#exchange.request)) : body
    if (typeof object === 'object' && object !== null) this.#sent = object
    if (isWritten && object !== undefined)
      this.#known.requestObject =
        this.#config.omitManagedFields && typeof object === 'object' && object !== null
          ? withoutManagedFields(object)
          : object
  }
}

function readBody(bytes: Uint8Array, type: string): unknown {
  if (bytes.length === 0) return undefined
  try {
    if (type === 'application/vnd.kubernetes.protobuf') return readProtobuf(bytes)
    return type === 'application/yaml' || type === 'application/apply-patch+yaml'
      ? parseYaml(new TextDecoder().decode(bytes), 'last wins')
      : parseJsonBytes(bytes)
  } catch (error) {
    if (error instanceof DecodeError) return undefined
    throw error
  }
}

function withoutManagedFields(object: object): object {
  if (isList(object)) return { ...object, items: object.items.map(withoutManagedFields) }
  const { metadata } = object as Partial<KubeObject>
  if (metadata?.managedFields === undefined) return object
  const { managedFields: _left, ...rest } = metadata
  return { ...object, metadata: rest }
}

function userOf({ name, uid, groups, extra }: User): object {
  return {
    username: name || undefined,
    uid: uid || undefined,
    groups: groups.length > 0 ? groups : undefined,
    extra: extra && Object.keys(extra).length > 0 ? extra : undefined,
  }
}

function microTime(ms: number): string {
  return `${formatTime(ms).slice(0, 19)}.${String(Math.floor(ms) % 1000).padStart(3, '0')}000Z`
}
