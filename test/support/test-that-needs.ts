import { test } from 'vitest'
import { has } from './host.ts'

/** The `test` of a file whose tests all have these needs. Where they skip, the file's hooks do not run either. */
export function testThatNeeds(...needs: string[]): ReturnType<typeof test.runIf> {
  return test.runIf(has(...needs))
}
