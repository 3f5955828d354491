import { expect, test } from 'vitest'
import type { Process } from '../../kernel/machine.ts'
import { Random } from '../../kernel/random.ts'
import { newKey } from './private-keys.ts'

test('generates a different key from the same random stream at a different time', async () => {
  const spec = { secretName: 'a', issuerRef: { name: 'a' }, privateKey: { algorithm: 'ECDSA' } } as const
  const keyAt = (time: number) =>
    newKey({ clock: { now: () => time } as Process['clock'], random: new Random(1) }, spec)
  expect(await keyAt(1.8e12)).toEqual(await keyAt(1.8e12))
  expect(await keyAt(1.8e12 + 60_000)).not.toEqual(await keyAt(1.8e12))
})
