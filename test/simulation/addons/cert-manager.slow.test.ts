import { createPrivateKey, X509Certificate } from 'node:crypto'
import { beforeAll, describe, expect, test } from 'vitest'
import { secretKind } from '../../../main/api/kinds/core/config/secret.ts'
import { lastCommand, storyOf } from '../support/history.ts'
import { adminShell, apply } from '../support/admin-shell.ts'
import { certManagerManifest } from './cert-manager-install.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'

let lab: SimulatedLab
const { ok, fails, eventually } = adminShell(() => lab)

const object = (kind: string, name: string, spec: object, namespace = 'default') =>
  apply(JSON.stringify({ apiVersion: 'cert-manager.io/v1', kind, metadata: { name, namespace }, spec }))
const certificate = (name: string, fields: object = {}, namespace?: string) => {
  const issuerRef = { name: 'root', kind: 'ClusterIssuer' }
  const spec = { secretName: name, commonName: name, issuerRef, privateKey: { algorithm: 'ECDSA' }, ...fields }
  return object('Certificate', name, spec, namespace)
}
const revision = (name: string, number: number) =>
  ok(`kubectl wait certificate/${name} '--for=jsonpath={.status.revision}=${number}' --timeout=100s
    kubectl wait certificate/${name} --for=condition=Ready`)
const condition = (name: string, type = 'Ready') =>
  ok(`sleep 3; kubectl get ${name} -o 'jsonpath={.status.conditions[?(@.type=="${type}")].message}'`)
const reasons = async (name: string) =>
  (await ok(`kubectl get events --field-selector involvedObject.name=${name} -o 'jsonpath={..reason}'`)).split(' ')

async function issued(name: string, namespace = 'default') {
  const secret = await lab.settle(lab.client.get(secretKind, name, namespace))
  const [pem, key, ca] = ['tls.crt', 'tls.key', 'ca.crt'].map((each) => atob(secret.data![each]!)) as [
    string,
    string,
    string,
  ]
  const leaf = new X509Certificate(pem)
  expect(leaf.checkPrivateKey(createPrivateKey(key))).toBe(true)
  return { secret, pem, key, leaf, ca: new X509Certificate(ca) }
}

