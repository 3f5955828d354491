<script setup lang="ts">
import { FilePen, Map as MapIcon } from '@lucide/vue'
import { computed, onMounted } from 'vue'
import { useNavigation } from '../../shared/stores/navigation.ts'

/** Switches between a page's file in the Editor and the map. A page without a view of its own starts on the file. */
const props = defineProps<{ path: string; hasView: boolean }>()
const navigation = useNavigation()
/** A picture that fills the view covers the Editor. */
const isShown = computed(
  () => navigation.place.view === 'editor' && navigation.place.path[1] === props.path && !navigation.filled,
)

function open(): void {
  // The page's picture would stay as an inspector, and leave the Editor too little room.
  if (navigation.filled) navigation.clear()
  navigation.go('editor', 'node-file', props.path)
}

onMounted(() => props.hasView || open())
</script>

<template>
  <button v-if="isShown" class="button" @click="navigation.go('map')">
    <MapIcon :size="13" aria-hidden="true" />Show the map
  </button>
  <button v-else class="button" :title="path" @click="open">
    <FilePen :size="13" aria-hidden="true" /><span>Open {{ path.split('/').at(-1) }}</span>
  </button>
</template>

<style scoped>
button {
  flex: none;
  align-self: start;
  justify-self: start;
  max-width: 100%;
}
span {
  overflow: hidden;
  text-overflow: ellipsis;
}
</style>
