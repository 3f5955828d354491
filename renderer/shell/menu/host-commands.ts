import { computed, watch } from 'vue'
import { commandIds, isMainCommand, menus } from '../../../preload/contract/app-commands.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { useEvents } from '../../shared/bridge/stream.ts'
import { provideCommands, useAppCommands, type CommandHandler } from '../../shared/stores/app-commands.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { hostHas } from '../../shared/bridge/host.ts'

const menuIds = Object.values(menus).flat(2)

/** In the desktop app: passes the main process its commands, and keeps the native menu in step with the window. */
export function useHostCommands(): void {
  const commands = useAppCommands()
  const failed = reportFailure('The command did not run')
  const inMain = (id: string): CommandHandler => ({
    when: () => hostHas('nativeWindow'),
    run: () => call('desktop.run', { id }).catch(failed),
  })
  provideCommands(Object.fromEntries(commandIds.filter(isMainCommand).map((id) => [id, inMain(id)])))

  useEvents('desktop.commands', () => (hostHas('nativeWindow') ? null : undefined), commands.run)
  const enabled = computed(() => (hostHas('nativeWindow') ? menuIds.filter(commands.isEnabled).join(' ') : ''))
  watch(enabled, (ids) => void (ids && call('desktop.enable', { ids: ids.split(' ') }).catch(failed)), {
    immediate: true,
  })
}
