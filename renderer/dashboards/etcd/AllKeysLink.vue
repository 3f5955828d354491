<script setup lang="ts">
import { isPast } from '../../shared/bridge/past.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'

const navigation = useNavigation()
</script>

<template>
  <button v-if="!isPast" class="link" data-part="detail" @click="navigation.adjust({ tab: 'keys', path: [] })">
    All keys, with Events and leases
  </button>
</template>
