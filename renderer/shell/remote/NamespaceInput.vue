<script setup lang="ts">
import { useId } from 'vue'
import { useCore } from '../../shared/api/collection.ts'

/** Free text with suggestions, because the user may not be allowed to list namespaces. */
const name = defineModel<string>({ required: true })
defineOptions({ inheritAttrs: false })
const { items } = useCore('namespaces')
const id = useId()
</script>

<template>
  <input
    v-model.trim="name"
    v-bind="$attrs"
    class="field"
    :list="id"
    maxlength="63"
    spellcheck="false"
    autocomplete="off"
  />
  <datalist :id="id"><option v-for="{ metadata } in items" :key="metadata.name" :value="metadata.name" /></datalist>
</template>
