import { expect, test } from 'vitest'
import { entropyOf } from '../../kernel/entropy.node.ts'
import type { Process } from '../../kernel/machine.ts'
import { Random } from '../../kernel/random.ts'
import { newKey } from './private-keys.ts'

test('generates a different key from the same seed at another start', async () => {
  const spec = { secretName: 'a', issuerRef: { name: 'a' }, privateKey: { algorithm: 'ECDSA' } } as const
  const keyAt = (start: string) =>
    newKey({ clock: {} as Process['clock'], random: new Random(1, entropyOf(start)('a')) }, spec)
  expect(await keyAt('first')).toEqual(await keyAt('first'))
  expect(await keyAt('second')).not.toEqual(await keyAt('first'))
})
