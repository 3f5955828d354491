import type { EventEmitter } from 'node:events'

const state = { isReady: false }

export function markReady(): void {
  state.isReady = true
}

export function requireReady(what: string): void {
  if (!state.isReady) throw new Error(`${what} can only be used after app is ready`)
}

/** An event as Electron passes it to listeners that may cancel it. */
export function cancellable(): { defaultPrevented: boolean; preventDefault(): void } {
  const event = { defaultPrevented: false, preventDefault: () => void (event.defaultPrevented = true) }
  return event
}

/** Emits an event, and returns whether no listener cancelled it. */
export function allows(emitter: EventEmitter, name: string): boolean {
  const event = cancellable()
  emitter.emit(name, event)
  return !event.defaultPrevented
}

/** Makes the native methods of a closed window or its contents throw. */
export function destroy(target: object, methods: readonly string[]): void {
  const refuse = (): never => {
    throw new TypeError('Object has been destroyed')
  }
  Object.assign(target, Object.fromEntries(methods.map((name) => [name, refuse])), { isDestroyed: () => true })
}
