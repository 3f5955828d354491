import type { ControllerDefinition } from '../../api/client/controller.ts'
import type { Secret } from '../../api/generated/types.ts'
import { secretKind } from '../../api/kinds/core/config/secret.ts'
import type { Kind } from '../../api/kinds/kind.ts'
import { withCondition } from '../../api/machinery/conditions.ts'
import { keyOf, splitKey } from '../../api/machinery/object.ts'
import { formatTime } from '../../api/machinery/time.ts'
import { code, prose } from '../../text/marked-text.ts'
import { record, type Issuer, type Report } from './kinds.ts'
import { authorityIn, otherKeyNote } from './signing.ts'
import { enqueueOn } from './watches.ts'
import { noteText } from '../../kernel/not-simulated.ts'

/** Sets the Ready condition of Issuers or ClusterIssuers. A ClusterIssuer's Secret is in `clusterNamespace`. */
export function issuersController(kind: Kind<Issuer>, clusterNamespace: string): ControllerDefinition {
  return {
    name: `cert-manager-${kind.plural}`,
    noun: kind.kind.toLowerCase(),
    setUp({ informers, client, events, process, because }, queue) {
      const issuers = informers.of(kind)
      const secrets = informers.of(secretKind)
      enqueueOn(queue, issuers)
      enqueueOn(queue, secrets, ({ metadata }) =>
        issuers.list().flatMap((each) => (each.spec.ca?.secretName === metadata.name ? keyOf(each) : [])),
      )
      return async (key) => {
        const { namespace, name } = splitKey(key)
        const issuer = issuers.get(namespace || undefined, name)
        if (!issuer) return undefined
        const secret = issuer.spec.ca && secrets.get(namespace || clusterNamespace, issuer.spec.ca.secretName)
        const [reason, message] = readinessOf(issuer, secret)
        if (message.endsWith(noteText(otherKeyNote)))
          process.notSimulated(otherKeyNote.feature, otherKeyNote.instead, { manual: 'addons.md' })
        const isReady = reason === 'IsReady' || reason === 'KeyPairVerified'
        const conditions = withCondition(
          issuer.status?.conditions,
          {
            type: 'Ready',
            status: isReady ? 'True' : 'False',
            reason,
            message: message || undefined,
            observedGeneration: issuer.metadata.generation,
          },
          formatTime(process.clock.now()),
        )
        if (conditions === issuer.status?.conditions) return undefined
        because(
          key,
          kind.kind,
          () =>
            prose`${kind.kind} ${code(name)} ${isReady ? 'has what it needs to sign certificates' : `cannot sign (${message})`}`,
        )
        await client.update(kind, { ...issuer, status: { conditions } }, { subresource: 'status' })
        if (message) record(events, issuer, isReady, [reason, message])
        return undefined
      }
    },
  }
}

function readinessOf({ spec }: Issuer, secret: Secret | undefined): Report {
  if (spec.selfSigned) return ['IsReady', '']
  if (!spec.ca)
    return ['NotSimulated', `The issuer type "${Object.keys(spec).join()}" is not simulated. Use selfSigned or ca.`]
  const authority = secret ? authorityIn(secret) : `secrets "${spec.ca.secretName}" not found`
  const failed = 'Error getting keypair for CA issuer'
  if (typeof authority === 'string') return ['ErrGetKeyPair', `${failed}: ${authority}`]
  if (!authority.chain[0]!.isAuthority) return ['ErrInvalidKeyPair', `${failed}: certificate is not a CA`]
  return ['KeyPairVerified', 'Signing CA verified']
}
