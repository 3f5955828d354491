<script setup lang="ts">
import { markedParts } from '../../../main/text/marked-text.ts'

/** A sentence whose names stand between backticks. */
defineProps<{ text: string }>()
/** The template's hash in the name of a Deployment's pod. */
const templateHash = /-[bcdfghj-np-tv-xz24-9]{6,10}(?=-[bcdfghj-np-tv-xz24-9]{5}$)/
</script>

<template>
  <template v-for="(part, index) in markedParts(text)" :key="index">
    <code v-if="part.isCode" :title="part.text">{{ part.text.replace(templateHash, '-…') }}</code>
    <template v-else>{{ part.text }}</template>
  </template>
</template>
