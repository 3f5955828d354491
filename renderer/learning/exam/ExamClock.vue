<script setup lang="ts">
import { Pause, Timer } from '@lucide/vue'
import { useIntervalFn } from '@vueuse/core'
import { computed, ref, watch } from 'vue'
import type { ExamSession } from '../../../preload/contract/exam.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { counted } from '../../../main/text/number.ts'
import { minutesText } from './text.ts'

const props = defineProps<{ session: ExamSession }>()
const lab = useLab()
const warningMinutes = [1, 5, 15]
const now = ref(Date.now())
useIntervalFn(() => lab.connected && (now.value = Date.now()), 250)

const running = computed(() => props.session.endsAt !== undefined && lab.connected)
const leftMs = computed(() => {
  const { endsAt, remainingMs } = props.session
  return endsAt === undefined ? remainingMs : Math.min(remainingMs, endsAt - now.value)
})
const warning = computed(() => warningMinutes.find((minutes) => leftMs.value <= minutes * 60_000))
const announcement = ref('')
watch(warning, (minutes) => (announcement.value = minutes ? `${counted(minutes, 'minute')} left` : ''))
</script>

<template>
  <p class="clock" :class="{ late: warning && warning <= 5 }">
    <Timer v-if="running" :size="15" aria-hidden="true" />
    <Pause v-else :size="15" role="img" aria-label="The clock is stopped" />
    <strong role="timer">{{ minutesText(leftMs) }} left</strong>
    <span class="visually-hidden" role="status">{{ announcement }}</span>
  </p>
</template>

<style scoped>
.clock {
  display: flex;
  align-items: center;
  gap: 6px;
  font-size: var(--size-lead);
  white-space: nowrap;
}
.late {
  color: var(--danger);
}
</style>
