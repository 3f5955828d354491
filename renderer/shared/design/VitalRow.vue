<script setup lang="ts">
/** A row of key metrics. `hint` is the tooltip. */
defineProps<{
  vitals: readonly {
    readonly label: string
    readonly value: string | number
    readonly unit?: string
    readonly hint?: string
    readonly alarm?: boolean
  }[]
}>()
</script>

<template>
  <dl class="vitals">
    <div v-for="vital in vitals" :key="vital.label" :title="vital.hint">
      <dt class="label">{{ vital.label }}</dt>
      <dd class="fact" :class="{ alarm: vital.alarm }">
        {{ vital.value }}<small v-if="vital.unit" class="third">{{ vital.unit }}</small>
      </dd>
    </div>
  </dl>
</template>

<style scoped>
.vitals {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  gap: 1px;
  border: 1px solid var(--hairline);
  border-radius: var(--radius-large);
  background: var(--hairline);
  overflow: hidden;
}
.vitals > div {
  flex: 1 1 98px;
  padding: 9px var(--space-3) 8px;
  background: var(--depth-1);
}
dd {
  font-size: var(--size-heading);
  line-height: 1.3;
  white-space: nowrap;
}
small {
  margin-left: 4px;
  font-size: var(--size-text);
}
.alarm {
  color: var(--danger);
}
</style>
