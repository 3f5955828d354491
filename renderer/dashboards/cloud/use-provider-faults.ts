import type { CloudView } from '../../../preload/contract/topics/cloud.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { useMenuSection } from '../picture/menu-sections.ts'

const choices = [
  { title: '5 s latency', latencyMs: 5_000, errorRate: 0 },
  { title: '30 % errors', latencyMs: 0, errorRate: 0.3 },
  { title: 'Latency and errors', latencyMs: 5_000, errorRate: 0.3 },
  { title: 'Outage', latencyMs: 0, errorRate: 1 },
  { title: 'End the fault', latencyMs: 0, errorRate: 0 },
]

/** Offers latency and errors for the provider's API in the dashboard's menu, except the choice that is in force. */
export function useProviderFaults(inForce: () => CloudView['trouble'] | undefined): void {
  const notInjected = reportFailure('The fault was not injected')
  useMenuSection('Inject a provider fault', () => {
    const trouble = inForce()
    if (!trouble) return []
    return choices
      .filter(({ latencyMs, errorRate }) => latencyMs !== trouble.latencyMs || errorRate !== trouble.errorRate)
      .map(({ title, ...fault }) => ({ title, run: () => call('faults.cloudTrouble', fault).catch(notInjected) }))
  })
}
