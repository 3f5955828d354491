import { mount, type ComponentMountingOptions } from '@vue/test-utils'
import { createPinia, disposePinia, setActivePinia, type Pinia } from 'pinia'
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

/** Waits `ms` for responses and timers. */
export function settle(ms = 150): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms))
}

/** Opens the menu of the button with this text, and chooses an item. */
export async function chooseFromMenu(button: string, item: string): Promise<void> {
  const trigger = [...document.querySelectorAll('[aria-haspopup=menu]')].find(
    (each) => each.textContent.trim() === button,
  )
  trigger!.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }))
  await settle(20)
  document.querySelector<HTMLElement>(`[role=menuitem][aria-label='${item}']`)!.click()
  await settle(50)
}
