<script setup lang="ts">
/** A plus for a call that the user added, and a minus for one that they left out. It is centred on the origin. */
defineProps<{ type: 'added' | 'left-out' }>()
</script>

<template>
  <g :data-correction="type">
    <circle r="6.5" fill="var(--text)" />
    <path :d="type === 'added' ? 'M-4 0H4M0 -4V4' : 'M-4 0H4'" stroke="var(--depth-1)" stroke-width="2" />
  </g>
</template>
