import type { Component, ComputedRef } from 'vue'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'

export interface PaletteEntry {
  readonly id: string
  readonly title: string
  readonly hint: string
  /** Also matched, but not shown. */
  readonly keywords?: string | undefined
  /** It ranks below the entries that match equally well. */
  readonly minor?: boolean
  readonly icon?: Component | undefined
  readonly mark?: HealthMark
  /** The title is cluster data, such as an object name. */
  readonly fact?: boolean
  /** Its key, as the user reads it. */
  readonly keys?: string
  readonly disabled?: boolean
  readonly run: () => void
}

export interface PaletteSource {
  /** They are matched by name. */
  readonly entries: ComputedRef<readonly PaletteEntry[]>
  /** What a search of their text finds for the query, best first. */
  readonly found: ComputedRef<readonly PaletteEntry[]>
}
