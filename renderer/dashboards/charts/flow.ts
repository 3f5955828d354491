import type { Component } from 'vue'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'

export interface FlowStep {
  readonly title: string
  readonly icon?: Component
  readonly mark?: HealthMark
  /** The step's description. */
  readonly text?: string
  /** The step's current value. */
  readonly value?: string
  readonly skipped?: boolean
}
