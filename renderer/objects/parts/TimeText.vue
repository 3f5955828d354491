<script setup lang="ts">
import { computed } from 'vue'
import { ageText, clockText, dateText } from '../../../main/text/time.ts'
import { useTime } from '../../shared/stores/time.ts'

const props = defineProps<{ timestamp: string; brief?: boolean | undefined }>()
const time = useTime()
const at = computed(() => Date.parse(props.timestamp))
const relative = computed(() =>
  at.value > time.now + 1_000 ? `in ${ageText(at.value - time.now)}` : `${ageText(time.now - at.value)} ago`,
)
</script>

<template>
  <span v-if="Number.isNaN(at)">{{ timestamp }}</span>
  <time v-else :datetime="timestamp" :title="timestamp">
    <span :class="{ third: brief }">{{ relative }}</span>{{ ' '
    }}<span v-if="!brief" class="third selectable">{{ dateText(at) }} {{ clockText(at) }} UTC</span>
  </time>
</template>

<style scoped>
time span {
  white-space: nowrap;
}
</style>
