import { X509Certificate } from 'node:crypto'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { rootCertificates } from 'node:tls'
import { afterAll, expect, test } from 'vitest'
import { has } from '../../../test/support/host.ts'
import { createPki } from '../../control-plane/apiserver/pki/pki.node.ts'
import { currentCertificates, systemCertificates } from './system-certificates.ts'

const folder = mkdtempSync(join(tmpdir(), 'orrery-certificates-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))
const pem = (body: string): string => `-----BEGIN CERTIFICATE-----\n${body}\n-----END CERTIFICATE-----`
const isUnexpired = (text: string): boolean => Date.parse(new X509Certificate(text).validTo) > Date.now()
function saved(name: string, text: string | Buffer): string {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

test.runIf(has('posix'))('Linux trusts the bundle, the folders and the extra file', async () => {
  mkdirSync(join(folder, 'certs/nested'), { recursive: true })
  saved('certs/company.pem', Buffer.from(`# Société\n${pem('AAAA')}\n${pem('CCCC').replaceAll('\n', '\r')}`, 'latin1'))
  const environment = {
    SSL_CERT_FILE: saved('bundle.pem', `\uFEFF# Company\n${pem('AAAA')}\n${pem('BBBB')}`.replaceAll('\n', '\r\n')),
    SSL_CERT_DIR: `${folder}/missing:${folder}/certs`,
    NODE_EXTRA_CA_CERTS: saved('extra.pem', Buffer.from(`\uFEFF${pem('DDDD')}`, 'utf16le')),
  }
  expect(await systemCertificates(environment, 'linux')).toEqual(['AAAA', 'BBBB', 'CCCC', 'DDDD'].map(pem))
})

test.each(['linux', 'darwin', 'win32'] as const)("on %s an empty store leaves Node's roots", async (platform) => {
  const missing = join(folder, 'missing')
  const trusted = await systemCertificates({ SSL_CERT_FILE: missing, SSL_CERT_DIR: missing }, platform)
  expect(trusted).toEqual(expect.arrayContaining(rootCertificates.filter(isUnexpired)))
})

test('certificates that have expired or are not yet valid are left out', async () => {
  const yearMs = 365 * 86_400_000
  const [expired, current, future] = [-11, 0, 1].map((years) =>
    createPki({ now: Date.now() + years * yearMs }).ca.certificate.trim(),
  )
  const bundle = [expired, current, future].join('\n')
  const environment = {
    SSL_CERT_FILE: saved('mixed.pem', bundle),
    SSL_CERT_DIR: join(folder, 'missing'),
    NODE_EXTRA_CA_CERTS: saved('expired.pem', expired!),
  }
  expect(await systemCertificates(environment, 'linux')).toEqual([current])
  expect(currentCertificates(bundle)).toEqual([current])
  expect(currentCertificates(expired!)).toEqual([expired])
})
