<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useLesson } from '../../shared/stores/lessons.ts'

const QuestionSearch = defineAsyncComponent(() => import('./QuestionSearch.vue'))
const lesson = useLesson()
const navigation = useNavigation()

async function choose(next?: () => unknown): Promise<void> {
  await lesson.dismissWelcome()
  next?.()
}
</script>

<template>
  <section class="panel-part panel-card welcome" aria-label="Welcome">
    <h2>Welcome to Orrery</h2>
    <p>This Kubernetes cluster is simulated, so it is safe to break.</p>
    <p class="second">The tour assumes nothing. Or type a kubectl command, and watch what it does.</p>
    <button class="button primary" @click="choose(() => lesson.open('tour/01-cluster', 'foundations'))">
      Take the tour
    </button>
    <button class="button" @click="choose(() => navigation.go('lessons'))">Choose a study path</button>
    <button class="button" @click="choose()">Explore freely</button>
    <QuestionSearch @choose="(chosen) => choose(() => lesson.openListed(chosen))" />
  </section>
</template>

<style scoped>
.welcome {
  padding-top: var(--space-5);
  border: 0;
  font-size: var(--size-lead);
}
.welcome h2 {
  font-size: 22px;
  letter-spacing: -0.01em;
}
.button,
.welcome :deep(.field) {
  min-height: 36px;
  font-size: 14px;
}
</style>
