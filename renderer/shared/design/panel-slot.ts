import { shallowRef } from 'vue'

/** The place in the window's panel to which a view teleports a part of its own. */
export const panelSlot = shallowRef<Element>()
