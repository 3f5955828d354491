<script setup lang="ts">
import { markedParts, type Prose } from '../../../main/text/marked-text.ts'
import { withoutTemplateHash } from '../../../main/text/pod-name.ts'

/** A picture's sentence, in which a pod's name is shortened. */
defineProps<{ text: Prose }>()
</script>

<template>
  <template v-for="(part, index) in markedParts(text)" :key="index">
    <code v-if="part.isCode" :title="part.text">{{ withoutTemplateHash(part.text) }}</code>
    <template v-else>{{ part.text }}</template>
  </template>
</template>
