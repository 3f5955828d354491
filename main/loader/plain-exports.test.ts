import { runInNewContext } from 'node:vm'
import { build } from 'rolldown'
import { expect, test } from 'vitest'
import { withPlainExports } from './plain-exports.ts'

const sources: Record<string, string> = {
  a: `export * from 'shared'`,
  b: `export * from 'shared'`,
  shared: `
    export const list = []
    export class Box {}
    export async function* lines() {}
    export let count = 0
    export function increment() { count++ }`,
}

test('a shared chunk exports its constants as plain properties, and a variable stays live', async () => {
  const { output } = await build({
    input: ['a', 'b'],
    plugins: [{ name: 'sources', resolveId: (id) => id, load: (id) => sources[id] }],
    output: { format: 'cjs', topLevelVar: false, minifyInternalExports: false },
    write: false,
  })
  const [shared] = output.flatMap((chunk) => (chunk.type === 'chunk' && !chunk.isEntry ? [chunk.code] : []))
  const exports = {} as { count: number; increment(): void }
  runInNewContext(withPlainExports(shared!), { exports })
  const plain = Object.keys(exports).filter((key) => 'value' in Object.getOwnPropertyDescriptor(exports, key)!)
  expect(plain.sort()).toEqual(['Box', 'increment', 'lines', 'list'])
  exports.increment()
  expect(exports.count).toBe(1)
})
