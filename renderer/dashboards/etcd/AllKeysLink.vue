<script setup lang="ts">
import { isAvailable } from '../../shared/bridge/availability.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'

const navigation = useNavigation()
</script>

<template>
  <button
    v-if="isAvailable('observe.topic')"
    class="link"
    data-part="detail"
    @click="navigation.adjust({ tab: 'keys', path: [] })"
  >
    All keys, with Events and leases
  </button>
</template>
