<script setup lang="ts">
import { computed } from 'vue'
import { linksOf } from '../../../main/explain/story/share/story-links.ts'
import type { Outcome } from '../../../preload/contract/story.ts'
import { usePlayer } from '../../shared/stores/player.ts'

/** A line for each other story that this one names. */
const props = defineProps<{ outcome: Outcome }>()
const player = usePlayer()
const links = computed(() => linksOf(props.outcome))
</script>

<template>
  <ul v-if="links.length > 0" aria-label="Other stories">
    <li v-for="{ id, title, label } in links" :key="id">
      <button class="clip" :title="`Open the story of ${title}`" @click="player.open(id)">
        {{ label }} <span>{{ title }}</span>
      </button>
    </li>
  </ul>
</template>

<style scoped>
button {
  display: block;
  width: 100%;
  height: 24px;
  padding: 0 14px 0 46px;
  color: var(--text-second);
  text-align: left;
  outline-offset: -2px;
}
button:hover {
  background: var(--depth-hover);
}
span {
  text-decoration: underline;
  text-decoration-color: var(--text-third);
  text-underline-offset: 3px;
}
</style>
