import { expect, it } from 'vitest'
import { CidrPool } from './cidr-pool.ts'

it.each([
  ['10.0.0.0/23', '10.0.2.0/24'],
  ['10.0.0.128/25', '10.0.1.0/24'],
  ['10.96.0.0/12', '10.0.0.0/24'],
  ['fd00::/112', '10.0.0.0/24'],
  ['10.0.0.0/8', undefined],
])('gives no node a part of the Service range %s', (services, first) => {
  const pool = new CidrPool('10.0.0.0/16', 24)
  pool.exclude(services)
  expect(pool.allocate()).toBe(first)
})
