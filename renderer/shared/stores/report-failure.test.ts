import { expect, it } from 'vitest'
import { BridgeError } from '../../../preload/contract/bridge.ts'
import { withLab } from '../../testing/mount.ts'
import { reportFailure } from './report-failure.ts'
import { useToasts } from './toasts.ts'

it('shows every failure except a lost connection and the expected codes', () => {
  withLab()
  const report = reportFailure('Not done', 'not-found')
  for (const code of ['disconnected', 'not-found', 'internal'] as const)
    report(new BridgeError({ code, message: code }))
  report(new Error('An object could not be cloned.'))
  expect(useToasts().toasts.map(({ detail }) => detail)).toEqual(['internal', 'An object could not be cloned.'])
})
