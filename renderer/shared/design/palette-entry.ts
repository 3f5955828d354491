import type { Component } from 'vue'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'

export interface PaletteEntry {
  readonly id: string
  readonly title: string
  readonly hint: string
  /** Also searched, but not shown. An entry that has them ranks below those that match equally well. */
  readonly keywords?: string
  readonly icon?: Component
  readonly mark?: HealthMark
  /** The title is cluster data, such as an object name. */
  readonly fact?: boolean
  readonly keys?: string
  readonly run: () => void
}
