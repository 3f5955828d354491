<script setup lang="ts">
/** Lets a name, a path or JSON wrap after its punctuation, or between the words of camel case. */
defineProps<{ text: string }>()
const boundary = /(?<=[/,@_])(?=[\w"{[])|(?<=[:.=])(?=[a-z"{[])|(?<=[a-z])(?=[A-Z][a-z])/
const isName = (text: string): boolean => text.length > 16 && text.length <= 400
</script>

<template>
  <template v-if="isName(text)"
    ><template v-for="(part, index) in text.split(boundary)" :key="index"
      ><wbr v-if="index > 0" />{{ part }}</template
    ></template
  >
  <template v-else>{{ text }}</template>
</template>
