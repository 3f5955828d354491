import { expect, it } from 'vitest'
import { deltaLines } from './delta-lines.ts'

it('shows changed lines under their parent keys, without server-managed metadata', () => {
  const pod = (status: string) => ({
    metadata: { name: 'web', resourceVersion: status },
    status: {
      conditions: [
        { status: 'True', type: 'Initialized' },
        { lastTransitionTime: status, status, type: 'Ready' },
      ],
    },
  })
  expect(deltaLines({ before: pod('False'), after: pod('True') }).map(({ sign, text }) => sign + text)).toEqual([
    ' status:',
    '   conditions:',
    '   - type: Ready',
    '-    status: "False"',
    '+    status: "True"',
  ])
})

it('keeps data keys that are named like server-managed metadata', () => {
  expect(deltaLines({ after: { data: { uid: '🚀 שלום' } } })).toContainEqual({ sign: '+', text: '  uid: 🚀 שלום' })
})
