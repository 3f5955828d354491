import { defineStore } from 'pinia'
import { onScopeDispose, shallowRef } from 'vue'
import { appCommands, commandIds, keysOf, type CommandId } from '../../../preload/contract/app-commands.ts'
import { isMac } from '../design/keys.ts'
import { hostHas, whyMissing } from '../bridge/host.ts'

export interface CommandHandler {
  readonly run: () => unknown
  /** While this is false, the command is disabled, and its keys keep their usual meaning. */
  readonly when?: () => boolean
}

export type CommandHandlers = Readonly<Partial<Record<CommandId, CommandHandler>>>

const bindings = commandIds.flatMap((id) =>
  keysOf(id, isMac)
    .filter((keys) => !appCommands[id].builtInKeys?.includes(keys))
    .map((keys) => ({ id, keys })),
)

function whyCommandMissing(id: CommandId): string | undefined {
  const { needs } = appCommands[id]
  return needs && whyMissing(needs)
}

/** What the table's commands do. A command is disabled unless something on screen provides it. */
export const useAppCommands = defineStore('app-commands', () => {
  const providers = shallowRef<readonly CommandHandlers[]>([])

  /** The latest provider that can run it wins. */
  const handlerOf = (id: CommandId): CommandHandler | undefined =>
    whyCommandMissing(id)
      ? undefined
      : providers.value.map((handlers) => handlers[id]).findLast((handler) => handler && (handler.when?.() ?? true))
  const isEnabled = (id: CommandId): boolean => handlerOf(id) !== undefined

  return {
    isEnabled,
    whyMissing: whyCommandMissing,
    /** Whether this host has the command at all. */
    exists: (id: CommandId): boolean => hostHas('nativeWindow') || !appCommands[id].inMain,
    run: (id: CommandId): void => void handlerOf(id)?.run(),
    /** The enabled command with the first of these keys that has one. */
    boundTo: (candidates: readonly string[]): CommandId | undefined =>
      candidates.flatMap((keys) => bindings.filter((binding) => binding.keys === keys)).find(({ id }) => isEnabled(id))
        ?.id,
    /** Whether an enabled command's two keys start with this one. */
    startsSequence: (chord: string): boolean =>
      bindings.some(({ id, keys }) => keys.startsWith(`${chord} then `) && isEnabled(id)),
    /** Returns a function that withdraws them. */
    provide(handlers: CommandHandlers): () => void {
      providers.value = [...providers.value, handlers]
      return () => void (providers.value = providers.value.filter((other) => other !== handlers))
    },
  }
})

/** Provides commands until the calling scope is disposed. */
export function provideCommands(handlers: CommandHandlers): void {
  onScopeDispose(useAppCommands().provide(handlers))
}

/** Adds a condition to each handler. */
export const onlyWhen = (condition: () => boolean, handlers: CommandHandlers): CommandHandlers =>
  Object.fromEntries(
    Object.entries(handlers).map(([id, { run, when }]) => [id, { run, when: () => condition() && (when?.() ?? true) }]),
  )
