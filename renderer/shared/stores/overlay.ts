import { ref } from 'vue'

/** The open dialog or palette, if any. */
export const overlay = ref<
  | 'palette'
  | 'shortcuts'
  | 'labs'
  | 'connect'
  | 'traffic'
  | 'allow-changes'
  | 'copy'
  | 'branch'
  | 'notes'
  | 'assistant'
  | 'rehearse'
  | 'breakpoints'
  | 'file'
>()
