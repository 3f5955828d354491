import { BridgeError } from '../../../../preload/contract/bridge.ts'
import type { ResultCalls } from '../../../../preload/contract/results.ts'
import type { LabServices } from '../../../../preload/contract/services.ts'
import { LabUsageError } from '../../errors/usage-error.ts'

export function resultCalls(home: string): Pick<LabServices['calls'], keyof ResultCalls> {
  return {
    'results.export': async ({ format, learner }) => {
      const { exportResults } = await import('./export.ts')
      try {
        return exportResults(home, format, learner)
      } catch (error) {
        throw error instanceof LabUsageError ? new BridgeError({ code: 'invalid', message: error.message }) : error
      }
    },
  }
}
