import { readonly, ref } from 'vue'

const width = ref(innerWidth)
addEventListener('resize', () => (width.value = innerWidth))

/** In CSS px, for choices of layout that a style sheet cannot make. */
export const windowWidth = readonly(width)
