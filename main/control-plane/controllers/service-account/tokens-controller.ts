import { defineController, type ControllerDefinition } from '../../../api/client/controller.ts'
import type { Secret, ServiceAccount } from '../../../api/generated/types.ts'
import { encodeBase64Text } from '../../../api/machinery/codec/base64.ts'
import { secretKind } from '../../../api/kinds/core/config/secret.ts'
import { serviceAccountKind } from '../../../api/kinds/core/config/service-account.ts'
import { keyOf, splitKey } from '../../../api/machinery/object.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import { code, prose } from '../../../text/marked-text.ts'

const secretType = 'kubernetes.io/service-account-token'
const nameAnnotation = 'kubernetes.io/service-account.name'
const uidAnnotation = 'kubernetes.io/service-account.uid'

/** The claims of a Secret-based token, which never expires. */
export interface SecretTokenClaims {
  readonly iss: 'kubernetes/serviceaccount'
  readonly sub: string
  readonly 'kubernetes.io/serviceaccount/namespace': string
  readonly 'kubernetes.io/serviceaccount/secret.name': string
  readonly 'kubernetes.io/serviceaccount/service-account.name': string
  readonly 'kubernetes.io/serviceaccount/service-account.uid': string
}

export interface TokensControllerOptions {
  /** Signs with --service-account-private-key-file. */
  readonly sign: (claims: SecretTokenClaims) => string
  /** The cluster CA certificate as PEM (--root-ca-file). */
  readonly rootCertificate: string
}

/**
 * Populates Secrets of type kubernetes.io/service-account-token, and deletes them with their service account. It
 * creates no Secrets, as upstream since 1.24. Follows TokensController in pkg/controller/serviceaccount.
 */
export function tokensController({ sign, rootCertificate }: TokensControllerOptions): ControllerDefinition {
  return defineController({
    name: 'serviceaccount-token-controller',
    actsAsManager: true,
    noun: 'secret',
    queueName: 'serviceaccount_tokens_service',
    workers: 5,
    retriesMax: 10,
    setUp({ because, client, informers }, queue) {
      const secrets = informers.of(secretKind, { fieldSelector: `type=${secretType}` })
      const accounts = informers.of(serviceAccountKind)
      secrets.addIndex('account', (secret) => [accountKey(secret)])
      accounts.addIndex('secret', ({ metadata, secrets: named = [] }) =>
        named.map(({ name }) => `${metadata.namespace}/${name}`),
      )
      const changed = (secret: Secret): void => queue.add(keyOf(secret))
      secrets.onChange({ added: changed, updated: changed, deleted: changed })
      const touched = (account: ServiceAccount): void => {
        for (const secret of secrets.byIndex('account', keyOf(account))) queue.add(keyOf(secret))
      }
      accounts.onChange({ added: touched, deleted: touched })
      return async (key) => {
        const { namespace, name } = splitKey(key)
        const secret = secrets.get(namespace, name)
        if (!secret) {
          because(key, 'ServiceAccount', () => prose`Secret ${code(name)} no longer exists`)
          for (const { metadata } of accounts.byIndex('secret', key)) await forgetSecret(metadata.name, namespace, name)
          return undefined
        }
        if (secret.metadata.deletionTimestamp) return undefined
        const account = await accountOf(secret)
        if (!account) {
          because(
            key,
            'Secret',
            () => prose`ServiceAccount ${code(secret.metadata.annotations?.[nameAnnotation])} does not exist`,
          )
          const { uid, resourceVersion } = secret.metadata
          await client
            .delete(secretKind, name, namespace, {
              preconditions: { ...(uid ? { uid } : {}), ...(resourceVersion ? { resourceVersion } : {}) },
            })
            .catch(ignoreMissing)
          return undefined
        }
        const filled = filledSecret(secret, account, rootCertificate, sign)
        if (!filled) return undefined
        because(
          key,
          'Secret',
          () => prose`the Secret lacks the token or the CA for ServiceAccount ${code(account.metadata.name)}`,
        )
        await client.update(secretKind, filled).catch(ignoreMissing)
        return undefined
      }

      /** Removes a deleted Secret from its service account's `secrets`. */
      async function forgetSecret(accountName: string, namespace: string, secretName: string): Promise<void> {
        try {
          const account = await client.get(serviceAccountKind, accountName, namespace)
          const left = (account.secrets ?? []).filter((each) => each.name !== secretName)
          const { secrets: _, ...rest } = account
          if (left.length < (account.secrets?.length ?? 0))
            await client.update(serviceAccountKind, left.length > 0 ? { ...rest, secrets: left } : rest)
        } catch (error) {
          ignoreMissing(error)
        }
      }

      /**
       * The Secret's service account. A cache miss is checked with the API server, because it leads to deleting the
       * Secret.
       */
      async function accountOf(secret: Secret): Promise<ServiceAccount | undefined> {
        const [namespace, name] = [secret.metadata.namespace ?? '', secret.metadata.annotations?.[nameAnnotation] ?? '']
        const uid = secret.metadata.annotations?.[uidAnnotation] ?? ''
        const isOwn = (account: ServiceAccount | undefined): account is ServiceAccount =>
          account !== undefined && (uid === '' || uid === account.metadata.uid)
        const known = accounts.get(namespace, name)
        if (isOwn(known)) return known
        const found = await client.get(serviceAccountKind, name, namespace).catch((error: unknown) => {
          if (isNotFound(error)) return undefined
          throw error
        })
        return isOwn(found) ? found : undefined
      }
    },
  })
}

/** The Secret with its missing fields populated, or undefined if it is complete. */
function filledSecret(
  secret: Secret,
  account: ServiceAccount,
  rootCertificate: string,
  sign: TokensControllerOptions['sign'],
): Secret | undefined {
  const { data = {}, metadata } = secret
  const namespace = metadata.namespace ?? ''
  const authority = encodeBase64Text(rootCertificate)
  const missing = {
    ...(data['ca.crt'] === authority ? {} : { 'ca.crt': authority }),
    ...(data['namespace'] ? {} : { namespace: encodeBase64Text(namespace) }),
    ...(data['token'] ? {} : { token: encodeBase64Text(sign(claimsOf(secret, account))) }),
  }
  if (Object.keys(missing).length === 0) return undefined
  return {
    ...secret,
    metadata: {
      ...metadata,
      annotations: {
        ...metadata.annotations,
        [nameAnnotation]: account.metadata.name,
        [uidAnnotation]: account.metadata.uid ?? '',
      },
    },
    data: { ...data, ...missing },
  }
}

function claimsOf(secret: Secret, account: ServiceAccount): SecretTokenClaims {
  const namespace = account.metadata.namespace ?? ''
  const { name, uid = '' } = account.metadata
  return {
    iss: 'kubernetes/serviceaccount',
    'kubernetes.io/serviceaccount/namespace': namespace,
    'kubernetes.io/serviceaccount/secret.name': secret.metadata.name,
    'kubernetes.io/serviceaccount/service-account.name': name,
    'kubernetes.io/serviceaccount/service-account.uid': uid,
    sub: `system:serviceaccount:${namespace}:${name}`,
  }
}

function accountKey({ metadata }: Secret): string {
  return `${metadata.namespace ?? ''}/${metadata.annotations?.[nameAnnotation] ?? ''}`
}

function ignoreMissing(error: unknown): void {
  if (!isNotFound(error)) throw error
}
