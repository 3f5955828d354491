import type { Component } from 'vue'
import type { ApiObject } from '../../shared/api/object.ts'

/** A question about an object, and the picture that answers it. */
export interface Answer {
  readonly id: string
  readonly question: string
  readonly appliesTo: (object: ApiObject) => boolean
  /** Whether the object's state raises the question now. */
  readonly pressing?: (object: ApiObject) => boolean
  /** Loaded on first use. Takes the prop `object`, and starts its watches when mounted. */
  readonly component: Component
}

/** The most pressing questions first. */
export const answers: readonly Answer[] = []
