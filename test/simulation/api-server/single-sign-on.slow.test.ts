import { createPrivateKey, createPublicKey, generateKeyPairSync, sign } from 'node:crypto'
import { expect, it } from 'vitest'
import { selfSignedServer } from '../../../main/api/machinery/x509/self-signed-server.ts'
import type { OutboundCall } from '../../../main/control-plane/apiserver/outbound/egress.ts'
import { serveHttp } from '../../../main/kernel/http.ts'
import { bootedLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'

const key = createPrivateKey(
  generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey.export({ type: 'pkcs8', format: 'pem' }),
)
const part = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url')

function tokenOf(claims: object): string {
  const text = `${part({ alg: 'ES256', kid: 'one' })}.${part(claims)}`
  return `${text}.${sign('sha256', Buffer.from(text), { key, dsaEncoding: 'ieee-p1363' }).toString('base64url')}`
}

const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml'

/** A common administration exercise: an OIDC issuer in the cluster's network, and an external authorization webhook. */
it('users authenticate with tokens from an in-cluster issuer, and a webhook on the host authorizes them', async () => {
  const webhookCalls: OutboundCall[] = []
  const lab = await bootedLab({
    workers: 1,
    performOutbound(call) {
      webhookCalls.push(call)
      const allowed = call.body.includes('"resource":"pods"')
      return Promise.resolve({
        status: 200,
        contentType: 'application/json',
        body: JSON.stringify({
          apiVersion: 'authorization.k8s.io/v1',
          kind: 'SubjectAccessReview',
          status: { allowed, reason: allowed ? '' : 'pods only' },
        }),
      })
    },
  })
  const { kernel } = lab.cluster
  const run = async (command: string): Promise<string> => (await runOnMachine(lab, command, 'controlplane')).out
  const worker = lab.cluster.machines.get('worker-1')!
  const issuer = 'https://sso.example.com:8443'
  const tls = selfSignedServer({
    subject: [{ type: 'CN', value: 'issuer' }],
    names: { dnsNames: ['sso.example.com'] },
    random: kernel.random.stream('issuer'),
    now: () => kernel.now(),
  })
  const documents: Readonly<Record<string, object>> = {
    '/.well-known/openid-configuration': { issuer, jwks_uri: `${issuer}/keys` },
    '/keys': { keys: [{ kid: 'one', use: 'sig', ...createPublicKey(key).export({ format: 'jwk' }) }] },
  }
  serveHttp(
    worker.stack,
    8443,
    (exchange) =>
      exchange.respond({
        status: 200,
        headers: { 'content-type': 'application/json' },
        body: new TextEncoder().encode(JSON.stringify(documents[exchange.request.path])),
      }),
    { tls },
  )

  const authority = tls.certificateFor('')!.certificate
  const folder = '/etc/kubernetes/pki'
  await run(`echo '${worker.stack.address} sso.example.com' >> /etc/hosts`)
  await run(`cat > ${folder}/authentication.yaml <<'END'
apiVersion: apiserver.config.k8s.io/v1
kind: AuthenticationConfiguration
jwt:
- issuer:
    url: ${issuer}
    audiences: [lab]
    certificateAuthority: |
${authority
  .trimEnd()
  .split('\n')
  .map((line) => `      ${line}`)
  .join('\n')}
  claimMappings:
    username: {claim: email, prefix: ""}
    groups: {expression: "claims.roles.map(r, 'sso:' + r)"}
END`)
  await run(`cat > ${folder}/webhook.yaml <<'END'
apiVersion: v1
kind: Config
current-context: webhook
clusters: [{name: webhook, cluster: {server: "https://127.0.0.1:9443/authorize"}}]
contexts: [{name: webhook, context: {cluster: webhook, user: me}}]
users: [{name: me, user: {}}]
END`)
  await run(
    `sed -i 's|- --authorization-mode=Node,RBAC|- --authorization-mode=Node,RBAC,Webhook\\n    - --authorization-webhook-version=v1\\n    - --authorization-webhook-config-file=${folder}/webhook.yaml\\n    - --authentication-config=${folder}/authentication.yaml|' ${manifest}`,
  )
  await kernel.runFor(60_000)

  const getAs = (token: string, path: string): Promise<string> =>
    run(`curl -sk -H 'Authorization: Bearer ${token}' https://127.0.0.1:6443${path}`)
  const expires = Math.floor(kernel.now() / 1000) + 3600
  const token = tokenOf({ iss: issuer, aud: 'lab', email: 'dev@example.com', roles: ['dev'], exp: expires })
  expect(JSON.parse(await getAs(token, '/api/v1/namespaces/default/pods'))).toMatchObject({ kind: 'PodList' })
  expect(JSON.parse(await getAs(token, '/api/v1/namespaces/default/secrets'))).toMatchObject({
    code: 403,
    message:
      'secrets is forbidden: User "dev@example.com" cannot list resource "secrets" in API group "" in the namespace "default": pods only',
  })
  expect(
    JSON.parse(
      await getAs(
        tokenOf({ iss: issuer, aud: 'other', email: 'dev@example.com', roles: [], exp: expires }),
        '/api/v1/namespaces/default/pods',
      ),
    ),
  ).toMatchObject({ code: 401 })
  const review = webhookCalls
    .map(({ body }) => JSON.parse(body) as { spec: object })
    .find(({ spec }) => 'user' in spec && spec.user === 'dev@example.com')
  expect(review).toMatchObject({
    kind: 'SubjectAccessReview',
    spec: { groups: ['sso:dev', 'system:authenticated'], resourceAttributes: { verb: 'list', resource: 'pods' } },
  })
  await lab.cluster.stop()
})
