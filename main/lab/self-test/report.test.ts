import { expect, test } from 'vitest'
import { anonymize, type Identity } from './anonymize.ts'
import { plan } from './plan.ts'
import { resultText, verdict } from './report.ts'

const identity: Identity = {
  folders: [
    ['C:\\Users\\Zoë Ü', '~'],
    ['C:\\Users\\Zoë Ü\\Orrery (x64)', '<app>'],
    ['/', '~'],
  ],
  userNames: ['Zoë Ü', 'zu', 'user', ''],
  hostNames: ['zu-laptop'],
  environment: { API_TOKEN: 'open-sesame' },
}

test.each([
  ['open C:\\Users\\Zoë Ü\\Orrery (x64)\\out', 'open <app>\\out'],
  ['"c:\\\\users\\\\zoë ü\\\\a"', '"~\\\\a"'],
  ['file:///C:/Users/Zo%C3%AB%20%C3%9C/a', 'file:///~/a'],
  ['D:\\Zoë Ü\\a'.normalize('NFD'), 'D:\\<user>\\a'],
  ['C:\\Users\\ZOE~1\\Temp', 'C:\\Users\\<user>\\Temp'],
  ['/home/other name/a and /Users/third', '/home/<user>/a and /Users/<user>'],
  ['zu@zu-laptop: /run/zu_1 is azure', '<user>@<host>: /run/<user>_1 is azure'],
  ['z\x1b[1mu said open-sesame', '<user> said (hidden)'],
  ['http://name:word@proxy.test Bearer abc', 'http://(hidden)@proxy.test Bearer (hidden)'],
  ['-----BEGIN EC PRIVATE KEY-----\nMHcC', '(hidden)'],
])('%j becomes %j', (text, expected) => {
  expect(anonymize(text, identity)).toBe(expected)
})

test('a failure shows its first line and the end of its output, anonymized', () => {
  const detail = ['While asking zu', ...Array.from({ length: 20 }, (_, index) => `line ${index}`)].join('\r\n')
  const lines = resultText({ check: plan[0], status: 'failed', detail, durationMs: 1_240 }, identity).split('\n')
  expect(lines.slice(0, 3)).toEqual([
    'FAIL  Starting a lab                  1.2 s',
    '      While asking <user>',
    '      line 13',
  ])
  expect(lines.slice(-2)).toEqual(['      line 19', ''])
})

test('a check that did not run is no pass', () => {
  const results = (['passed', 'not run'] as const).map((status) => ({ check: plan[0], status, detail: '' }))
  expect(verdict(results)).toBe('0 failed, 1 not run, 1 passed.')
})
