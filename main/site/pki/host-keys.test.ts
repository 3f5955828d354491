import { constants, createPublicKey, generateKeyPairSync, sign, verify } from 'node:crypto'
import { expect, it } from 'vitest'
import type { CertificateRequest } from '../../api/kinds/certificates/certificate-request.ts'
import * as node from '../../control-plane/apiserver/pki/host-keys.node.ts'
import type { PublicJwk } from '../../control-plane/apiserver/pki/tokens.ts'
import * as browser from './host-keys.ts'

const site: typeof node = browser
const message = Buffer.from('message')
const messages = [message, Buffer.from('massage')]
const rsa = generateKeyPairSync('rsa', { modulusLength: 1_024 })
const ec = (namedCurve: string): typeof rsa => generateKeyPairSync('ec', { namedCurve })

it('makes keys and signatures that Node accepts', () => {
  const key = site.generateHostKey()
  expect(site.infoOf(key)).toEqual(node.infoOf(key))
  expect(verify('sha256', message, createPublicKey(key), site.hostSigner(key).sign(message))).toBe(true)
})

it.each([
  ['ES256', ec('P-256')],
  ['ES384', ec('P-384')],
  ['ES512', ec('P-521')],
  ['RS256', rsa],
  ['RS512', rsa],
  ['PS256', rsa],
  ['PS384', rsa],
])('verifies a token with %s as Node does', (algorithm, { privateKey, publicKey }) => {
  const padding = algorithm.startsWith('PS') ? constants.RSA_PKCS1_PSS_PADDING : undefined
  const signature = sign(`sha${algorithm.slice(2)}`, message, { key: privateKey, dsaEncoding: 'ieee-p1363', padding })
  const jwk = publicKey.export({ format: 'jwk' }) as PublicJwk
  for (const host of [node, site]) {
    expect(messages.map((signed) => host.isSignedBy(jwk, algorithm, signed, signature))).toEqual([true, false])
    expect(host.isSignedBy(jwk, algorithm, message, new Uint8Array())).toBe(false)
  }
})

it.each([
  ['1.2.840.113549.1.1.5', 'sha1', rsa],
  ['1.2.840.113549.1.1.11', 'sha256', rsa],
  ['1.2.840.10045.4.3.3', 'sha384', ec('P-256')],
  ['1.3.101.112', null, generateKeyPairSync('ed25519')],
])('verifies a request with %s as Node does', (algorithm, hash, keys) => {
  const publicKey = keys.publicKey.export({ type: 'spki', format: 'der' })
  const signature = sign(hash, message, keys.privateKey)
  const requests = messages.map(
    (signed) => ({ algorithm, signed, publicKey, signature }) as unknown as CertificateRequest,
  )
  for (const host of [node, site]) expect(requests.map((each) => host.isSelfSigned(each, hash))).toEqual([true, false])
})
