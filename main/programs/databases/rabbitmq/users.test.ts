import { expect, test } from 'vitest'
import { MissingFeature } from './amqp-error.ts'
import { demandPermission } from './users.ts'

test('a permission whose pattern reaches its limit is an error, and not a denial', () => {
  const pattern = '^(?:(a+)+\\1$|a+!)'
  const permissions = { '/': { configure: pattern, write: pattern, read: pattern } }
  const user = { name: 'app', passwordHash: '', tags: [], permissions }
  expect(() => demandPermission(user, '/', 'read', 'queue', `${'a'.repeat(80)}!`)).toThrow(MissingFeature)
})
