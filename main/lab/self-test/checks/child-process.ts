import { rehearse } from '../../rehearsal/rehearse.ts'
import type { Check } from './context.ts'

const metadata = { name: 'web' }
const labels = { app: 'web' }
const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx' }] } }
const objects = [
  { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { selector: { matchLabels: labels }, template } },
  { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port: 80 }] } },
]

/** A rehearsal forks the executable as Node, and exchanges structured clones with it. */
export const childProcess: Check = async ({ product, step }) => {
  step('rehearsing in a child process')
  const input = { objects, scenarios: ['delete-pod'], seeds: [1], fixes: false } as const
  const { cells, errors } = await rehearse(input, { product, workers: 1 })
  if (!cells.some(({ requests }) => requests > 0))
    throw new Error(['the rehearsal sent no requests', ...errors, ...cells.map(({ reason }) => reason)].join('\n'))
}
