import { call } from '../../shared/bridge/bridge.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { usePanel, type PanelEntry } from '../../shared/stores/panel.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import type { Confirmed } from '../../shared/stores/confirmation.ts'
import { freeName } from './labs.ts'
import { askToLeaveLab } from './leave-lab.ts'

export const suggestionsEntry: PanelEntry = { part: 'example', title: 'Things to try' }

async function switchToExample(confirmed: Confirmed): Promise<void> {
  const navigation = useNavigation()
  const labs = await call('lab.list', null)
  const stored = labs.find(({ cluster }) => cluster?.example)
  if (stored) await confirmed.call('lab.switch', { name: stored.name })
  else await confirmed.call('lab.create', { name: freeName('example', labs), template: 'example' })
  navigation.go('map', 'application')
  overlay.value = undefined
}

type Run = (change: () => Promise<void>) => Promise<unknown>
const reporting: Run = (change) => change().catch(reportFailure('The example did not open'))

/** Switches to the example lab, and creates it the first time. In that lab, it shows the suggestions again. */
export async function openExample(run: Run = reporting): Promise<void> {
  if (useLab().state?.example) {
    usePanel().show(suggestionsEntry)
    overlay.value = undefined
    return
  }
  const confirmed = await askToLeaveLab()
  if (confirmed) await run(() => switchToExample(confirmed))
}
