import { expect, test } from 'vitest'
import { isTestedIn } from './tested-commands.ts'

test.each([
  ['curl a; curl b', false],
  ['curl a && curl b', false],
  ['curl b || curl a', false],
  ['curl a || curl a', false],
  ['for host in a b; do curl $host; done', false],
  ['if true; then curl a; fi', false],
  ['./script.sh || true', false],
  ['curl a || curl b', true],
  ['curl a && echo up || echo down', true],
  ['curl a | grep x || curl b', true],
  ['! curl a', true],
  ['if curl a; then curl b; fi', true],
  ['until curl "$url"; do sleep 1; done', true],
  ['for host in a b; do curl $host && break; done', true],
])('whether `%s` expects `curl a` to fail: %s', (line, isTested) => {
  expect(isTestedIn(line, ['curl', 'a'])).toBe(isTested)
})
