import { ref } from 'vue'

/** The terminal has taken some of the picture's room for a while. A view should base no lasting choice on its size. */
export const isPictureSqueezed = ref(false)
