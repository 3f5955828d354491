import type { Component } from 'vue'
import type { TypeName } from '../../../main/explain/objects/relations/object-reader.ts'

/** What a folder's `picture.ts` exports as `picture`. The file loads with the inspector, so it should import little. */
export interface Picture {
  readonly types: readonly TypeName[]
  /** Its entry in the Overview, which says what it shows. */
  readonly title: string
  /** Loaded on first use. Takes the prop `object`, and has `frame/ObjectPicture.vue` as its root. */
  readonly component: Component
}
