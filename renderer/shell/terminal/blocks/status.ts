import type { HealthMark } from '../../../../main/api/kinds/kind.ts'
import type { Block, BlockState } from './blocks.ts'

const states: Readonly<Record<BlockState, { readonly word: string; readonly mark: HealthMark }>> = {
  running: { word: 'Still running', mark: 'pending' },
  succeeded: { word: 'Succeeded', mark: 'running' },
  failed: { word: 'Failed', mark: 'failed' },
  interrupted: { word: 'Interrupted with Ctrl+C', mark: 'unknown' },
  suspended: { word: 'Suspended with Ctrl+Z', mark: 'unknown' },
  ended: { word: 'Ended with its shell', mark: 'unknown' },
}

export const markOf = ({ state }: Block): HealthMark => states[state].mark

export const statusText = ({ state, status }: Block): string =>
  states[state].word + (status === undefined ? '' : `, exit status ${status}`)