describe('cert-manager', () => {
  beforeAll(async () => {
    lab = await bootedLab({ workers: 1 })
    await ok(apply(certManagerManifest))
    await eventually('kubectl -n pki logs startupapicheck | grep "API is ready"')
    await ok(
      object('ClusterIssuer', 'self', { selfSigned: {} }) +
        object('ClusterIssuer', 'root', { ca: { secretName: 'root', ocspServers: ['http://ocsp.test'] } }) +
        certificate('root', { isCA: true, issuerRef: { name: 'self', kind: 'ClusterIssuer' } }, 'pki') +
        'kubectl wait clusterissuer/root --for=condition=Ready',
    )
  }, 120_000)

  test('a CA issuer signs an RSA certificate with the requested names, usages and Secret', async () => {
    await ok(
      certificate('web', {
        privateKey: undefined,
        subject: { organizations: ['Shop'] },
        dnsNames: ['shop.test'],
        ipAddresses: ['10.0.0.1', 'fd00::1'],
        usages: ['digital signature', 'server auth'],
        secretTemplate: { labels: { team: 'a' } },
      }),
    )
    await revision('web', 1)
    const [{ leaf, ca, key, secret }, root] = [await issued('web'), await issued('root', 'pki')]
    expect([root.leaf.ca, root.leaf.verify(root.leaf.publicKey), ca.fingerprint]).toEqual([
      true,
      true,
      root.leaf.fingerprint,
    ])
    expect([leaf.ca, leaf.checkIssued(ca), leaf.verify(ca.publicKey)]).toEqual([false, true, true])
    expect([leaf.subject, leaf.checkHost('shop.test'), leaf.checkIP('fd00::1')]).toEqual([
      'O=Shop\nCN=web',
      'shop.test',
      'fd00::1',
    ])
    expect([leaf.keyUsage, leaf.publicKey.asymmetricKeyDetails?.modulusLength]).toEqual([['1.3.6.1.5.5.7.3.1'], 2048])
    expect(leaf.infoAccess).toContain('OCSP - URI:http://ocsp.test')
    expect(Date.parse(leaf.validTo) - Date.parse(leaf.validFrom)).toBe(90 * 86_400_000)
    expect(key).toContain('BEGIN RSA PRIVATE KEY')
    expect(secret).toMatchObject({
      type: 'kubernetes.io/tls',
      metadata: {
        labels: { team: 'a' },
        annotations: { 'cert-manager.io/certificate-name': 'web', 'cert-manager.io/ip-sans': '10.0.0.1,fd00::1' },
      },
    })
    expect(await reasons('web')).toEqual(['Issuing', 'Generated', 'Requested', 'Issuing'])
    expect(await ok(`kubectl get certificaterequest web-1 -o 'jsonpath={.spec.username}'`)).toBe(
      'system:serviceaccount:pki:cert-manager',
    )
    expect(await ok('kubectl get secrets -o name')).toBe('secret/web')
  })

  test('a changed spec and a deleted Secret are reissued, and a changed template is not', async () => {
    await ok(certificate('api', { secretTemplate: { labels: { old: 'yes' } } }))
    await revision('api', 1)
    const first = await issued('api')
    await ok(certificate('api', { additionalOutputFormats: [{ type: 'DER' }] }) + 'sleep 3')
    const { secret, pem } = await issued('api')
    expect([pem, secret.metadata.labels?.old, 'key.der' in secret.data!]).toEqual([first.pem, undefined, true])
    await ok(
      certificate('api', { dnsNames: ['api.test'], privateKey: { algorithm: 'ECDSA', rotationPolicy: 'Never' } }),
    )
    await revision('api', 2)
    const second = await issued('api')
    expect([second.leaf.subjectAltName, second.key]).toEqual(['DNS:api.test', first.key])
    await ok('kubectl delete secret api')
    await revision('api', 3)
    expect((await issued('api')).key).not.toBe(first.key)
    expect(await ok('kubectl get certificaterequests -o name | grep -o api-.*')).toBe('api-3')
  })

  test('a certificate is renewed at its renewal time, with a new key', async () => {
    await ok(certificate('short', { duration: '1h', renewBefore: '59m30s' }))
    await revision('short', 1)
    const first = await issued('short')
    await revision('short', 2)
    const second = await issued('short')
    expect(Date.parse(second.leaf.validFrom) - Date.parse(first.leaf.validFrom)).toBe(30_000)
    expect(second.key).not.toBe(first.key)
    await ok('kubectl delete certificate short; sleep 2; kubectl get secret short')
  })

  test('a request waits for its issuer, and an intermediate CA is part of the chain', async () => {
    await ok(certificate('leaf', { issuerRef: { name: 'team' } }))
    expect(await condition('certificaterequest/leaf-1')).toContain('Referenced "Issuer" not found')
    await ok(object('Issuer', 'team', { ca: { secretName: 'team' } }))
    expect(await condition('issuer/team')).toContain('secrets "team" not found')
    await ok(certificate('team', { isCA: true }))
    await revision('leaf', 1)
    const [{ leaf, pem, ca }, team] = [await issued('leaf'), await issued('team')]
    expect([leaf.verify(team.leaf.publicKey), pem.endsWith(team.pem), ca.subject]).toEqual([true, true, 'CN=root'])
  })

  test("an Ingress's annotations manage a Certificate", async () => {
    await ok(`kubectl create ingress shop --rule='shop.test/=web:80,tls=shop' \\
      --annotation cert-manager.io/cluster-issuer=root --annotation cert-manager.io/private-key-algorithm=ECDSA
      sleep 2`)
    await revision('shop', 1)
    expect((await issued('shop')).leaf.subjectAltName).toBe('DNS:shop.test')
    await ok('kubectl annotate ingress shop cert-manager.io/common-name=shop.test')
    await revision('shop', 2)
    await ok(`kubectl annotate ingress shop cert-manager.io/duration=90d; sleep 2
      kubectl patch ingress shop --type=merge -p '{"spec":{"tls":null}}'; sleep 2`)
    await fails('kubectl get certificate shop')
    expect(await reasons('shop')).toEqual(
      expect.arrayContaining(['UpdateCertificate', 'BadConfig', 'DeleteCertificate']),
    )
  })

  test('a failed request is retried later, or at once when the spec changes', async () => {
    const issuerRef = { name: 'outside', group: 'example.com' }
    const denied = '{"status":{"conditions":[{"type":"Denied","status":"True","reason":"Policy","message":"no"}]}}'
    await ok(`${certificate('denied', { issuerRef })}sleep 2
      kubectl patch certificaterequest denied-1 --subresource=status --type=merge -p '${denied}'`)
    expect(await condition('certificate/denied', 'Issuing')).toContain('failed to complete and will be retried: no')
    await ok(certificate('denied'))
    await revision('denied', 1)
    expect(await reasons('denied')).toContain('Policy')
  })

  test('two Certificates do not fight over one Secret', async () => {
    await ok(certificate('one'))
    await revision('one', 1)
    await ok(certificate('two', { secretName: 'one' }))
    expect(await condition('certificate/two')).toContain('Secret was issued for "one"')
    expect((await issued('one')).leaf.subject).toBe('CN=one')
  })

  test('features that are not simulated are reported', async () => {
    expect(await ok(object('Issuer', 'acme', { acme: {} }))).toContain('spec.acme is not simulated')
    expect(await condition('issuer/acme')).toContain('"acme" is not simulated')
    await ok(certificate('public', { issuerRef: { name: 'acme' } }))
    expect(await condition('certificaterequest/public-1')).toContain('"acme" is not simulated')
    await ok(certificate('java', { keystores: { jks: { create: true } }, privateKey: { algorithm: 'Ed25519' } }))
    expect(await condition('certificate/java')).toContain(
      'spec.keystores, spec.privateKey.algorithm Ed25519: not simulated',
    )
    await fails('kubectl get secret java')
    expect(await ok('kubectl -n pki logs controller')).toContain('--enable-gateway-api is not simulated')
  })

  test.each([
    [certificate('bad', { commonName: undefined }), 'at least one of commonName'],
    [certificate('bad', { duration: '10m' }), 'must be greater than 1h0m0s'],
    [certificate('bad', { duration: '2h', renewBefore: '3h' }), 'must be greater than renewBefore'],
    [certificate('bad', { ipAddresses: ['host'] }), 'invalid IP address'],
    [certificate('bad', { privateKey: { size: 512 } }), 'between 2048 and 8192'],
    [object('Issuer', 'bad', {}), 'at least one issuer'],
  ])('the webhook rejects invalid object %#', async (command, message) => {
    expect(await fails(command)).toContain(message)
  })

  test('the webhook is trusted again after its CA is deleted', async () => {
    const bundle = `kubectl get validatingwebhookconfiguration pki -o 'jsonpath={..caBundle}'`
    const before = await ok(bundle)
    await ok('kubectl -n pki delete secret webhook-ca; sleep 5\n' + object('Issuer', 'later', { selfSigned: {} }))
    expect(await ok(bundle)).not.toBe(before)
  })

  test('a story follows a reissue through the controller', async () => {
    await ok(certificate('explained'))
    await revision('explained', 1)
    await runOnMachine(lab, 'kubectl delete secret explained', 'controlplane')
    await lab.cluster.kernel.runFor(5_000)
    const { steps } = storyOf(lab, lastCommand(lab))
    const created = steps.filter(({ actor, type }) => actor === 'cert-manager controller' && type === 'created')
    // The first Secret holds the next private key.
    expect(created.map(({ about }) => about.map((key) => key.split('/')[0]))).toEqual([
      ['Secret'],
      ['CertificateRequest'],
      ['Secret'],
    ])
  })
})
