import { ref } from 'vue'

/** Rises with each restore and reset, so that what shows progress reads it again. */
export const progressRevision = ref(0)
