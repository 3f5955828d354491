import { expect, test } from 'vitest'
import { builtInKinds } from '../../api/kinds/registry.ts'
import { checkedSpec } from './breakpoint-spec.ts'
import type { Targets } from './targets.ts'

const check = (field: string) =>
  checkedSpec({ kind: 'Pod', field }, { kinds: () => builtInKinds, get: () => undefined }, {} as Targets)

test.each([
  'spec.containers[0].image',
  'spec.containers[*].image',
  'spec.containers.image',
  'status.conditions[Ready].status',
  'metadata.labels["app.kubernetes.io/name"]',
])('accepts the field %s', (field) => expect(check(field).field).toBe(field))

test.each([
  ['spec.nodename', /Pod has no field spec.nodename: in place of "nodename", use .*nodeName/],
  ['spec.containers[0].imag', /use .*image/],
  ['metadata.labels.app.kubernetes.io/name', /follows a plain value/],
])('refuses the field %s, which could never change', (field, message) => expect(() => check(field)).toThrow(message))
