import { ref, shallowRef } from 'vue'
import type { RehearsalRequest } from '../../../preload/contract/rehearsal-window.ts'

// Module state, because the stores are replaced when the window shows a replay.

/** The cell whose details the grid shows. */
export const chosenCell = ref<{ readonly result: number; readonly cell: number }>()
/** The dialog starts from these settings. */
export const lastRequest = shallowRef<RehearsalRequest>()
/** The replay that the window has been arranged for. */
export const arrangedReplay = ref<number>()
/** The replay whose warning the user has dismissed. */
export const dismissedReplay = ref<number>()
