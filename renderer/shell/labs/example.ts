import { call } from '../../shared/bridge/bridge.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { usePanel, type PanelEntry } from '../../shared/stores/panel.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { freeName, showLabs } from './labs.ts'

export const suggestionsEntry: PanelEntry = { part: 'example', title: 'Things to try' }

/** Switches to the example lab, and creates it the first time. In that lab, it shows the suggestions again. */
export async function openExample(): Promise<void> {
  const navigation = useNavigation()
  if (useLab().state?.example) usePanel().show(suggestionsEntry)
  else {
    const labs = await call('lab.list', null)
    const stored = labs.find(({ cluster }) => cluster?.example)
    if (stored) await call('lab.switch', { name: stored.name })
    else await call('lab.create', { name: freeName('example', labs), template: 'example' })
    navigation.go('map', 'application')
  }
  overlay.value = undefined
}

/** Like `openExample`, but leaves an ephemeral lab only through the dialog, which warns that it is discarded. */
export function openExampleOrWarn(): void {
  const { state } = useLab()
  if (state?.ownIsEphemeral && !state.example) showLabs()
  else openExample().catch(reportFailure('The example did not open'))
}
