import { ref } from 'vue'

/** The picture, its caption and a few terminal rows fill the screen. */
export const isPresenting = ref(false)
/** By how much the caption's and the terminal's text grows meanwhile. */
export const presentationScale = 1.6
