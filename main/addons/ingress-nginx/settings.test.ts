import { expect, test, vi } from 'vitest'
import { annotationNames, keyNames } from '../../api/kinds/ingress-nginx-names.ts'
import { readControllerFlags } from './flags.ts'
import { silentReport } from './inputs.ts'
import { parseAnnotations } from './annotations.ts'
import { AnnotationReader } from './annotation-reader.ts'
import { defaultSettings, readSettings } from './settings.ts'

test('the keys that get no warning are those that the controller reads', () => {
  expect(keyNames.simulated.split(/\s+/)).toEqual(Object.keys(defaultSettings).sort())
})

test('the annotations that get no warning are those that the controller reads', () => {
  const reader = vi.spyOn(AnnotationReader.prototype, 'text')
  const given = { 'enable-cors': 'true', affinity: 'cookie', 'auth-type': 'basic', 'auth-secret': 'users' }
  const inputs = {
    flags: readControllerFlags({ argv: ['controller'] }),
    settings: defaultSettings,
    report: silentReport,
  }
  for (const more of [{}, { 'temporal-redirect': 'http://a' }]) {
    const annotations = Object.fromEntries(
      Object.entries({ ...given, ...more }).map(([name, value]) => [`nginx.ingress.kubernetes.io/${name}`, value]),
    )
    parseAnnotations({ metadata: { namespace: 'a', annotations } }, { ...inputs, secret: () => ({ metadata: {} }) })
  }
  const read = new Set([
    ...reader.mock.calls.map(([name]) => name),
    'auth-secret',
    'whitelist-source-range',
    'limit-whitelist',
  ])
  reader.mockRestore()
  expect(annotationNames.simulated.split(/\s+/)).toEqual([...read].sort())
})

test('a value that does not parse leaves the default, and one that nginx rejects fails every host', () => {
  expect(readSettings({ 'proxy-read-timeout': '90s', hsts: 'false' }, silentReport)).toEqual({
    ...defaultSettings,
    hsts: false,
  })
  expect(readSettings({ 'whitelist-source-range': '10.0.0.0/33' }, silentReport).refusal.reason).toMatch(
    'whitelist-source-range',
  )
})

test('flags are read in both forms, and those without effect are named', () => {
  const flags = readControllerFlags({
    argv: 'controller --http-port 8080 --watch-ingress-without-class --election-id=a --enable-metrics=false --tcp-services-configmap=a/b'.split(
      ' ',
    ),
  })
  expect(flags).toMatchObject({
    httpPort: 8080,
    withoutClass: true,
    notes: [{ name: '--tcp-services-configmap', fails: false }],
  })
  expect(() => readControllerFlags({ argv: ['controller', '--http-prot=1'] })).toThrow('unknown flag: --http-prot')
})
