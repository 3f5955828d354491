import { expect, test } from 'vitest'
import { keyName, keyText } from './queue-key.ts'

test.for([
  ['default/web', 'default/web', 'web'],
  ['worker-1', 'worker-1', 'worker-1'],
  ['examine Pod default/web-x7k2p 6f1c2a9e-0b1d-4c55-9d0e-3a7b5c1d2e4f', 'Pod default/web-x7k2p', 'web-x7k2p'],
  ['orphan Node worker-1 6f1c2a9e-0b1d-4c55-9d0e-3a7b5c1d2e4f', 'Node worker-1', 'worker-1'],
] as const)('the key %s stands for an object', ([key, text, name]) => {
  expect([keyText(key), keyName(key)]).toEqual([text, name])
})
