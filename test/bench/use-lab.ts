import type { Lab } from '../../main/lab/lifecycle/lab.ts'

/** Each minute: one write and twenty reads, as from a user with an open window. Leaves the lab paused. */
export async function useLab({ bridge }: Lab, minutes: number): Promise<void> {
  const path = '/api/v1/namespaces/default/configmaps'
  const headers = { 'content-type': 'application/json' }
  await bridge!.call('time.pause', null)
  for (let minute = 0; minute < minutes; minute++) {
    for (let read = 0; read < 20; read++) await bridge!.call('api.request', { method: 'GET', path })
    const body = JSON.stringify({ metadata: { name: `c${minute}` }, data: { text: 'x'.repeat(1_000) } })
    await Promise.all([
      bridge!.call('api.request', { method: 'POST', path, headers, body }),
      bridge!.call('time.step', { durationMs: 60_000 }),
    ])
  }
}
