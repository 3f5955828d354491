import { flushPromises, mount, type ComponentMountingOptions } from '@vue/test-utils'
import { createPinia, disposePinia, setActivePinia, type Pinia } from 'pinia'
import { vi } from 'vitest'
import type { Component } from 'vue'
import { bridgeOver } from '../../preload/contract/bridge.ts'
import { useBridge } from '../shared/bridge/bridge.ts'
import { fakeLab, type FakeLab } from './fake-lab.ts'
import { scenario, type ScenarioName } from './scenarios.ts'

let stores: Pinia | undefined

/** Gives stores and components a fresh fake lab. */
export function withLab(name: ScenarioName = 'standard', options?: Parameters<typeof fakeLab>[1]): FakeLab {
  const lab = fakeLab(scenario(name), options)
  useBridge(bridgeOver(lab.port))
  disposeLab()
  setActivePinia((stores = createPinia()))
  window.location.hash = ''
  return lab
}

/** Disposes the previous lab's stores and their timers. */
export function disposeLab(): void {
  if (stores) disposePinia(stores)
  stores = undefined
}

/** Mounts a component in the document, connected to the lab from `withLab`. */
export function show(component: Component, options: ComponentMountingOptions<Record<string, unknown>> = {}) {
  return mount(component, { attachTo: document.body, ...options })
}

/** Repeats `check` until it no longer throws. The limit allows for a busy machine. */
export function eventually<T>(check: () => T): Promise<T> {
  return vi.waitFor(check, { timeout: 30_000, interval: 10 })
}

/** Waits for an element of the document, which has this text if one is given. */
export function shownElement(selector: string, text?: string): Promise<HTMLElement> {
  return eventually(() => {
    const all = [...document.querySelectorAll<HTMLElement>(selector)]
    const found = all.find((each) => text === undefined || each.textContent.trim() === text)
    if (!found) throw new Error(`No ${selector} shows ${text ?? ''}`)
    return found
  })
}

export async function click(selector: string, text?: string): Promise<void> {
  const element = await shownElement(selector, text)
  element.click()
  await flushPromises()
}

/** Opens the menu of the button with this text, and chooses an item. */
export async function chooseFromMenu(button: string, item: string): Promise<void> {
  const trigger = await shownElement('[aria-haspopup=menu]', button)
  trigger.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }))
  await click(`[role=menuitem][aria-label='${item}']`)
}
