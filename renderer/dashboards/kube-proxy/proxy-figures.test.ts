import { expect, test } from 'vitest'
import type { ConnectionRow } from '../../../preload/contract/topics/network-tallies.ts'
import type { ServiceRule } from '../../../preload/contract/topics/node-network.ts'
import { callersOf, fittingLines } from '../node/traffic.ts'
import { ruleLines, totalsOf } from './proxy-figures.ts'

const rule = (name: string, endpointCount = 1) =>
  ({ name, protocol: 'tcp', clusterIp: '10.96.0.9', endpointCount }) as ServiceRule
const row = (name: string, verdict: string, count: number, client = 'worker-1') =>
  ({ labels: { rule: `${name} tcp 10.96.0.9`, verdict, client }, count, sum: 0 }) as ConnectionRow

test('the refusals of the system’s Services count only while their rule still refuses', () => {
  const rows = [
    row('kube-system/registry:http', 'refused', 5),
    row('shop/web', 'refused', 2),
    row('shop/web', 'passed', 7),
  ]
  const totals = (endpointCount: number) =>
    totalsOf(ruleLines([rule('kube-system/registry:http', endpointCount)], rows))
  expect(totals(1)).toEqual({ passed: 7, stopped: 2 })
  expect(totals(0)).toEqual({ passed: 7, stopped: 7 })
})

test('a rule that refused stays in sight before a busy one, and that before an idle one', () => {
  const lines = ruleLines([rule('a/idle')], [row('b/busy', 'passed', 90), row('c/down', 'refused', 1)])
  const names = (limit: number) => fittingLines(lines, limit).map(({ name }) => name)
  expect([names(1), names(2)]).toEqual([['c/down'], ['b/busy', 'c/down']])
})

test('a Deployment’s pods are one caller, and a StatefulSet’s are not', () => {
  const clients = ['shop/web-7c5ddbdf54-x2x9k', 'shop/web-7c5ddbdf54-b7kq4', 'shop/db-0', 'shop/db-1', 'worker-1']
  const rows = clients.map((client) => row('shop/cache', 'passed', 1, client))
  const callers = Object.fromEntries(callersOf(ruleLines([], rows)).map(({ key, count }) => [key, count]))
  expect(callers).toEqual({ 'shop/web': 2, 'shop/db-0': 1, 'shop/db-1': 1, 'worker-1': 1 })
})
