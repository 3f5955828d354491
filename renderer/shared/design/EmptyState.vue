<script setup lang="ts">
import { onScopeDispose, ref } from 'vue'

/** A placeholder for an empty or loading view, with a title and a suggested next step. */
defineProps<{ title: string; busy?: boolean }>()

/** An animation draws 60 frames a second, which would slow down the short wait that it stands for. */
const turnsAfterMs = 2_500
const isTurning = ref(false)
const timer = setTimeout(() => (isTurning.value = true), turnsAfterMs)
onScopeDispose(() => clearTimeout(timer))
</script>

<template>
  <div class="empty" role="status">
    <div v-if="busy" class="orbit" :class="{ turning: isTurning }" aria-hidden="true"><i /></div>
    <p class="title">{{ title }}</p>
    <div class="second body"><slot /></div>
    <div v-if="$slots.actions" class="actions"><slot name="actions" /></div>
  </div>
</template>

<style scoped>
.empty {
  display: flex;
  flex-direction: column;
  align-items: center;
  justify-content: center;
  gap: var(--space-2);
  height: 100%;
  min-height: 160px;
  padding: var(--space-5);
  text-align: center;
}
.title {
  font-size: var(--size-lead);
  font-weight: 600;
}
.body {
  max-width: 52ch;
}
.actions {
  display: flex;
  gap: var(--space-2);
  margin-top: var(--space-2);
}
.orbit {
  position: relative;
  width: 30px;
  height: 30px;
  margin-bottom: var(--space-2);
  border: 1px solid var(--hairline-strong);
  border-radius: 50%;
}
.turning {
  animation: turn 2.4s steps(24) infinite;
}
.orbit i {
  position: absolute;
  top: -3px;
  left: calc(50% - 3px);
  width: 6px;
  height: 6px;
  border-radius: 50%;
  background: var(--accent);
}
:root[data-motion='reduced'] .orbit {
  animation: none;
}
@keyframes turn {
  to {
    transform: rotate(1turn);
  }
}
</style>
