import type { Secret } from '../../../api/generated/types.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { isConflict, isNotFound } from '../../../api/machinery/status-error.ts'
import { formatTime } from '../../../api/machinery/time.ts'
import type { Process } from '../../../kernel/machine.ts'
import type { OwnObjects } from '../bootstrap/own-objects.ts'
import type { Resources } from '../registry/resources.ts'
import type { Tokens } from '../pki/tokens.ts'
import type { AuthenticationSettings } from '../configuration/authentication.ts'
import { Authenticator } from './authenticator.ts'
import type { AccessMetrics } from '../metrics/access.ts'
import { RemoteServer } from '../outbound/remote-server.ts'
import type { UrlCaller } from '../outbound/url-caller.ts'
import { bootstrapTokens } from './bootstrap-tokens.ts'
import { JwtAuthenticators } from './jwt/jwt-authenticators.ts'
import { lastUsedLabel, legacyTokens } from './legacy-tokens.ts'
import type { ObjectLookup } from './object-lookup.ts'
import { cachedTokenAuthenticator } from './cached-token-authenticator.ts'
import { serviceAccountTokens } from './service-account-tokens.ts'
import type { TokenResponse } from './token-authenticator.ts'
import { TokenReader } from './token-claims.ts'
import type { User } from './user.ts'
import { webhookTokens } from './webhook-tokens.ts'

const dayMs = 86_400_000

export interface AuthenticationParts {
  readonly process: Process
  readonly resources: Resources
  readonly own: OwnObjects
  readonly tokens: Tokens
  readonly issuer: string
  readonly settings: AuthenticationSettings
  readonly distrustsClusterCa?: boolean
  readonly caller: UrlCaller
  readonly metrics: AccessMetrics
  /** Reads one of the server's files. Returns undefined if it does not exist. */
  readonly readText: (path: string) => string | undefined
}

/** Builds the authenticators that the flags enable. */
export function makeAuthenticator({
  distrustsClusterCa,
  process,
  resources,
  own,
  tokens,
  issuer,
  settings,
  caller,
  metrics,
  readText,
}: AuthenticationParts): Authenticator {
  const now = (): number => process.clock.now()
  const audiences = settings.audiences ?? [issuer]
  const reader = new TokenReader(tokens)
  const lookup: ObjectLookup = {
    cached: (resource, namespace, name) => resources.storeOf('', resource).store.cached(namespace, name),
    read: (resource, namespace, name) => found(resources.storeOf('', resource).store.get(namespace, name)),
  }
  return new Authenticator({
    audiences,
    distrustsClusterCa,
    admitsAnonymous: settings.admitsAnonymous,
    tokens: [
      { authenticate: (token, wanted) => answerOf(settings.staticTokens.get(token), wanted) },
      legacyTokens({ reader, audiences, lookup, used: (secret) => noteUse(secret) }),
      serviceAccountTokens({ reader, issuer, audiences, now, lookup }),
      ...(settings.bootstrapTokens
        ? [bootstrapTokens({ lookup, now, audiences, log: (message) => process.journal.info(message) })]
        : []),
      ...(settings.jwt
        ? [
            cachedTokenAuthenticator(
              process.clock,
              new JwtAuthenticators(settings.jwt, { process, caller, tokens, metrics, audiences, readText }),
            ),
          ]
        : []),
      ...(settings.tokenWebhook
        ? [
            cachedTokenAuthenticator(
              process.clock,
              webhookTokens({
                process,
                audiences,
                ...settings.tokenWebhook,
                server: new RemoteServer(settings.tokenWebhook.server, caller),
              }),
            ),
          ]
        : []),
    ],
  })

  /** Records the date in the Secret's last-used label, at most once a day. */
  function noteUse(secret: Secret): void {
    const today = formatTime(now()).slice(0, 10)
    const lastUsed = secret.metadata.labels?.[lastUsedLabel]
    // Another server's clock may be a little ahead.
    if (lastUsed === today || lastUsed === formatTime(now() + dayMs).slice(0, 10)) return
    const { store } = resources.storeOf('', 'secrets')
    const labelled = (current: KubeObject | undefined): KubeObject => ({
      ...current!,
      metadata: { ...current!.metadata, labels: { ...current!.metadata.labels, [lastUsedLabel]: today } },
    })
    store
      .update(
        own.context(),
        secret.metadata.namespace ?? '',
        secret.metadata.name,
        { subresource: '', mayCreate: false, transform: labelled },
        { dryRun: false, fieldManager: 'kube-apiserver' },
      )
      .catch((error: unknown) => {
        if (!isConflict(error) && !isNotFound(error))
          process.journal.error('Failed to label legacy service account token secret with last-used', { err: error })
      })
  }
}

function answerOf(user: User | undefined, audiences: readonly string[]): TokenResponse | undefined {
  return user && { user, audiences }
}

function found(reading: Promise<KubeObject>): Promise<KubeObject | undefined> {
  return reading.catch((error: unknown) => {
    if (isNotFound(error)) return undefined
    throw error
  })
}
